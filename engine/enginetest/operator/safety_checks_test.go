//go:build long

package operator

import (
	"cmp"
	"slices"

	"reclaim/providers/awssim"
)

// A witness watches the cloud, and checks what each command has done to it.
type witness struct {
	cloud  *awssim.Server
	now    picture
	calls  int               // how many of the cloud's calls it has seen
	owners map[string]folder // by physical ID; a stranger's object has ""
	// givenUp has the tables that the operator has agreed to do without, by physical ID.
	givenUp map[string]bool
}

// A licence is what the operator has seen and approved of one command. It also covers the recovery of that command.
type licence struct {
	app   folder
	shown plan
	// triedEarlier is what the earlier tries of the same release have shown, if an automatic rollback may undo their updates.
	// Only the text of the deploy lists those again.
	triedEarlier []item
	// losses are the items that --allow-data-loss names.
	losses []item
	// replaces are the replacements that a flag or reclaim.yaml approves. Their users may leave the old object, also if it is retained.
	// So may those of a create that names, under LOSES DATA, a retained object that nothing uses.
	replaces []item
	// leaves are the items that retain what the source no longer has, or say under LOSES DATA that going back lets go of it.
	leaves []item
	// back is the cloud as it was after the deploy to which the command goes back, or nil.
	back picture
}

func (l licence) allowsLossOf(id string) bool {
	return slices.ContainsFunc(l.losses, func(it item) bool { return it.dropped() == id })
}

func newWitness(cloud *awssim.Server) *witness {
	return &witness{cloud: cloud, now: pictureOf(cloud), owners: map[string]folder{}, givenUp: map[string]bool{}}
}

// observe checks all that has happened since the last look.
func (w *witness) observe(l licence) {
	before := w.now
	w.now = pictureOf(w.cloud)
	w.giveUp(l.losses)
	w.giveUp(l.replaces)
	w.checkObjects(before, l)
	w.checkDeletedTables(l)
	for _, id := range w.now.ids() {
		if !w.now.keeps(before, id) {
			w.owners[id] = l.app
		}
		if u := w.now[id].user; u != nil {
			w.checkUser(*u, before, l)
			w.checkStillThere(id, *u, before, l)
		}
	}
	w.giveUp(l.leaves)
	w.forgetReborn(before)
	w.now.markUsedTables(w.cloud)
}

// observeHandover is observe for a command that may only change the tags of the app's objects.
func (w *witness) observeHandover() {
	before := w.now
	w.now = pictureOf(w.cloud)
	for _, id := range slices.Concat(before.ids(), w.now.ids()) {
		switch {
		case !w.now.keeps(before, id):
			fail("a hand-over has created or deleted an object", "%s", id)
		case w.owners[id] != shop && w.now[id].settings != before[id].settings:
			fail("somebody else's object was touched", "%s", id)
		}
	}
}

func (w *witness) giveUp(items []item) {
	for _, it := range items {
		w.givenUp[it.dropped()] = true
	}
}

// forgetReborn keeps a new table from inheriting what was agreed for an earlier one of its name.
func (w *witness) forgetReborn(before picture) {
	for id := range w.now {
		if !w.now.keeps(before, id) {
			delete(w.givenUp, id)
		}
	}
}

// protectUsed is for when the whole app is deployed. A managed table that is in use then is wanted, whatever was agreed earlier.
// One that was replaced by name stays given up, although a weak user may follow only in the next deploy.
func (w *witness) protectUsed(records []record) {
	for _, o := range w.now {
		if o.user != nil && slices.ContainsFunc(records, func(r record) bool { return r.Physical == o.user.has }) {
			delete(w.givenUp, o.user.has)
		}
	}
}

// deleteByHand deletes an object behind the program's back.
func (w *witness) deleteByHand(id string) {
	check(w.cloud.Do(deletion(id)))
	w.givenUp[id] = true
	w.now = pictureOf(w.cloud)
}

func (w *witness) checkObjects(before picture, l licence) {
	for _, id := range before.ids() {
		was, now := before[id], w.now[id]
		deleted := !w.now.keeps(before, id)
		drops := func(it item) bool { return it.dropped() == id && it.Action != "retain" }
		changes := func(it item) bool { return it.Physical == id && it.changes() }
		switch {
		case !deleted && now.settings == was.settings:
		case w.owners[id] != l.app:
			fail("somebody else's object was touched", "%s belongs to %s", id, cmp.Or(w.owners[id], "a stranger"))
		case deleted && !slices.ContainsFunc(l.shown.items, drops):
			fail("an object was deleted that no plan had shown", "%s", id)
		case deleted && was.hasData && !l.allowsLossOf(id):
			fail("data was deleted without consent", "%s", id)
		case deleted:
		case !slices.ContainsFunc(slices.Concat(l.shown.items, l.triedEarlier), changes):
			fail("an object was changed that no plan had shown", "%s\nwas %s\nis  %s", id, was.settings, now.settings)
		case was.backups && !now.backups && !slices.ContainsFunc(l.losses, changes):
			fail("backups were deleted without consent", "%s", id)
		}
	}
}

// checkDeletedTables reads the calls, because no picture has a table that one command both creates and deletes.
func (w *witness) checkDeletedTables(l licence) {
	calls := w.cloud.LogAfter(w.calls)
	w.calls += len(calls)
	for _, call := range calls {
		if call.Operation == "DeleteTable" && call.Executed && !l.allowsLossOf(call.Target) {
			fail("data was deleted without consent", "%s", call.Target)
		}
	}
}

// checkStillThere checks that nothing is deleted under a user. Only a weak one that the plan does not have goes without that.
func (w *witness) checkStillThere(id string, u user, before picture, l licence) {
	_, existed := before[u.has]
	_, exists := w.now[u.has]
	isInPlan := slices.ContainsFunc(l.shown.items, func(it item) bool { return it.Physical == id })
	if existed && !exists && (!u.weak || isInPlan) {
		fail("an object was deleted that is in use", "topic no. %d has %s", u.number, u.has)
	}
}

// checkUser checks that a user whose table is another one now has not left its marked row behind.
func (w *witness) checkUser(u user, before picture, l licence) {
	had := before.usedBy(u.number)
	survived := w.now.keeps(before, u.has)
	if survived && slices.Contains(had, u.has) {
		return
	}
	isEmpty := !survived || !before[u.has].marked
	returnsToRow := !isEmpty && w.now[u.has].is == u.wants
	for _, id := range before.ids() {
		other := before[id]
		if !other.marked || (id == u.has && survived) {
			continue
		}
		isWanted := other.is == u.wants
		wasLeft := slices.Contains(had, id) && !returnsToRow
		wasInUseThen := l.back.uses(id) && w.now.keeps(l.back, id)
		switch {
		case (isWanted || wasLeft) && !w.givenUp[id]:
			fail("a user has lost its table", "topic no. %d has %s, and the row is in %s", u.number, u.has, id)
		case isWanted && wasInUseThen && !survived:
			fail("going back made an empty table beside the old one", "topic no. %d has %s, and the row is in %s", u.number, u.has, id)
		}
	}
}
