package planner

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// This file fills in each item's Access: the permissions, open ports and protections that the change adds or removes.
// For example, a role's policy gains dynamodb:GetItem on the table Orders, and the plan lists that as wider access.
// Package exposure does the comparison. This file supplies the old and new params, and "aliases" that map ARNs to
// logical IDs, so that a policy which only follows a replaced table is not reported as new access.
//
// findAccess and findLostAccess handle one item. relateAccess then adds what depends on other items.

// findAccess sets an item's access changes, such as new permissions or open ports. It applies the type's exposure rules
// to the template's edits, and to the drift that the item reverts.
func (m *maker) findAccess(it *plan.Item, s *decide.Subject) {
	rules := s.Provider.Schema().Exposure
	if len(rules) == 0 || it.Action == action.Noop {
		return
	}
	r := exposure.Resource{ID: it.ID, Aliases: m.aliases(it.ID, s.DependsOn), New: exposure.WithTexts(m.env.Sealer.SealMap(s.Desired), m.textForUnknown)}
	live := s.Look.Object()
	recorded := s.Record != nil && len(s.Record.Params) > 0
	awaitsTakeOver := it.Reason == verdict.Foreign && it.Retained != ""
	wouldCreate := it.Action == action.Blocked && !recorded && !awaitsTakeOver
	switch {
	case it.Action == action.Create, it.OldType != "", wouldCreate:
		live = nil
	case recorded:
		r.Old = s.Record.Params
	case live != nil: // The object is being taken over, or its create got no response.
		r.Old = withLive(r.New, it.Fields, live)
	}
	r.TakenAway = s.TakenAway(it)
	r.GivenBack = s.GivenBack()
	if it.Action == action.Replace && live != nil {
		r.Replacement = &exposure.Replacement{Actual: live.Params, GetsOutboundRule: func() bool { return m.graph.HasOutboundRuleOf(s.ID) }}
	}
	edited := r
	if recorded && it.Action != action.Replace {
		for _, f := range lists.Filter(it.Fields, diff.Field.Stays) {
			edited.New = value.OfMap(edited.New).WithAt(f.Path, value.OfMap(r.Old).At(f.Path)).Fields()
		}
	}
	it.Access = exposure.Compare(rules, edited)
	if recorded && it.Action != action.Replace {
		it.Access = withoutStickyNarrowing(rules, edited, it)
	}
	if live != nil && recorded {
		it.Access = append(it.Access, reopened(rules, r, it, withLive(r.New, it.Fields, live))...)
	}
	if it.Action == action.Wait && recorded && s.Record.Pending != nil { // Reads may not show the pending write yet.
		it.Access = append(it.Access, reopened(rules, r, it, s.Record.Pending)...)
	}
}

// withoutStickyNarrowing returns an item's access changes without promising the narrowing of a removal that AWS is known
// to ignore. A widening stays, because AWS may make that removal after all.
func withoutStickyNarrowing(rules []exposure.Rule, r exposure.Resource, it *plan.Item) []exposure.Change {
	sticky := lists.Filter(it.Fields, diff.Field.IsSticky)
	if len(sticky) == 0 {
		return it.Access
	}
	for _, f := range sticky {
		r.New = value.OfMap(r.New).WithAt(f.Path, value.OfMap(r.Old).At(f.Path)).Fields()
	}
	certain := exposure.Compare(rules, r)
	return lists.Filter(it.Access, func(c exposure.Change) bool { return c.Opens() || slices.ContainsFunc(certain, c.SameAs) })
}

// reopened returns the additional access that an item opens because the object's actual params differ from the recorded
// ones.
func reopened(rules []exposure.Rule, r exposure.Resource, it *plan.Item, actual value.Map) []exposure.Change {
	r.Old = actual
	return slices.DeleteFunc(exposure.Compare(rules, r), func(c exposure.Change) bool {
		// A read also shows what other resources have added, and the item removes none of that.
		return c.Effect != exposure.Wider || c.Removed || slices.ContainsFunc(it.Access, c.SameAs)
	})
}

// withLive returns params with each differing value replaced by its live value. It skips params that contain secrets,
// because a read returns those in plain text.
func withLive(params value.Map, fields []diff.Field, live *resource.Observation) value.Map {
	secret := map[string]bool{}
	for _, f := range fields {
		if value.ListOf(f.Desired, f.Recorded, f.Observed).HasSecret() {
			secret[f.Path.Top()] = true
		}
	}
	for _, f := range fields {
		if name := f.Path.Top(); f.Verdict == diff.Differs && !secret[name] {
			params = params.With(name, live.Params[name])
		}
	}
	return params
}

