package planner

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides whether a value that a resource's template does not set was really set outside Reclaim. For
// example, a read of a security group (the "holder") returns two rules that the group does not declare. Port 443 comes
// from an AWS::EC2::SecurityGroupIngress in the stack, and port 22 from the console. Package diff sees only the group,
// and marks both as Outside. Siblings.Declarers finds the ingress resource, so that only port 22 is reported as drift.
//
// Start at attributeOutside.

// attributeOutside clears the Outside flag of fields that Reclaim may have set itself, for example through another
// resource. It also clears the flag if the object has no record yet. It calls siblings only if it has a question.
func attributeOutside(siblings func() Siblings, r *record.Record, schema *resource.Schema, fields []diff.Field) {
	markPutBack(siblings, r, schema, fields)
	for i := range fields {
		switch f := &fields[i]; {
		case !setOutside(f):
			continue
		case r == nil, r.Pending[f.Path.Top()].IsSet(): // An unfinished write may have set it.
			f.Outside = false
		case schema.Local && value.OfMap(r.Params).HasSensitive(): // A file with a secret has a different default mode.
			f.Outside = false
		default:
			if by := siblings().Declarers(r, f, schema.Param(f.Path.Top())); len(by) > 0 {
				markDeclared(f, by...)
			}
		}
	}
}

// setOutside reports whether a field appears to have been set outside Reclaim. It includes accepted drift, because a
// resource of the stack may have taken that value over since.
func setOutside(f *diff.Field) bool { return f.Outside || f.Accepted }

// markPutBack reports a default list item as drift if it was revoked and has reappeared. A security group's echo, the
// read saved after its create, includes the default outbound rule, which the first standalone outbound rule then
// revokes. If both rules exist now, somebody has reopened the group.
func markPutBack(siblings func() Siblings, r *record.Record, schema *resource.Schema, fields []diff.Field) {
	if r == nil {
		return
	}
	for _, f := range lists.Where(fields, func(f *diff.Field) bool { return f.IfPutBack != nil }) {
		list := schema.Param(f.Path.Top())
		tookItsPlace := func(other diff.Field) bool {
			isNewItem := setOutside(&other) && other.Path.Top() == list.Name
			return isNewItem && siblings().createdItem(r, list, &other)
		}
		if slices.ContainsFunc(fields, tookItsPlace) {
			*f = *f.IfPutBack
		}
	}
}

// createdItem reports whether one of Reclaim's native providers created an item of the holder's list as a separate
// resource. A take-over revokes no default item, and the effects of a Cloud Control create are unknown.
func (s Siblings) createdItem(holder *record.Record, list *resource.Field, item *diff.Field) bool {
	declarers := s.Declarers(holder, item, list)
	return slices.ContainsFunc(s.ByText[strings.ToLower(holder.Physical)], func(by *record.Record) bool {
		p, known := s.Cloud.Provider(by.Type)
		madeNatively := known && by.Made() != nil && recovery.SchemaFor(by, p.Schema()).HasTags()
		return madeNatively && slices.Contains(declarers, by.ID)
	})
}

func (m *maker) declaringSiblings() Siblings {
	return Siblings{ByText: m.byText(), Cloud: m.Env.Cloud, Sealer: m.Env.Sealer}
}

// comparison pairs a record with the fields of its diff against AWS.
type comparison struct {
	record *record.Record
	fields []diff.Field
}

// attributeEdited clears the Outside flag of list members that are drifted resources of the stack. For example, a
// security group rule that was edited by hand no longer matches its record. The rule's own resource reports that drift,
// so the group must not report it again.
func (m *maker) attributeEdited(all []comparison) {
	edited := Siblings{ByText: map[string][]*record.Record{}, Cloud: m.Env.Cloud, Sealer: m.Env.Sealer}
	for _, c := range all {
		differing := lists.Where(c.fields, func(f *diff.Field) bool { return f.Verdict == diff.Differs || f.IsKept() })
		p, known := m.Env.Cloud.Provider(c.record.Type)
		if len(differing) == 0 || !known || p.Schema().Sharing == nil {
			continue
		}
		asRead := *c.record
		for _, f := range differing {
			asRead.Params = withObserved(value.OfMap(asRead.Params), "", f).Fields()
		}
		owner := strings.ToLower(asRead.Params.Text(p.Schema().MemberOf.Owner))
		edited.ByText[owner] = append(edited.ByText[owner], &asRead)
	}
	for _, c := range all {
		for _, f := range lists.Where(c.fields, func(f *diff.Field) bool { return f.Outside }) {
			p, _ := m.Env.Cloud.Provider(c.record.Type) // Only a known type has fields.
			list := p.Schema().Param(f.Path.Top())
			for _, by := range edited.ByText[strings.ToLower(c.record.Physical)] {
				isItsItem := func(item value.Value) bool { return edited.sharesItem(by, c.record, list, item) }
				if slices.ContainsFunc(f.RevealAdded(), isItsItem) || isItsItem(f.Observed) {
					markDeclared(f, by.ID)
				}
			}
		}
	}
}

