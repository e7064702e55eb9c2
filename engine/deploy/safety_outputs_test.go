package deploy

import (
	"strings"
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// S62
func TestAnOutputIsWithdrawnBeforeTheRunInvalidatesIt(t *testing.T) {
	orders := record.Ref{ID: "Orders", Gen: 2}
	arn := value.Of("arn:u1")
	pending := value.Wait("Orders.Arn")
	becomes := func(name, export string, v value.Value) premise {
		return func(s *situation) { s.request.Plan.Outputs = []plan.Output{{Name: name, Export: export, Value: v}} }
	}
	withdrawn := func(export string, v value.Value) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			s.deployment.stored.sources = map[string][]record.Ref{"Arn": {orders}}
			return s.deployment.mayEnd(plan.Output{Name: "Arn", Export: export, Value: v}, s.deployment.doomed())
		}, ifRecorded("Orders"))
	}
	next := func(it *plan.Item) { it.Gen = 3 }
	replaced := ifPlanned(action.Replace, next)

	export := withdrawn("shop", arn)
	export("it stays", false, becomes("Arn", "shop", arn))
	export("its output is renamed", false, becomes("Other", "shop", arn))
	export("it is renamed", true, becomes("Arn", "other", arn))
	export("it gets another value", true, becomes("Arn", "shop", value.Of("arn:u2")))
	export("its object is updated", false, becomes("Arn", "shop", pending))
	export("its object is replaced", true, becomes("Arn", "shop", pending), replaced)
	export("an earlier run has replaced it", false, becomes("Arn", "shop", pending), ifPlanned(action.Replace))
	export("the replacement is not approved", false, becomes("Arn", "shop", pending),
		ifPlanned(action.Replace, next, needing(plan.ApprovalReplace)))
	export("the stack is destroyed", true, ifVerb(plan.VerbDestroy))
	export("only another resource is destroyed", false, ifVerb(plan.VerbDestroy),
		func(s *situation) { s.request.Selected = []string{"Orders"} })
	export("a rollback deletes its object", true, ifVerb(plan.VerbRollback), ifPlanned(action.Delete))
	export("a rollback leaves its object", false, ifVerb(plan.VerbRollback))
	withdrawn("shop", pending)("it gets its first value", false, becomes("Arn", "shop", arn))

	output := withdrawn("", arn)
	output("it leaves the template", false)
	output("its object leaves too", true, ifPlanned(action.Delete), becomes("Other", "", arn))
	output("it gets another value", false, becomes("Arn", "", value.Of("arn:u2")))
	output("its object's successor has the same name", false, becomes("Arn", "", arn), replaced)
}

