package release

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

const (
	dbStack  = "shop-db"
	webStack = "shop-web"
)

// Source has every source but the one named "pruned".
func (history) Source(_ record.StackID, digest string) ([]byte, error) {
	if digest == "pruned" {
		return nil, nil
	}
	return []byte(digest), nil
}

// ofApp returns the release of a command that selects both stacks, and means to run some.
func ofApp(id string, pending ...string) *record.Command {
	r := selecting(id, "Db", "Web")
	for i := range r.Stacks {
		r.Stacks[i].Pending = slices.Contains(pending, r.Stacks[i].Stack.Name)
	}
	return r
}

func withSource(digest string) func(*record.Run) {
	return func(run *record.Run) { run.Basis.Source = digest }
}

func returning(id, name, undone, target string) record.Run {
	return record.Run{ID: id, Stack: stack(name), Verb: record.VerbRollback, Of: undone, Basis: record.Basis{AsOf: target, Source: target}}
}

// rolledBackFrom returns the runs that the rollback of a run's release starts from, in its order, or else the code of its refusal.
func (h history) rolledBackFrom(run string) string {
	rollback, err := FindRollback(h, command.Flags{}, h.runs[indexOf(h.runs, run)].Stack, run)
	if refusal, ok := errors.AsType[words.Message](err); ok {
		return string(refusal.Code)
	}
	return strings.Join(lists.Map(rollback.Stacks, func(s *StackRollback) string { return s.Run }), " ")
}

