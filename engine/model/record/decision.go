package record

import (
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
)

// Decision is the user's answer for one uncertain record. The decision expires when the record's revision or the
// evidence changes, because the user has not seen the new state (S17).
type Decision struct {
	Stack     StackID      `json:"stack"`
	ID        string       `json:"id"`
	Gen       int          `json:"gen"`
	Rev       uint64       `json:"rev"`
	InputHash string       `json:"facts"` // hash of Finding.InputHash
	Verdict   verdict.Kind `json:"verdict"`
	Choice    action.Kind  `json:"choice"`
	Physical  string       `json:"physical,omitempty"` // the physical ID of the chosen candidate
	Entered   string       `json:"entered,omitempty"`  // an ID that the user typed
	Note      string       `json:"note,omitempty"`
	Who       string       `json:"who"`
	At        time.Time    `json:"at"`
	Looks     []Look       `json:"looks"`
	RunID     string       `json:"execution,omitempty"` // the run that applied the decision
	Outcome   string       `json:"outcome,omitempty"`
}

// Look is one read of the cloud and its result.
type Look struct {
	Call   string    `json:"call"`
	At     time.Time `json:"at"` // the service's clock
	Result string    `json:"result"`
}

// Evidence identifies an object whose create AWS acknowledged after the run had lost its lock or its store (S34, S36).
// Only a recovery applies evidence to a record.
type Evidence struct {
	Seq      uint64            `json:"seq"`
	At       time.Time         `json:"at"`
	Stack    StackID           `json:"stack"`
	ID       string            `json:"id"`
	Type     string            `json:"type"`
	Gen      int               `json:"gen"`
	Nonce    string            `json:"nonce,omitempty"`
	Key      resource.Key      `json:"key,omitempty"`
	Identity resource.Identity `json:"identity,omitzero"`
	RunID    string            `json:"execution"`
	Epoch    uint64            `json:"epoch"`
	Source   string            `json:"source"` // "stale holder", "emergency file"
}
