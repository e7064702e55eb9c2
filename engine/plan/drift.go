package plan

import (
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// DriftStates returns all states in display order.
func DriftStates() []verdict.Kind {
	return []verdict.Kind{verdict.DriftUnfinished, verdict.Denied, verdict.InvalidRead, verdict.ReadFailed, verdict.DriftGone,
		verdict.DriftAnother, verdict.DriftDiffers, verdict.DriftOutside, verdict.NotVisible, verdict.DriftNone}
}

// DriftItem is one record compared with its object.
type DriftItem struct {
	ID       string        `json:"id"`
	Type     string        `json:"type"`
	Gen      int           `json:"gen"`
	Status   record.Status `json:"status"`
	Physical string        `json:"physical,omitempty"`
	State    verdict.Kind  `json:"state"`
	Detail   string        `json:"detail,omitempty"`
	Why      words.Facts   `json:"why,omitempty"` // Detail as codes
	// Fields lists those that differ or could not be compared.
	Fields  []diff.Field `json:"fields,omitempty"`
	Matches int          `json:"matches"` // how many fields do
	ReadAt  time.Time    `json:"readAt,omitzero"`
}

// Drifted reports whether the object differs from its record.
func (it *DriftItem) Drifted() bool {
	return slices.Contains([]verdict.Kind{verdict.DriftDiffers, verdict.DriftOutside, verdict.DriftGone, verdict.DriftAnother}, it.State)
}

// Unreadable reports whether the comparison failed.
func (it *DriftItem) Unreadable() bool {
	return it.State == verdict.Denied || it.State == verdict.InvalidRead || it.State == verdict.ReadFailed
}

// Drift compares every record of a stack with its object. Unverified fields are listed, but are not drift (S29).
type Drift struct {
	Stack record.StackID `json:"stack"`
	Items []DriftItem    `json:"items"` // in the order of the records
	Notes []string       `json:"notes,omitempty"`
}

// Drifted reports whether any object differs from its record.
func (d *Drift) Drifted() bool {
	return slices.ContainsFunc(d.Items, func(it DriftItem) bool { return it.Drifted() })
}

// FindDrift reads the object of every record. It needs no template and writes nothing.
func FindDrift(ctx context.Context, env Env, stack record.StackID) (*Drift, error) {
	m, err := newMaker(ctx, env, stack)
	if err != nil {
		return nil, err
	}
	d := &Drift{Stack: stack, Notes: m.newPlan("", nil).Notes}
	m.state.Records = slices.DeleteFunc(m.state.Records, func(r record.Record) bool {
		away := onAnotherMachine(&r, env.Cloud.Machine())
		if away {
			d.Notes = append(d.Notes, words.NotComparable.With(r.ID).String())
		}
		return away
	})
	d.Items = make([]DriftItem, len(m.state.Records))
	schedule.Each(ctx, len(d.Items), m.parallel(), func(i int) { d.Items[i] = m.drift(ctx, &m.state.Records[i]) })
	d.noteCustom()
	return d, ctx.Err()
}

func (d *Drift) noteCustom() {
	var ids []string
	for _, it := range d.Items {
		if resource.IsCustom(it.Type) {
			ids = append(ids, it.ID)
		}
	}
	if len(ids) > 0 {
		d.Notes = append(d.Notes, words.CustomNoDrift.With(strings.Join(slices.Compact(ids), ", ")).String())
	}
}

// drift compares one record with its object.
func (m *maker) drift(ctx context.Context, r *record.Record) DriftItem {
	it := DriftItem{ID: r.ID, Type: r.Type, Gen: r.Gen, Status: r.Status, Physical: r.Physical}
	p, ok := m.env.Cloud.Provider(r.Type)
	switch {
	case !ok:
		it.set(verdict.ReadFailed, words.TypeUnknown.With(r.Type))
		return it
	case NeedsVerdict(r, p.Schema()):
		it.set(verdict.DriftUnfinished, words.DriftUnfinished.With())
		return it
	case r.Custom != nil:
		it.State, it.Detail = verdict.DriftNone, words.CustomUnreadable.With().String()
		return it
	case recordedKey(r) == nil:
		it.set(verdict.ReadFailed, words.DriftNoID.With())
		return it
	}
	s := NewSubject(m.env, m.stack, &m.state, r.ID, p)
	s.Record, s.Desired, s.Look = r, r.Params, At(ctx, m.env.Cloud, p, m.stack.Scope, recordedKey(r))
	it.ReadAt = s.Look.At
	s.judgeDrift(&it)
	m.attributeOutside(r, p.Schema(), it.Fields)
	if it.State == verdict.DriftOutside && len(Outside(it.Fields)) == 0 {
		it.State = verdict.DriftNone
	}
	return it
}

// judgeDrift sets the item's state from the read.
func (s Subject) judgeDrift(it *DriftItem) {
	switch obs := s.Look.Obs; {
	case s.Look.Err != nil:
		it.set(verdict.OfError(s.Look.Err), words.DriftUnread.With(s.Look.Err))
	case obs == nil && s.inWindow():
		it.set(verdict.NotVisible, words.DriftEarly.With(words.Clock(s.visibleFrom())))
	case obs == nil:
		it.set(verdict.DriftGone, words.DriftGone.With())
	case s.tagsLag(obs):
		it.set(verdict.NotVisible, words.TagsNotVisible.With())
	case s.isStranger(obs):
		it.set(verdict.DriftAnother, s.whyStranger(obs))
	default:
		s.compareWithRecord(it, obs)
		if obs.Failed {
			it.set(verdict.DriftDiffers, words.DriftBroken.With(obs.NotReady))
		}
	}
}

// compareWithRecord compares field by field with the params of the last acknowledged write.
func (s Subject) compareWithRecord(it *DriftItem, obs *resource.Observation) {
	r := s.Record
	res := diff.Compare(diff.Input{Schema: s.Provider.Schema(), Desired: r.Params, Recorded: r.Params, Filled: r.Filled,
		Observed: obs, Sealer: s.Sealer})
	for _, f := range res.Fields {
		if f.Verdict == diff.Match {
			it.Matches++
		} else {
			it.Fields = append(it.Fields, f)
		}
	}
	n := count(it.Fields, diff.Differs)
	switch {
	case res.Invalid:
		it.set(verdict.InvalidRead, words.DriftImpossible.With())
	case n > 0:
		it.set(verdict.DriftDiffers, words.DriftChanged.With(words.Plural(n, "setting", "settings")))
	case len(Outside(it.Fields)) > 0:
		it.State = verdict.DriftOutside
	default:
		it.State = verdict.DriftNone
	}
	if r.Pending != nil && (res.Invalid || n > 0) {
		it.also(words.DriftHalfUpdated.With())
	}
	if b := count(it.Fields, diff.Blocked); b > 0 {
		it.also(words.SettingsBlocked.With(words.Plural(b, "setting", "settings")))
	}
}

func (it *DriftItem) set(state verdict.Kind, why words.Fact) {
	it.State, it.Why = state, nil
	it.also(why)
}

func (it *DriftItem) also(why words.Fact) {
	it.Why = append(it.Why, why)
	it.Detail = it.Why.String()
}
