package guard

import (
	"cmp"
	"iter"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles a role that is created again under the name that an existing function keeps, as when a role with a
// fixed name gets another Path. Lambda's grant to decrypt the function's variables belongs to the old role's unique ID,
// and only a change of the function's role renews that grant. The ARN stays the same, so the plan has no such change.

// BlockRecreatedRoles blocks each role that would certainly be created again under such a name. Nobody can edit the
// template of an earlier deploy, so its roles only get the warning. So does a role that an earlier run has begun to delete,
// because a block would then leave the function without any role.
func BlockRecreatedRoles(d *pass.Draft) {
	if d.Request.Stored != nil {
		return
	}
	isCreated := func(it *plan.Item) bool {
		recorded := d.State.Peek(it.ID)
		isUnderWay := recorded != nil && recorded.DeleteBegun()
		return it.MayCreate() && (it.Action == action.Create || it.Action == action.Replace) && !isUnderWay
	}
	for role, holders := range recreatedRoles(d, d.Plan.Items, isCreated) {
		role.Block(verdict.Unsupported, words.RoleNeedsNewName.With(words.Some(holders, pass.MaxNamed)))
	}
}

// NoteRecreatedRoles warns of each role that may still be created again under such a name.
func NoteRecreatedRoles(d *pass.Draft) {
	p := d.Plan
	var selected map[string]bool
	if len(p.Selected) > 0 {
		selected, _ = p.WithDependencies(p.Selected)
	}
	mayBeCreated := func(it *plan.Item) bool {
		return it.CanRun() && it.MayCreate() && (len(p.Selected) == 0 || selected[it.ID])
	}
	for role, holders := range recreatedRoles(d, p.Items, mayBeCreated) {
		p.Note(words.RoleCreatedAgain.With(role.ID, words.Some(holders, pass.MaxNamed)))
	}
}

// recreatedRoles yields each created role whose name existing resources keep, with the logical IDs of those resources.
func recreatedRoles(d *pass.Draft, items []plan.Item, isCreated func(*plan.Item) bool) iter.Seq2[*plan.Item, []string] {
	return func(yield func(*plan.Item, []string) bool) {
		created := lists.Where(items, isCreated)
		if len(created) == 0 {
			return
		}
		holders := grantHolders(d, items)
		for _, role := range lists.Filter(created, func(it *plan.Item) bool { return holders[it.Type] != nil }) {
			name := cmp.Or(role.Name, d.ParamsOf(role.ID).Text(d.SchemaOf(role.Type).Name.Param))
			if ids := holders[role.Type][name]; len(ids) > 0 && !yield(role, ids) {
				return
			}
		}
	}
}

// grantHolders returns the logical IDs of the existing resources that keep a resource.RoleGrant, by the role's type and
// name.
func grantHolders(d *pass.Draft, items []plan.Item) map[string]map[string][]string {
	holders := map[string]map[string][]string{}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.Removal && !pass.CreatesObject(it) }) {
		grant := d.SchemaOf(it.Type).RoleGrant
		recorded := d.State.Peek(it.ID)
		if grant.RoleType == "" || recorded == nil || recorded.Uncertain() {
			continue
		}
		params := d.ParamsOf(it.ID)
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
