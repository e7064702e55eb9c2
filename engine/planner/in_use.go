package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file holds back the changes that would end something that is still in use (S95). A "reader" is a resource whose
// record refers to the object; see state.UsesOfEndings. If the command does not switch the reader:
//
//	a delete                                    is blocked
//	a replacement that creates first            runs, and its clean-up keeps the old object
//	the delete of a superseded revision         is skipped with a caveat, so that a pipeline still reaches the reader
//	closing a stream, or a delete that is first is blocked
//
// Start at keepInUse. The run checks again, because only it knows the approvals (deploy/in_use.go).

// Endings lists what the items of a plan end.
type Endings struct {
	All   []state.Ending
	items map[*record.Record]*plan.Item
}

// ItemOf returns the item that ends the object of a use.
func (e Endings) ItemOf(u state.Use) *plan.Item { return e.items[u.Ending.Record] }

// EndingsOf returns the objects that a plan deletes and the streams that it closes, also with items that are held back
// for a reader. It omits what --allow-unguarded names.
func EndingsOf(p *plan.Plan, records []record.Record, schemas state.SchemaFunc) Endings {
	all := Endings{items: map[*record.Record]*plan.Item{}}
	items := lists.Where(p.Items, mayEnd)
	if len(items) == 0 {
		return all
	}
	byID := map[string][]*record.Record{}
	for i := range records {
		byID[records[i].ID] = append(byID[records[i].ID], &records[i])
	}
	early := p.EarlyDeletes()
	for _, it := range items {
		for _, r := range slices.Concat(byID[it.ID], byID[it.MovedFrom.ID]) {
			if e, ends := endingOf(it, r, schemas); ends {
				e.IsImmediate = e.IsImmediate || early[it] != nil
				all.All = append(all.All, e)
				all.items[r] = it
			}
		}
	}
	return all
}

// mayEnd reports whether an item can end something. Its record then decides.
func mayEnd(it *plan.Item) bool {
	changesObject := it.CanRun() && it.Action != action.Create
	return (changesObject || it.Marks.IsInUse) && !it.Marks.IgnoresUses
}

// endingOf returns what an item ends of one generation of its resource.
func endingOf(it *plan.Item, r *record.Record, schemas state.SchemaFunc) (_ state.Ending, ends bool) {
	schema, isKnown := schemas(r.Type)
	if !isKnown {
		return state.Ending{}, false
	}
	var closed []string
	switch isReplaced := it.Intended() == action.Replace; {
	case it.Removal:
		return state.Ending{Record: r}, r.Gen == it.Gen && (it.DeletesObject() || it.Marks.IsInUse)
	case isReplaced && (r.Physical != it.Old || state.Keeps(r.UpdateReplacePolicy) || state.Keeps(it.PolicyReplace)):
		return state.Ending{}, false
	case isReplaced && r.Physical != it.Physical:
		next := []string{it.Physical, it.Name}
		if schema.Name != nil {
			next = append(next, plannedText(it, schema.Name.Param))
		}
		return state.Ending{Record: r, NextNames: next}, true
	case isReplaced || (r.Gen == it.Gen && it.Intended() == action.Update):
		for _, o := range schema.Outputs {
			if o.IsRenewed && r.Output.Text(o.Name) != "" && (isReplaced || decide.EndsAttribute(it, o)) {
				closed = append(closed, o.Name)
			}
		}
	}
	return state.Ending{Record: r, Attributes: closed, IsImmediate: true}, len(closed) > 0
}

// plannedText returns the value that an item gives a top-level param, or "".
func plannedText(it *plan.Item, param string) (text string) {
	for _, f := range lists.Filter(it.Fields, func(f diff.Field) bool { return f.Path == value.Path(param) }) {
		text, _ = f.Desired.Str()
	}
	return text
}

// ChangeOfReader returns the item, among those of the reader's stack, after which the reader no longer refers to the
// object. The item may be blocked. The result is nil if the reader keeps its reference.
func ChangeOfReader(items []plan.Item, r *state.Reader) *plan.Item {
	var wanted *plan.Item
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return it.Action != action.Noop }) {
		switch isIt := it.ID == r.ID || it.MovedFrom.ID == r.ID; {
		case isIt && it.Removal && it.Gen == r.Gen:
			return it
		case isIt && !it.Removal:
			wanted = it
		}
	}
	if wanted == nil || (r.IsPinned && !createsObject(wanted)) {
		return nil
	}
	inFields := slices.ContainsFunc(wanted.Fields, func(f diff.Field) bool { return r.RefersAt(f.Path, f.Desired) })
	inParams := slices.ContainsFunc(wanted.Desired.Keys(), func(name string) bool { return r.RefersAt(value.Path(name), wanted.Desired[name]) })
	if inFields || inParams {
		return nil
	}
	return wanted
}