// findEndOfRetain reports the removal of a Retain policy from a stateful resource as a loss of protection.
func findEndOfRetain(it *plan.Item, s *decide.Subject) {
	schema := s.Provider.Schema()
	holdsData := schema.DataBearing && !schema.Revision
	if s.Record == nil || it.Action != action.Update || !holdsData {
		return
	}
	compare := func(policy, was, now string) {
		if state.Keeps(was) && !state.Keeps(now) {
			it.Access = append(it.Access, exposure.Change{Area: exposure.Protection, Kind: exposure.Setting, Effect: exposure.Wider,
				Subject: exposure.Mention(it.ID), Setting: policy, Old: was, New: cmp.Or(now, "none")})
		}
	}
	compare("DeletionPolicy", s.Record.DeletionPolicy, s.Policies.Deletion)
	compare("UpdateReplacePolicy", s.Record.UpdateReplacePolicy, s.Policies.UpdateReplace)
}

// findLostAccess sets the access changes caused by removing a resource. A plan without a template, such as a destroy,
// lists only the Deny statements that a retained resource loses.
func (m *maker) findLostAccess(it *plan.Item, r *record.Record, schema *resource.Schema) {
	leaves := !m.inTemplate(r.ID) && m.state.IsCurrent(r.Ref())
	if !leaves || it.Action == action.Retain || len(r.Params) == 0 {
		return
	}
	it.Access = slices.DeleteFunc(m.declaredAccess(r, schema), func(c exposure.Change) bool {
		subject, ours := exposure.Mentioned(c.Subject)
		gone := ours && !m.inTemplate(subject) && m.isDeletedWithRecord(subject)
		if m.graph == nil {
			return !c.Deny || !ours || gone || !c.IsPolicyOf(subject)
		}
		return c.Deny && gone // Removing a Deny opens nothing if its subject is deleted too.
	})
}

// findRestoredAccess adds the access that a removal opens, because it restores a group's default rules.
func (m *maker) findRestoredAccess(it *plan.Item, s *decide.Subject) {
	if restored := s.GivenBack(); len(restored) > 0 && it.Action == action.Delete {
		r := exposure.Resource{ID: it.ID, Aliases: m.aliases(it.ID, nil), GivenBack: restored}
		it.Access = append(it.Access, exposure.Compare(s.Provider.Schema().Exposure, r)...)
	}
}

// declaredAccess returns the access that a record's params declare, as the changes that its delete would make.
func (m *maker) declaredAccess(r *record.Record, schema *resource.Schema) []exposure.Change {
	if len(schema.Exposure) == 0 {
		return nil
	}
	return exposure.Compare(schema.Exposure, exposure.Resource{ID: r.ID, Aliases: m.aliases(r.ID, nil), Old: r.Params})
}

// isDeletedWithRecord reports whether removing a resource deletes its object too.
func (m *maker) isDeletedWithRecord(id string) bool {
	r := m.state.Current(id)
	return r != nil && !state.Keeps(r.DeletionPolicy)
}

// aliases maps physical names and ARNs to logical IDs, for a resource and for its current and former dependencies.
func (m *maker) aliases(id string, uses []string) exposure.Aliases {
	aliases := maps.Clone(m.importAliases())
	add := func(id string, v value.Value) {
		if text, ok := v.Str(); ok && text != "" {
			aliases[text] = id
		}
	}
	for _, used := range uses {
		for _, attribute := range identifiers {
			v, _ := m.known.Attribute(used, attribute)
			add(used, v)
		}
	}
	ids := append([]string{id}, uses...)
	if r := m.state.Current(id); r != nil {
		ids = append(ids, lists.Map(r.DependsOn, func(d record.Ref) string { return d.ID })...)
	}
	for _, used := range ids {
		for _, r := range m.state.Generations(used) {
			add(used, value.Of(r.Physical))
			for _, attribute := range identifiers {
				v, _ := decide.RecordedAttribute(m.env.Cloud, &r, attribute)
				add(used, v)
			}
		}
	}
	return aliases
}

// identifiers are the attributes that identify a resource. The empty string means Ref.
var identifiers = []string{"", "Arn"}

