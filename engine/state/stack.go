// Package state keeps one stack's records in memory, and answers questions about them. A record is the stored state of
// one physical resource, which is called its object. A tombstone describes an object whose record was dropped.
//
// The package never reads the cloud and never writes the store. Start at [Stack]. Planning uses a Stack for lookups,
// and a run's journal updates it after each commit.
package state

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Stack holds one stack's records and tombstones. It is safe for concurrent use.
//
// Except for Peek, methods that return the records of one resource return copies, which the caller may change.
type Stack struct {
	ID     record.StackID
	Stores []string           // our store ID, then its ancestors
	Bad    []record.BadRecord // the records that cannot be used
	Lock   *record.Lock       // nil if no run has the stack's lock
	// Others are the records of other stacks in the same scope, which may own children of our objects.
	Others []record.Record
	// OthersRetained are the other stacks' tombstones of retained objects.
	OthersRetained []record.Tombstone
	// OthersSecrets has the traces of the secrets that the other stacks in the scope have deployed.
	OthersSecrets []value.Trace
	// OthersBad is set if another stack in the scope has unusable records.
	OthersBad bool
	// Unconfirmed are the deletes that AWS accepted but that no read has confirmed. The Tombstones method omits them.
	Unconfirmed []record.Tombstone
	// Moving lists the unfinished moves to and from other stacks. Until they finish, the records may not reflect which
	// resources the stack owns.
	Moving []record.Move
	// Exporting is the last run of an unfinished export to CloudFormation, or nil.
	Exporting *record.Run
	// HandedOver is set if the stack was exported to CloudFormation, and Reclaim has not managed it since.
	HandedOver bool
	// LeftToCloudFormation is like HandedOver, but is also set if the stack's trial has ended.
	LeftToCloudFormation bool
	// Removes lists the generations that the user has selected for removal; see plan.Plan.Removes.
	Removes []record.Ref
	// Disowned lists the imported objects that the CloudFormation stack no longer contains. It is filled in only when a
	// trial ends.
	Disowned []record.Ref
	// TrialImporters lists the stacks on trial that use this stack's outputs. It is set only while this stack is on
	// trial too; see record.TrialImporters.
	TrialImporters []string
	TrialRebuilt   bool           // see record.TrialRebuilt
	TrialObstacles words.Messages // see TrialObstacles
	// LettingGo says that CloudFormation may have deleted its stack by now; see record.LettingGo.
	LettingGo bool

	runs         []record.Run // see Runs
	runsErr      error
	unreleased   []string                           // see record.UnreleasedRuns
	templateDirs map[string]string                  // by run ID
	openImports  map[string][]record.ImportedObject // by run ID

	mu         sync.Mutex
	byID       map[string][]*record.Record    // newest first; a stored record is replaced, never changed
	list       []record.Record                // what Records returns; nil after a change
	lastGen    map[string]int                 // by ID
	dependents map[string]map[record.Ref]bool // ID → records that depend on any of its generations
	passedOver map[record.Ref]bool            // generations that must not become current; see RuleOutReturn
	tombstones []record.Tombstone
}

// New returns an in-memory stack with the given records and tombstones.
func New(records []record.Record, tombstones []record.Tombstone) *Stack {
	s := &Stack{}
	s.Reset(records, tombstones)
	return s
}

// Reset replaces all records and tombstones. It takes ownership of records, so do not change them afterwards.
func (s *Stack) Reset(records []record.Record, tombstones []record.Tombstone) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.byID = make(map[string][]*record.Record, len(records))
	s.lastGen = make(map[string]int, len(records))
	s.dependents = map[string]map[record.Ref]bool{}
	s.passedOver = map[record.Ref]bool{}
	s.tombstones = slices.Clone(tombstones)
	for i := range records {
		s.link(&records[i])
	}
	for _, t := range tombstones {
		s.lastGen[t.ID] = max(s.lastGen[t.ID], t.Gen)
	}
	s.list = records
}

// Snapshot returns a copy of the stack that later changes do not affect. The copy omits OthersBad, Moving, Exporting,
// HandedOver, LeftToCloudFormation and the effect of RuleOutReturn.
func (s *Stack) Snapshot() *Stack {
	c := &Stack{ID: s.ID, Stores: s.Stores, Bad: s.Bad, Lock: s.Lock, Others: s.Others, Unconfirmed: s.Unconfirmed, Removes: s.Removes,
		OthersRetained: s.OthersRetained, TrialImporters: s.TrialImporters, TrialRebuilt: s.TrialRebuilt, LettingGo: s.LettingGo,
		TrialObstacles: s.TrialObstacles, Disowned: s.Disowned, templateDirs: s.templateDirs, openImports: s.openImports,
		OthersSecrets: s.OthersSecrets, unreleased: s.unreleased, runs: s.runs, runsErr: s.runsErr}
	c.Reset(s.Records(), s.Tombstones())
	return c
}