// A Reading is a use of something that an item of a plan ends. Like an Impact, it is not saved with the plan.
type Reading struct {
	state.Use
	Item *plan.Item
}

// Readings returns the uses, other than imports, that other stacks make of what a plan ends.
func Readings(ctx context.Context, store record.Store, schemas state.SchemaFunc, p *plan.Plan) (readings []Reading, _ error) {
	endings, err := readEndings(ctx, store, schemas, p)
	if len(endings.All) == 0 || err != nil {
		return nil, err
	}
	uses, err := state.ReadUsesOfEndings(ctx, store, schemas, p.Stack, endings.All)
	for _, u := range uses {
		if u.CanBeIgnored() && u.By != p.Stack {
			readings = append(readings, Reading{Use: u, Item: endings.ItemOf(u)})
		}
	}
	return readings, err
}

func readEndings(ctx context.Context, store record.Store, schemas state.SchemaFunc, p *plan.Plan) (endings Endings, _ error) {
	if !p.Any(mayEnd) { // Decoding the records again would slow down a large plan without changes.
		return endings, nil
	}
	err := store.Read(ctx, func(v record.View) error {
		records, _, err := v.Records(p.Stack)
		endings = EndingsOf(p, records, schemas)
		return err
	})
	return endings, err
}

// IsHeldBy reports whether a plan ends something that the plans of the command's other stacks keep using. The plan must
// then be made again, with those plans as decide.Env.Peers.
func IsHeldBy(ctx context.Context, store record.Store, schemas state.SchemaFunc, p *plan.Plan, readings []Reading, peers plan.Earlier) (bool, error) {
	isUnnoticed := func(r Reading) bool {
		return r.Reader != nil && r.Item.CanRun() && !r.Item.Marks.IsInUse && keepsReading(peers, r.Use)
	}
	if slices.ContainsFunc(readings, isUnnoticed) {
		return true, nil
	}
	holders := keptHolders(p.Stack, peers)
	if len(holders) == 0 {
		return false, nil
	}
	endings, err := readEndings(ctx, store, schemas, p)
	return slices.ContainsFunc(endings.All, func(e state.Ending) bool {
		return slices.ContainsFunc(holders, func(h keptHolder) bool { return h.referenceTo(e, schemas) != "" })
	}), err
}

// keepsReading reports whether the reader's stack has a plan, and that plan cannot switch the reader.
func keepsReading(plans plan.Earlier, u state.Use) bool {
	items := plans.ItemsOf(u.By)
	change := ChangeOfReader(items, u.Reader)
	return items != nil && (change == nil || !change.CanRun())
}

// peers returns the plans of the command's other stacks, as far as they are known.
func (m *maker) peers() plan.Earlier { return slices.Concat(m.env.Earlier, m.env.Peers) }

func (m *maker) endingsOf(items []plan.Item) Endings {
	return EndingsOf(&plan.Plan{Items: items}, m.state.Records(), state.SchemasOf(m.env.Cloud))
}

// markIgnoredUses marks the items that --allow-unguarded names, if they end something or may turn out to.
func (m *maker) markIgnoredUses() {
	items := m.plan.Items
	if len(m.env.Unguarded) == 0 {
		return
	}
	table := (&plan.Plan{Items: items}).Names()
	named := slices.Concat(lists.Map(m.env.Unguarded, table.Lookup)...)
	ends := map[*plan.Item]bool{}
	for _, it := range m.endingsOf(items).items {
		ends[it] = true
	}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return slices.Contains(named, it.ID) }) {
		it.Marks.IgnoresUses = ends[it] || it.MayBeReplaced()
	}
}

