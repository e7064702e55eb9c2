package assembly

import (
	"context"
	"encoding/json"
	"errors"
	"os"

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
}

// Resolver is the ability of a Cloud to answer an app's lookups.
type Resolver interface {
	// ContextValue returns nil if there is no such value, and errors.ErrUnsupported for a provider that it does not have.
	ContextValue(ctx context.Context, l Lookup) (any, error)
}

// maxLookups stops an app that asks for something new on every run.
const maxLookups = 200

// answer looks up what it can and saves it in cdk.context.json. It reports whether another run of the app would know more.
func (a *App) answer(ctx context.Context, missing []Lookup, answers map[string]json.RawMessage) (progress bool, err error) {
	if a.Lookup == nil || !a.Settings.lookups {
		return false, nil
	}
	for _, l := range missing {
		answered := answers[l.Key] != nil
		otherAccount := l.Props.Account != a.Account
		if answered || otherAccount || len(answers) >= maxLookups {
			continue
		}
		v, err := a.Lookup(ctx, l)
		switch {
		case errors.Is(err, errors.ErrUnsupported):
			continue
		case err != nil:
			return false, words.AppLookup.With(l.Key, err)
		case v == nil && !l.Props.IgnoreErrorOnMissingContext:
			return false, words.AppLookupEmpty.With(l.Key)
		case v == nil:
			v = l.Props.DummyValue // the app's own default
		}
		answers[l.Key], err = json.Marshal(v)
		if err != nil {
			return false, err
		}
		if err := a.save(l.Key, answers[l.Key]); err != nil {
			return false, err
		}
		progress = true
	}
	return progress, nil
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