// Records returns all records, by ID and then oldest first. They are shared: do not change them.
func (s *Stack) Records() []record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.list == nil {
		s.list = slices.Grow(s.list, len(s.byID))
		for _, id := range slices.Sorted(maps.Keys(s.byID)) {
			for _, r := range slices.Backward(s.byID[id]) {
				s.list = append(s.list, *r)
			}
		}
	}
	return s.list
}

// All yields the records of this stack, then the records of the other stacks in the scope. The records are shared: do
// not change them.
func (s *Stack) All(yield func(*record.Record) bool) {
	for _, list := range [][]record.Record{s.Records(), s.Others} {
		for i := range list {
			if !yield(&list[i]) {
				return
			}
		}
	}
}

// Tombstones returns the stack's tombstones, oldest first. They are shared: do not change them.
func (s *Stack) Tombstones() []record.Tombstone {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clip(s.tombstones)
}

// Empty reports whether the stack has no record, not even an unusable one.
func (s *Stack) Empty() bool { return len(s.Records())+len(s.Bad) == 0 }

// Find returns copies of the matching records, in no particular order.
func (s *Stack) Find(fits func(*record.Record) bool) []record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	var found []record.Record
	for _, generations := range s.byID {
		for _, r := range generations {
			if fits(r) {
				found = append(found, *r.Clone())
			}
		}
	}
	return found
}

// Current returns a resource's newest generation that has not been replaced, or nil. If a replacement was abandoned or
// rolled back, the newest replaced generation is current again (S23).
func (s *Stack) Current(id string) *record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current(id).Clone()
}

// Peek is like Current, but avoids the cost of a copy. The record is shared: do not change it.
func (s *Stack) Peek(id string) *record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current(id)
}

// Any reports whether a record matches. Unlike Find, it copies none.
func (s *Stack) Any(match func(*record.Record) bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, versions := range s.byID {
		if slices.ContainsFunc(versions, match) {
			return true
		}
	}
	return false
}

// IsCurrent reports whether a generation is the one that Current returns.
func (s *Stack) IsCurrent(ref record.Ref) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.current(ref.ID)
	return r != nil && r.Gen == ref.Gen
}

func (s *Stack) current(id string) *record.Record {
	var newest *record.Record
	for _, r := range s.byID[id] {
		if s.passedOver[r.Ref()] {
			continue
		}
		// A replaced generation changes from Retired to Deleting when its delete begins. From then on, only the
		// existence of a newer generation shows that it was replaced.
		hasSuccessor := newest != nil && !newest.RolledBack
		isOldVersion := r.Status == record.Deleting && hasSuccessor
		if r.Current() && !isOldVersion {
			return r
		}
		newest = cmp.Or(newest, r)
	}
	return newest
}

// RuleOutReturn prevents a resource's other generations from becoming current, for the case that the generation leaving
// is dropped before its replacement exists. The restriction is kept only in memory: if the replacement is never
// created, the next run must be able to use those generations (S23).
func (s *Stack) RuleOutReturn(leaving record.Ref) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.byID[leaving.ID] {
		if r.Gen != leaving.Gen {
			s.passedOver[r.Ref()] = true
		}
	}
}

// Generation returns one generation of a resource, or nil.
func (s *Stack) Generation(ref record.Ref) *record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.generation(ref).Clone()
}

// Has reports whether a generation is recorded.
func (s *Stack) Has(ref record.Ref) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.generation(ref) != nil
}

func (s *Stack) generation(ref record.Ref) *record.Record {
	for _, r := range s.byID[ref.ID] {
		if r.Gen == ref.Gen {
			return r
		}
	}
	return nil
}

// Generations returns all records of a resource, newest first.
func (s *Stack) Generations(id string) []record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []record.Record
	for _, r := range s.byID[id] {
		out = append(out, *r.Clone())
	}
	return out
}

// Replaced returns the generations of a resource that are waiting to be removed, newest first. It never includes the
// current generation.
func (s *Stack) Replaced(id string) []record.Record {
	s.mu.Lock()
	defer s.mu.Unlock()
	current := s.current(id)
	var out []record.Record
	for _, r := range s.byID[id] {
		leaving := r.Status == record.Retired || r.Status == record.Deleting || r.RolledBackUnfinished()
		if leaving && r != current {
			out = append(out, *r.Clone())
		}
	}
	return out
}

