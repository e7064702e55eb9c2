package operator

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An operator gives the commands of a story.
type operator struct {
	*world
	project project
	repo    *repository
	witness *witness

	releases []release
	settled  bool   // the head is deployed whole, and nothing has happened since
	saved    *order // the deploy of the last plan that was put aside
}

// A release is one changing command of the operator's.
type release struct {
	began   time.Time
	source  commit
	after   picture
	objects map[address]string // the physical IDs that it has left, as far as its plan and result tell
}

// A wish is what the operator wants a command to do.
type wish struct {
	plan, run []string // the command that prints the plan, and the one that carries it out
	source    commit   // what is to be deployed, unless the plan goes back to an earlier run
	stack     string   // the only one that it is about, or ""
	inApp     bool     // flags have STACK:ID
	goesBack  bool
	blind     bool // the other stacks cannot be read
	manner
}

// An order is a command that is ready to run.
type order struct {
	args   []string
	source commit
	licence
}

var unattended = []string{"--yes", "--scope", scope}

// maxTries is how often the operator gives a command before going on to the next step.
const maxTries = 3

// pursue gives a command until it succeeds, or until there is nothing else to try.
func (op *operator) pursue(w wish) (succeeded bool) {
	for range maxTries {
		r := op.give(op.prepare(w), w.mishap)
		isFutile := !w.hasty && w.mishap == (mishap{}) && !r.madeProgress()
		if r.succeeded() || w.quits || isFutile {
			return r.succeeded()
		}
		w.hasty = false
		w.mishap = mishap{}
	}
	return false
}

// prepare reads the plan, and writes the command with the moves that the operator means and the approvals that the plan asks for.
func (op *operator) prepare(w wish) order {
	records := op.records()
	var moves []move
	if !w.goesBack {
		moves = op.movesToGive(w, records)
	}
	p := op.read(w, moveFlags(moves))
	if !w.hasty && w.takesMoves() && p.suspectsMove() {
		p = op.read(w, append(moveFlags(moves), "--move", "none"))
	}

	o := order{source: w.source, licence: licence{app: shop, shown: p}}
	if w.goesBack {
		earlier := op.releaseOf(w.stack, p.asOf)
		o.source = earlier.source
		o.back = earlier.after
		op.checkWayBack(p, earlier, records)
	} else {
		op.checkMovesHold(p, moves, w.source, records)
	}
	op.checkNothingIsCalledDeleted(p)

	o.args = slices.Concat(w.run, unattended)
	if !w.saved {
		o.args = append(o.args, p.flags...)
	}
	o.leaves = lists.Filter(p.items, func(it item) bool {
		warnsOnly := it.says(words.CameFromStack) && it.LeavesData && !it.needs("data-loss")
		return it.Action == "retain" && (it.isMeant(o.source) || warnsOnly)
	})
	o.replaces = lists.Filter(p.items, func(it item) bool {
		warnsOnly := it.Action == "create" && !it.needs("data-loss")
		return warnsOnly || (it.Action == "replace" && (!w.hasty || !it.needs("replace")))
	})
	if !w.hasty {
		o.approve(w.inApp)
	}
	return o
}

func (w wish) takesMoves() bool { return w.run[0] == "deploy" }

// read has a plan printed.
func (op *operator) read(w wish, flags []string) plan {
	p := planIn(op.reclaim(shop, slices.Concat(w.plan, flags), mishap{}))
	p.flags = flags
	op.notePlan(p)
	return p
}

func (w *world) notePlan(p plan) {
	for _, it := range p.items {
		if it.Action != "noop" {
			needs := lists.Filter(it.Needs, func(need string) bool { return need != "change" })
			w.note("      %s %s %s %v", it.Action, it.address(), it.Physical, needs)
		}
	}
}

// give runs a command, recovers it if it is killed, and has the witness check the cloud.
func (op *operator) give(o order, m mishap) reply {
	began := time.Now()
	args := o.args
	if m != (mishap{}) {
		args = slices.Concat(args, []string{"--parallel", "1"}) // so that the mishap hits the same call each time
		op.note("  if it comes to that, %s at occasion %d", m.kind, m.after+1)
	}
	r := op.reclaim(o.app, args, m)
	op.noteEnd(r)
	time.Sleep(rest)
	if r.killed {
		op.recover()
	}
	op.witness.observe(o.licence)
	if o.app == shop {
		op.releases = append(op.releases, release{began, o.source, op.witness.now, objectsAfter(o.shown, r)})
	}
	return r
}

func (w *world) noteEnd(r reply) {
	if r.killed {
		w.note("      killed")
		return
	}
	var summaries []string
	for _, one := range r.byStack() {
		result := resultOf[struct {
			Execution, Summary string
			Rollback           struct{ Summary string }
		}](one)
		if result.Execution != "" {
			summaries = append(summaries, stackName(one.Stack), result.Execution, result.Summary, result.Rollback.Summary)
		}
	}
	w.note("      exit %d %s", r.Exit, strings.Join(summaries, " "))
}

// recover takes the lock of each dead run, and does what is certain.
func (op *operator) recover() {
	for _, status := range resultOf[[]stackStatus](op.ask("status")) {
		if status.Hold != nil {
			args := []string{"recover", stackName(status.Stack), "--take-lock", status.Hold.Execution}
			op.noteEnd(op.reclaim(shop, slices.Concat(args, unattended), mishap{}))
			time.Sleep(rest)
		}
	}
}

func objectsAfter(p plan, r reply) map[address]string {
	objects := map[address]string{}
	for _, it := range slices.Concat(p.items, planIn(r).items) {
		stays := it.Action == "noop" || (it.Result == "done" && it.Action != "delete")
		if stays && !it.Removal {
			objects[it.address()] = it.Physical
		}
	}
	return objects
}

func (op *operator) records() []record {
	return resultOf[struct{ Records []record }](op.ask("state", "list")).Records
}

func (op *operator) history(stack string) []run { return resultOf[[]run](op.ask("history", stack)) }

// releaseOf returns the command that made a run. Without a run, it returns one whose source has all that there ever was,
// so that the operator means no loss.
func (op *operator) releaseOf(stack, id string) (found release) {
	if id == "" {
		for _, c := range op.repo.commits {
			found.source.resources = append(found.source.resources, c.resources...)
		}
		return found
	}
	runs := op.history(stack)
	began := runs[slices.IndexFunc(runs, func(r run) bool { return r.ID == id })].Began
	for _, r := range op.releases {
		if !r.began.After(began) {
			found = r
		}
	}
	return found
}
