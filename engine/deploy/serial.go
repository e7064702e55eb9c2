package deploy

import (
	"sync"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// awaitTurn waits until no other call of this run changes the same parent (S39).
// The caller has no slot and has journaled nothing yet, so the wait costs neither parallelism nor deadline.
func (t *task) awaitTurn(rec *record.Record) (release func(), end ending) {
	//seed:serial
	var held []*sync.Mutex
	for _, name := range t.provider.Schema().Serial.Objects(rec.Key, rec.Params, rec.Pending, sentParams(rec)) {
		entry, _ := t.turns.LoadOrStore(name, new(sync.Mutex))
		lock := entry.(*sync.Mutex)
		lock.Lock()
		held = append(held, lock)
	}
	release = func() {
		for _, lock := range held {
			lock.Unlock()
		}
	}
	if why := t.halt.draining(); why != "" && len(held) > 0 && !t.acted { // a long queue must not outlast Ctrl-C
		release()
		return nil, ends(event.Skipped, words.RunNotStarted.With(words.Stopping(why)))
	}
	return release, proceed
}
