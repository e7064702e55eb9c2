package runevents

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

var start = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func second(n int) time.Time { return start.Add(time.Duration(n) * time.Second) }

// span is a task that ran from one second to another.
type span struct {
	id       string
	from, to int
	after    []string
}

func timelineOf(spans ...span) *Timeline {
	l := &Timeline{}
	items := lists.Map(spans, func(s span) event.Item { return event.Item{ID: s.id, After: s.after} })
	l.Add(event.Envelope{At: start, Event: event.Began{Items: items}})
	for _, s := range spans {
		l.Add(event.Envelope{At: second(s.from), Event: event.Phase{ID: s.id, Phase: "create"}})
		l.Add(event.Envelope{At: second(s.to), Event: event.Settled{ID: s.id, Result: event.Done}})
	}
	return l
}

func TestTheLongestPathFollowsWhatEachTaskWaitedFor(t *testing.T) {
	for why, c := range map[string]struct {
		spans []span
		want  []string
	}{
		"the dependency that ended last, not a stranger that ended with it": {
			[]span{{"Vpc", 0, 2, nil}, {"Role", 0, 5, nil}, {"Other", 0, 5, nil}, {"Fn", 5, 9, []string{"Vpc", "Role"}}}, []string{"Role", "Fn"}},
		"one slow task":                     {[]span{{"Db", 0, 60, nil}, {"Role", 0, 1, nil}, {"Fn", 1, 9, []string{"Role"}}}, []string{"Db"}},
		"a delete waits for all changes":    {[]span{{"Db", 0, 60, nil}, {"Fn", 0, 3, nil}, {"Old", 60, 70, []string{"Fn"}}}, []string{"Db", "Old"}},
		"a dependency that lets go early":   {[]span{{"Api", 0, 8, nil}, {"Route", 3, 9, []string{"Api"}}}, []string{"Api", "Route"}},
		"tasks that take no time end it":    {[]span{{"A", 0, 0, []string{"B"}}, {"B", 0, 0, []string{"A"}}}, []string{"A", "B"}},
		"a run in which nothing ran has no": {nil, []string{}},
	} {
		if got := lists.Map(timelineOf(c.spans...).LongestPath(), (*Task).Label); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", why, got, c.want)
		}
	}
}

func TestTheCauseIsTheFirstFailureInTime(t *testing.T) {
	l := &Timeline{}
	l.Add(event.Envelope{At: start, Event: event.Began{Items: []event.Item{{ID: "Late"}, {ID: "Lost"}, {ID: "Early"}}}})
	l.Add(event.Envelope{At: second(1), Event: event.Settled{ID: "Lost", Result: event.Uncertain}})
	if got := l.Cause(); got.ID != "Lost" {
		t.Errorf("without a failure, the cause is %s", got.ID)
	}
	l.Add(event.Envelope{At: second(2), Event: event.Settled{ID: "Early", Result: event.Failed}})
	l.Add(event.Envelope{At: second(3), Event: event.Settled{ID: "Late", Result: event.Failed}})
	if got := l.Cause(); got.ID != "Early" {
		t.Errorf("the cause is %s", got.ID)
	}
}

func TestAResultUnderAnotherVersionEndsTheTaskThatRan(t *testing.T) {
	for planned, gens := range map[action.Kind][2]int{action.Replace: {2, 1}, action.Update: {1, 2}} {
		l := &Timeline{}
		l.Add(event.Envelope{At: start, Event: event.Began{Items: []event.Item{{ID: "Db", Gen: gens[0], Action: planned}}}})
		l.Add(event.Envelope{At: start, Event: event.Phase{ID: "Db", Gen: gens[0], Phase: "look"}})
		l.Add(event.Envelope{At: second(1), Event: event.Settled{ID: "Db", Gen: gens[1], Action: planned, Result: event.Failed}})
		if len(l.Tasks) != 1 || l.Tasks[0].Busy() {
			t.Errorf("%s: %d tasks, and the first is %+v", planned, len(l.Tasks), l.Tasks[0])
		}
	}
}

// noRecords is a store whose resources have all been deleted since.
type noRecords struct{ record.View }

func (noRecords) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return nil, nil, nil
}

func (noRecords) Record(record.StackID, string, int) (record.Record, bool, error) {
	return record.Record{}, false, nil
}

func TestTheJournalAloneTellsAPastRun(t *testing.T) {
	step := func(at int, id, name, detail string) record.Step {
		return record.Step{At: second(at), RunID: "e-1", ID: id, Gen: 1, Name: name, Detail: detail}
	}
	steps := []record.Step{
		step(0, "Role", record.StepCreating("Role", 1), ""), step(4, "Role", record.StepPersist("Role"), ""),
		step(4, "Fn", record.StepCall("Fn", "Update", "before"), ""), step(6, "Fn", record.StepCall("Fn", "Update", "rejected"), "too big"),
	}
	ended := record.Run{ID: "e-1", Began: start, Ended: second(7), Exit: 1, Counts: map[string]int{"done": 1, "failed": 1}}
	summarized := ended
	summarized.Problems = []record.Problem{{ID: "Fn", Gen: 1, Result: "failed", Reason: "Update: too big", Answer: "too big (Limit)", At: second(6)}}
	for why, c := range map[string]struct {
		run            record.Run
		result         event.Result
		reason, answer string
	}{
		"its summary has the failure": {summarized, event.Failed, "Update: too big", "too big (Limit)"},
		"an older version wrote it":   {ended, event.Failed, "too big", ""},
		"it died":                     {record.Run{ID: "e-1", Began: start}, "", "", ""},
	} {
		var l Timeline
		for _, e := range Retell(noRecords{}, c.run, nil, steps) {
			l.Add(e)
		}
		role, fn := l.Tasks[0], l.Tasks[1]
		if fn.Action != action.Update || fn.Result != c.result || fn.Reason != c.reason || fn.Answer != c.answer || !fn.Started.Equal(second(4)) {
			t.Errorf("%s: the function is %+v", why, fn)
		}
		if c.result != "" && (role.Action != action.Create || role.Result != event.Done || !role.Ended.Equal(second(4))) {
			t.Errorf("%s: the role is %+v", why, role)
		}
	}
}

func TestAnUpdateThatEndsAsAReplacementStaysOneTask(t *testing.T) {
	l := &Timeline{}
	l.Add(event.Envelope{At: start, Event: event.Began{Items: []event.Item{{ID: "Web", Gen: 1, Action: action.Update}}}})
	planned := l.task("Web", 1)
	if got := l.Settle(event.Settled{ID: "Web", Gen: 2, Action: action.Replace, Result: event.Done}); got != planned {
		t.Errorf("the result went to another task: %+v", got)
	}
}
