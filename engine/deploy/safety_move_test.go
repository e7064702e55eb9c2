package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/invariant"
	"reclaim/engine/words"
)

// moveOf returns the move of a bareRecord between two addresses of the form STACK:ID.
func moveOf(from, to string) record.Move {
	m := record.Move{Gen: 2}
	m.From.Stack, m.From.ID, _ = strings.Cut(from, ":")
	m.To.Stack, m.To.ID, _ = strings.Cut(to, ":")
	m.Physical = strings.ToLower(m.From.ID)
	return m
}

// beginTransfer makes the first two commits of a move. Only a tombstone then has the resource's state.
func (b *bareStore) beginTransfer(from, to record.Lock, id string) transfer {
	b.t.Helper()
	begun := transfer{env: b.env, from: from, to: to}
	moves := []record.Move{moveOf(from.Stack.Name+":"+id, to.Stack.Name+":"+id)}
	b.must(begun.announce(b.t.Context(), moves))
	b.must(begun.depart(b.t.Context(), moves))
	return begun
}

func (b *bareStore) finishTransfer(begun transfer) {
	b.t.Helper()
	_, err := begun.finish(b.t.Context())
	b.must(err)
}

// S67
func TestFinishingAMoveLeavesTheTombstonesOfOtherMoves(t *testing.T) {
	b := newBareStore(t)
	shop := b.lock("shop", record.VerbMove, "me", bareRecord("shop", "Orders"), bareRecord("shop", "Logs"))
	billing := b.lock("billing", record.VerbMove, "me", bareRecord("billing", "Invoices"))
	data := b.lock("data", record.VerbMove, "me")
	b.write(data, func(tx record.Tx, step record.Step) error {
		return tx.PutTombstone(record.Tombstone{Stack: data.Stack, ID: "Archive", Gen: 1, Why: record.WhyRetained}, step)
	})
	orders := b.beginTransfer(shop, data, "Orders")
	sameSource := b.beginTransfer(shop, billing, "Logs")
	sameTarget := b.beginTransfer(billing, data, "Invoices")

	b.finishTransfer(orders)
	b.finishTransfer(sameSource)
	b.finishTransfer(sameTarget)
	b.wantContents("shop", "")
	b.wantContents("billing", "Logs")
	b.wantContents("data", "Invoices Orders (Archive)")
}

// tombstonesUnreadable is a store that cannot read the tombstones of one stack.
type tombstonesUnreadable struct {
	record.Store
	stack record.StackID
}

type viewWithoutTombstones struct {
	record.View
	stack record.StackID
}

func (s tombstonesUnreadable) Read(ctx context.Context, read func(record.View) error) error {
	return s.Store.Read(ctx, func(v record.View) error { return read(viewWithoutTombstones{v, s.stack}) })
}

func (v viewWithoutTombstones) Tombstones(stack record.StackID) ([]record.Tombstone, error) {
	if stack == v.stack {
		return nil, errCannedRead
	}
	return v.View.Tombstones(stack)
}

// S67
func TestAMoveThatCannotBeFinishedKeepsBothTombstones(t *testing.T) {
	b := newBareStore(t)
	shop := b.lock("shop", record.VerbMove, "me", bareRecord("shop", "Orders"))
	begun := b.beginTransfer(shop, b.lock("data", record.VerbMove, "me"), "Orders")
	wantFailure := func(broken transfer, want error) {
		t.Helper()
		if _, err := broken.finish(t.Context()); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
		b.wantContents("shop", "(Orders)")
		b.wantContents("data", "(Orders)")
	}

	sourceUnreadable := begun
	sourceUnreadable.env.Store = tombstonesUnreadable{b.env.Store, shop.Stack}
	wantFailure(sourceUnreadable, errCannedRead)

	b.unlock(begun.to)
	wantFailure(begun, record.ErrStale)
}

