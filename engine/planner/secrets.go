package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// shortestSecret is the minimum length of a secret to search for. Values such as "1" or "dev" would mask much of a
// plan.
const shortestSecret = 6

// hideSecrets masks the observed values that contain the value of a NoEcho parameter. For an unrecorded object, nothing
// else marks them as secret (S32).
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
			f.ConcealRead(m.env.Sealer)
		}
	}
}

// hideBorrowed masks the list members that other resources added to an object, if one of those resources has a secret.
// For example, reading a topic returns the endpoints of its subscriptions. Reclaim does not know every secret's value,
// so it masks all such members (S32).
func (m *maker) hideBorrowed(r *record.Record, schema *resource.Schema, fields []diff.Field) {
	borrowed := lists.Where(fields, func(f *diff.Field) bool {
		param := schema.Param(f.Path.Top())
		sharedList := param != nil && param.Shared && param.Name != schema.TagParam
		return sharedList && f.By == diff.ByCloud && f.Observed.IsSet()
	})
	if r == nil || len(borrowed) == 0 || !m.mayBorrowSecret(r) {
		return
	}
	for _, f := range borrowed {
		f.ConcealRead(m.env.Sealer)
	}
}

// mayBorrowSecret reports whether another resource of the same service names the record's object, and has a secret.
func (m *maker) mayBorrowSecret(r *record.Record) bool {
	lendsSecret := func(by *record.Record) bool {
		related := by.Type != r.Type && state.Service(by.Type) == state.Service(r.Type)
		return related && value.OfMap(state.SentParams(by)).HasSecret()
	}
	return slices.ContainsFunc(state.NamesOf(r), func(name string) bool {
		return slices.ContainsFunc(m.byText()[strings.ToLower(name)], lendsSecret)
	})
}
