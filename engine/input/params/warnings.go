package params

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// Warnings point out what another tool would have read differently. They are no errors, because the user may mean it.
func (s *Set) Warnings(declared []template.Parameter, getenv func(string) string) (warnings words.Messages) {
	for _, arg := range s.Given {
		if !assignment().MatchString(arg) {
			continue
		}
		name, v, _ := strings.Cut(plainAssignment(arg), "=")
		if whollyQuoted().MatchString(v) {
			warnings = append(warnings, words.ParameterQuoted.With(name))
		}
		if slices.ContainsFunc(declared, func(p template.Parameter) bool { return strings.Contains(v, " "+p.Name+"=") }) {
			warnings = append(warnings, words.ParameterJoined.With(name))
		}
	}
	for _, p := range declared {
		for _, variable := range []string{envPrefix + strings.ToUpper(p.Name), "TF_VAR_" + p.Name} {
			if getenv(variable) != "" && getenv(envPrefix+p.Name) == "" {
				warnings = append(warnings, words.ParameterVariable.With(variable, envPrefix+p.Name))
			}
		}
	}
	return warnings
}
