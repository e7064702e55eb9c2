package release_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

// The stacks of the app in these tests.
var (
	db        = record.StackID{Name: "db"}
	web       = record.StackID{Name: "web"}
	appStacks = []string{"db", "web"}
)

// A store has the history of the app. It always begins with release 1, which has deployed both stacks.
type store struct {
	record.View
	runs    []record.Run
	records []record.Record
	steps   []record.Step
	plans   map[string]*plan.Plan // by run ID
}

// An entry adds something to the history. An option changes the run that is being added.
type (
	entry  func(*store)
	option func(*record.Run)
)

// rule returns a function that checks the answer to one question for some histories, which all start with common.
func rule[T comparable](t *testing.T, ask func(*store) T, common ...entry) func(string, T, ...entry) {
	return func(name string, want T, entries ...entry) {
		t.Helper()
		s := &store{plans: map[string]*plan.Plan{}}
		for _, add := range slices.Concat([]entry{deploy("db1"), deploy("web1")}, common, entries) {
			add(s)
		}
		if got := ask(s); got != want {
			t.Errorf("when %s: got %v, want %v", name, got, want)
		}
	}
}

// deploy adds a run. Its ID has its stack and its release, such as web2. The command selects both stacks.
func deploy(id string, options ...option) entry {
	return func(s *store) {
		digit := strings.IndexAny(id, "0123456789")
		began := time.Unix(int64(10*len(s.runs)+10), 0)
		run := record.Run{
			ID: id, Stack: record.StackID{Name: id[:digit]}, Verb: record.VerbDeploy, Plan: id,
			Began: began, Ended: began.Add(time.Second), Counts: map[string]int{"done": 1},
			Request: &command.Invocation{Verb: command.Deploy, Targets: []string{"cdk.out"}},
			Release: &record.Command{ID: id[digit : digit+1],
				Stacks: []record.Member{{Path: "db", Stack: db}, {Path: "web", Stack: web}}},
			Basis: record.Basis{AppStacks: appStacks, Source: id},
		}
		for _, apply := range options {
			apply(&run)
		}
		s.runs = append(s.runs, run)
	}
}

// rollback adds a run that undoes a deploy and returns to a target, and the plan of that run.
func rollback(id, undone, target string, options ...option) entry {
	return func(s *store) {
		deploy(id, verb(record.VerbRollback), source(target))(s)
		run := s.last()
		run.Of = undone
		run.Basis.AsOf = target
		for _, apply := range options {
			apply(run)
		}
		s.plans[id] = &plan.Plan{Stack: run.Stack, RolledBackRun: undone}
	}
}

func orphanDeleted(id string) entry {
	return deploy(id, verb(record.VerbDestroy), onlyTable, noRequest, noRelease)
}

func recovery(id string) entry {
	return deploy(id, verb(record.VerbRecover), noPlan, noRequest, noRelease)
}

// withoutFirstDeploy removes a stack from release 1.
func withoutFirstDeploy(stack record.StackID) entry {
	return func(s *store) {
		s.runs = lists.Filter(s.runs, func(run record.Run) bool { return run.ID != stack.Name+"1" })
	}
}

// changing applies options to an earlier run.
func changing(id string, options ...option) entry {
	return func(s *store) {
		for _, apply := range options {
			apply(s.run(id))
		}
	}
}

func recorded(r record.Record) entry { return func(s *store) { s.records = append(s.records, r) } }

// called journals a call of the last run. phase is "before" or "rejected".
func called(id, phase string) entry {
	return func(s *store) {
		s.steps = append(s.steps, record.Step{RunID: s.last().ID, ID: id, Name: record.StepCall(id, "Update", phase)})
	}
}

func verb(name string) option {
	return func(run *record.Run) {
		run.Verb = name
		run.Request.Verb = name
	}
}

func source(digest string) option { return func(run *record.Run) { run.Basis.Source = digest } }

func failed(run *record.Run) {
	run.Exit = 1
	run.ChangesLeft = true
	run.Counts["failed"] = 1
}

func cleanUpFailed(run *record.Run) {
	failed(run)
	run.ChangesLeft = false
	run.CleanUpLeft = true
}

func killedInCleanUp(run *record.Run) {
	run.Ended = time.Time{}
	run.Counts = nil
	run.CleanUpLeft = true
}

func stoppedInCleanUp(run *record.Run) {
	run.Exit = record.ExitInterrupted
	run.DeletesBlocked = true
}

func refused(run *record.Run) {
	run.Exit = 4
	run.Refused = true
	run.Counts = nil
}

func nothingDone(run *record.Run) { delete(run.Counts, "done") }

func noPlan(run *record.Run) { run.Plan = "" }

func noRequest(run *record.Run) { run.Request = nil }

func noRelease(run *record.Run) { run.Release = nil }

// alone makes the command select only the run's stack.
func alone(run *record.Run) {
	run.Request.Targets = nil
	run.Release.Stacks = []record.Member{{Path: run.Stack.Name, Stack: run.Stack}}
}

func webPending(run *record.Run) { run.Release.Stacks[1].Pending = true }

func rollsBackOnFailure(run *record.Run) { run.Request.OnFailure = command.Rollback }

var tableExport = resource.Lookup{Kind: resource.LookupExport, Name: "table"}

func exports(name string) option {
	return func(run *record.Run) {
		run.Outputs = []record.Output{{Name: "Table", Export: tableExport.Name, Value: value.Of(name)}}
	}
}

func answer(q resource.Lookup, from, text string) resource.Answered {
	return resource.Answered{Lookup: q, Answer: resource.Answer{From: from, Value: value.Of(text)}}
}

func reads(a resource.Answered) option {
	return func(run *record.Run) { run.Basis.Answers = []resource.Answered{a} }
}

func imports(name string) option { return reads(answer(tableExport, db.Name, name)) }

func (s *store) last() *record.Run { return &s.runs[len(s.runs)-1] }

func (s *store) run(id string) *record.Run {
	return &s.runs[slices.IndexFunc(s.runs, func(run record.Run) bool { return run.ID == id })]
}

func (s *store) of(stack record.StackID) []record.Run {
	return lists.Filter(s.runs, func(run record.Run) bool { return run.Stack == stack })
}

func (s *store) Runs(stack record.StackID) ([]record.Run, error) { return s.of(stack), nil }

func (s *store) Records(stack record.StackID) ([]record.Record, []record.BadRecord, error) {
	return lists.Filter(s.records, func(r record.Record) bool { return r.Stack == stack }), nil, nil
}

func (s *store) Steps(record.StackID, uint64, int) ([]record.Step, error) { return s.steps, nil }

func (s *store) Stacks() ([]record.StackID, error) {
	return lists.Unique(append(lists.Map(s.records, func(r record.Record) record.StackID { return r.Stack }), db, web)), nil
}

func (*store) Tombstones(record.StackID) ([]record.Tombstone, error) { return nil, nil }

func (*store) Lock(record.StackID) (record.Lock, bool, error) { return record.Lock{}, false, nil }

func (*store) Source(_ record.StackID, digest string) ([]byte, error) { return []byte(digest), nil }

func (s *store) Plan(run string) ([]byte, bool, error) {
	p := s.plans[run]
	if p == nil {
		return nil, false, nil
	}
	p.Schema = plan.FormatVersion
	p.Fingerprint = invariant.Must(plan.Fingerprint(p))
	encoded, err := plan.Encode(p)
	return encoded, true, err
}

func (*store) DecodePlan(stored []byte, decode record.PlanDecoder) (any, error) {
	return decode(stored)
}

func idOf(run *record.Run) string { return cmp.Or(run, &record.Run{}).ID }
