package planner

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/note"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// FindDrift reads the object of every record. It needs no template and writes nothing.
func FindDrift(ctx context.Context, env decide.Env, stack record.StackID) (*plan.Drift, error) {
	m, err := newMaker(ctx, env, stack, nil)
	if err != nil {
		return nil, err
	}
	note.DescribeStack(m.Draft)
	d := &plan.Drift{Stack: stack, Notes: m.Plan.Notes}
	records := slices.DeleteFunc(slices.Clone(m.State.Records()), func(r record.Record) bool {
		away := state.OnAnotherMachine(&r, env.Cloud.Machine())
		if away {
			d.Notes = append(d.Notes, words.NotComparable.With(r.ID).String())
		}
		return away
	})
	d.Items = make([]plan.DriftItem, len(records))
	schedule.Each(ctx, len(d.Items), m.parallel(), func(i int) { d.Items[i] = m.drift(ctx, &records[i]) })
	m.concludeDrift(records, d.Items)
	d.NoteCustom()
	for _, it := range d.Items {
		d.Notes = append(d.Notes, lists.Map(note.AcceptedEarlier(it.ID, it.Fields), words.Message.String)...)
	}
	if m.State.Exporting != nil {
		d.Notes = append(d.Notes, words.CFNExportDriftMeanwhile.With().String())
	}
	return d, ctx.Err()
}

// drift compares one record with its object.
func (m *maker) drift(ctx context.Context, r *record.Record) plan.DriftItem {
	ctx = trace.WithResource(ctx, r.ID)
	it := plan.DriftItem{ID: r.ID, Type: r.Type, Gen: r.Gen, Status: r.Status, Physical: r.Physical, Construct: r.Construct}
	p, ok := m.Env.Cloud.Provider(r.Type)
	switch {
	case !ok:
		it.Set(verdict.ReadFailed, words.TypeUnknown.With(r.Type))
		return it
	case r.Refused():
		it.Set(verdict.DriftUnfinished, words.DriftRefused.With())
		return it
	case recovery.NeedsVerdict(r, p.Schema()):
		it.Set(verdict.DriftUnfinished, words.DriftUnfinished.With())
		return it
	case r.Custom != nil:
		it.State = verdict.DriftNone
		it.Detail = words.CustomUnreadable.With().String()
		return it
	case state.RecordedKey(r) == nil:
		it.Set(verdict.ReadFailed, words.DriftNoID.With())
		return it
	}
	m.Decisions.Drift(ctx, r, p, &it)
	attributeOutside(m.declaringSiblings, r, p.Schema(), it.Fields)
	m.hideBorrowed(r, p.Schema(), it.Fields)
	m.hideUnrecorded(r, p.Schema(), it.Fields)
	m.allowForExport(&it)
	if m.isOnlyPretended(ctx, &it) {
		it.Set(verdict.DriftUnchecked, words.EmulatorUnchecked.With())
	}
	m.Decisions.DriftOfRoutes(ctx, r, p, &it)
	return it
}

// isOnlyPretended reports whether an item's result proves nothing, because an emulator's Cloud Control only keeps what
// it is sent, and never asks the service.
func (m *maker) isOnlyPretended(ctx context.Context, it *plan.DriftItem) bool {
	emulator, isEmulator := m.Env.Cloud.(resource.Emulator)
	showsNoChange := it.State == verdict.DriftNone || it.State == verdict.DriftGone
	return isEmulator && showsNoChange && emulator.MayPretend(ctx, it.Type)
}

// allowForExport keeps the changes made by an unfinished export to CloudFormation from being reported as outside
// changes. The export's copy of a policy may be a role's only source of permissions, so the user must not be told to
// remove it (S83).
func (m *maker) allowForExport(it *plan.DriftItem) {
	if m.State.Exporting == nil {
		return
	}
	export := m.State.Exporting.Basis.CFNExport
	isCopy := func(f diff.Field) bool { return f.Outside && strings.Contains(string(f.Path), export.Name) }
	it.Fields = slices.DeleteFunc(it.Fields, isCopy)
	if it.State == verdict.DriftGone {
		it.Set(verdict.DriftGone, words.CFNExportGoneMeanwhile.With())
	}
}

// concludeDrift finalizes which fields were changed outside Reclaim, and what access those changes open. It must run
// after all objects have been read.
func (m *maker) concludeDrift(records []record.Record, items []plan.DriftItem) {
	all := make([]comparison, len(items))
	for i := range items {
		all[i] = comparison{record: &records[i], fields: items[i].Fields}
	}
	m.attributeEdited(all)
	for i := range items {
		it := &items[i]
		if p, known := m.Env.Cloud.Provider(it.Type); known {
			it.Access = openedByOthers(&records[i], p.Schema(), it.Fields)
		}
		if it.State == verdict.DriftOutside && len(plan.Outside(it.Fields)) == 0 {
			it.State = verdict.DriftNone
		}
		if it.State == verdict.DriftNone && it.Late {
			it.State = verdict.NotVisible
		}
	}
}

// openedByOthers returns the access that changes outside Reclaim have opened since the last deploy. It uses only the
// drifted fields, because the full read also contains what other resources of the stack added.
func openedByOthers(r *record.Record, schema *resource.Schema, fields []diff.Field) []exposure.Change {
	drifted := lists.Where(fields, func(f *diff.Field) bool { return f.Outside || f.Verdict == diff.Differs })
	if len(drifted) == 0 {
		return nil
	}
	now := value.OfMap(r.Params)
	for _, f := range drifted {
		now = withObserved(now, "", f)
	}
	changes := exposure.Compare(schema.Exposure, exposure.Resource{ID: r.ID, Old: r.Params, New: now.Fields()})
	return lists.Filter(changes, exposure.Change.Opens)
}

// withObserved returns v, which is the value at path at, with the field f set to its observed value. A field nested
// inside a list item is left unchanged.
func withObserved(v value.Value, at value.Path, f *diff.Field) value.Value {
	rest := strings.TrimPrefix(string(f.Path), string(at))
	switch {
	case rest == "":
		return f.Observed
	case !strings.HasPrefix(rest, "[") && v.Kind() != value.List:
		name := value.Path(strings.TrimPrefix(rest, ".")).Top()
		return value.OfMap(v.Fields().With(name, withObserved(v.Get(name), at.Child(name), f)))
	case strings.Index(rest, "]") == len(rest)-1 && v.Kind() != value.Object:
		others := slices.DeleteFunc(slices.Clone(v.Items()), f.Recorded.Equal)
		return value.ListOf(append(others, f.Observed)...)
	}
	return v
}