// LastGen returns the highest generation that a resource ever had, or 0.
func (s *Stack) LastGen(id string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastGen[id]
}

// Dependents returns the records of other resources that depend on the given generation, sorted. It includes records
// that depend on a dropped generation of the same logical ID, because they may be using the given generation instead.
func (s *Stack) Dependents(of record.Ref) []record.Ref {
	s.mu.Lock()
	defer s.mu.Unlock()
	means := func(d record.Ref) bool { return d == of || (d.ID == of.ID && s.generation(d) == nil) }
	var users []record.Ref
	for ref := range s.dependents[of.ID] {
		if ref.ID != of.ID && slices.ContainsFunc(s.generation(ref).DependsOn, means) {
			users = append(users, ref)
		}
	}
	slices.SortFunc(users, func(a, b record.Ref) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Gen, b.Gen)) })
	return users
}

// NamesReplaced reports whether the resource id refers to a replaced generation without a recorded dependency on it.
// The reference then comes from a literal string, or from a value that was imported before a move put both resources in
// one stack.
func (s *Stack) NamesReplaced(id string, version record.Ref) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	user := s.current(id)
	old := s.generation(version)
	if user == nil || old == nil || old.Status != record.Retired {
		return false
	}
	hasDependency := s.dependents[version.ID][user.Ref()]
	return !hasDependency && usesObject(user, old)
}

// IsProvisional reports whether a record's object was created by an unfinished deploy, and no later run has finished
// the release; see record.UnreleasedRuns.
func (s *Stack) IsProvisional(r *record.Record) bool {
	sent := r.FirstSend()
	return sent != nil && slices.Contains(s.unreleased, sent.RunID)
}

// WasRecreatedFor reports whether a record's object was created by the rollback with the given ID, or by another rollback
// to the same deploy.
func (s *Stack) WasRecreatedFor(r *record.Record, rollback string) bool {
	sent := r.FirstSend()
	return sent != nil && record.RestoreSameDeploy(s.runs, sent.RunID, rollback)
}

// OverridesPolicy reports whether r is to be deleted despite its Retain policy. This happens when the user asks to
// delete a retained object, whose tombstone is turned back into a record for that purpose (S23).
func (s *Stack) OverridesPolicy(r *record.Record) bool {
	return r.ToDelete && slices.Contains(s.Removes, r.Ref())
}

// Put adds or replaces a record in memory. It takes ownership of r, so do not change r afterwards.
func (s *Stack) Put(r *record.Record) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unlink(r.Ref())
	s.link(r)
}

// Drop removes a record from memory after the store has dropped it.
func (s *Stack) Drop(ref record.Ref) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unlink(ref)
}

// AddTombstone adds a tombstone in memory after the store has committed it.
func (s *Stack) AddTombstone(t record.Tombstone) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tombstones = append(s.tombstones, t)
	s.lastGen[t.ID] = max(s.lastGen[t.ID], t.Gen)
}

// DropTombstone removes a tombstone from memory after the store has dropped it.
func (s *Stack) DropTombstone(t record.Tombstone) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tombstones = slices.DeleteFunc(slices.Clone(s.tombstones), func(other record.Tombstone) bool {
		return other.ID == t.ID && other.Gen == t.Gen && other.Seq == t.Seq
	})
}

// link adds a record to the indexes. The caller has the mutex.
func (s *Stack) link(r *record.Record) {
	generations := append(s.byID[r.ID], r)
	slices.SortFunc(generations, func(a, b *record.Record) int { return cmp.Compare(b.Gen, a.Gen) })
	s.byID[r.ID] = generations
	s.lastGen[r.ID] = max(s.lastGen[r.ID], r.Gen)
	s.list = nil
	for _, d := range r.DependsOn {
		if s.dependents[d.ID] == nil {
			s.dependents[d.ID] = map[record.Ref]bool{}
		}
		s.dependents[d.ID][r.Ref()] = true
	}
}

// unlink takes a record out of the indexes. The caller has the mutex.
func (s *Stack) unlink(ref record.Ref) {
	old := s.generation(ref)
	if old == nil {
		return
	}
	for _, d := range old.DependsOn {
		delete(s.dependents[d.ID], ref)
	}
	s.byID[ref.ID] = slices.DeleteFunc(s.byID[ref.ID], func(r *record.Record) bool { return r == old })
	s.list = nil
}

// Runs returns the runs that the stack had when it was read, oldest first. Callers must not change them. The error is
// non-nil if a stored run is damaged. Read tolerates such damage, so that the stack can still be repaired.
func (s *Stack) Runs() ([]record.Run, error) { return s.runs, s.runsErr }
