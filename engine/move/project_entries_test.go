package move_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// S67
func TestAnEntryThatCannotBeCheckedBlocksItsEnd(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", role("Role"), parameter("Name", "x"))
		w.deploy("api")
		w.writeFile("reclaim.yaml", project+"moved: ['api:Role=data:Role']\n")
		w.write("api", parameter("Name", "x"))
		w.write("data", role("Role"), parameter("Typo", "!Ref Rloe"))
		w.wantItem(w.plan("api"), "Role", action.Blocked, words.EntryUnchecked)

		w.write("api", parameter("Name", "!Ref Typo"))
		w.write("data", role("Role"))
		w.wantItem(w.plan("data"), "Role", action.Blocked, words.EntryUnchecked)
	})
}

// S67
func TestAChainThatCannotBeCheckedBlocksItsEnd(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", role("Role"))
		w.deploy("api")
		w.writeFile("reclaim.yaml", project+"  jobs: {template: jobs.yaml}\nmoved: ['api:Role=jobs:Role', 'jobs:Role=data:Role']\n")
		w.write("api", parameter("Name", "!Ref Typo"))
		w.write("jobs", parameter("Name", "!Ref Typo"))
		w.write("data", role("Role"))
		w.wantItem(w.plan("data"), "Role", action.Blocked, words.EntryUnchecked)
	})
}

// S67
func TestAnEntryMovesFromAStackThatHasLeftTheList(t *testing.T) {
	for _, entry := range []string{"api:Role=data:Role", "api:*=data:*"} {
		t.Run(entry, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", role("Role"))
				w.deploy("api")
				check := w.onlyTagging()
				w.writeFile("reclaim.yaml", "stacks: {data: {template: api.yaml}}\nmoved: ['"+entry+"']\n")
				w.deploy("data")
				w.deploy("data", entry)
				check()
			})
		})
	}
}

// S67
func TestAMisspeltEntryHoldsBothEnds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", parameter("Old", "one"))
		w.deploy("api")
		w.writeFile("reclaim.yaml", project+"moved: [Odl=New]\n")
		w.write("api", parameter("New", "two"))
		change := w.plan("api")
		w.wantSuggested(change, "Old=New")
		w.wantNothingUnderYes(change)

		w.write("api", parameter("Old", "one"), parameter("New", "two"))
		w.wantSuggested(w.plan("api"))
	})
}

// S25, S67
func TestNoPatternCoversWhatMayHaveMoved(t *testing.T) {
	testtool.Long(t)
	wantUncovered := func(w *world, p *plan.Plan, id string) {
		w.Helper()
		approvals := plan.Approvals{}
		approvals.Allow(p, plan.Allowance{Deletes: []string{"AWS::*", "*"}})
		if it := p.Item(id, 0); it.Action != action.Delete || approvals.Covers(it) {
			w.Errorf("%s: %s is covered: %v", it.Action, id, approvals)
		}
	}
	for name, entries := range map[string]string{"alike": "[]", "no target": "[Role=Wroker]", "target deployed": "[Role=Other]"} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", role("Role"), role("Other"))
				w.deploy("api")
				w.writeFile("reclaim.yaml", project+"moved: "+entries+"\n")
				w.write("api", role("Other"))
				if name == "alike" {
					w.write("api", role("Other"), role("Worker"))
				}
				wantUncovered(w, w.plan("api").Plan, "Role")
			})
		})
	}
	t.Run("from another stack", func(t *testing.T) {
		inWorld(t, func(w *world) {
			w.write("data", role("Role"))
			w.write("api", parameter("Name", "x"))
			w.deploy("data")
			w.deploy("api")
			before := w.lastRun("api")
			w.write("data", parameter("Name", "y"))
			w.write("api", parameter("Name", "x"), role("Role"))
			w.deploy("api", "data:Role=api:Role")
			back := w.planAsOf(before)
			wantUncovered(w, back.Plan, "Role")
			if next := w.app.Adviser.OnPlan(w.Context(), back, "").Next; len(next) > 0 {
				w.Errorf("it suggests %q", next)
			}
		})
	})
}

