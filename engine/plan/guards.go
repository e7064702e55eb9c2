package plan

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// A GuardChange is how a plan changes what stands under one key of a stack's guards.
type GuardChange struct {
	Key record.GuardKey `json:"key"`
	// Adds and Drops are values of record.Guard. For protect that is "", and for alarm-time they are the new time and the old one.
	Adds  []string `json:"adds,omitempty"`
	Drops []string `json:"drops,omitempty"`
	// Loosens is set if the stack is guarded less afterwards. That takes effect only when a deploy of the whole stack has ended well.
	Loosens bool `json:"loosens,omitempty"`
}

// CompareGuards returns one change for each key that differs.
func CompareGuards(from, to record.Guards) (changes []GuardChange) {
	for _, key := range record.GuardKeys() {
		c := GuardChange{Key: key, Adds: to.Without(from).Values(key), Drops: from.Without(to).Values(key)}
		c.Loosens = len(c.Drops) > 0
		if key == record.GuardAlarmTime {
			c = compareAlarmTimes(from.AlarmTime(), to.AlarmTime())
		}
		if len(c.Adds)+len(c.Drops) > 0 {
			changes = append(changes, c)
		}
	}
	return changes
}

func compareAlarmTimes(from, to time.Duration) GuardChange {
	if from == to {
		return GuardChange{}
	}
	return GuardChange{Key: record.GuardAlarmTime, Adds: []string{to.String()}, Drops: []string{from.String()}, Loosens: to < from}
}

// A Watch has the alarms that fail a deploy.
type Watch struct {
	Alarms []Alarm `json:"alarms,omitempty"`
	// Owed is an earlier deploy that has not passed its watch. Then a deploy watches even if it changes nothing.
	Owed string `json:"owed,omitempty"`
}

// An Alarm is one entry under alarms.
type Alarm struct {
	Name   string `json:"name"`             // as it is written there
	ID     string `json:"id,omitempty"`     // of the stack's own resource that it means
	Lifted bool   `json:"lifted,omitempty"` // reclaim.yaml has dropped it
}

// ChangesGuards reports whether a run has something to do for the stack's guards, whatever its items are.
func (p *Plan) ChangesGuards() bool { return len(p.Guards) > 0 || p.Watch.Owed != "" }

// TightensGuards reports whether even a run that leaves items out would store a guard.
func (p *Plan) TightensGuards() bool {
	return slices.ContainsFunc(p.Guards, func(c GuardChange) bool {
		shortensTime := c.Key == record.GuardAlarmTime && c.Loosens
		return len(c.Adds) > 0 && !shortensTime
	})
}

// LoosensGuards reports whether a run that ends well would lift a guard.
func (p *Plan) LoosensGuards() bool {
	return slices.ContainsFunc(p.Guards, func(c GuardChange) bool { return c.Loosens })
}

// Forbidden reports whether one of the stack's guards blocks the item.
func (i *Item) Forbidden() bool { return i.Action == action.Blocked && i.Reason == verdict.Forbidden }

// Writes reports whether the item changes an existing object in place, and not only its record. Work that an earlier write has left
// owed does so too, although no field differs any more.
func (i *Item) Writes() bool {
	switch i.Action {
	case action.Update, action.Adopt:
		return i.StartsWork || slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Changes() })
	case action.Wait: // Only edits count, since other differences may be the late read's own.
		return i.StartsWork || slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Edited && f.Changes() })
	}
	return false
}

// PassesLifted reports whether the item takes a step that only a lifted guard forbids. It must then be named in --allow-unguarded.
func (i *Item) PassesLifted() bool {
	return len(i.Lifted) > 0 && slices.Contains(i.Needs, GrantUnguarded)
}

// WhyForbidden explains a guard under never.
func WhyForbidden(guard record.Guard) words.Message {
	return words.Forbidden.With(guard.Key, guard.Value)
}

// MayBringAlarm reports whether one of the plans may create an alarm. Nobody knows what a custom resource's handler creates.
func (e Earlier) MayBringAlarm(sc resource.Scope, name string) bool {
	mayBring := func(it *Item) bool {
		mayBeIt := resource.IsAlarm(it.Type) && (it.Physical == name || it.Physical == "")
		return it.BringsNew() && (mayBeIt || resource.IsCustom(it.Type))
	}
	return slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack.Scope == sc && p.Any(mayBring) })
}
