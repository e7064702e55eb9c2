//go:build long

package operator

import (
	"os"
	"path/filepath"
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

	releases      []release
	settled       bool         // the head is deployed whole, and nothing has happened since
	live          *liveRelease // nil if the story does not tell
	saved         *order       // the deploy of the last plan that was put aside
	deletedByHand bool         // so an earlier state may be gone for good
	wasImported   bool         // so nothing shows whether the function was edited after its version was published
	replies       int          // how many it has checked
}

// A release is one changing command of the operator's.
type release struct {
	began   time.Time
	source  commit
	moves   []move // that it has named, or the plan that it has deployed
	shown   plan
	after   picture
	objects map[address]string // the physical IDs that it has left, as far as its plan and result tell
	reply   reply
}

// An order is a command that is ready to run.
type order struct {
	args   line // without the flags of an unattended run
	source commit
	moves  []move
	licence
}

var unattended = []string{"--yes", "--scope", scope}

// consider reads the plan of a command, and notes what the command allows. The operator declines a suggested one that loses what
// its edits did not mean to lose, or moves what they did not move.
func (op *operator) consider(c *course, s suggestion) (o order, isAccepted bool) {
	records := op.records()
	p := planIn(op.read(s.preview())).withLetGo(s)
	o = order{args: s.line, source: c.source, moves: slices.Concat(s.moves(c.stack), c.planned), licence: licence{app: shop, shown: p}}
	if c.goesBack() {
		earlier := op.releaseOf(c.stack, p.asOf[c.stack])
		o.source = earlier.source
		o.back = earlier.after
		op.checkWayBack(o, earlier, records)
	} else {
		op.checkMovesHold(p, c.moves, c.source, records)
	}
	op.checkNothingIsCalledDeleted(p)

	if s.verb() == "deploy" && s.has("--undo-updates") {
		o.triedEarlier = op.earlierTries(o.source)
	}
	o.losses = lists.Filter(p.items, func(it item) bool { return it.needs("data-loss") && s.names("--allow-data-loss", it) })
	o.leaves = lists.Filter(p.items, func(it item) bool {
		warnsOnly := it.says(words.CameFromStack) && it.LeavesData && !it.needs("data-loss")
		return it.Action == "retain" && (it.isMeant(o.source) || warnsOnly)
	})
	o.replaces = lists.Filter(p.items, func(it item) bool {
		takesItsPlace := func(other item) bool { return other.Action == "reclaim" && numberIn(other.ID) == numberIn(it.ID) }
		makesWay := c.goesBack() && it.LeavesData && it.Action == "retain" && slices.ContainsFunc(p.items, takesItsPlace)
		warnsOnly := (it.Action == "create" || makesWay) && !it.needs("data-loss")
		return warnsOnly || (it.Action == "replace" && (s.names("--allow-replace", it) || !it.needs("replace")))
	})
	if s.isOwn {
		return o, true
	}
	leavesUnasked := func(it item) bool {
		lacksFlag := func(need string) bool { return it.needs(need) && !s.has("--allow-"+need) }
		isLeftOut := s.verb() == "rollback" && slices.ContainsFunc([]string{"delete", "replace", "overwrite"}, lacksFlag)
		return it.LeavesData && it.changes() && !it.needs("data-loss") && !isLeftOut
	}
	losing := slices.Concat(o.losses, lists.Filter(p.items, leavesUnasked))
	c.checkKeepsFlags(s)
	checkAnnounces(s, losing)
	losesByMistake := slices.ContainsFunc(losing, func(it item) bool { return !it.isMeant(op.sourceFor(o, it.stack)) })
	movesByMistake := slices.ContainsFunc(o.moves, func(m move) bool { return numberIn(m.from.id) != numberIn(m.to.id) })
	return o, !losesByMistake && !movesByMistake
}

// sourceFor returns the commit that an order gives to one stack. The rollback of a release returns each stack to its
// own previous run. Those runs can have different commits, because a deploy skips an unchanged stack.
func (op *operator) sourceFor(o order, stack string) commit {
	target := o.shown.asOf[stack]
	if !o.args.has("--release") || target == "" {
		return o.source
	}
	return op.releaseOf(stack, target).source
}

