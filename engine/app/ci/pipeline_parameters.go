package ci

import (
	"errors"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/params"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// explainMissingParameters replaces an error that asks for --parameters, a flag that neither init nor the jobs have.
func explainMissingParameters(t *prepare.Target, err error) error {
	missing, isMissing := errors.AsType[prepare.ParameterError](err)
	if !isMissing {
		return err
	}
	variables := append(parameterVariables(t), params.Variable(missing.Name))
	slices.Sort(variables)
	return words.InitNeedsParameters.With(t.Name, strings.Join(slices.Compact(variables), ", "))
}

// warnOfParameters tells which variables the jobs need for a loaded target's parameters.
func (in *initializer) warnOfParameters(t *prepare.Target) {
	variables := parameterVariables(t)
	if len(variables) == 0 {
		return
	}
	warning := words.InitGitHubParameters
	if in.spec.System == pipeline.GitLab {
		warning = words.InitGitLabParameters
	}
	in.warn(warning.With(t.Name, strings.Join(variables, ", ")))
}

// parameterVariables returns the environment variables of the parameters that have no value, or that have their value
// only from this shell.
func parameterVariables(t *prepare.Target) (variables []string) {
	for _, p := range t.Template.Parameters() {
		lacksValue := t.Params.Omits(p.Name) && !p.Default.IsSet()
		if lacksValue || slices.Contains(t.Params.FromEnvironment, p.Name) {
			variables = append(variables, params.Variable(p.Name))
		}
	}
	return variables
}