// textForUnknown returns the string to use for an attribute that is not known yet, such as "Orders.Arn". It prefers the last
// deployed value, because a replacement rarely changes an attribute such as a port.
func (m *maker) textForUnknown(awaited string) string {
	id, attribute, _ := strings.Cut(awaited, ".")
	deployed, _ := decide.RecordedAttribute(m.env.Cloud, m.state.Current(id), attribute)
	if text, ok := deployed.Str(); ok {
		return text
	}
	r := m.graph.Resource(id)
	if r == nil { // For example, it is an export of a stack that is not deployed yet.
		return exposure.Awaited(m.env.Earlier.NameOf(id) + strings.TrimPrefix(awaited, id))
	}
	if slices.Contains(identifiers, attribute) || attribute == r.Schema.Ref || strings.HasSuffix(attribute, "Id") {
		return exposure.Mention(id)
	}
	return exposure.Mention(id) + "." + attribute
}

// relateAccess completes the items' access changes with details that depend on other items, such as whether a new
// resource gets access to existing data.
func (m *maker) relateAccess() {
	items := m.plan.Items
	guarded := sync.OnceValue(m.guardedBy)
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
			c.Initial = m.isNew(it.ID) && m.isNew(subject)
			if c.Initial && c.GrantsDataAccess() {
				c.ExistingData = lists.Filter(c.Resources, func(pattern string) bool { return m.existsAlready(pattern, items) })
			}
			if c.Kind == exposure.Traffic && !c.Outbound {
				c.Guards = guarded()[subject]
			}
		}
	}
	exposure.SettleMoves(all)
	m.settleRevoked(items)
}

// settleRevoked keeps the plan from reporting a permission as revoked if an unchanged or blocked resource still grants
// it.
func (m *maker) settleRevoked(items []plan.Item) {
	standing := sync.OnceValue(func() []exposure.Change { return m.standingAccess(items) })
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
func (m *maker) standingAccess(items []plan.Item) (declared []exposure.Change) {
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return !it.CanRun() }) {
		r := m.state.Generation(it.Ref())
		p, known := m.env.Cloud.Provider(it.Type)
		isDeployed := r != nil && r.Status == record.Created && r.Type == it.Type
		if isDeployed && known && len(p.Schema().Exposure) > 0 {
			whole := exposure.Resource{ID: r.ID, Aliases: m.aliases(r.ID, nil), New: r.Params}
			declared = append(declared, exposure.Compare(p.Schema().Exposure, whole)...)
		}
	}
	return declared
}

// isNew reports whether the plan creates a resource for the first time, or finishes such a create from an earlier run.
func (m *maker) isNew(id string) bool {
	it := m.items[id]
	r := m.state.Current(id)
	neverMade := r == nil || (r.Status == record.Creating && r.Gen == 1)
	mayHaveExisted := it == nil || it.Action == action.Adopt || it.MayCreateAgain()
	return neverMade && !mayHaveExisted
}

// existsAlready reports whether the Resource of a policy statement names something that neither the items nor the plans
// of earlier stacks create. It returns false for the CDK's asset bucket, which holds no application data.
func (m *maker) existsAlready(pattern string, items []plan.Item) bool {
	if id, ours := exposure.FirstMentioned(pattern); ours {
		return !m.isNew(id)
	}
	if exposure.HasAwaited(pattern) || cdkAssets().MatchString(pattern) {
		return false
	}
	steps := strings.FieldsFunc(pattern, func(r rune) bool { return strings.ContainsRune(":/*", r) })
	creates := func(it plan.Item) bool {
		return it.Intended() == action.Create && slices.Contains(steps, state.OwnName(cmp.Or(it.Name, it.Physical)))
	}
	createdEarlier := slices.ContainsFunc(m.env.Earlier, func(p *plan.Plan) bool { return slices.ContainsFunc(p.Items, creates) })
	return !createdEarlier && !slices.ContainsFunc(items, creates)
}

var cdkAssets = lazy.Regexp(`:s3:::cdk-\w+-assets-`)

// guardedBy maps each resource, such as a security group, to its dependents, excluding those that are firewall rules.
func (m *maker) guardedBy() map[string][]string {
	isFirewall := func(rule exposure.Rule) bool {
		_, ok := rule.(exposure.Firewall)
		return ok
	}
	users := map[string][]string{}
	for _, r := range m.graph.Resources {
		if slices.ContainsFunc(r.Schema.Exposure, isFirewall) {
			continue
		}
		for _, used := range r.DependsOn {
			users[used] = append(users[used], r.ID)
		}
	}
	return users
}
