package planner

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// hideUnrecorded masks the live values that an incomplete record lacks. A check for drift has no template, so after a
// rebuild of the store any of those values may be a secret (S32). So may a witness, such as a state machine's
// definition, because AWS fills in substitutions that the record lacks.
func (m *maker) hideUnrecorded(r *record.Record, schema *resource.Schema, fields []diff.Field) {
	if !state.LacksParams(r) {
		return
	}
	mayHaveSecret := func(f *diff.Field) bool {
		return f.By == diff.ByCloud || (f.Path.Top() == schema.Witness.Name && f.Observed.IsSet())
	}
	for _, f := range lists.Where(fields, mayHaveSecret) {
		f.ConcealRead(m.Env.Sealer)
	}
}

// hideBorrowed masks the list members that other resources added to an object, if one of those resources has a secret.
// For example, reading a topic returns the endpoints of its subscriptions. Reclaim does not know every secret's value,
// so it masks all such members (S32). r is nil if the object has no record.
func (m *maker) hideBorrowed(r *record.Record, schema *resource.Schema, fields []diff.Field) {
	borrowed := lists.Where(fields, func(f *diff.Field) bool {
		param := schema.Param(f.Path.Top())
		sharedList := param != nil && param.Shared && param.Name != schema.TagParam
		return sharedList && f.By == diff.ByCloud && f.Observed.IsSet()
	})
	if len(borrowed) == 0 || !m.mayBorrowSecret(r, schema.Type) {
		return
	}
	for _, f := range borrowed {
		f.ConcealRead(m.Env.Sealer)
	}
}

// mayBorrowSecret reports whether a resource with a secret may have added a member to an object of type typ. Such a
// resource has another type of the same service. If the object has a record, the resource must also refer to the object.
// In all other cases the members stay readable, because the plan of a take-over must show a role's foreign policies.
func (m *maker) mayBorrowSecret(r *record.Record, typ string) bool {
	isRelated := func(other string) bool { return other != typ && state.Service(other) == state.Service(typ) }
	declaresSecret := func(by *template.Resource) bool {
		mayRefer := r == nil || slices.Contains(by.DependsOn, r.ID)
		return mayRefer && isRelated(by.Type)
	}
	if slices.ContainsFunc(m.withSecrets(), declaresSecret) {
		return true
	}
	sentSecret := func(by *record.Record) bool {
		return isRelated(by.Type) && value.OfMap(state.SentParams(by)).HasSecret()
	}
	return r != nil && slices.ContainsFunc(state.NamesOf(r), func(name string) bool {
		return slices.ContainsFunc(m.byText()[strings.ToLower(name)], sentSecret)
	})
}

// resourcesWithSecrets returns the template's resources that have a secret in a property.
func (m *maker) resourcesWithSecrets() []*template.Resource {
	if m.Graph == nil {
		return nil
	}
	return lists.Filter(m.Graph.Resources, func(r *template.Resource) bool {
		params := value.OfMap(r.Sketch(nil))
		return params.HasSecret() || params.AwaitsReference()
	})
}
