package note

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// RelateAccess completes the items' access changes with details that depend on other items, such as whether a new
// resource gets access to existing data.
func RelateAccess(d *pass.Draft) {
	items := d.Plan.Items
	guarded := sync.OnceValue(func() map[string][]string { return guardedBy(d) })
	var all []*exposure.Change
	for i := range items {
		it := &items[i]
		for j := range it.Access {
			c := &it.Access[j]
			all = append(all, c)
			subject, ours := exposure.Mentioned(c.Subject)
			if !ours {
				continue
			}
			c.Initial = isNew(d, it.ID) && isNew(d, subject)
			if c.Initial && c.GrantsDataAccess() {
				c.ExistingData = lists.Filter(c.Resources, func(pattern string) bool { return existsAlready(d, pattern, items) })
			}
			if c.Kind == exposure.Traffic && !c.Outbound {
				c.Guards = guarded()[subject]
			}
		}
	}
	exposure.SettleMoves(all)
	settleRevoked(d, items)
}

// settleRevoked keeps the plan from reporting a permission as revoked if an unchanged or blocked resource still grants
// it.
func settleRevoked(d *pass.Draft, items []plan.Item) {
	standing := sync.OnceValue(func() []exposure.Change { return standingAccess(d, items) })
	for i := range items {
		it := &items[i]
		switch {
		case it.Action == action.Blocked:
			it.Access = slices.DeleteFunc(it.Access, exposure.Change.Revokes)
		case slices.ContainsFunc(it.Access, exposure.Change.Revokes):
			it.Access = exposure.SettleStanding(it.Access, standing())
		}
	}
}

// standingAccess returns the access declared by the deployed resources that the plan does not change.
func standingAccess(d *pass.Draft, items []plan.Item) (declared []exposure.Change) {
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.CanRun() }) {
		r := d.State.Generation(it.Ref())
		p, known := d.Env.Cloud.Provider(it.Type)
		isDeployed := r != nil && r.Status == record.Created && r.Type == it.Type
		if isDeployed && known && len(p.Schema().Exposure) > 0 {
			whole := exposure.Resource{ID: r.ID, Aliases: d.Aliases(r.ID, nil), New: r.Params}
			declared = append(declared, exposure.Compare(p.Schema().Exposure, whole)...)
		}
	}
	return declared
}

// isNew reports whether the plan creates a resource for the first time, or finishes such a create from an earlier run.
func isNew(d *pass.Draft, id string) bool {
	it := d.Decided[id]
	r := d.State.Current(id)
	neverMade := r == nil || (r.Status == record.Creating && r.Gen == 1)
	mayHaveExisted := it == nil || it.Action == action.Adopt || it.MayCreateAgain()
	return neverMade && !mayHaveExisted
}

// existsAlready reports whether the Resource of a policy statement names something that neither the items nor the plans
// of earlier stacks create. It returns false for the CDK's asset bucket, which holds no application data.
func existsAlready(d *pass.Draft, pattern string, items []plan.Item) bool {
	if id, ours := exposure.FirstMentioned(pattern); ours {
		return !isNew(d, id)
	}
	if exposure.HasAwaited(pattern) || cdkAssets().MatchString(pattern) {
		return false
	}
	steps := strings.FieldsFunc(pattern, func(r rune) bool { return strings.ContainsRune(":/*", r) })
	creates := func(it plan.Item) bool {
		return it.Intended() == action.Create && slices.Contains(steps, state.OwnName(cmp.Or(it.Name, it.Physical)))
	}
	createdEarlier := slices.ContainsFunc(d.Env.Earlier, func(p *plan.Plan) bool { return slices.ContainsFunc(p.Items, creates) })
	return !createdEarlier && !slices.ContainsFunc(items, creates)
}

var cdkAssets = lazy.Regexp(`:s3:::cdk-\w+-assets-`)

// guardedBy maps each resource, such as a security group, to its dependents, excluding those that are firewall rules.
func guardedBy(d *pass.Draft) map[string][]string {
	isFirewall := func(rule exposure.Rule) bool {
		_, ok := rule.(exposure.Firewall)
		return ok
	}
	users := map[string][]string{}
	for _, r := range d.Graph.Resources {
		if slices.ContainsFunc(r.Schema.Exposure, isFirewall) {
			continue
		}
		for _, used := range r.DependsOn {
			users[used] = append(users[used], r.ID)
		}
	}
	return users
}