// keepInUse holds back the items that would end something whose reader the command does not switch. keepForOthers does
// the same for imports.
func (m *maker) keepInUse(ctx context.Context) error {
	items := m.plan.Items
	endings := m.endingsOf(items)
	if len(endings.All) == 0 || m.endsTrial() {
		return nil
	}
	uses, err := state.ReadUsesOfEndings(ctx, m.env.Store, state.SchemasOf(m.env.Cloud), m.stack, endings.All)
	uses = lists.Filter(uses, func(u state.Use) bool { return u.CanBeIgnored() })
	if len(uses) == 0 {
		return err
	}
	var lasting, ofCleanUp state.Uses
	for _, u := range uses {
		switch {
		case u.Ending.IsImmediate:
		case m.outlastsCommand(items, u):
			lasting = append(lasting, u)
		case u.By == m.stack && !u.Reader.IsDependent && isLeaving(ChangeOfReader(items, u.Reader)):
			ofCleanUp = append(ofCleanUp, u) // It counts if the reader is kept too.
		}
	}
	leaving := leavingVersions(&plan.Plan{Items: items}, m.state.Records())
	kept := append(lasting, ofCleanUp...).Keep(lists.Map(leaving, func(l leavingVersion) *record.Record { return l.record }))
	isRevision := map[*record.Record]bool{}
	for r, it := range endings.items {
		isRevision[r] = it.Superseded
	}
	for _, l := range leaving {
		if u, isKept := kept[l.record.Ref()]; isKept && endings.items[l.record] != nil {
			m.holdInCleanUp(l.item, u, isRevision[u.Ending.Record])
		}
	}
	for _, u := range uses {
		m.holdImmediate(items, endings.ItemOf(u), u)
		if it := endings.ItemOf(u); it.CanRun() && slices.Contains(m.env.DestroyedLater, u.By) {
			it.Marks.IgnoresUses = true // The stacks use each other, so one of them has to go first.
		}
	}
	return err
}

func isLeaving(it *plan.Item) bool {
	return it != nil && it.CanRun() && (it.Removal || it.Action == action.Replace)
}

// outlastsCommand reports whether a use is known to remain, whatever the user approves.
func (m *maker) outlastsCommand(items []plan.Item, u state.Use) bool {
	isInCommand := slices.Contains(m.opts.Others, u.By.Name) || slices.Contains(m.env.DestroyedLater, u.By)
	switch {
	case u.Reader == nil:
		return !isInCommand && !m.env.Earlier.Releases(u.By, u.Lookup) && m.endsOutput(u)
	case u.By != m.stack && m.peers().ItemsOf(u.By) != nil:
		return keepsReading(m.peers(), u)
	case u.By != m.stack:
		return !isInCommand
	}
	change := ChangeOfReader(items, u.Reader)
	if u.Reader.IsDependent { // Otherwise the order of the items takes care of it.
		return change == nil && m.inTemplate(u.Reader.ID) && !makesWay(u.Ending)
	}
	return change == nil || !change.CanRun()
}

func makesWay(e *state.Ending) bool { return e.IsImmediate && len(e.Attributes) == 0 }

// endsOutput reports whether a value of Fn::GetStackOutput is known to end with its object. A successor may turn out
// to give the output the same value.
func (m *maker) endsOutput(u state.Use) bool {
	if !u.Names(u.Ending.Record) || u.HoldsObject() || m.graph == nil {
		return u.Names(u.Ending.Record)
	}
	resolved, _ := m.graph.ResolveEachOutput(m.attributesFor(nil)) // resolveOutputs reports each failure.
	planned, stays := u.In(plan.AppendOutputs(nil, resolved, m.env.Sealer))
	return u.Of == m.stack && (!stays || (!planned.Value.HasUnknown() && !value.Equal(planned.Value, u.Value)))
}

// holdInCleanUp keeps the object that an item would delete last. forRevision says that it stays for the sake of a
// superseded revision.
func (m *maker) holdInCleanUp(it *plan.Item, u state.Use, forRevision bool) {
	switch {
	case !it.Removal:
		it.Also(words.OldStaysInUse.With(), u.WhyKept()[0])
	case forRevision:
		it.Skip(u.WhyRevisionStays())
		return
	default:
		it.Block(verdict.StillUsed, m.whyInUse(u)...)
	}
	it.Marks.IsInUse = true
}

// holdImmediate blocks an item that would close a stream or delete an object first, unless the reader can switch.
func (m *maker) holdImmediate(items []plan.Item, it *plan.Item, u state.Use) {
	if !u.Ending.IsImmediate || !it.CanRun() {
		return
	}
	mayKeepStream := m.back != nil && it.Action == action.Update
	if m.outlastsCommand(items, u) {
		it.Block(verdict.StillUsed, m.whyInUse(u)...)
		it.Marks.IsInUse = true
	}
	it.Marks.MayKeepStream = mayKeepStream
}

// whyInUse explains a block. If the reader's own change is blocked, only that change's advice leads on.
func (m *maker) whyInUse(u state.Use) words.Messages {
	why := u.WhyKept()
	if u.Reader == nil {
		return why
	}
	if change := ChangeOfReader(m.peers().ItemsOf(u.By), u.Reader); change != nil {
		return words.Messages{why[0], words.ReaderIsBlocked.With(u.Reader.Name, change.Detail)}
	}
	return why
}
