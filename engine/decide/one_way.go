package decide

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A release raises a database's AllocatedStorage from 20 to 30, and breaks a function that uses the database. RDS
// refuses to go back to 20, so a rollback that tried would fail at the database, and never reach the function.
//
// Nobody can edit the stored template of a rollback or of "deploy --as-of", so keepOneWayValues decides as if that
// template said 30. Any other deploy sends 20 with a warning, because AWS makes exceptions (S24).

// keepOneWayValues replaces each value of a stored template that AWS would not lower, and its companions, by what AWS has.
// A revert only stops reinstating such values.
func (s *Subject) keepOneWayValues() {
	if s.earlier != nil || (!s.FromSource() && len(s.live.reinstated) == 0) {
		return
	}
	lowered := s.loweredProperties()
	if len(lowered) == 0 || s.mustReplace() { // A new object can have any value.
		return
	}
	for _, p := range lowered {
		s.withdrawReinstated(p.Path)
		s.withdrawReinstated(p.Companions...)
		if !s.FromSource() {
			continue
		}
		s.keptOneWay = append(s.keptOneWay, p.whyKept())
		s.keepCurrent(p.Path)
		for _, companion := range p.Companions {
			if s.keepCurrent(companion) {
				s.keptOneWay = append(s.keptOneWay, words.OneWayCompanionKept.With(companion, p.Path))
			}
		}
	}
}

// noteOneWay says which values keepOneWayValues has kept, and warns of those that the item lowers.
func (s *Subject) noteOneWay(it *plan.Item) {
	keepsObject := it.Action != action.Create && it.Action != action.Replace && it.Action != action.Blocked
	if !s.Wanted || !keepsObject || len(s.Provider.Schema().OneWay) == 0 {
		return
	}
	notes := slices.Clone(s.keptOneWay)
	it.Marks.KeepsOneWayValue = len(notes) > 0
	for _, p := range s.loweredProperties() {
		notes = append(notes, words.OneWayLowered.With(p.Path, p.have, p.want))
	}
	if len(notes) > 0 {
		it.Also(notes...)
	}
}

// loweredProperty is a one-way property that an update would lower from have to want.
type loweredProperty struct {
	resource.OneWay
	have, want string
	isDropped  bool // the template sets no value, so want is a reinstated one or OneWay.Unset
}

func (p loweredProperty) whyKept() words.Message {
	if p.isDropped {
		return words.OneWayAdditionKept.With(p.Path, p.have)
	}
	return words.OneWayKept.With(p.Path, p.have, p.want)
}

// loweredProperties returns the one-way properties that an update to the desired values would lower. A value that
// something else manages, such as storage that has grown by autoscaling, is not sent and so not lowered.
func (s *Subject) loweredProperties() (lowered []loweredProperty) {
	if s.Look.Obs == nil || s.oldProvider != nil {
		return nil
	}
	for _, p := range s.Provider.Schema().OneWay {
		want := value.OfMap(s.Desired).At(p.Path)
		have := value.OfMap(s.Look.Obs.Params).At(p.Path)
		if have.IsNil() && s.Record != nil { // No read shows the version of an ElastiCache replication group.
			have = value.OfMap(s.Record.Params).At(p.Path)
		}
		wasDeclared := s.Record != nil && !value.OfMap(state.SentParams(s.Record)).At(p.Path).IsNil()
		isDropped := value.OfMap(s.withoutReinstated(s.Desired)).At(p.Path).IsNil()
		cannotBeRemoved := want.IsNil() && wasDeclared && p.Unset != "" && s.FromSource()
		if cannotBeRemoved {
			want = value.Of(p.Unset)
		}
		isPlain := func(v value.Value) bool { return v.IsScalar() && !v.HasSecret() }
		if !isPlain(want) || !isPlain(have) || !p.IsLower(want.Reveal(), have.Reveal()) {
			continue
		}
		isSent := func(f diff.Field) bool { return f.Changes() && f.Path.Overlaps(p.Path) }
		if cannotBeRemoved || slices.ContainsFunc(s.compare(s.Look.Obs).Fields, isSent) {
			lowered = append(lowered, loweredProperty{OneWay: p, have: have.Reveal(), want: want.Reveal(), isDropped: isDropped})
		}
	}
	return lowered
}

// keepCurrent sets the desired value at a path to the current one, and reports whether that has changed the value.
func (s *Subject) keepCurrent(path value.Path) bool {
	desired := value.OfMap(s.Desired)
	current := s.currentValue(path)
	if value.Equal(s.Sealer.Seal(desired.At(path)), s.Sealer.Seal(current)) {
		return false
	}
	s.Desired = desired.WithAt(path, current).Fields()
	return true
}

// currentValue returns the value that a template must have at a path to leave the object as it is. That is the value of
// the last deploy or of an unfinished update if the read agrees, so that the release's own template plans no change.
// The result is Absent if the last deploy has left the value to AWS.
func (s *Subject) currentValue(path value.Path) value.Value {
	live := value.OfMap(s.Look.Obs.Params).At(path)
	if s.Record == nil {
		return live
	}
	recorded := value.OfMap(s.Record.Params).At(path)
	pending := value.OfMap(s.Record.Pending).At(path)
	isUndeclared := recorded.IsNil() && pending.IsNil()
	switch {
	case live.IsNil(), isUndeclared, recorded.HasSecret(), isShownAs(recorded, live):
		return recorded
	case isShownAs(pending, live):
		return pending
	}
	return live
}

// isShownAs reports whether a read shows a declared value. AWS completes a version such as 17 to 17.2, and
// stores names in lower case.
func isShownAs(declared, live value.Value) bool {
	if !declared.IsScalar() {
		return value.Equal(declared, live)
	}
	return strings.HasPrefix(strings.ToLower(live.Reveal())+".", strings.ToLower(declared.Reveal())+".")
}