// afterDeathOf returns a recovery's lock as if it had replaced the lock of a user's move.
func afterDeathOf(user string, recovery record.Lock) record.Lock {
	recovery.Taken = &record.Lock{Verb: record.VerbMove, Owner: record.Owner{User: user}}
	return recovery
}

// S33, S67
func TestARecoveryFindsOnlyTheStacksOfTheDeadMove(t *testing.T) {
	b := newBareStore(t)
	shop := b.lock("shop", record.VerbRecover, "me", bareRecord("shop", "Orders"))
	b.beginTransfer(shop, b.lock("begun", record.VerbMove, "dead"), "Orders")
	b.lock("just-locked", record.VerbMove, "dead")
	b.lock("deploying", record.VerbDeploy, "dead")
	b.lock("of-another-move", record.VerbMove, "alive")

	partners := invariant.Must(movePartners(t.Context(), b.env, afterDeathOf("dead", shop)))
	if want := []record.StackID{stackCalled("begun"), stackCalled("just-locked")}; !slices.Equal(partners, want) {
		t.Errorf("got %v, want %v", partners, want)
	}

	b.env.Store = tombstonesUnreadable{b.env.Store, shop.Stack}
	if _, err := movePartners(t.Context(), b.env, afterDeathOf("dead", shop)); !errors.Is(err, errCannedRead) {
		t.Errorf("with unreadable tombstones: got %v", err)
	}
}

// S33, S67
func TestARecoveryTakesAnotherStacksLockOnlyFromTheDeadProcess(t *testing.T) {
	b := newBareStore(t)
	shop := b.lock("shop", record.VerbRecover, "me")
	b.lock("data", record.VerbMove, "ann")
	for _, c := range []struct {
		when, partner string
		own           record.Lock
		wantRefused   bool
	}{
		{"no process was declared dead", "data", shop, true},
		{"another process was declared dead", "data", afterDeathOf("bob", shop), true},
		{"its process was declared dead", "data", afterDeathOf("ann", shop), false},
		{"the stack is not locked", "billing", afterDeathOf("ann", shop), false},
	} {
		lock, err := lockPartner(t.Context(), b.env, c.own, stackCalled(c.partner))
		_, refused := errors.AsType[*record.LockedError](err)
		if refused != c.wantRefused || (!refused && lock.Owner != b.env.Owner) {
			t.Errorf("when %s: got the lock of %q and %v", c.when, lock.Owner.User, err)
		}
	}
}

// S67. A recovery would search for the object by the tags of its old address.
func TestAResourceWhoseDeleteHasBegunIsNotRenamed(t *testing.T) {
	b := newBareStore(t)
	lock := b.lock("shop", record.VerbDeploy, "me", bareRecord("shop", "Orders", inStatus(record.Deleting)))
	_, err := moveWithinStack(t.Context(), b.env, lock, []record.Move{moveOf("shop:Orders", "shop:Sales")})
	if !words.IsRefusal(err) {
		t.Errorf("got %v, want a refusal", err)
	}
	b.wantContents("shop", "Orders")
}

// S62
func TestAnOutputFollowsItsRenamedResource(t *testing.T) {
	b := newBareStore(t)
	lock := b.lock("shop", record.VerbDeploy, "me", bareRecord("shop", "Orders"))
	deployed := record.Run{ID: "run-1", Stack: lock.Stack, Verb: record.VerbDeploy, Ended: fakes.Now,
		Outputs: []record.Output{{Name: "Arn"}}, OutputSources: map[string][]record.Ref{"Arn": {{ID: "Orders", Gen: 2}}}}
	for n := range 50 { // The order of the outputs is random, and the renamed one must count even if it is not the last.
		deployed.OutputSources[fmt.Sprint("Other", n)] = []record.Ref{{ID: "Logs", Gen: 1}}
	}
	b.write(lock, func(tx record.Tx, _ record.Step) error { return tx.PutRun(deployed) })

	invariant.Must(moveWithinStack(t.Context(), b.env, lock, []record.Move{moveOf("shop:Orders", "shop:Sales")}))
	b.must(b.env.Store.Read(t.Context(), func(v record.View) error {
		sources := plan.LastWithOutputs(invariant.Must(v.Runs(lock.Stack))).OutputSources["Arn"]
		if !slices.Equal(sources, []record.Ref{{ID: "Sales", Gen: 2}}) {
			t.Errorf("the output refers to %v", sources)
		}
		return nil
	}))
}

