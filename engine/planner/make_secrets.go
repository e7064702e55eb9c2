package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/state"
)

// shortestSecret keeps values such as "1" or "dev" from hiding half a plan.
const shortestSecret = 6

// hideSecrets hides what was read and has the value of a NoEcho parameter. Without a record, nothing else says that it is secret (S32).
func (m *maker) hideSecrets(fields []diff.Field) {
	for _, parameter := range m.graph.Parameters {
		for _, v := range parameter.AsList() {
			if v.Sensitive() && len(v.Reveal()) >= shortestSecret {
				m.hide(fields, v.Reveal())
			}
		}
	}
}

func (m *maker) hide(fields []diff.Field, secret string) {
	for i := range fields {
		f := &fields[i]
		if slices.ContainsFunc(state.Scalars(f.Observed), func(text string) bool { return strings.Contains(text, secret) }) {
			f.Observed = m.env.Sealer.Seal(f.Observed.AsSensitive())
		}
	}
}