// comparisonsOf returns a comparison for each item that has a record and is not a removal.
func (m *maker) comparisonsOf(items []plan.Item) []comparison {
	all := make([]comparison, 0, len(items))
	for i := range items {
		if r := m.State.Peek(items[i].ID); r != nil && !items[i].Removal {
			all = append(all, comparison{record: r, fields: items[i].Fields})
		}
	}
	return all
}

// markDeclared marks a field as declared by other resources, so that it is compared there and not reported as drift
// here.
func markDeclared(f *diff.Field, by ...string) {
	why := words.FieldDeclaredBy.With(strings.Join(by, ", "))
	// Accepting drift must not cover values that the stack declares. Otherwise, if the stack later removed such a value
	// and somebody restored it, no drift would be reported.
	hasAcceptedItems := len(f.Added) > 0 && len(f.Marks) > len(f.Added)
	if !hasAcceptedItems {
		f.Marks = nil
	}
	f.Outside = false
	f.Accepted = false
	f.Fate = ""
	f.Folded = true
	f.Code = why.Code
	f.Reason = why.String()
}

// Siblings finds the recorded resources that declare parts of another resource's object.
type Siblings struct {
	ByText map[string][]*record.Record // see state.Stack.ByText
	Cloud  resource.Cloud
	Sealer value.Sealer
}

// Declarers returns the IDs of the resources that declare the values added to the holder's field, as an ingress
// resource declares a rule of its security group. It returns nil unless every added value is declared. Merely referring
// to the holder is not enough, because that would hide a port that somebody opened.
func (s Siblings) Declarers(holder *record.Record, f *diff.Field, param *resource.Field) []string {
	var neighbours []*record.Record
	for _, name := range state.NamesOf(holder) {
		neighbours = append(neighbours, s.ByText[strings.ToLower(name)]...)
	}
	if ids := s.configurers(neighbours, holder, f, param); ids != nil {
		return ids
	}
	adders := func(members ...value.Value) (ids []string) {
		for _, member := range members {
			i := slices.IndexFunc(neighbours, func(by *record.Record) bool {
				by = by.WithReferencesHashed()
				matches := state.AddsMember(s.withoutOwnTags(by), holder, member) ||
					declaresItem(by, holder, param, member) || s.sharesItem(by, holder, param, member)
				return matches && !s.differsInSecret(by, member)
			})
			if i < 0 {
				return nil
			}
			ids = append(ids, neighbours[i].ID)
		}
		slices.Sort(ids)
		return slices.Compact(ids)
	}
	if member, addable := memberOf(f, param); addable {
		if ids := adders(member); ids != nil {
			return ids
		}
	}
	return adders(f.RevealAdded()...)
}

// withoutOwnTags returns a record without its tags, because those declare nothing on another object. An instance's tag
// would otherwise hide the same tag that somebody added to its security group.
func (s Siblings) withoutOwnTags(r *record.Record) *record.Record {
	p, known := s.Cloud.Provider(r.Type)
	if !known || !r.Params[p.Schema().TagParam].IsSet() {
		return r
	}
	untagged := *r
	untagged.Params = r.Params.With(p.Schema().TagParam, value.Value{})
	return &untagged
}

// sharesItem reports whether a record (by) declares the given item of the holder's list, even in a different but
// equivalent form (S81).
func (s Siblings) sharesItem(by, holder *record.Record, list *resource.Field, item value.Value) bool {
	p, ok := s.Cloud.Provider(by.Type)
	if !ok || p.Schema().Sharing == nil {
		return false
	}
	of := p.Schema().MemberOf
	inThatList := of.Param == list.Name && by.Params.Text(of.Owner) == holder.Physical
	return inThatList && decide.SameMember(p.Schema(), s.Sealer, by.Params, item.Fields())
}

// differsInSecret reports whether a standalone rule (by) is identified by a secret that a list item does not have. A
// rule for a secret address range must not account for a rule that opens the same port to everybody.
func (s Siblings) differsInSecret(by *record.Record, item value.Value) bool {
	p, known := s.Cloud.Provider(by.Type)
	if !known || p.Schema().Sharing == nil {
		return false
	}
	params := state.SentParams(by)
	return slices.ContainsFunc(p.Schema().MemberOf.By, func(name string) bool {
		_, isKeyedHash := s.Sealer.Matches(params[name], item.Get(name))
		return isKeyedHash && !diff.Equal(p.Schema().Param(name), params[name], item.Get(name), s.Sealer)
	})
}

