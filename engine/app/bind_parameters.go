package app

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// keepParameters gives omitted parameters the values of a stack's last deploy, and returns that deploy's parameters.
func (a *App) keepParameters(ctx context.Context, id record.StackID, t *target) (value.Map, error) {
	declared := t.template.Parameters()
	if !slices.ContainsFunc(declared, t.params.MayKeep) {
		return nil, nil
	}
	basis, err := read(ctx, a, func(v record.View) (record.Basis, error) { return plan.LastBasis(v, id) })
	if err != nil {
		return nil, err
	}
	last, err := a.decryptedParameters(ctx, id, basis.Parameters, basis)
	t.params.Keep(declared, last)
	return last, err
}

// parameterKey limits a remembered value to one stack, so that no other gets its secret.
type parameterKey struct{ stack, region, file, name string }

func (a *App) parameterKey(t *target, name string) parameterKey {
	return parameterKey{t.name, cmp.Or(t.region, a.Region, a.Getenv("AWS_REGION")), fileutil.Absolute(t.file), name}
}

// ParameterError means that a plan needs a value that the user can be asked for.
type ParameterError struct {
	error
	template.Parameter
	key parameterKey
}

// Choices says which values the template allows, or is "". Those of a secret are secrets too.
func (e ParameterError) Choices() string {
	if e.NoEcho || len(e.AllowedValues) == 0 {
		return ""
	}
	return "one of " + ShortList(e.AllowedValues)
}

// Unwrap returns the cause.
func (e ParameterError) Unwrap() error { return e.error }

// Stack names the stack that needs the value.
func (e ParameterError) Stack() string { return e.key.stack }

// Supply answers a ParameterError. The value stays in memory until the program ends.
func (a *App) Supply(e ParameterError, value string) { a.supplied.Store(e.key, value) }

// forgetParameter drops a mistyped secret, so that the next try asks for it.
func (a *App) forgetParameter(t *target, name string) {
	a.supplied.Delete(a.parameterKey(t, name))
}

// recallParameters remembers a UI's secrets, and fills in what it was given earlier.
func (a *App) recallParameters(t *target) {
	for _, p := range t.template.Parameters() {
		v, given := t.params.Values[p.Name]
		switch earlier, known := a.supplied.Load(a.parameterKey(t, p.Name)); {
		case given && p.NoEcho && a.StaysOpen:
			a.supplied.Store(a.parameterKey(t, p.Name), v)
		case known && t.params.Omits(p.Name):
			t.params.Values[p.Name] = earlier.(string)
			t.params.Given = append(slices.Clip(t.params.Given), p.Name+"="+t.params.Values[p.Name]) // for suggested commands
		}
	}
}

// askable turns the lack of a parameter, or a supplied value that is refused, into a ParameterError.
func (a *App) askable(t *target, err error) error {
	if t.template == nil {
		return err
	}
	for _, p := range t.template.Parameters() {
		if a.needsValue(t, p, err) {
			return ParameterError{cmp.Or[error](err, words.SecretNeeded.With(p.Name)), p, a.parameterKey(t, p.Name)}
		}
	}
	return err
}

// needsValue reports whether to ask the user for a parameter, after binding has ended with err.
func (a *App) needsValue(t *target, p template.Parameter, err error) bool {
	_, given := t.params.Values[p.Name]
	if err == nil { // a UI that plans again must not let a secret fall back to its default
		return a.StaysOpen && !given && t.planned[p.Name].HasSensitive()
	}
	if needed, ok := errors.AsType[params.SecretNeededError](err); ok && needed.Name == p.Name {
		return true
	}
	problems, _ := errors.AsType[template.Problems](err)
	refused := slices.ContainsFunc(problems, func(x template.Problem) bool { return strings.TrimPrefix(x.Where, "Parameters.") == p.Name })
	_, answeredBefore := a.supplied.Load(a.parameterKey(t, p.Name))
	missing := !given && !p.Default.IsSet()
	return refused && (answeredBefore || missing)
}

// decryptedParameters returns parameters with the values that a basis keeps encrypted. One that the store's key cannot read stays a hash,
// and must be given again like a NoEcho value.
func (a *App) decryptedParameters(ctx context.Context, id record.StackID, parameters value.Map, basis record.Basis) (value.Map, error) {
	if len(basis.Encrypted) == 0 {
		return parameters, nil
	}
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	sealer, err := st.SealerOf(ctx, id)
	if err != nil {
		return nil, err
	}
	for name, encrypted := range basis.Encrypted {
		if text, ok := sealer.Decrypt(encrypted); ok {
			parameters = parameters.With(name, value.Of(text))
		}
	}
	return parameters, nil
}

// bootstrapParameter is in every CDK template, and of no interest to its author.
const bootstrapParameter = "BootstrapVersion"

// origins says where the value of each parameter came from.
func (t *target) origins() map[string]plan.Origin {
	origins := map[string]plan.Origin{}
	for _, p := range t.template.Parameters() {
		if t.cdk == nil || p.Name != bootstrapParameter {
			origins[p.Name] = t.originOf(p.Name)
		}
	}
	return origins
}

func (t *target) originOf(name string) plan.Origin {
	set := &t.params
	_, hasValue := set.Values[name]
	_, inherited := set.Inherited[name]
	listed, isListed := set.Listed[name]
	switch {
	case !hasValue:
		return plan.FromDefault
	case slices.Contains(set.Kept, name):
		return plan.FromLastDeploy
	case inherited:
		return cmp.Or(t.lastOrigins[name], plan.FromLastDeploy)
	case slices.Contains(set.FromEnvironment, name):
		return plan.FromEnvironment
	case isListed && t.cdk != nil && t.cdk.Parameters[name] == listed:
		return plan.FromCDKApp
	case isListed && t.sam != nil && t.sam.Parameters[name] == listed:
		return plan.FromSAMConfig
	case isListed:
		return plan.FromProject
	}
	return plan.FromCommandLine
}
