package deploy

import (
	"sync"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// Some parents take only one change at a time (S39). API Gateway refuses overlapping CreateRoute calls on one API, and
// overlapping AddPermission calls on one function can lose a statement. So such calls take turns.

// A turn is a lock that is kept during calls and waits. It is no sync.Mutex, because a simulated clock stands still while a goroutine
// waits for one of those.
type turn chan struct{}

func newTurn() turn { return make(turn, 1) }

func (t turn) take() { t <- struct{}{} }

func (t turn) release() { <-t }

// Turns has a turn for each object that takes one change at a time. The stacks of an app run together and may add to the same function
// or API, so their runs share them. The zero value is ready to use.
type Turns struct{ byObject sync.Map }

func (t *Turns) of(object string) turn {
	entry, _ := t.byObject.LoadOrStore(object, newTurn())
	return entry.(turn)
}

// awaitTurn waits until no other call of this process changes the same parent (S39).
// The caller has no slot and has journaled nothing yet, so the wait costs neither parallelism nor deadline.
func (t *task) awaitTurn(rec *record.Record) (release func(), end ending) {
	//seed:serial
	var held []turn
	for _, name := range t.provider.Schema().Serial.Objects(rec.Key, rec.Params, rec.Pending, sentParams(rec)) {
		lock := t.turns.of(name)
		lock.take()
		held = append(held, lock)
	}
	release = func() {
		for _, lock := range held {
			lock.release()
		}
	}
	isUnderWay := t.acted || t.hasBegun() || t.permitsLiveRoutes()
	if why := t.halt.draining(); why != "" && len(held) > 0 && !isUnderWay { // A long queue must not outlast Ctrl-C.
		release()
		return nil, ends(event.Skipped, words.RunNotStarted.With(words.Stopping(why)))
	}
	return release, proceed
}
