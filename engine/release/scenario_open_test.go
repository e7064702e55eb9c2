package release_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

func (s *store) openWork() *release.OpenWork {
	return invariant.Must(release.ReadOpenWork(s, web, appStacks))
}

func only(ids ...string) option {
	return func(run *record.Run) {
		alone(run)
		run.Only = ids
	}
}

func cleanUp(id string, options ...option) entry {
	return deploy(id, append([]option{verb(record.VerbDestroy), only("Orphan")}, options...)...)
}

// repeated adds successful deploys of a stack, whose IDs end in 0a, 0b and so on.
func repeated(times int, stack record.StackID, options ...option) entry {
	return func(s *store) {
		for i := range times {
			deploy(fmt.Sprintf("%s0%c", stack.Name, 'a'+i), options...)(s)
			s.last().Release.ID = s.last().ID
		}
	}
}

func undoes(run string) option {
	return func(other *record.Run) {
		other.Request = nil
		other.Release.Undoes = run
	}
}

func limitedCommand(run *record.Run) { run.Request.Only = []string{"db:Table"} }

func TestARunStaysOpenUntilItsWorkIsDoneOrGivenUp(t *testing.T) {
	open := func(s *store) string { return strings.Join(lists.Map(s.openWork().RunsOf(web), idOf), " ") }
	hasRecord := recorded(record.Record{Stack: web})
	when := rule(t, open, deploy("web2", failed))
	when("nothing has followed", "web2")
	when("the stack is deployed", "", deploy("web3", alone))
	when("a later run has failed too", "web3", deploy("web3", alone, failed))
	when("a part is deployed", "web2", deploy("web3", only("Api")))
	when("a part has failed", "web3 web2", deploy("web3", only("Api"), failed))
	when("a part was deployed four times", "web2", repeated(4, web, only("Api")))
	when("a part was deployed five times", "", repeated(5, web, only("Api")))
	when("another stack was deployed five times", "web2", repeated(5, db, alone))
	when("answers have followed", "web2", recovery("web3"), cleanUp("web4"))
	when("it has rolled itself back", "web2", changing("web2", rollsBackOnFailure), rollback("web2back", "web2", "web1"))
	when("the user has rolled it back", "", rollback("web3", "web2", "web1"))
	when("a command has found the stack unchanged", "", deploy("db3"))
	when("that command is five deploys old", "", deploy("db3"), repeated(5, db, alone))
	when("that command had --only", "web2", deploy("db3", limitedCommand))
	when("that command has not reached the stack", "web2", deploy("db3", webPending))
	when("that command's plan was refused as stale", "web3 web2", deploy("db3"), deploy("web3", refused))
	when("a part has followed that refusal", "web2", deploy("db3"), deploy("web3", refused), deploy("web4", only("Api")))
	when("a resource has moved in", "web2", deploy("web3", alone, verb(record.VerbMove), noPlan))

	when = rule(t, open, deploy("web2", only("Api", "Table"), failed))
	when("the same resources are deployed", "", deploy("web3", only("Table", "Api")))
	when("fewer resources are deployed", "web2", deploy("web3", only("Api")))

	when = rule(t, open, deploy("web2", verb(record.VerbDestroy), failed))
	when("a destroy has left a record", "web2", hasRecord, cleanUp("web3"))
	when("it has left no record", "", cleanUp("web3"))
	when("a clean-up has just failed", "web3 web2", hasRecord, cleanUp("web3", failed))
	when("that clean-up is recovered", "web2", hasRecord, cleanUp("web3", failed), recovery("web4"))
	when("a part is deployed again", "", hasRecord, deploy("web3", only("Api")))
	when("a deploy is refused", "web3 web2", hasRecord, deploy("web3", alone, refused))

	when = rule(t, open, deploy("web2", cleanUpFailed))
	when("only a delete is left", "web2", deploy("db3"))
	when("an orphan is deleted", "", cleanUp("web3"))
}

func TestAStackWaitsUntilItIsReachedOrItsCommandIsGivenUp(t *testing.T) {
	awaited := func(s *store) string { return idOf(s.openWork().AwaitedBy(web)) }
	when := rule(t, awaited, deploy("db2", webPending))
	when("the command never reached it", "db2")
	when("the command has run it", "", deploy("web2"))
	when("the command has only moved a resource", "db2", deploy("web2", webPending, verb(record.VerbMove), noPlan))
	when("a later command has run it", "", deploy("web3", alone, failed))
	when("a later command was refused", "db2", deploy("web3", alone, refused))
	when("only a recovery has run", "db2", recovery("web3"))
	when("a part is deployed", "db2", deploy("web3", only("Api")))
	when("the other stack is fixed", "db2", changing("db2", failed), deploy("db3", alone))
	when("that fix is rolled back", "db2", deploy("db3", alone), rollback("db4", "db3", "db2", alone, undoes("db3")))
	when("a command has found it unchanged", "", deploy("db3"))
	when("a retry has not reached it either", "db3", deploy("db3", webPending))
	when("the release is rolled back", "", rollback("db3", "db2", "db1", alone))
	when("it has rolled itself back", "db2", changing("db2", failed, rollsBackOnFailure),
		rollback("db2back", "db2", "db1", webPending))
	when("the other stack is destroyed", "", deploy("db3", alone, verb(record.VerbDestroy)))
	when("the app no longer has it", "", deploy("db3", alone, func(run *record.Run) { run.Basis.AppStacks = []string{"db"} }))
	when("the other stack was deployed four times", "db2", repeated(4, db, alone))
	when("the other stack was deployed five times", "", repeated(5, db, alone))
	when("the command had --only", "", changing("db2", limitedCommand), deploy("web3", only("Api")))

	when = rule(t, awaited, deploy("db2", verb(record.VerbDestroy), webPending))
	when("a destroy has not reached it", "db2", recorded(record.Record{Stack: web}))
	when("it has no record", "")
	when("any of the stacks is deployed", "", recorded(record.Record{Stack: web}), deploy("db3", only("Table")))
}

func TestRollingBackGoesBackOneCommand(t *testing.T) {
	when := rule(t, func(s *store) string { return idOf(invariant.Must(release.NextToUndo(s, s.run("db2")))) },
		deploy("db2", webPending, failed))
	when("nothing has followed", "db2")
	when("a fix has followed", "db3", deploy("db3", alone))
	when("that fix is rolled back", "db2", deploy("db3", alone), rollback("db4", "db3", "db1", alone))
	when("a correction has followed", "db3", deploy("db3", webPending, failed))
}
