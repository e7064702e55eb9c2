package record

import (
	"context"
	"errors"
	"fmt"
)

// Fence identifies a lock. Every write to records, journal and tombstones is checked against it (S33).
type Fence struct {
	Stack     StackID
	Execution string
	Epoch     uint64
}

// Errors of the store that callers branch on.
var (
	// ErrStale means that another run took the lock. The process must stop changing anything.
	ErrStale = errors.New("lock lost: another run took it")
	// ErrNoLock means that the stack is not locked.
	ErrNoLock = errors.New("no such lock")
	// ErrConflict means that the record changed since the caller read it.
	ErrConflict = errors.New("record changed since it was read")
	// ErrNoStore means that no store exists and this command may not create one (S35).
	ErrNoStore = errors.New("no store")
	// ErrOlder means that the store has an older schema and must not be upgraded.
	ErrOlder = errors.New("store is from an older version")
	// ErrNewer means that a newer version wrote the store.
	ErrNewer = errors.New("store is from a newer version")
	// ErrDamaged means that the store cannot be read.
	ErrDamaged = errors.New("store is damaged")
	// ErrLocked means that waiting for another process's file lock timed out.
	ErrLocked = errors.New("store is locked")
	// ErrWrite means that the store could not be written (S36). In a team store the whole transaction may still have arrived.
	// That is safe: the caller sends nothing more, so it leaves what a kill would leave.
	ErrWrite = errors.New("store could not be written")
)

// ErrLost is the ErrDamaged of a store whose file is gone (S35).
var ErrLost = fmt.Errorf("%w", ErrDamaged)

// LockedError says who has a stack's lock.
type LockedError struct{ Lock Lock }

// Error names the lock's owner.
func (e *LockedError) Error() string {
	return fmt.Sprintf("%s is locked by run %s (%s, %s on %s, pid %d)", e.Lock.Stack, e.Lock.Execution,
		e.Lock.Verb, e.Lock.Owner.User, e.Lock.Owner.Host, e.Lock.Owner.PID)
}

// ClaimedError says that another live record has the physical key (S3).
type ClaimedError struct {
	Claim string
	By    StackID
	ID    string
	Gen   int
}

// Error names the other record.
func (e *ClaimedError) Error() string {
	return fmt.Sprintf("it already belongs to %s of stack %s (generation %d)", e.ID, e.By, e.Gen)
}

// View is a consistent read of the store. What it returns is copied and stays valid.
type View interface {
	StoreID() string
	Ancestors() []string // IDs of the stores this one was imported or restored from
	Stacks() ([]StackID, error)
	// Records returns all generations of a stack, ordered by ID and generation. A record that cannot be decoded, or
	// whose key and body disagree on scope, is in bad and not in the list.
	Records(StackID) (list []Record, bad []BadRecord, err error)
	Record(s StackID, id string, gen int) (Record, bool, error)
	// Claimant returns the live record that has the claim.
	Claimant(claim string) (Record, bool, error)
	Tombstones(StackID) ([]Tombstone, error)
	// Steps returns the journal of a stack from sequence number from on, at most limit (0: all).
	Steps(s StackID, from uint64, limit int) ([]Step, error)
	Lock(StackID) (Lock, bool, error)
	Executions(StackID) ([]Execution, error)
	Decisions(StackID) ([]Decision, error)
	Evidence(StackID) ([]Evidence, error)
	// Source returns Source.Packed, or nil if the store does not have it.
	Source(s StackID, digest string) ([]byte, error)
	Plan(fingerprint string) ([]byte, bool, error)
	// Fingerprints returns those of the saved plans that begin with prefix, in order.
	Fingerprints(prefix string) ([]string, error)
	// LastPlan returns the fingerprint of the last plan made of a stack, "" when there is none.
	LastPlan(StackID) (string, error)
}

// BadRecord is a record that could not be used: which, and why.
type BadRecord struct {
	Key    string
	Reason string
	// ID and Gen come from the key, if it has them. The body may disagree.
	ID  string `json:",omitempty"`
	Gen int    `json:",omitempty"`
}

// Tx is a transaction under a Fence. All of it is committed, or nothing.
type Tx interface {
	View
	// PutRecord writes r and gives it the next revision and the step's number. r.Rev must be the revision that was read, or 0 for a new
	// record. It returns *ClaimedError if another live record has the claim; tombstones claim nothing.
	PutRecord(r *Record, step Step) error
	// DropRecord removes a record and, unless t is nil, leaves a tombstone and sets its Seq.
	DropRecord(r *Record, t *Tombstone, step Step) error
	// DropUnusable removes a BadRecord and its claims. It refuses a usable record with ErrConflict.
	DropUnusable(key string, step Step) error
	// PutTombstone adds the tombstone of an object that has no record.
	PutTombstone(t Tombstone, step Step) error
	// DropTombstone removes the tombstone with t's ID, generation and Seq; ErrConflict when it is gone.
	DropTombstone(t Tombstone, step Step) error
	PutStep(Step) (uint64, error)
	PutDecision(Decision) error
	PutExecution(Execution) error
}

// Store keeps records durably. Package store implements it, and storetest is its conformance suite.
type Store interface {
	ID() string
	// Read runs f on a consistent view. It never waits longer than a bounded time for a writer (ErrLocked).
	Read(ctx context.Context, f func(View) error) error
	// Write runs f in a durable transaction under the fence; ErrStale when the fence no longer holds. Transactions of
	// concurrent callers may share one commit; f may run more than once and must be free of other effects.
	Write(ctx context.Context, fence Fence, f func(Tx) error) error

	// Acquire locks the stack and returns the lock with its epoch, or *LockedError. The same transaction stores the lock's Source,
	// and removes the stack's others except its KeptSources.
	Acquire(ctx context.Context, h Lock) (Lock, error)
	// Take replaces the lock of run from with h, and raises the epoch.
	Take(ctx context.Context, from string, h Lock) (Lock, error)
	// Release unlocks the stack if the fence still has the lock.
	Release(ctx context.Context, fence Fence, e Execution) error
	// ClearLock removes a dead run's lock. With no run given, it removes only an unreadable lock.
	ClearLock(ctx context.Context, s StackID, execution string) error

	// SavePlan stores a plan. It is the only write of a read-only command (S37).
	SavePlan(ctx context.Context, s StackID, fingerprint string, plan []byte) error
	// AddEvidence stores what a run learned after it lost the lock (S34).
	AddEvidence(ctx context.Context, e Evidence) error
	// Emergency writes evidence beside the store when the store itself cannot be written, and returns the file's path.
	Emergency(e []Evidence) (string, error)
	// SaveDecision stores a decision before it is carried out. It needs no lock (S17).
	SaveDecision(ctx context.Context, d Decision) error
}

// ClaimantIn returns the live record that has the claim, or nil.
func ClaimantIn(ctx context.Context, st Store, claim string) (found *Record, err error) {
	err = st.Read(ctx, func(v View) error {
		r, ok, err := v.Claimant(claim)
		if ok && err == nil {
			found = &r
		}
		return err
	})
	return found, err
}
