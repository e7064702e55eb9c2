package app

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/template"
	"reclaim/engine/words"
)

// parameterKey limits a remembered value to one stack, so that no other gets its secret.
type parameterKey struct{ stack, region, file, name string }

func (a *App) parameterKey(t *target, name string) parameterKey {
	return parameterKey{t.name, cmp.Or(t.region, a.Region, a.Getenv("AWS_REGION")), absolute(t.file), name}
}

// ParameterError means that a plan needs a value that a UI can ask for.
type ParameterError struct {
	error
	Name   string
	Secret bool
	key    parameterKey
}

// Unwrap returns the cause.
func (e ParameterError) Unwrap() error { return e.error }

// Supply answers a ParameterError. The value stays in memory until the program ends.
func (a *App) Supply(e ParameterError, value string) { a.supplied.Store(e.key, value) }

// recallParameters remembers a UI's secrets, and fills in what it was given earlier.
func (a *App) recallParameters(t *target, declared []template.Parameter) {
	t.declared = declared
	for _, p := range declared {
		v, given := t.params[p.Name]
		switch earlier, known := a.supplied.Load(a.parameterKey(t, p.Name)); {
		case given && p.NoEcho && a.StaysOpen:
			a.supplied.Store(a.parameterKey(t, p.Name), v)
		case !given && known && !slices.Contains(t.reset, p.Name):
			t.params[p.Name] = earlier.(string)
		}
	}
}

// askable turns the lack of a parameter, or a supplied value that is refused, into a ParameterError.
func (a *App) askable(t *target, err error) error {
	if !a.StaysOpen {
		return err
	}
	problems, _ := errors.AsType[template.Problems](err)
	fact, _ := errors.AsType[words.Fact](err)
	for _, p := range t.declared {
		_, given := t.params[p.Name]
		_, supplied := a.supplied.Load(a.parameterKey(t, p.Name))
		refused := slices.ContainsFunc(problems, func(x template.Problem) bool { return strings.TrimPrefix(x.Where, "Parameters.") == p.Name })
		if refused && (supplied || !given && !p.Default.IsSet()) || fact.Code == words.SecretNeeded && slices.Contains(fact.Args, p.Name) ||
			err == nil && !given && t.planned[p.Name].HasSensitive() {
			return ParameterError{cmp.Or[error](err, words.SecretNeeded.With(p.Name)), p.Name, p.NoEcho, a.parameterKey(t, p.Name)}
		}
	}
	return err
}