// S67
func TestARunMovesOnlyTheResourcesWhoseItemsStart(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		s.request.Plan.Moves = []record.Move{moveOf("orders:Sales", "orders:Orders")}
		return len(invariant.Must(neededMoves(s.ctx, s.env, &s.request))) > 0
	}, ifStoreIsCanned, ifAlsoPlanned("Group", action.Create, needing(plan.ApprovalChange)))
	waits := ifPlanned(action.Update, runningAfter("Group"))
	when("the item is approved", true)
	when("it waits for one that is not", false, waits)
	when("it waits for one that an automatic rollback skips", true, waits,
		func(s *situation) { s.request.skips.why = map[record.Ref]words.Message{{ID: "Group", Gen: 2}: {}} })
	when("only the delete of its old object waits", true,
		ifAlsoPlanned("Orders", action.Delete, func(it *plan.Item) { it.Gen = 1 }))
}

func TestADepartureIsReportedOnlyIfTheObjectHasLeft(t *testing.T) {
	when := safetyRule(t, func(s *situation) event.Result {
		s.deployment.reportDeparture(s.planned)
		return s.deployment.items[0].Result
	}, ifPlanned(action.Retain, func(it *plan.Item) {
		it.Physical = "orders"
		it.MovesTo = record.Address{Stack: "data", ID: "Orders"}
	}))
	when("its record is gone", event.Done)
	when("its record is still here", event.Skipped, ifRecorded("Orders"))
	when("another object has taken its ID", event.Done,
		ifRecorded("Orders", func(r *record.Record) { r.Physical = "sales" }))
}

// S80. The stack legacy must never delete anything, and Sales moves out of it.
func TestAMoveOutOfAGuardedStackNeedsItsOwnApproval(t *testing.T) {
	everything := record.Guard{Key: record.NeverDelete, Value: "*"}
	guardedBy := func(guards ...record.Guard) premise {
		return ifEarlierRuns(record.Run{Verb: record.VerbDeploy, Basis: record.Basis{Guards: guards}})
	}
	lifted := func(it *plan.Item) { it.Lifted = record.Guards{everything} }
	asks := needing(plan.ApprovalUnguarded)
	approved := ifGranted(plan.ApprovalUnguarded)
	when := safetyRule(t, func(s *situation) string {
		switch err := checkGuardsOfMoves(s.canned(), &s.request, []record.Move{moveOf("legacy:Sales", "orders:Orders")}); {
		case err == nil:
			return "moves"
		case words.IsRefusal(err):
			return "refused"
		}
		return "failed"
	}, guardedBy(everything), func(s *situation) { s.stored = []record.Record{bareRecord("legacy", "Sales")} })
	when("the stack has no guard", "moves", guardedBy())
	when("the guard was removed, and the user passes it", "moves", ifPlanned(action.Update, lifted, asks), approved)
	when("the user does not pass it", "refused", ifPlanned(action.Update, lifted, asks))
	when("the plan did not ask", "refused", ifPlanned(action.Update, lifted), approved)
	when("the plan asked for another resource", "refused", ifAlsoPlanned("Logs", action.Update, lifted, asks), approved)
	when("a guard was added after the plan", "refused", ifPlanned(action.Update, lifted, asks), approved,
		guardedBy(everything, record.Guard{Key: record.NeverDelete, Value: "Sales"}))
	when("the guards cannot be read", "failed", ifStoreCannotRead("Executions"))
}