func TestAChainMayNameAStackByItsPath(t *testing.T) {
	inWorld(t, func(w *world) {
		const manifest = `{"artifacts": {
			"Api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "api.yaml", "stackName": "api"}},
			"Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.yaml", "stackName": "data"}}}}`
		w.writeFile("manifest.json", manifest)
		w.writeFile("reclaim.yaml", "moved: [Role=Worker, 'Api:Worker=Data:Worker']\n")
		planStack := func(path string) *prepare.Change {
			change, err := rig.Plan(w.Context(), w.app, rig.Request{Target: w.dir, Stack: path})
			w.must(err)
			return change
		}
		w.write("api", role("Role"))
		w.write("data", role("Other"))
		w.succeed(planStack("Api"))
		w.write("api", parameter("Name", "x"))
		w.write("data", role("Worker"))
		if moves := planStack("Data").Plan.Moves; len(moves) != 1 || moves[0].String() != "api:Role=data:Worker" {
			w.Errorf("the moves are %v", moves)
		}
	})
}

func TestALongChainOfEntriesIsFollowed(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		w.write("api", role("R0"))
		w.deploy("api")
		var entries []string
		for i := range 2000 {
			entries = append(entries, fmt.Sprintf("R%d=R%d", i, i+1))
		}
		w.writeFile("reclaim.yaml", project+"moved: ["+strings.Join(entries, ", ")+"]\n")
		w.write("api", role("R2000"))
		if moves := w.plan("api").Plan.Moves; len(moves) != 1 || moves[0].String() != "R0=R2000" {
			w.Errorf("the moves are %v", moves)
		}
	})
}

// S67
func TestAChainOfEntriesMayNameStacksOnlyInPart(t *testing.T) {
	for name, entries := range map[string]string{
		"first within":  "[Role=Worker, 'api:Worker=data:Worker']",
		"first between": "['api:Role=data:Role', Role=Worker]",
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", role("Role"), parameter("Name", "x"))
				w.deploy("api")
				check := w.onlyTagging()
				w.writeFile("reclaim.yaml", project+"moved: "+entries+"\n")
				w.write("api", parameter("Name", "x"))
				w.write("data", role("Worker"))
				w.deploy("data")
				w.deploy("api")
				check()
			})
		})
	}
}

// S67
func TestEntriesHandAnIDOnAndARevertIsLedBack(t *testing.T) {
	app := func(first, second string) []string {
		return []string{retainedTable(first, "id", standard), retainedTable(second, "id", standard),
			parameter("Name", "!Ref "+first), parameter("Other", "!Ref "+second)}
	}
	inWorld(t, func(w *world) {
		w.write("api", app("Carts", "Orders")...)
		w.deploy("api")
		carts := w.tableInUse()
		w.writeFile("reclaim.yaml", project+"moved: [Orders=Archive, Carts=Orders]\n")
		w.write("api", app("Orders", "Archive")...)
		w.deploy("api")
		w.wantInUse(carts, 2)

		w.writeFile("reclaim.yaml", project)
		w.write("api", app("Carts", "Orders")...)
		w.wantSuggested(w.plan("api"), "Archive=Orders", "Orders=Carts")
		w.wantNothingUnderYes(w.plan("api"))
		w.deploy("api", "Archive=Orders", "Orders=Carts")
		w.wantInUse(carts, 2)
	})
}

// S67, S74
func TestAnEnvironmentThatMissedARenameDoesNotStartEmpty(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		carts := w.tableInUse()
		w.writeFile("reclaim.yaml", project+"moved: [Carts=Baskets]\n")
		w.write("api", retainedTable("Baskets", "id", standard), retainedTable("Carts", "id", standard), parameter("Name", "!Ref Baskets"))
		w.wantItem(w.plan("api"), "Baskets", action.Blocked, words.EntryNotFollowed)
		if it := w.plan("api", "none").Plan.Item("Baskets", 0); !it.CanRun() {
			w.Errorf("with --move none: %s", it.Detail)
		}
		w.deploy("api", "Carts=Baskets")
		w.wantInUse(carts, 2)
	})
}

// S67
func TestAnEntryForOtherStacksMakesThemNoNeighbours(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Carts", "id", standard)
		w.writeFile("reclaim.yaml", "stacks:\n  preview: {template: preview.yaml}\nmoved: ['api:Inbox=data:Inbox']\n")
		w.write("preview", retainedTable("Carts", "id", standard), parameter("Name", "!Ref Carts"))
		w.wantSuggested(w.plan("preview"))
	})
}

// S67
func TestALaggingEnvironmentFollowsTheEntriesInTheirOrder(t *testing.T) {
	for name, entries := range map[string]string{"an ID is handed on": "[B=C, A=B, B=D]", "an ID is moved twice": "[A=D, A=C]"} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.release("A", "id", standard)
				first := w.tableInUse()
				w.writeFile("reclaim.yaml", project+"moved: "+entries+"\n")
				w.write("api", retainedTable("C", "id", standard), retainedTable("D", "id", standard), parameter("Name", "!Ref D"))
				w.deploy("api")
				w.wantInUse(first, 2)
			})
		})
	}
}

