package prepare

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// This file finds values for the template parameters that a command omits, and reports where each value came from.
//
// For example, after a deploy with "--parameters Wait=9", later plans keep Wait=9 (KeepParameters). That cannot work
// for a NoEcho parameter, of which the store has only a hash. Its plan fails with a ParameterError. The UI then prompts
// for the value, passes it to Supply and plans again, and recallParameters fills it in.

// KeepParameters gives omitted parameters the values of a stack's last deploy, and returns that deploy's parameters.
func (bd *Binder) KeepParameters(ctx context.Context, id record.StackID, runs []record.Run, t *Target) (value.Map, error) {
	declared := t.Template.Parameters()
	if !slices.ContainsFunc(declared, t.Params.MayKeep) {
		return nil, nil
	}
	basis, err := bd.Read(ctx, func(v record.View) (record.Basis, error) { return plan.LastBasis(v, runs) })
	if err != nil {
		return nil, err
	}
	last, err := bd.decryptedParameters(ctx, id, basis.Parameters, basis)
	t.Params.Keep(declared, last)
	return last, err
}

// parameterKey identifies a parameter value that the user has entered. It includes the stack, Region and file, so that
// one stack never receives another stack's secret.
type parameterKey struct{ stack, region, file, name string }

func (bd *Binder) parameterKey(t *Target, name string) parameterKey {
	return parameterKey{t.Name, cmp.Or(t.region, bd.Region, bd.ShellRegion()), fileutil.Absolute(t.File), name}
}

// ParameterError means that a plan needs a value that the user can be asked for.
type ParameterError struct {
	error
	template.Parameter
	key parameterKey
}

// Choices describes the parameter's AllowedValues. It returns "" if there are none, or if the parameter is NoEcho,
// whose allowed values are secret too.
func (e ParameterError) Choices() string {
	if e.NoEcho || len(e.AllowedValues) == 0 {
		return ""
	}
	return "one of " + workspace.ShortList(e.AllowedValues)
}

// Unwrap returns the cause.
func (e ParameterError) Unwrap() error { return e.error }

// Stack names the stack that needs the value.
func (e ParameterError) Stack() string { return e.key.stack }

// AskFor returns the error that makes a UI ask for a parameter of a target.
func (bd *Binder) AskFor(t *Target, p template.Parameter, why error) ParameterError {
	return ParameterError{why, p, bd.parameterKey(t, p.Name)}
}

// Supply records the value that the user entered for a ParameterError's parameter. The value is kept only in memory,
// for later plans of this process.
func (bd *Binder) Supply(e ParameterError, value string) { bd.supplied.Store(e.key, value) }

// forgetParameter drops a mistyped secret, so that the next attempt prompts for it again.
func (bd *Binder) forgetParameter(t *Target, name string) {
	bd.supplied.Delete(bd.parameterKey(t, name))
}

// recallParameters fills in omitted parameters with values that the user entered earlier in this process. In an
// interactive UI, it also remembers the target's NoEcho values for later plans.
func (bd *Binder) recallParameters(t *Target) {
	for _, p := range t.Template.Parameters() {
		v, given := t.Params.Values[p.Name]
		switch earlier, known := bd.supplied.Load(bd.parameterKey(t, p.Name)); {
		case given && p.NoEcho && bd.StaysOpen:
			bd.supplied.Store(bd.parameterKey(t, p.Name), v)
		case known && t.Params.Omits(p.Name):
			t.Params.Values[p.Name] = earlier.(string)
			t.Params.Given = append(slices.Clip(t.Params.Given), p.Name+"="+t.Params.Values[p.Name]) // for suggested commands
		}
	}
}

// askable converts an error about a missing parameter, or about an invalid value entered at a prompt, into a
// ParameterError so that the UI can prompt. Other errors are returned unchanged.
func (bd *Binder) askable(t *Target, err error) error {
	if t.Template == nil {
		return err
	}
	for _, p := range t.Template.Parameters() {
		if bd.needsValue(t, p, err) {
			return bd.AskFor(t, p, cmp.Or[error](err, words.SecretNeeded.With(p.Name)))
		}
	}
	return err
}

// needsValue reports whether to ask the user for a parameter, after binding has ended with err.
func (bd *Binder) needsValue(t *Target, p template.Parameter, err error) bool {
	_, given := t.Params.Values[p.Name]
	if err == nil { // a UI that plans again must not let a secret fall back to its default
		return bd.StaysOpen && !given && t.planned[p.Name].HasSensitive()
	}
	if needed, ok := errors.AsType[params.SecretNeededError](err); ok && needed.Name == p.Name {
		return true
	}
	problems, _ := errors.AsType[template.Problems](err)
	refused := slices.ContainsFunc(problems, func(x template.Problem) bool { return strings.TrimPrefix(x.Where, "Parameters.") == p.Name })
	_, answeredBefore := bd.supplied.Load(bd.parameterKey(t, p.Name))
	missing := !given && !p.Default.IsSet()
	return refused && (answeredBefore || missing)
}

// decryptedParameters returns parameters with the decrypted values of basis.Encrypted added. A value that the store's
// key cannot decrypt stays a hash, and the user must pass it again like a NoEcho value.
func (bd *Binder) decryptedParameters(ctx context.Context, id record.StackID, parameters value.Map, basis record.Basis) (value.Map, error) {
	if len(basis.Encrypted) == 0 {
		return parameters, nil
	}
	st, err := bd.Store()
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

// Origins says where the value of each parameter came from.
func (t *Target) Origins() map[string]plan.Origin {
	origins := map[string]plan.Origin{}
	for _, p := range t.Template.Parameters() {
		if t.CDK == nil || p.Name != template.BootstrapParameter {
			origins[p.Name] = t.originOf(p.Name)
		}
	}
	return origins
}

func (t *Target) originOf(name string) plan.Origin {
	set := &t.Params
	_, hasValue := set.Values[name]
	_, inherited := set.Inherited[name]
	listed, isListed := set.Listed[name]
	switch {
	case !hasValue && t.Template.IsResolved():
		return plan.FromServerless
	case !hasValue:
		return plan.FromDefault
	case slices.Contains(set.Kept, name):
		return plan.FromLastDeploy
	case inherited:
		return cmp.Or(t.lastOrigins[name], plan.FromLastDeploy)
	case slices.Contains(set.FromEnvironment, name):
		return plan.FromEnvironment
	case isListed && t.CDK != nil && t.CDK.Parameters[name] == listed:
		return plan.FromCDKApp
	case isListed && t.sam != nil && t.sam.Parameters[name] == listed:
		return plan.FromSAMConfig
	case isListed:
		return plan.FromProject
	}
	return plan.FromCommandLine
}

// GivenParameterArgs returns the --parameters values for a suggested command, with NoEcho values hidden. It works
// before the template is bound.
func (t *Target) GivenParameterArgs() []string {
	secret := value.Map{}
	for _, p := range t.Template.Parameters() {
		if p.NoEcho {
			secret[p.Name] = value.Of("").AsSensitive()
		}
	}
	return t.Params.GivenArgs(secret, filepath.Clean)
}
