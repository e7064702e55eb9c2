package state

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// ErrBadRecords stops a command from changing a stack that has unusable records (S1).
var ErrBadRecords = errors.New("records that cannot be used")

// Read loads a stack from the store. It clamps future timestamps to now, because waits would otherwise grow when the
// clock is set back.
func Read(ctx context.Context, st record.Store, id record.StackID, now time.Time) (*Stack, error) {
	var s *Stack
	err := st.Read(ctx, func(v record.View) (err error) {
		s, err = read(v, id, now.UTC())
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read state of %s: %w", id, err)
	}
	return s, nil
}

func read(v record.View, id record.StackID, now time.Time) (*Stack, error) {
	records, bad, err := v.Records(id)
	if err != nil {
		return nil, err
	}
	all, err := v.Tombstones(id)
	if err != nil {
		return nil, err
	}
	tombstones, unconfirmed := record.SplitTombstones(all)
	clampTimes(records, unconfirmed, now)

	s := New(records, tombstones)
	s.ID = id
	s.Stores = append([]string{v.StoreID()}, v.Ancestors()...)
	s.Bad = bad
	s.Unconfirmed = unconfirmed
	s.Moving = record.Moving(all)
	lock, locked, err := v.Lock(id)
	if err != nil {
		return nil, err
	}
	if locked {
		s.Lock = &lock
	}
	runs, err := v.Runs(id)
	canDoWithout := errors.Is(err, record.ErrDamaged) && !slices.ContainsFunc(records, needsRuns)
	if err != nil && !canDoWithout { // A damaged run must not keep the stack from being repaired.
		return nil, err
	}
	s.runs, s.runsErr = runs, err
	s.openImports = openImports(runs)
	s.templateDirs = templateDirs(runs, records)
	if s.InCloudFormation() {
		if err := s.readTrial(v); err != nil {
			return nil, err
		}
	}
	s.unreleased = record.UnreleasedRuns(runs)
	custody := record.CustodyOf(runs)
	s.Exporting = custody.Export()
	s.HandedOver = custody.Holder == record.HandedOver
	s.LeftToCloudFormation = custody.IsLeftToCloudFormation()
	if id.Scope.IsLocal() {
		return s, nil
	}
	return s, s.readOthers(v)
}

// readTrial loads the fields that are needed to end the stack's trial.
func (s *Stack) readTrial(v record.View) (err error) {
	s.TrialRebuilt = record.TrialRebuilt(s.runs)
	s.TrialImporters, err = record.TrialImporters(v, s.ID)
	if err != nil {
		return err
	}
	s.TrialObstacles, err = TrialObstacles(v, s.ID)
	if err != nil {
		return err
	}
	s.LettingGo, err = record.LettingGo(v, s.ID)
	return err
}

// needsRuns reports whether a record cannot be interpreted without the stack's runs. Only the runs show whether
// CloudFormation still manages an imported object, and which folder a local file's template was in.
func needsRuns(r record.Record) bool { return r.Origin == record.ByAdopt || isLocalFile(r) }

// ReadOthers returns a Stack in which only the ID and the fields about other stacks are set. It sees the latest commits
// of those stacks.
func ReadOthers(ctx context.Context, st record.Store, id record.StackID) (*Stack, error) {
	var s *Stack
	err := st.Read(record.LatestOfAll(ctx), func(v record.View) error {
		s = &Stack{ID: id}
		return s.readOthers(v)
	})
	if err != nil {
		return nil, fmt.Errorf("read the stacks beside %s: %w", id, err)
	}
	return s, nil
}

// ReadAccount returns the records of the other stacks in a stack's account, in every Region.
func ReadAccount(ctx context.Context, st record.Store, id record.StackID) (records []record.Record, _ error) {
	err := st.Read(ctx, func(v record.View) error {
		all, err := readRecordsBeside(v, id)
		stacks := slices.SortedFunc(maps.Keys(all), func(a, b record.StackID) int { return strings.Compare(a.String(), b.String()) })
		records = nil
		for _, other := range stacks {
			if other != id && other.Scope.Account == id.Scope.Account {
				records = append(records, all[other]...)
			}
		}
		return err
	})
	return records, err
}

// readOthers reads the records of the other stacks in the scope.
func (s *Stack) readOthers(v record.View) error {
	all, err := v.Stacks()
	if err != nil {
		return err
	}
	var records [][]record.Record
	var retained []*record.Tombstone
	for _, other := range all {
		if other.Scope != s.ID.Scope || other == s.ID {
			continue
		}
		list, bad, err := v.Records(other)
		if err != nil {
			return err
		}
		records = append(records, list)
		s.OthersBad = s.OthersBad || len(bad) > 0
		secrets, err := tracesOf(v, other, list)
		if err != nil {
			return err
		}
		s.OthersSecrets = append(s.OthersSecrets, secrets...)
		tombstones, err := v.Tombstones(other)
		if err != nil {
			return err
		}
		retained = append(retained, lists.Where(tombstones, func(t *record.Tombstone) bool { return t.Why == record.WhyRetained })...)
	}
	s.OthersRetained = lists.Map(retained, func(t *record.Tombstone) record.Tombstone { return *t })
	s.Others = slices.Concat(records...)
	return nil
}

// tracesOf returns the traces of a stack's secrets. It decodes the stack's runs only if one of its records has a secret.
func tracesOf(v record.View, id record.StackID, records []record.Record) (traces []value.Trace, _ error) {
	if !slices.ContainsFunc(records, func(r record.Record) bool { return value.OfMap(r.Params).HasHash() }) {
		return nil, nil
	}
	runs, err := v.Runs(id)
	for i := range runs {
		traces = append(traces, runs[i].Secrets...)
	}
	return traces, record.SkipDamaged(err)
}

// clampTimes moves times in the future back to now.
func clampTimes(records []record.Record, unconfirmed []record.Tombstone, now time.Time) {
	for i := range unconfirmed {
		if t := &unconfirmed[i]; t.At.After(now) {
			t.At = now
		}
	}
	for i := range records {
		r := &records[i]
		if r.TouchedAt.After(now) {
			r.TouchedAt = now
		}
		if r.InFlight != nil && r.InFlight.SentAt.After(now) {
			call := *r.InFlight
			call.SentAt = now
			r.InFlight = &call
		}
	}
}