// S67, S74
func TestUsersDoNotFollowAnEntryThatIsNotCarriedOut(t *testing.T) {
	testtool.Long(t)
	a := retainedTable("A", "id", standard)
	b := retainedTable("B", "id", standard)
	function := func(orders, carts string) string {
		return "Fn: {Type: AWS::SNS::Topic, Properties: {DisplayName: !Ref " + orders + ", Tags: [{Key: carts, Value: " + carts + "}]}}"
	}
	for name, c := range map[string]struct {
		entries       string
		before, after []string
		moves         []string
	}{
		"the user keeps both": {"[A=B]", []string{a, function("A", "none")}, []string{a, b, function("B", "!Ref A")}, []string{"A=B"}},
		"a swap":              {"[A=Tmp, B=A, Tmp=B]", []string{a, b, function("A", "!Ref B")}, []string{a, b, function("B", "!Ref A")}, []string{"A=B", "B=A"}},
		"a target is in use":  {"[A=B]", []string{a, b, function("A", "none")}, []string{b, function("B", "none")}, []string{"none"}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("api", c.before...)
				w.deploy("api")
				w.writeFile("reclaim.yaml", project+"moved: "+c.entries+"\n")
				w.write("api", c.after...)
				w.wantItem(w.plan("api"), "Fn", action.Blocked, words.EntryNotFollowed)
				w.wantNothingUnderYes(w.plan("api"))
				w.deploy("api", c.moves...)
			})
		})
	}
}

// S67
func TestAnEntryThatIsCarriedOutDoesNotConcernANewResourceWithItsID(t *testing.T) {
	inWorld(t, func(w *world) {
		w.release("Sessions", "id", standard)
		w.writeFile("reclaim.yaml", project+"moved: [Sessions=Logins]\n")
		w.release("Logins", "id", standard)
		w.write("api", retainedTable("Logins", "id", standard), retainedTable("Sessions", "id", standard), parameter("Name", "!Ref Sessions"))
		w.deploy("api")
		w.write("api", retainedTable("Logins", "id", standard), parameter("Name", "!Ref Logins"))
		if blocked := w.plan("api").Plan.CountBlocked(); blocked > 0 {
			w.Errorf("%d resources are blocked", blocked)
		}
	})
}

func TestAnEntryMovesBetweenStacksWithMacros(t *testing.T) {
	inWorld(t, func(w *world) {
		expansions := 0
		w.cloud.AddMacro("Same", func(template string, _ map[string]string) (string, error) {
			expansions++
			var expanded struct{ Resources json.RawMessage }
			err := json.Unmarshal([]byte(template), &expanded)
			return `{"Resources": ` + string(expanded.Resources) + `}`, err
		})
		write := func(stack string, resources ...string) {
			w.writeFile(stack+".yaml", "Transform: Same\nResources:\n  "+strings.Join(resources, "\n  "))
		}
		layer := func(id string) string {
			return id + ": {Type: AWS::Lambda::LayerVersion, Properties: {LayerName: tools, Content: {S3Bucket: code, S3Key: " + id + "}}}"
		}
		w.writeFile("reclaim.yaml", project+"transform: cloudformation\nmoved: ['api:Role=data:Role']\n")
		write("api", role("Role"), parameter("Name", "x"))
		write("data", parameter("Name", "y"))
		w.deploy("api")
		write("api", parameter("Name", "x"))
		write("data", parameter("Name", "y"), role("Role"))
		change := w.plan("data")
		if moves := change.Plan.Moves; len(moves) != 1 || moves[0].String() != "api:Role=data:Role" {
			w.Fatalf("the moves are %v", moves)
		}
		w.succeed(change)

		expansions = 0
		write("api", parameter("Name", "edited"))
		write("data", parameter("Name", "y"), role("Role"), layer("Tools"))
		w.plan("data")
		if expansions != 1 {
			w.Errorf("a release of a revision took %d expansions, want only that of its own template", expansions)
		}
	})
}

// The plan suggests such an entry for a version, whose name stays while the hash in its logical ID changes.
func TestAnEntryWithOneNameOnBothSidesDoesNotHoldALaterRemoval(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("api", logs("Audit"), parameter("Name", "a"))
		w.deploy("api")
		w.writeFile("reclaim.yaml", project+"moved: [Name=Name]\n")
		w.write("api", logs("Audit"))
		if it := w.plan("api").Plan.Item("Name", 0); it.MayHaveMoved {
			w.Errorf("the removal is in doubt: %v", it.Why)
		}
	})
}
