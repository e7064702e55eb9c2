package decide

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file plans with values that are unknown until a dependency has been deployed. For example, an event source
// mapping has EventSourceArn: !GetAtt Jobs.Arn, which cannot be updated.
//   - If the queue is renamed, the ARN is certain to change (certainEdit), so the plan asks to replace the mapping too.
//   - If the queue was deleted and is created under the same name, the ARN will probably stay. The mapping only "may
//     follow" (noteMayFollow), and the run decides once it knows the value.

// certainEdit reports whether a field that holds an unknown value is edited, whatever that value turns out to be:
// it refers to a new object, or its known parts are edited. Only a plan has such fields.
func (s *Subject) certainEdit(f diff.Field) bool {
	if f.Verdict != diff.Unknown || s.Record == nil || s.planned == nil {
		return false
	}
	if s.Provider.Schema().Derived[f.Path.Top()] != nil {
		return false // It waits for files that a dependency may not even touch.
	}
	getsNewValue := slices.ContainsFunc(plan.Awaited(f.Desired), s.getsNewObject) || slices.ContainsFunc(f.Desired.Waits(), s.isRenewed)
	return getsNewValue || !mayEqual(f.Desired, f.Recorded)
}

// isRenewed reports whether an update is certain to change an awaited attribute, as another view type changes a stream's ARN.
func (s *Subject) isRenewed(awaited string) bool {
	id, attribute, _ := strings.Cut(awaited, ".")
	source := cmp.Or(s.planned(id), s.shared.env.Earlier.Source(id))
	return source != nil && renewsAttribute(s.shared.env.Cloud, source, attribute)
}

// renewsAttribute reports whether an item's changed fields are certain to give one of its attributes a new value.
func renewsAttribute(cloud resource.Cloud, source *plan.Item, attribute string) bool {
	p, known := cloud.Provider(source.Type)
	if !known {
		return false
	}
	output := p.Schema().Output(attribute)
	return output != nil && output.IsRenewed && slices.ContainsFunc(source.Fields, func(f diff.Field) bool {
		return f.Verdict == diff.Differs && slices.ContainsFunc(output.Follows, f.Path.Overlaps)
	})
}

// EndsAttribute reports whether an update ends the present value of a renewed attribute, as it does by changing a
// stream's view type or by turning the stream off.
func EndsAttribute(update *plan.Item, output resource.Output) bool {
	return slices.ContainsFunc(update.Fields, func(f diff.Field) bool {
		return f.Changes() && f.Verdict != diff.Unknown && slices.ContainsFunc(output.Follows, f.Path.Overlaps)
	})
}

// getsNewObject reports whether a dependency will have a different object from the one that the subject was deployed
// with. An object that is created again under the same name is not treated as different, because it usually has the
// same attributes.
func (s *Subject) getsNewObject(id string) bool {
	planned := s.planned(id)
	if planned == nil {
		return s.shared.env.Earlier.BringsNew(id)
	}
	if planned.Action != action.Create && planned.Action != action.Replace {
		return false
	}
	old := s.deployedWith(id)
	schema := s.shared.graph.Resource(id).Schema
	switch {
	case old == nil || old.Type != planned.Type:
		return true
	case schema.KeyByParams():
		return old.Physical != planned.Physical
	default:
		replaced := planned.Action == action.Replace || !s.shared.records.IsCurrent(old.Ref()) // A create may finish a replacement.
		return len(schema.Natural) == 0 || replaced
	}
}

// deployedWith returns the generation of a dependency that the subject's record refers to, or nil.
func (s *Subject) deployedWith(id string) *record.Record {
	at := slices.IndexFunc(s.Record.DependsOn, func(ref record.Ref) bool { return ref.ID == id })
	if at < 0 {
		return nil
	}
	return s.shared.records.Generation(s.Record.DependsOn[at])
}

