//go:build long

package edits

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/runner"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// askForMoves makes the next plans keep each resource that a template has under another logical ID than the store.
// It returns a function to call after the deploy, which lets the player's memory follow the moves that took place.
func (pl *player) askForMoves(t template) (done func()) {
	tried := pl.tried
	moves := pl.renames(t)
	pl.moves = lists.Map(moves, record.Move.String)
	pl.tried = lists.Map(tried, func(earlier template) template { return earlier.moved(moves) })
	pl.all = append(pl.all, pl.tried...)
	return func() {
		pl.moves = nil
		if len(moves) > 0 && len(pl.renames(t)) > 0 { // the plan was blocked, or the kill came first
			pl.tried = append(tried, t)
		}
	}
}

func (w *world) asksToMove(id string) bool {
	return slices.ContainsFunc(w.moves, func(value string) bool { return strings.HasPrefix(value, id+"=") })
}

// renames pairs the resources of a template that have no record with their records under earlier IDs.
func (pl *player) renames(t template) (moves []record.Move) {
	records := pl.records(pl.stack)
	for _, r := range t {
		i := slices.IndexFunc(records, func(rec record.Record) bool { return versions(pl.all, rec.ID)[0].number == r.number })
		recorded := slices.ContainsFunc(records, func(rec record.Record) bool { return rec.ID == r.id })
		// A handler knows its custom resource by the first ID, and a version with another ID is of other code.
		mayMove := r.kind != kindNamed("Custom") && !r.isPublication()
		if i < 0 || recorded || !mayMove {
			continue
		}
		unfinished := func(rec record.Record) bool { return rec.ID == records[i].ID && (rec.Uncertain() || rec.DeleteBegun()) }
		if !slices.ContainsFunc(records, unfinished) {
			moves = append(moves, record.Move{From: records[i].Address(), To: record.Address{Stack: pl.stack.Name, ID: r.id}})
		}
	}
	return moves
}

func (t template) moved(moves []record.Move) template {
	for _, m := range moves {
		if t.find(m.To.ID) != nil { // it was tried under the new ID before, and left nothing
			t = t.without(m.To.ID)
		}
		t = t.renamed(m.From.ID, m.To.ID)
	}
	return t
}

func (w *world) records(stack record.StackID) []record.Record {
	if stack.IsZero() {
		return nil
	}
	p := w.start()
	defer p.end()
	return must(p.Records(p.ctx, stack)).Records
}

// The stacks between which a story's resources go back and forth.
const (
	firstStack  = "shop"
	secondStack = "store"
)

// changeStack moves all resources to the other stack, and goes on there. It does nothing unless the last deploy was whole.
func (pl *player) changeStack(m mishap) {
	if len(pl.tried) != 1 {
		return
	}
	t, source := pl.tried[0].clone(), pl.stack
	for i := range t {
		t[i].exported = false // the source has these names until it is destroyed
	}
	pl.name = map[string]string{firstStack: secondStack, secondStack: firstStack}[source.Name]
	pl.note("move to %s", pl.name)
	pl.write("reclaim.yaml", pl.setting+"stacks: {shop: {template: shop.yaml}, store: {template: store.yaml}}")
	pl.write(source.Name+".yaml", "Resources: {NeverDeployed: {Type: AWS::SNS::Topic}}")
	pl.moves = lists.Map(t, func(r resource) string { return source.Name + ":" + r.id + "=" + pl.name + ":" + r.id })
	before := pl.records(source)

	// Either stack's recovery must be enough for the move. The other may still have a lock of its own.
	pl.otherStack = otherStack{source, m.after%2 == 0}
	pl.deploy(t, m, nil, nil)
	if len(pl.tried) > 1 {
		pl.deploy(t, mishap{}, nil, nil)
	}
	pl.moves = nil
	pl.otherStack = otherStack{}

	physical := func(r record.Record) string { return r.Physical }
	if after := pl.records(pl.stack); !slices.Equal(lists.Map(before, physical), lists.Map(after, physical)) || len(pl.records(source)) > 0 {
		fail("a move between stacks did not keep the objects", "%v became %v", lists.Map(before, physical), lists.Map(after, physical))
	}
	check(os.Remove(filepath.Join(pl.dir, "reclaim.yaml")))
	pl.writeSetting()

	p := pl.start()
	defer p.end()
	pl.apply(p, must(rig.PlanDestroy(p.ctx, p.App, source)), rig.Consent{})
}

// otherStack is the source of a move between stacks, which a recovery has to see to as well.
type otherStack struct {
	id    record.StackID
	first bool // it is recovered before the destination
}

// recover is recoverStack for each stack that the last command has changed. It returns the result of the story's own.
func (w *world) recover() runner.Result {
	other := w.otherStack
	if other.first {
		w.recoverStack(other.id)
	}
	result := w.recoverStack(w.stack)
	if !other.id.IsZero() {
		w.recoverStack(other.id)
	}
	return result
}
