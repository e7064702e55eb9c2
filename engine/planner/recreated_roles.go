package planner

import (
	"cmp"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteRecreatedRoles warns of each role that may be created again under the name that an existing function keeps.
// Lambda's grant to decrypt the function's variables belongs to the old role's unique ID, and only a change of the
// function's role renews that grant. The ARN stays the same, so the plan has no such change.
func (m *maker) noteRecreatedRoles(p *plan.Plan) {
	selected, _ := p.WithDependencies(p.Selected)
	created := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.CanRun() && it.MayCreate() && (len(p.Selected) == 0 || selected[it.ID])
	})
	if len(created) == 0 {
		return
	}
	holders := m.grantHolders(p)
	for _, role := range lists.Filter(created, func(it *plan.Item) bool { return holders[it.Type] != nil }) {
		name := cmp.Or(role.Name, m.paramsOf(role.ID).Text(m.schemaOf(role.Type).Name.Param))
		if ids := holders[role.Type][name]; len(ids) > 0 {
			p.Note(words.RoleCreatedAgain.With(role.ID, words.Some(ids, maxNamed)))
		}
	}
}

// grantHolders returns the logical IDs of the existing resources that keep a resource.RoleGrant, by the role's type and
// name.
func (m *maker) grantHolders(p *plan.Plan) map[string]map[string][]string {
	holders := map[string]map[string][]string{}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return !it.Removal && !createsObject(it) }) {
		grant := m.schemaOf(it.Type).RoleGrant
		recorded := m.state.Peek(it.ID)
		if grant.RoleType == "" || recorded == nil || recorded.Uncertain() {
			continue
		}
		params := m.paramsOf(it.ID)
		had := recorded.Params[grant.Role]
		mayKeepRole := params[grant.Role].HasUnknown() || value.Equal(params[grant.Role], had)
		hasEncrypted := len(value.OfMap(params).At(grant.Decrypts).Fields()) > 0
		name := state.OwnName(recorded.Params.Text(grant.Role))
		if !mayKeepRole || !hasEncrypted || name == "" {
			continue
		}
		if holders[grant.RoleType] == nil {
			holders[grant.RoleType] = map[string][]string{}
		}
		holders[grant.RoleType][name] = append(holders[grant.RoleType][name], it.ID)
	}
	return holders
}