// declaresItem reports whether the resource by declares an item of holder's list. That resource must refer to holder
// and belong to the same service. At least two of its unhashed params must be fields of the list's items, and all of
// those must equal the item's values.
func declaresItem(by, holder *record.Record, list *resource.Field, item value.Value) bool {
	if state.Service(by.Type) != state.Service(holder.Type) || !state.RefersTo(by, holder) {
		return false
	}
	params := state.SentParams(by)
	common := 0
	for _, f := range list.Nested() {
		declared := params[f.Name]
		if !declared.IsSet() || declared.HasHash() {
			continue
		}
		if !diff.Equal(&f, declared, item.Get(f.Name), value.Sealer{}) {
			return false
		}
		common++
	}
	return common > 1
}

// memberOf returns the value that another record must contain to account for the field. addable is false if no other
// resource can have added the field.
func memberOf(f *diff.Field, param *resource.Field) (_ value.Value, addable bool) {
	if id := f.Observed.Get(param.ItemKey); param.ItemKey != "" && id.IsSet() {
		return id, true
	}
	// If the list contains a secret, the items' values are hidden, so take the ID from the path.
	if id, ok := strings.CutPrefix(string(f.Path), param.Name+"["+param.ItemKey+"="); ok && f.Member == diff.OfShared {
		return value.Of(strings.Trim(id, `"]`)), true
	}
	// A value without readable parts would match any record. A hash would match any secret, and Added has its text.
	hasBetterCopy := f.Observed.HasHash() && len(f.Added) > 0
	readable := len(state.Scalars(f.Observed)) > 0 && !hasBetterCopy
	return f.Observed, f.Member != diff.OfOwn && readable
}

// noteNotKept warns about values set outside Reclaim that a change discards. A replacement discards all of them, and an
// update discards those inside a list item that it rewrites.
func noteNotKept(it *plan.Item, schema *resource.Schema) {
	var gone []string
	for i := range it.Fields {
		f := &it.Fields[i]
		inListItem := strings.Contains(string(f.Path), "[") && f.Member != diff.OfShared
		staysAsItIs := f.Keep || f.Immutable || schema.Local
		rewritten := it.Action == action.Update && inListItem && !staysAsItIs
		if setOutside(f) && (it.Action == action.Replace || rewritten) {
			gone = append(gone, nameOfLost(f, schema))
			it.Marks.LosesMembers = it.Marks.LosesMembers || (it.Action == action.Replace && schema.ListsMembers(f.Path.Top()))
			f.Outside = false
			f.Folded = true
		}
	}
	if len(gone) > 0 {
		it.Also(words.OutsideNotKept.With(strings.Join(gone, ", ")))
	}
}

// noteLostMembers warns about the members that somebody has added to an object which an item deletes. A replacement has
// only the routes of an API left to find, because noteNotKept has seen its fields.
func (m *maker) noteLostMembers(ctx context.Context, it *plan.Item, s *decide.Subject) {
	if !it.DeletesObject() && it.Action != action.Replace {
		return
	}
	lost, err := AddedMembers(ctx, s, m.declaringSiblings)
	if err != nil {
		it.Block(verdict.ReadFailed, words.ReadFailed.With(err))
	}
	if len(lost) > 0 {
		it.Also(words.MembersAreLost.With(strings.Join(lost, ", ")))
		it.Marks.LosesMembers = true
	}
}

// AddedMembers names the members and routes that somebody has added to an object that is to be deleted, and that no
// sibling declares.
func AddedMembers(ctx context.Context, s *decide.Subject, siblings func() Siblings) ([]string, error) {
	schema := s.Provider.Schema()
	fields := lists.Filter(s.FieldsAtRemoval(), func(f diff.Field) bool { return schema.ListsMembers(f.Path.Top()) })
	attributeOutside(siblings, s.Record, schema, fields)
	routes, err := s.AddedRoutes(ctx)
	return lists.Map(lists.Where(append(fields, routes...), setOutside), func(f *diff.Field) string { return nameOfLost(f, schema) }), err
}

// nameOfLost returns a label for a discarded field. A firewall rule is described by its ports and peer, because the
// console does not show its index. Other fields are shown by path only, because their values may be secret.
func nameOfLost(f *diff.Field, schema *resource.Schema) string {
	if f.Member != diff.OfShared || f.Observed.HasSecret() {
		return string(f.Path)
	}
	list := f.Path.Top()
	for _, c := range exposure.Compare(schema.Exposure, exposure.Resource{Old: value.Map{list: value.ListOf(f.Observed)}}) {
		if c.Kind == exposure.Traffic && c.Peer != "" {
			return words.Join(" ", list, c.Ports, c.Peer)
		}
	}
	return string(f.Path)
}