// S12. Orders adds its name to the attribute Members of Group, as a CIDR block does for its VPC.
func TestAFilledInAttributeIsPublishedOnlyOnceItShowsTheChange(t *testing.T) {
	members := func(shown ...string) premise {
		var reads []reading
		for _, list := range shown {
			reads = append(reads,
				showing(func(o *resource.Observation) { o.Output["Members"] = value.Of(strings.Fields(list)) }))
		}
		return ifReads(reads...)
	}
	when := safetyRule(t, func(s *situation) string {
		s.deployment.fillable = map[string]*fillable{"Group": {fillers: []string{ordersType}}}
		for _, id := range s.deployment.filledBy(s.planned) {
			if s.deployment.awaitFilled(s.ctx, s.task, id) != nil {
				return "unknown"
			}
		}
		return strings.Join(textsIn(s.records.Current("Group").Output["Members"]), " ")
	}, ifPlanned(action.Create, runningAfter("Group")), ifAlsoPlanned("Group", action.Noop), ifRecorded("Orders"),
		ifRecorded("Group", func(r *record.Record) { r.Output = value.Map{"Members": value.Of([]string{"a"})} }),
		ifType(otherType, func(s *resource.Schema) {
			s.Outputs = append(s.Outputs, resource.Output{Name: "Members", FilledBy: []string{ordersType}})
		}))
	sibling := func(kind action.Kind, options ...itemOption) premise {
		return ifAlsoPlanned("Sales", kind, append(options, func(it *plan.Item) { it.Type = ordersType })...)
	}
	twoChanges := members("a", "a b", "a b orders", "later")
	when("the change shows late", "a orders", members("a", "a", "a orders"))
	when("the attribute never changes", "a", members("a"))
	when("it changes in another spelling", "a b", twoChanges)
	when("that may be a sibling's change", "a b orders", twoChanges, sibling(action.Create, runningAfter("Group")))
	when("the sibling is unchanged", "a b", twoChanges, sibling(action.Noop, runningAfter("Group")))
	when("the sibling joins another group", "a b", twoChanges, sibling(action.Create))
	when("the member joins another group", "a", members("b"), ifPlanned(action.Create))
	when("the member has failed", "a", twoChanges, func(s *situation) { s.stored[0].Status = record.Creating })
	when("the group has failed", "a", twoChanges, func(s *situation) { s.stored[1].Status = record.Updating })
	when("the group is gone", "unknown", ifReads(reading{fails: resource.NotFound}))
	when("another group has its name", "unknown", ifReads(showing(otherUniqueIDShown)))
	when("the read is denied", "unknown", ifReads(reading{fails: resource.AccessDenied}, showing()))
	when("the user interrupts the wait", "unknown", twoChanges, ifInterrupted)

	wasMember := func(s *situation) { s.stored[0].DependsOn = []record.Ref{{ID: "Group", Gen: 2}} }
	when("the member is deleted", "b", members("b orders", "b"), wasMember, ifPlanned(action.Delete, runningAfter("Group")))
	when("the member leaves", "b", members("b orders", "b"), wasMember, ifPlanned(action.Update))
}

func TestAPlanWithoutChangesRunsOnlyToStoreSomethingNew(t *testing.T) {
	from := func(repository, path string) record.Basis {
		return record.Basis{Repository: record.Repository{Name: repository, Path: path}}
	}
	deployedFrom := func(repository, path string) premise {
		return func(s *situation) {
			s.history = []record.Run{{Verb: record.VerbDeploy, Ended: fakes.Now, Template: "/src/a.yaml",
				Basis: from(repository, path)}}
		}
	}
	plannedFrom := func(repository, path, file string) premise {
		return func(s *situation) {
			s.request.Plan.Basis = from(repository, path)
			s.request.Plan.Template.Path = file
		}
	}
	source := safetyRule(t, func(s *situation) bool { return hasNewSource(s.history, s.plan) },
		deployedFrom("shop", "a.yaml"), plannedFrom("shop", "b.yaml", "/src/b.yaml"))
	source("the template is renamed", true)
	source("the repository is renamed", true, plannedFrom("store", "a.yaml", "/src/a.yaml"))
	source("it is another checkout", false, plannedFrom("shop", "a.yaml", "/ci/a.yaml"))
	source("only the top of the checkout differs", false, plannedFrom("shop", "src/a.yaml", "/src/a.yaml"))
	source("the template is outside a repository", false, plannedFrom("", "", "/tmp/a.yaml"))
	source("no source was recorded", false, deployedFrom("", ""))
	source("nothing was deployed", false, func(s *situation) { s.history = nil })

	lastRun := func(change func(*record.Run)) premise { return func(s *situation) { change(&s.history[0]) } }
	rollback := safetyRule(t, func(s *situation) bool { return EndsRollback(s.history, s.plan) },
		ifVerb(plan.VerbRollback), func(s *situation) {
			s.request.Plan.Basis.AsOf = "run-0"
			s.history = []record.Run{{Verb: record.VerbRollback, Of: "run-1", Ended: fakes.Now,
				Basis: s.request.Plan.Basis}}
		})
	rollback("the same rollback has succeeded", false)
	rollback("it has failed", true, lastRun(func(run *record.Run) { run.Exit = ExitError }))
	rollback("it had another target", true, lastRun(func(run *record.Run) { run.Basis.AsOf = "run-9" }))
	rollback("a deploy has returned to the target", true, lastRun(func(run *record.Run) {
		run.Verb = record.VerbDeploy
		run.Of = ""
	}))
}
