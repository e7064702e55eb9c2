package assembly

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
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

	outcome       outcome
	callerAccount string   // set only if the outcome is foreign
	firstMarked   string   // the path of the first stack that requested the lookup, or "" if no stack is marked
	earlierStacks []string // the paths of the stacks that the app defines before every marked stack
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

// isOptional reports whether the app accepts the dummy value as a default if AWS has no such value.
func (l Lookup) isOptional() bool { return l.Props.IgnoreErrorOnMissingContext }

// keysOf returns the sorted keys of lookups.
func keysOf(lookups []Lookup) []string {
	keys := lists.Map(lookups, func(l Lookup) string { return l.Key })
	slices.Sort(keys)
	return keys
}

// Resolver is the ability of a Cloud to answer an app's lookups.
type Resolver interface {
	// ContextValue returns nil or a NoMatchError if there is no such value, and errors.ErrUnsupported for a provider that
	// it does not have.
	ContextValue(ctx context.Context, l Lookup) (any, error)
}

// NoMatchError says that a search found no resource, and that the app's default does not apply.
type NoMatchError struct {
	Kind string // such as "hosted zone"
}

func (e NoMatchError) Error() string { return e.Unwrap().Error() }

// Unwrap returns the message for the user.
func (e NoMatchError) Unwrap() error { return words.LookupNoMatch.With(e.Kind) }

// outcome is what became of a lookup when Reclaim ran the app.
type outcome uint8

const (
	untried   outcome = iota // The assembly was only read, or the app ran offline.
	skipped                  // The lookup is unsupported or turned off.
	foreign                  // The lookup is for another account than the caller's.
	found                    // AWS has the value.
	defaulted                // AWS has no such value, and the lookup is optional.
	absent                   // AWS has no such value, and the app requires it.
	failed                   // The lookup was denied or ambiguous, for example.
)

type lookupResult struct {
	outcome outcome
	value   json.RawMessage // if found or defaulted
	reason  words.Message   // if absent or failed
}

// lookupResults holds the results of an app's lookups, by their keys.
type lookupResults map[string]lookupResult

// values returns the context values of the results with some outcomes.
func (r lookupResults) values(outcomes ...outcome) map[string]json.RawMessage {
	values := map[string]json.RawMessage{}
	for key, result := range r {
		if slices.Contains(outcomes, result.outcome) {
			values[key] = result.value
		}
	}
	return values
}

// maxLookups stops an app that asks for something new on every run.
const maxLookups = 200

// runWithLookups runs the app until no lookup supplies another value, and records the lookups in results.
//
// The defaults of optional lookups are saved last, and only if no required value is absent. The stack that will create
// the required value may create the optional values too, and a saved default would hide those for good (S52).
func (a *App) runWithLookups(ctx context.Context, command string, results lookupResults) (*Assembly, error) {
	isAbsent := func(l Lookup) bool { return results[l.Key].outcome == absent }
	for {
		out, err := a.run(ctx, command, results.values(found, defaulted))
		if err != nil {
			return nil, err
		}
		progress, err := a.answer(ctx, out.Missing, results)
		switch {
		case err != nil:
			return nil, err
		case progress:
			continue
		case slices.ContainsFunc(out.Missing, isAbsent):
			return a.runWithMarks(ctx, command, out, results)
		}
		return out, a.save(results.values(defaulted))
	}
}

// answer looks up what it can, and saves what it finds. It reports whether another run of the app would know more.
//
// A failed search for a resource stays missing, which refuses a plan. An error would also stop the commands that need
// only the stacks' names, such as destroy.
func (a *App) answer(ctx context.Context, missing []Lookup, results lookupResults) (progress bool, _ error) {
	if a.Lookup == nil || !a.Settings.lookups {
		return false, nil
	}
	for _, l := range missing {
		wasTried := results[l.Key].outcome != untried
		otherAccount := l.Props.Account != a.Account
		if wasTried || otherAccount || len(results.values(found, defaulted)) >= maxLookups {
			continue
		}
		result := a.lookUp(ctx, l)
		if result.outcome == failed && !l.findsResource() {
			return false, result.reason
		}
		if result.outcome == found {
			err := a.save(map[string]json.RawMessage{l.Key: result.value})
			if err != nil {
				return false, err
			}
		}
		results[l.Key] = result
		progress = progress || result.value != nil
	}
	return progress, ctx.Err()
}

func (a *App) lookUp(ctx context.Context, l Lookup) lookupResult {
	v, err := a.Lookup(ctx, l)
	_, hasNoMatch := errors.AsType[NoMatchError](err)
	switch {
	case errors.Is(err, errors.ErrUnsupported):
		return lookupResult{outcome: skipped}
	case hasNoMatch && !l.isOptional():
		return lookupResult{outcome: absent, reason: words.AppLookup.With(l.Key, err)}
	case err != nil:
		return lookupResult{outcome: failed, reason: words.AppLookup.With(l.Key, err)}
	case v != nil:
		return lookupResult{outcome: found, value: invariant.Must(json.Marshal(v))}
	case l.isOptional():
		return lookupResult{outcome: defaulted, value: invariant.Must(json.Marshal(l.Props.DummyValue))}
	}
	return lookupResult{outcome: absent, reason: words.AppLookupEmpty.With(l.Key)}
}

// explainMissing records why the app's last run still lacked some results. The failures of earlier runs do not matter,
// because a lookup may have been made from another lookup's dummy value, such as a private zone's VPC.
func (a *App) explainMissing(out *Assembly, results lookupResults) {
	if a.Lookup == nil && a.Settings.lookups { // The app ran offline, so a plan may still supply the results.
		return
	}
	for i := range out.Missing {
		l := &out.Missing[i]
		result := results[l.Key]
		l.outcome = cmp.Or(result.outcome, skipped)
		if a.Settings.lookups && l.isSupported() && l.Props.Account != a.Account {
			l.outcome = foreign
			l.callerAccount = a.Account
		}
		if !result.reason.IsZero() && !out.usesDummy(*l) {
			out.FailedLookups = append(out.FailedLookups, result.reason)
		}
	}
}
