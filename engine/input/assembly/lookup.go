package assembly

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"

	"reclaim/engine/words"
)

// Lookup is a value that the app wants from an account.
type Lookup struct {
	Key, Provider string
	Props         struct {
		Account, Region             string
		ParameterName               string
		Owners                      []string
		Filters                     map[string][]string
		DummyValue                  any
		IgnoreErrorOnMissingContext bool
	}
	// Query has all the props, for the provider to decode. A plugin's props may have the same names with other types.
	Query json.RawMessage `json:"-"`

	hint string // what to do about the missing result, if the app's run has shown that a plan would not supply it
}

// UnmarshalJSON reads an entry of a manifest's list of missing values.
func (l *Lookup) UnmarshalJSON(text []byte) error {
	type fields Lookup
	var raw struct{ Props json.RawMessage }
	err := json.Unmarshal(text, &raw)
	if err != nil {
		return err
	}
	l.Query = raw.Props
	return json.Unmarshal(text, (*fields)(l))
}

// These are the CDK's names of the lookups that Reclaim performs.
const (
	ZonesProvider      = "availability-zones"
	ImageProvider      = "ami"
	ParameterProvider  = "ssm"
	VPCProvider        = "vpc-provider"
	HostedZoneProvider = "hosted-zone"
	KeyProvider        = "key-provider"
)

// findsResource reports whether the lookup searches for a VPC, a hosted zone or a key.
func (l Lookup) findsResource() bool {
	return slices.Contains([]string{VPCProvider, HostedZoneProvider, KeyProvider}, l.Provider)
}

func (l Lookup) isSupported() bool {
	return l.findsResource() || slices.Contains([]string{ZonesProvider, ImageProvider, ParameterProvider}, l.Provider)
}

// Resolver is the ability of a Cloud to answer an app's lookups.
type Resolver interface {
	// ContextValue returns nil if there is no such value, and errors.ErrUnsupported for a provider that it does not have.
	ContextValue(ctx context.Context, l Lookup) (any, error)
}

// maxLookups stops an app that asks for something new on every run.
const maxLookups = 200

// lookupResults holds the results of an app's lookups, by their keys.
type lookupResults struct {
	answers  map[string]json.RawMessage
	failures map[string]error
}

// answer looks up what it can and saves it in cdk.context.json. It reports whether another run of the app would know more.
//
// A failed search for a resource stays missing, which refuses a plan. An error would also stop the commands that need
// only the stacks' names, such as destroy after the VPC is gone.
func (a *App) answer(ctx context.Context, missing []Lookup, results lookupResults) (progress bool, _ error) {
	if a.Lookup == nil || !a.Settings.lookups {
		return false, nil
	}
	for _, l := range missing {
		wasTried := results.answers[l.Key] != nil || results.failures[l.Key] != nil
		otherAccount := l.Props.Account != a.Account
		if wasTried || otherAccount || len(results.answers) >= maxLookups {
			continue
		}
		answer, err := a.lookUp(ctx, l)
		switch {
		case errors.Is(err, errors.ErrUnsupported):
			continue
		case err != nil && l.findsResource():
			results.failures[l.Key] = err
			continue
		case err != nil:
			return false, err
		}
		results.answers[l.Key] = answer
		err = a.save(l.Key, answer)
		if err != nil {
			return false, err
		}
		progress = true
	}
	return progress, ctx.Err()
}

func (a *App) lookUp(ctx context.Context, l Lookup) (json.RawMessage, error) {
	v, err := a.Lookup(ctx, l)
	switch {
	case errors.Is(err, errors.ErrUnsupported):
		return nil, err
	case err != nil:
		return nil, words.AppLookup.With(l.Key, err)
	case v == nil && !l.Props.IgnoreErrorOnMissingContext:
		return nil, words.AppLookupEmpty.With(l.Key)
	case v == nil:
		v = l.Props.DummyValue // the app's own default
	}
	return json.Marshal(v)
}

// explainMissing records why the app's last run still lacked some results. The failures of earlier runs do not matter,
// because a lookup may have been made from another lookup's dummy value, such as a private zone's VPC.
func (a *App) explainMissing(out *Assembly, results lookupResults) {
	for i := range out.Missing {
		l := &out.Missing[i]
		failure, hasFailed := errors.AsType[words.Message](results.failures[l.Key])
		switch {
		case hasFailed:
			l.hint = words.HintLookupFailed
			out.FailedLookups = append(out.FailedLookups, failure)
		case a.Lookup != nil, !a.Settings.lookups:
			l.hint = words.HintLookUpWithCDK
		}
	}
}

// save replaces the file in one step: losing a saved zone or image would replace resources.
func (a *App) save(key string, answer json.RawMessage) error {
	var saved map[string]json.RawMessage
	file := a.path(contextFile)
	if err := skipMissing(readJSON(file, &saved)); err != nil {
		return err
	}
	if saved == nil {
		saved = map[string]json.RawMessage{}
	}
	saved[key] = answer
	text, err := json.MarshalIndent(saved, "", "  ")
	if err != nil {
		return err
	}
	if err := os.WriteFile(file+".tmp", append(text, '\n'), 0o644); err != nil {
		return err
	}
	return os.Rename(file+".tmp", file)
}
