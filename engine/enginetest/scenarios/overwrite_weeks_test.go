package scenarios

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

// Two people edit, commit, amend, deploy and merge at random, and a pipeline with a shallow clone deploys each merge. Every
// edit has a number of its own, so the test knows which edits of others a plan would lose.
func TestWeeksOfATeamMarkEveryLostEditAndStopNoPlanInVain(t *testing.T) {
	testtool.Long(t)
	for seed := range uint64(3) {
		hasTeamStore := seed%2 == 1
		t.Run(fmt.Sprintf("seed %d, team store %t", seed, hasTeamStore), func(t *testing.T) {
			inTeam(t, hasTeamStore, func(tm *team) {
				w := &weeks{team: tm, dice: rand.New(rand.NewPCG(seed, 0)), author: map[string]string{}, host: tm.clone("host")}
				w.live = editsIn(w.host)
				w.play(60)
			})
		})
	}
}

var (
	weekFunctions = []string{"Orders", "Billing"}
	weekQueues    = []string{"Jobs", "Mail"}
)

type weeks struct {
	*team
	dice   *rand.Rand
	host   *clone              // merges the branches, as a git host does
	author map[string]string   // of each edit
	live   map[string][]string // the edits that each resource has in the cloud
	merged []string            // the edits that main has, or has had

	plans, trueMarks, falseMarks int
}

// A developer works on one branch at a time.
type developer struct {
	*clone
	branch    string // "" between two tasks
	resource  string // that the task is about
	hasCommit bool
	known     []string // the edits that the developer has made or pulled
}

// editsIn returns the edits that a checkout has of each resource: the lines of a function, and the timeout of a queue.
func editsIn(c *clone) map[string][]string {
	edits := map[string][]string{}
	for _, id := range weekFunctions {
		edits[id] = strings.Fields(c.read(id+"/a.py") + c.read(id+"/b.py"))
	}
	for _, id := range weekQueues {
		edits[id] = []string{timeoutOf(id).FindStringSubmatch(c.read("app.yaml"))[2]}
	}
	return edits
}

func (w *weeks) chance(percent int) bool { return w.dice.IntN(100) < percent }

func (w *weeks) pick(names ...string) string { return names[w.dice.IntN(len(names))] }

func (w *weeks) play(steps int) {
	developers := []*developer{{clone: w.clone("ana")}, {clone: w.clone("bob")}}
	d := developers[0]
	for step := range steps {
		if w.chance(35) {
			d = developers[w.dice.IntN(len(developers))]
		}
		switch {
		case d.branch == "":
			w.beginTask(d, fmt.Sprint("task", step))
			w.tryEdit(d)
		case w.chance(50):
			w.tryEdit(d)
		default:
			w.merge(d)
		}
	}
	w.Logf("%d plans of people had %d true and %d false marks", w.plans, w.trueMarks, w.falseMarks)
	if w.trueMarks == 0 {
		w.Error("no plan would have lost an edit")
	}
}

// beginTask usually starts from main. Otherwise the developer carries on from the merged branch.
func (w *weeks) beginTask(d *developer, branch string) {
	if w.chance(80) {
		d.git("switch main", "pull --ff-only")
		d.known = append(d.known, w.merged...)
	}
	d.git("switch --create " + branch)
	d.branch = branch
	d.hasCommit = false
	d.resource = w.pick("Orders", "Orders", "Orders", "Billing", "Jobs", "Mail")
}

func (w *weeks) edit(d *developer) {
	number := 100 + len(w.author)
	w.author[fmt.Sprint(number)] = d.user
	if slices.Contains(weekQueues, d.resource) {
		d.setTimeout(d.resource, number)
		return
	}
	d.appendTo(d.resource+w.pick("/a.py", "/b.py"), fmt.Sprint(number))
}

// tryEdit deploys an edit. If the plan has a mark, the developer first takes in main, and then overwrites what is left.
func (w *weeks) tryEdit(d *developer) {
	w.edit(d)
	switch {
	case d.hasCommit && w.chance(30):
		d.git("commit --all --amend --message amended")
	case w.chance(45):
		d.commit()
		d.hasCommit = true
	}
	if w.check(d) {
		d.commit().git("fetch", "rebase --strategy-option theirs origin/main")
		d.hasCommit = false
		d.known = append(d.known, w.merged...)
		w.check(d)
	}
	d.deploy()
	w.live = editsIn(d.clone)
}

// losses returns the resources of which a checkout lacks a live edit of somebody else. A queue loses nothing if the
// checkout has had its timeout, and has replaced that.
func (w *weeks) losses(c *clone, known []string) (ids []string) {
	for id, own := range editsIn(c) {
		isLost := func(edit string) bool {
			isOfOthers := w.author[edit] != "" && w.author[edit] != c.user
			wasReplaced := slices.Contains(weekQueues, id) && slices.Contains(known, edit)
			return isOfOthers && !wasReplaced && !slices.Contains(own, edit)
		}
		if slices.ContainsFunc(w.live[id], isLost) {
			ids = append(ids, id)
		}
	}
	return ids
}

// check compares the marks of a developer's plan with its losses, and reports whether it has any mark.
func (w *weeks) check(d *developer) bool {
	marks, losses := d.marks(), w.losses(d.clone, d.known)
	for _, id := range losses {
		if marks[id] == nil {
			w.Errorf("plan %d: %s loses an edit of %s unseen: %v becomes %v", w.plans, d.user, id, w.live[id], editsIn(d.clone)[id])
		}
	}
	if len(marks) > 0 && len(losses) == 0 {
		w.Errorf("plan %d: %s is stopped in vain by %s", w.plans, d.user, w.json(marks))
	}
	w.plans++
	w.trueMarks += len(losses)
	w.falseMarks += len(marks) - len(losses)
	return len(marks) > 0
}

func (w *weeks) merge(d *developer) {
	switch {
	case w.chance(30):
		d.appendTo("README.md", d.branch)
	case w.chance(20): // The answer to a review is not deployed by hand.
		w.edit(d)
	}
	d.commit().git("push origin " + d.branch)
	branch := "origin/" + d.branch
	d.branch = ""
	const theirs = " --strategy-option theirs "
	w.host.git("fetch")
	switch w.pick("squash", "squash", "merge", "rebase") {
	case "squash":
		w.host.git("merge --squash"+theirs+branch, "commit --allow-empty --message squashed")
	case "merge":
		w.host.git("merge --no-ff --message merged" + theirs + branch)
	case "rebase":
		w.host.git("switch --detach "+branch, "rebase --force-rebase"+theirs+"main", "switch --force-create main")
	}
	w.host.git("push origin main")
	for _, id := range weekQueues { // main has also had what a rebase or a merge has brought along.
		history := testtool.Git(w, w.host.dir, "log", "--patch", "--format=", "-m", "--", "app.yaml")
		w.merged = append(w.merged, lists.Map(timeoutOf(id).FindAllStringSubmatch(history, -1), func(m []string) string { return m[2] })...)
	}
	w.release()
}

// release deploys main. The job cannot see every loss, but must list nothing else.
func (w *weeks) release() {
	job := w.pipeline()
	losses := w.losses(job, w.merged)
	for id, mark := range job.marks() {
		if !slices.Contains(losses, id) {
			w.Errorf("after plan %d, the pipeline lists %s in vain, from %v to %v: %s", w.plans, id, w.live[id], editsIn(job)[id], w.json(mark))
		}
	}
	job.deploy()
	w.live = editsIn(job)
}