// read runs a command that prints a plan. The same command is not run twice in a row.
func (op *operator) read(l line) reply {
	if !slices.Equal(l, op.latest.command) {
		op.notePlan(planIn(op.reclaim(shop, l, mishap{})))
	}
	return op.latest
}

func (w *world) notePlan(p plan) {
	for _, it := range p.items {
		if it.Action != "noop" {
			needs := lists.Filter(it.Needs, func(need string) bool { return need != "change" })
			if it.LeavesData {
				needs = append(needs, "(leaves data)")
			}
			w.note("      %s %s %s %v", it.Action, it.address(), it.Physical, needs)
		}
	}
}

// give runs a command, and has the witness check the cloud. A command that is killed has the advice of its recovery.
func (op *operator) give(o order, m mishap) reply {
	began := time.Now()
	args := o.args
	if m != (mishap{}) {
		args = args.with("--parallel", "1") // so that the mishap hits the same call each time
		op.note("  if it comes to that, %s at occasion %d", m.kind, m.after+1)
	}
	r := op.change(o.app, args, m)
	if r.killed {
		r.Result = op.recover().Result
	}
	op.witness.observe(o.licence)
	if o.app == shop {
		op.releases = append(op.releases, release{began, o.source, o.moves, o.shown, op.witness.now, objectsAfter(o.shown, r), r})
	}
	if o.app == shop && args.verb() == "rollback" {
		op.approveHolds()
	}
	return r
}

// approveHolds adds each held release to reclaim.yaml, because the story's next commit stands for its fix.
func (op *operator) approveHolds() {
	for _, status := range resultOf[[]stackStatus](op.ask("status")) {
		for _, hold := range status.Holds {
			op.redeploys = lists.Unique(append(op.redeploys, hold.Release))
		}
	}
	op.write(shop, map[string]tree{"reclaim.yaml": op.settings})
}

// change runs a command unattended, and lets the cloud settle.
func (w *world) change(in folder, l line, m mishap) reply {
	events := filepath.Join(w.dir, "events.ndjson")
	check(os.RemoveAll(events))
	r := w.reclaim(in, l.with(unattended...).with("--events", events), m)
	w.noteEnd(r)
	w.checkQueuesKeepTheirGroups()
	isHandover := l.verb() == "import" || l.verb() == "export" // Their advice is for all their runs together.
	if !r.killed && !isHandover {
		checkEvents(r, events)
	}
	time.Sleep(rest)
	if w.follower != nil {
		w.follower.check()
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
		result := resultOf[outcome](one)
		for run := &result; run != nil && run.RunID != ""; run = run.Rollback {
			summaries = append(summaries, stackName(one.Stack), run.RunID, run.Summary)
		}
	}
	w.note("      exit %d %s", r.Exit, strings.Join(summaries, " "))
}

// recover runs what status suggests for each stack that a dead run has locked. It returns the reply of the last recovery.
func (op *operator) recover() (last reply) {
	for range stacks { // One recovery may take two locks, so it asks again each time.
		locked := lists.Filter(resultOf[[]stackStatus](op.ask("status")), func(s stackStatus) bool { return s.Hold != nil })
		if len(locked) == 0 {
			break
		}
		status := locked[0]
		offered := status.suggestions()
		if len(offered) == 0 || offered[0].verb() != "recover" {
			fail("status suggests no recovery of a dead run", "%v", status.Next)
		}
		last = op.change(shop, offered[0].line, mishap{})
	}
	return last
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
	records := resultOf[struct{ Records []record }](op.ask("state", "list")).Records
	for i := range records {
		records[i].Stack.Name = pathOf(records[i].Stack.Name)
	}
	return records
}

func (op *operator) history(stack string) []run {
	return resultOf[[]run](op.ask("history", op.project.nameOf(stack)))
}

func (op *operator) deploysSince(stack string, since time.Time) []run {
	return lists.Filter(op.history(stack), func(r run) bool { return r.Verb == "deploy" && !r.Began.Before(since) })
}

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
	made := runs[slices.IndexFunc(runs, func(r run) bool { return r.ID == id })]
	for _, r := range op.releases {
		if !r.began.After(made.Began) {
			found = r
		}
	}
	if made.Basis.AsOf != "" { // An automatic rollback has the source that it returned to, and not that of its command.
		found.source = op.releaseOf(stack, made.Basis.AsOf).source
	}
	return found
}