// S24
func TestARollbackSelectsAllAttemptsOfItsRelease(t *testing.T) {
	type runs = []record.Run
	good := runs{deployed("db0", dbStack, 0, ofApp("r0")), deployed("web0", webStack, 0, ofApp("r0"))}
	first := ofApp("r1", dbStack, webStack)
	db := deployed("db1", dbStack, 0, first)
	web := deployed("web1", webStack, 0, first)
	failed := deployed("web1", webStack, 1, first)
	retry := deployed("retry", webStack, 0, ofApp("r2"), withSource("web1"))
	next := deployed("next", webStack, 0, ofApp("r3"))
	webHotfix := deployed("hotfix", webStack, 0, selecting("h", "Web"))
	dbHotfix := deployed("hotfix", dbStack, 0, selecting("h", "Db"))
	leavesDelete := func(run *record.Run) { run.CleanUpLeft = true }
	superseded := string(words.ReleaseSuperseded)
	for _, c := range []struct {
		name      string
		runs      runs
		run, want string
	}{
		{"from the retry", runs{db, failed, retry}, "retry", "web1 db1"},
		{"from the first attempt", runs{db, failed, retry}, "db1", "web1 db1"},
		{"cancelled between stacks", runs{db, retry}, "db1", "retry db1"},
		{"cancelled for good", runs{db}, "db1", "db1"},
		{"after an automatic rollback", runs{db, failed, returning("b", webStack, "web1", "web0"), retry}, "db1", "retry db1"},
		{"corrected", runs{db, failed, next}, "next", "web1 db1"},
		{"a correction is a later deploy", runs{db, failed, next}, "db1", superseded},
		{"hotfix in the failed stack", runs{db, failed, webHotfix, retry}, "db1", "retry db1"},
		{"hotfix in the finished stack", runs{db, failed, dbHotfix, retry}, "retry", "web1"},
		{"the hotfix alone", runs{db, failed, webHotfix}, "hotfix", "hotfix"},
		{"a new release after a hotfix", runs{db, failed, webHotfix, next}, "next", "next"},
		{"a new release after a retry", runs{db, failed, retry, next}, "next", "next"},
		{"a later deploy", runs{db, web, next}, "db1", superseded},
		{"a later deploy without changes", runs{db, web, retry}, "db1", "web1 db1"},
		{"a later deploy that is undone", runs{db, web, next, returning("b", webStack, "next", "web1")}, "db1", "web1 db1"},
		{"already further back", runs{db, web, next, returning("b", webStack, "web1", "web0")}, "next", ""},
		{"a delete that fails in each release", runs{deployed("db1", dbStack, 1, first, leavesDelete), web,
			deployed("db3", dbStack, 1, next.Release, leavesDelete, withSource("db1")), next}, "next", "next db3"},
		{"a move", runs{{ID: "m", Stack: stack(dbStack), Verb: record.VerbMove}, db, web}, "web1", string(words.ReleaseMoved)},
		{"no templates", runs{deployed("pruned", dbStack, 0, ofApp("p")), db, web}, "web1", string(words.ReleaseLacksTemplates)},
		{"no release", runs{deployed("old", dbStack, 0, nil)}, "old", string(words.ReleaseUnknown)},
	} {
		if got := inOrder(slices.Concat(good, c.runs)...).rolledBackFrom(c.run); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// S62
func TestAProducerGoesFirstOnlyIfItHasChangedWhatWasRead(t *testing.T) {
	exports := func(name, text string) func(*record.Run) {
		return func(run *record.Run) {
			run.Outputs = []record.Output{{Name: name, Export: name, Value: value.Of(text)}}
		}
	}
	for _, q := range []resource.Lookup{{Kind: resource.LookupExport, Name: "Arn"}, {Kind: resource.LookupOutput, Name: dbStack, Output: "Arn"}} {
		reads := func(run *record.Run) {
			run.Basis.Answers = []resource.Answered{{Lookup: q, Answer: resource.Answer{Value: value.Of("old"), From: dbStack}}}
		}
		for _, c := range []struct{ name, text, want string }{{"Arn", "old", "web1 db1"}, {"Arn", "new", "db1 web1"}, {"Other", "old", "db1 web1"}} {
			h := inOrder(deployed("db0", dbStack, 0, ofApp("r0"), exports("Arn", "old")), deployed("web0", webStack, 0, ofApp("r0"), reads),
				deployed("db1", dbStack, 0, ofApp("r1"), exports(c.name, c.text)), deployed("web1", webStack, 0, ofApp("r1")))
			if got := h.rolledBackFrom("web1"); got != c.want {
				t.Errorf("%s, with %s=%s: got %q, want %q", q, c.name, c.text, got, c.want)
			}
		}
	}
}

func TestAStackStaysInItsAppAfterARollback(t *testing.T) {
	h := inOrder(deployed("db0", dbStack, 0, ofApp("r0")), deployed("db1", dbStack, 0, ofApp("r1")), returning("b", dbStack, "db1", "db0"))
	if got := StacksOfApp(h.runs, nil); !slices.Equal(got, appStacks) {
		t.Errorf("got %v, want %v", got, appStacks)
	}
}

// S24
func TestADeployWithBlockedDeletesIsUndoneOnlyWithItsRerun(t *testing.T) {
	type runs = []record.Run
	keepsTable := func(run *record.Run) {
		run.DeletesBlocked = true
		run.Counts = map[string]int{"done": 1, "blocked": 1}
	}
	reads := func(image string) func(*record.Run) {
		return func(run *record.Run) {
			run.Basis.Answers = []resource.Answered{{Answer: resource.Answer{Value: value.Of(image)}}}
		}
	}
	earlier := runs{deployed("db0", dbStack, 0, ofApp("r0")), deployed("web0", webStack, 0, ofApp("r0")),
		deployed("db1", dbStack, 4, ofApp("r1"), keepsTable, reads("old")), deployed("web1", webStack, 0, ofApp("r1"))}
	rerun := deployed("db2", dbStack, 0, ofApp("r2"), withSource("db1"))
	web := deployed("web2", webStack, 0, ofApp("r2"))
	for name, c := range map[string]struct {
		runs            runs
		target, release string
	}{
		"a rerun":                  {runs{rerun}, "db0", "web1 db1"},
		"a new release":            {runs{deployed("db2", dbStack, 4, ofApp("r2"), keepsTable), web}, "db1", "web2 db2"},
		"an edit in another stack": {runs{rerun, web}, "db1", "web2 db2"},
		"another lookup result":    {runs{deployed("db2", dbStack, 0, ofApp("r2"), withSource("db1"), reads("new"))}, "db1", "db2"},
	} {
		h := inOrder(slices.Concat(earlier, c.runs)...)
		at, err := TargetOf(h, h.of(dbStack), "db2")
		if err != nil {
			t.Fatal(err)
		}
		if target, release := h.of(dbStack)[at].ID, h.rolledBackFrom("db2"); target != c.target || release != c.release {
			t.Errorf("%s: the target is %s, and --release undoes %q", name, target, release)
		}
	}
}
