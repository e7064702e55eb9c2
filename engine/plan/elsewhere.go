package plan

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A local file belongs to one checkout on one machine. Another checkout writes its own copy and deletes nothing (S58).

// templateDirs returns the folder of each run's template, if the stack has local files.
func templateDirs(v record.View, stack record.StackID, records []record.Record) (map[string]string, error) {
	if !slices.ContainsFunc(records, func(r record.Record) bool { return r.Key.Machine() != "" }) {
		return nil, nil
	}
	runs, err := v.Executions(stack)
	dirs := make(map[string]string, len(runs))
	for _, run := range runs {
		dirs[run.ID] = filepath.Dir(run.Template)
	}
	return dirs, err
}

func onAnotherMachine(r *record.Record, machine string) bool {
	at := recordedKey(r).Machine()
	return at != "" && at != machine
}

// OutOfReach reports whether a record's file is on another machine, or inside a checkout that no longer exists.
func (s *State) OutOfReach(r *record.Record, machine string) bool {
	dir := s.templateDirs[r.CreatedBy]
	if inside, err := filepath.Rel(dir, r.Physical); err != nil || !filepath.IsLocal(inside) || r.Key.Machine() != machine {
		return onAnotherMachine(r, machine)
	}
	_, err := os.Stat(dir)
	return errors.Is(err, fs.ErrNotExist)
}

// relocated returns the key of this checkout's copy of a recorded file; nil if the record is about this checkout.
func (s *Subject) relocated() resource.Key {
	schema, r := s.Provider.Schema(), s.Record
	if r == nil || !s.Wanted || s.Template == "" || !schema.Local || r.Type != schema.Type {
		return nil
	}
	key, ok := schema.KeyOf(s.Desired, s.Look.Machine)
	if !ok || key.Equal(recordedKey(r)) {
		return nil
	}
	then, errThen := filepath.Rel(s.State.templateDirs[r.CreatedBy], r.Physical)
	now, errNow := filepath.Rel(filepath.Dir(s.Template), schema.Physical(key))
	if onAnotherMachine(r, s.Look.Machine) || errThen == nil && errNow == nil && then == now {
		return key
	}
	return nil
}

// observeCopy reads this checkout's copy as if nothing were recorded.
func (s *Subject) observeCopy(ctx context.Context, env Env, key resource.Key) (err error) {
	s.Look = At(ctx, env.Cloud, s.Provider, s.Stack.Scope, key)
	s.conceal()
	s.Elsewhere, s.Record = s.Record, nil
	s.Claimant, err = record.ClaimantIn(ctx, env.Store, s.Provider.Schema().Claim(s.Stack.Scope, key))
	return err
}

// ownCopy reports whether a file has the bytes that we last wrote, here or in the other checkout.
func (s Subject) ownCopy(obs *resource.Observation) bool {
	if s.Elsewhere == nil {
		return false
	}
	address := s.Provider.Schema().Key
	found := value.OfMap(s.Sealer.SealMap(obs.Output.Without(address...)))
	same := func(output value.Map) bool { return value.Equal(value.OfMap(output.Without(address...)), found) }
	return same(s.Elsewhere.Output) || slices.ContainsFunc(s.State.Tombs, func(t record.Tombstone) bool {
		return t.ID == s.ID && t.Key.Equal(obs.Key) && same(t.Output)
	})
}
