package decide

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// This file makes a rollback restore a value that somebody had set by hand (S24). For example, the template gives a
// function the Timeout 1, somebody fixes that to 30 in the console, and the next release sets 60. The rollback sends 30,
// but records the template's 1. So 30 is drift again, and the deploy of the revert keeps it.
//
// The planner chooses the values (Goal.WasLive). Start at restoreLiveValues.

// liveValues says what restoreLiveValues and reinstate have changed in a subject.
type liveValues struct {
	declared     value.Map    // Desired, as the template has it
	restored     []value.Path // where Desired now differs from that
	reinstated   []value.Path // where Desired has a displaced value, and the template has none
	isCodeUnsent bool         // see dropUnsentCode
}

// restoreLiveValues puts the values that were live before the undone release into Desired.
func (s *Subject) restoreLiveValues() {
	if s.Record == nil || s.Look.Obs == nil { // A new object gets the template's values.
		return
	}
	s.live.declared = s.Desired
	for _, name := range s.wasLive.Keys() {
		path := value.Path(name)
		if s.Provider.Schema().Witness.Covers(path) {
			s.dropUnsentCode(s.wasLive[name])
			continue
		}
		s.Desired = value.OfMap(s.Desired).WithAt(path, s.wasLive[name]).Fields()
		s.live.restored = append(s.live.restored, path)
	}
}

// Declared returns Desired without the values that a rollback restores instead of the template's. The record and the
// resource's dependents get these params.
func (s *Subject) Declared() value.Map {
	params := s.withoutReinstated(s.Desired)
	for _, path := range s.live.restored {
		params = params.With(path.Top(), s.live.declared[path.Top()])
	}
	return params
}

// dropUnsentCode removes the code from the record's unfinished write, if the object still has the witness of a hotfix
// from before that write. The code was then never sent, so the hotfix is ordinary drift, which a rollback leaves alone.
func (s *Subject) dropUnsentCode(hotfix value.Value) {
	witness := s.Provider.Schema().Witness
	obs := s.Look.Obs
	now := witness.In(obs)
	hasHotfix := value.Equal(now, hotfix) || value.Equal(s.Sealer.Seal(now.AsSensitive()), hotfix)
	isSettled := !obs.Failed && (obs.Ready || !s.Provider.Schema().Settles)
	if s.Record.Status != record.Updating || s.Record.Pending == nil || !hasHotfix || !isSettled {
		return
	}
	r := s.Record.Clone()
	for _, name := range witness.Names() {
		r.Pending = r.Pending.With(name, r.Params[name])
	}
	r.Unconfirmed = slices.DeleteFunc(slices.Clone(r.Unconfirmed), witness.Covers)
	s.Record = r
	s.live.isCodeUnsent = true
}