// mayEqual reports whether want can still equal the deployed value once its unknown parts are known. In doubt it
// reports true: a list may be a set, a document may be written as a string, and an older record may lack the value.
func mayEqual(want, deployed value.Value) bool {
	switch {
	case want.Kind() == value.Object && deployed.Kind() == value.Object:
		return maps.EqualFunc(want.Fields(), deployed.Fields(), mayEqual)
	case want.Kind() == value.List && deployed.Kind() == value.List:
		isNew := func(item value.Value) bool {
			return !slices.ContainsFunc(deployed.Items(), func(old value.Value) bool { return mayEqual(item, old) })
		}
		return len(want.Items()) == len(deployed.Items()) && !slices.ContainsFunc(want.Items(), isNew)
	case want.IsScalar() && deployed.IsScalar():
		return want.Reveal() == deployed.Reveal() || value.Equal(want, deployed)
	default:
		return true
	}
}

// foreseenCauses lists the immutable fields that are certain to be edited, although their values are not known yet.
func (s *Subject) foreseenCauses(fields []diff.Field) []value.Path {
	var causes []value.Path
	for _, f := range fields {
		if f.Immutable && s.certainEdit(f) {
			causes = append(causes, f.Path)
		}
	}
	return causes
}

// preview is what a plan can tell of an update's calls.
type preview struct {
	names    []string
	params   []string     // those that the calls write, now or once their values are known
	withheld []string     // see SyncCalls
	omitted  []value.Path // the paths under omit: that the calls leave out, or may
	excluded []value.Path // see resource.Call.Excluded
	repeated []value.Path // see RepeatedBy
	largest  int          // the greatest resource.Call.Size
}

// previewCalls lists the calls of an update. It builds no request from an unknown value, and lists such a param as one
// to write later.
func (s *Subject) previewCalls(c resource.Change, fields []diff.Field) (preview, error) {
	known := c
	known.Write = slices.DeleteFunc(slices.Clone(c.Write), func(param string) bool { return c.Desired[param].HasUnknown() })
	for param, v := range c.Desired {
		if v.HasUnknown() {
			known.Desired = known.Desired.With(param, c.Observed.Params[param])
		}
	}
	calls, withheld, err := SyncCalls(s.Provider, known, fields)
	waits := value.OfMap(c.Desired).HasUnknown()
	if err != nil && !waits {
		return preview{}, err
	}
	if err != nil { // The edits may make sense only together with the unknown values, so the run judges them.
		known.Write = nil
	}
	p := preview{names: callNames(calls), params: resource.ParamsOf(calls), withheld: withheld, omitted: resource.OmittedBy(calls)}
	p.repeated = s.RepeatedBy(calls, fields)
	for _, call := range calls {
		p.excluded = append(p.excluded, call.Excluded...)
		p.largest = max(p.largest, call.Size)
	}
	for _, param := range c.Write {
		if !slices.Contains(known.Write, param) {
			p.names = append(p.names, callLater(param))
		}
	}
	if waits { // Only the run can tell which edits get a call.
		p.params = c.Write
		p.omitted = c.Omit
	}
	return p, nil
}

// callLater returns the placeholder in Item.Calls for the calls that write a param whose value is not known yet.
func callLater(param string) string { return "later " + param }

// noteMayFollow marks an update that has no edit of its own, and only depends on attributes that may change. The run
// skips the update if they stay the same.
func (s *Subject) noteMayFollow(it *plan.Item) {
	if it.Action != action.Update || s.planned == nil || s.owed() != nil {
		return
	}
	if s.Record != nil && s.Record.AwaitsSuccess() {
		return
	}
	var awaited []string
	for _, f := range it.Fields {
		if !f.Changes() {
			continue
		}
		if f.Verdict != diff.Unknown || s.certainEdit(f) {
			return
		}
		awaited = append(awaited, f.Desired.Waits()...)
	}
	if len(awaited) == 0 {
		return
	}
	slices.Sort(awaited)
	it.MayFollow = slices.Compact(awaited)
	others := it.Why.Without(words.KnownLater, words.CustomIfChanged)
	why := words.MayFollow
	if AwaitsImmutable(it) {
		why = words.MayFollowAnew
	}
	it.Explain(why.With(words.Some(it.MayFollow, 3)))
	it.Also(others...)
}
