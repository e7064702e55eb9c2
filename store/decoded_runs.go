package store

import (
	"bytes"
	"sync"

	"reclaim/engine/model/record"
)

// decodedRuns keeps the runs that reads have decoded. Each plan of an app looks at the runs of all other stacks, so decoding them every
// time would make its cost grow with the square of the app. A run is used again only while its stored bytes are the same.
type decodedRuns struct{ byKey sync.Map }

type decodedRun struct {
	stored []byte
	run    record.Execution
}

// unmarshal is the function of that name for a run. The receiver may be nil.
func (d *decodedRuns) unmarshal(key string, stored []byte, into *record.Execution) error {
	if d == nil {
		return unmarshal(bucketExecutions, key, stored, into)
	}
	found, _ := d.byKey.Load(key)
	known, _ := found.(*decodedRun)
	if known == nil || !bytes.Equal(known.stored, stored) {
		known = &decodedRun{stored: bytes.Clone(stored)}
		if err := unmarshal(bucketExecutions, key, stored, &known.run); err != nil {
			return err
		}
		d.byKey.Store(key, known)
	}
	*into = known.run.Clone()
	return nil
}
