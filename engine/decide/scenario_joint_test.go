package decide_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// keeping gives the type a joint state with some values.
func keeping(params string) setup {
	return func(w *world) {
		w.schema.Keeping = &resource.Keeping{Join: func(resource.Edit) value.Map { return values(params) }}
	}
}

// keptAtFirst returns the paths that an update keeps in its first turn, if AWS has refused to keep some params.
func keptAtFirst(refused ...string) func(outcome) any {
	return func(o outcome) any {
		joint := o.Joint(&o.item, refused, nil)
		if joint == nil {
			return ""
		}
		return joined(joint.Kept)
	}
}

// S98: the template drops Note, which the old code needs.
func TestAnUpdateKeepsAtFirstOnlyWhatItWouldTakeAway(t *testing.T) {
	calls := func(o outcome) any { return o.Joint(&o.item, nil, nil).Calls() }
	s := given(t, had("Note: layer"), resized)
	s.when("the type keeps nothing").has(keptAtFirst(), "")
	s = s.and(keeping("Note: layer"))
	s.when("the update takes it away").has(keptAtFirst(), "Note").has(calls, []string{"PutSize", "PutNote"})
	s.when("the update does not write it", declares("Note: layer")).has(keptAtFirst(), "")
	s.when("AWS has refused to keep it").has(keptAtFirst("Note"), "")
	s.when("AWS has refused to keep another param").has(keptAtFirst("Label"), "Note")
	s.when("AWS is known to refuse the joint state", keeping("Note: refused")).has(keptAtFirst(), "")
	s.when("the object is gone", gone).has(keptAtFirst(), "")
	s.when("the object has no record", unrecorded).has(keptAtFirst(), "")
	s.when("the resource is removed", removed).has(keptAtFirst(), "")
}

// S98: Note is the role's permissions boundary.
func TestOnlyTheUpdateOfARoleEditsItsLimits(t *testing.T) {
	editsLimits := func(o outcome) any { return o.EditsRoleLimits() }
	isRole := func(w *world) {
		editsNote := func(deployed, desired value.Map) bool { return !deployed["Note"].Equal(desired["Note"]) }
		w.schema.RolePolicies = &resource.RolePolicies{Param: "Config", EditsLimits: editsNote}
	}
	s := given(t, deployed("Note: narrow"))
	s.when("the type is no role", declares("Note: wide")).has(editsLimits, false)
	s = s.and(isRole)
	s.when("the boundary is edited", declares("Note: wide")).has(editsLimits, true)
	s.when("another value is edited", resized).has(editsLimits, false)
	s.when("the role is new", brandNew).has(editsLimits, false)
	s.when("the role is removed", removed).has(editsLimits, false)
}
