package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// This file turns the fields of a comparison into calls. A plan lists the calls' names, and a run sends the calls.
// ClassifyChanges finds the params to write, Subject.Change builds the provider's request, and SyncCalls asks the
// provider for the calls. A param is "blocked" if we may not read it. A call that carries such a param is left out,
// because it would overwrite a value that nobody has seen.

// Changes are the fields of a comparison that call for something.
type Changes struct {
	Write      []string     // the top-level params to write
	Replace    []value.Path // fields that force a replacement (S28)
	MayReplace []value.Path // immutable fields whose value is not known yet
}

// ClassifyChanges sorts changed fields into those that require a replacement, those that may require one, and those
// that can be written in place.
func ClassifyChanges(fields []diff.Field) (c Changes) {
	for _, f := range fields {
		switch {
		case f.Replaces():
			c.Replace = append(c.Replace, f.Path)
		case f.Verdict == diff.Unknown && f.Immutable:
			c.MayReplace = append(c.MayReplace, f.Path)
		case f.Verdict != diff.Unknown && f.Changes() && !f.Immutable:
			c.Write = append(c.Write, f.Path.Top())
		}
	}
	slices.Sort(c.Write)
	c.Write = slices.Compact(c.Write)
	return c
}

// SyncCalls returns the calls of a change, except those that carry a blocked param (S30). withheld lists the params that this leaves
// unwritten.
func SyncCalls(p resource.Provider, c resource.Change, fields []diff.Field) (calls []resource.Call, withheld []string, err error) {
	requestsWrite := len(c.Write) > 0 || len(c.Own) > 0 || c.ForceDeployment || c.Owed
	if !requestsWrite && !p.Schema().Shrinks(c.Key, c.Desired) {
		return nil, nil, nil
	}
	if !p.Schema().Local { // A file keeps its mode by itself, unless it becomes secret.
		c.Desired = diff.WithKept(c.Desired, c.Observed.Params, fields)
		c.Recorded = diff.WithoutRemovedItems(c.Recorded, fields)
	}
	c.Overwrites = slices.ContainsFunc(fields, func(f diff.Field) bool { return f.Overwrites })
	//seed:sync
	all, err := p.Sync(c)
	if err != nil {
		return nil, nil, err
	}
	var blocked []string
	for _, f := range fields {
		if f.Verdict == diff.Blocked {
			blocked = append(blocked, f.Path.Top())
		}
	}
	for _, call := range all {
		if slices.ContainsFunc(call.Params, func(p string) bool { return slices.Contains(blocked, p) }) {
			withheld = append(withheld, call.Params...)
		} else {
			calls = append(calls, call)
		}
	}
	withheld = slices.DeleteFunc(withheld, func(p string) bool { return !slices.Contains(c.Write, p) })
	slices.Sort(withheld)
	return calls, slices.Compact(withheld), nil
}

// createCalls names the create and the calls that complete it. For a param that is not known yet, it names the param instead.
func (s *Subject) createCalls(desired value.Map) []string {
	schema := s.Provider.Schema()
	out := []string{schema.CreateCall(desired)}
	if schema.Unsent == nil {
		return out
	}
	key, _ := schema.KeyOf(desired, s.Look.Machine)
	for _, param := range schema.Unsent(desired) {
		if desired[param].HasUnknown() {
			out = append(out, callLater(param))
			continue
		}
		empty := &resource.Observation{Key: key, Params: value.Map{}}
		calls, err := s.Provider.Sync(resource.Change{Key: key, Desired: desired, Observed: empty, Write: []string{param}})
		if err != nil {
			out = append(out, callLater(param))
			continue
		}
		out = append(out, callNames(calls)...)
	}
	return out
}

func callNames(calls []resource.Call) []string {
	var out []string
	for _, c := range calls {
		name := c.Name
		if c.Detail != "" {
			name += " (" + c.Detail + ")"
		}
		out = append(out, name)
	}
	return out
}

func count(fields []diff.Field, v diff.Verdict) int {
	n := 0
	for _, f := range fields {
		if f.Verdict == v {
			n++
		}
	}
	return n
}

// Change builds the request for Provider.Sync.
func (s *Subject) Change(obs *resource.Observation, write []string) resource.Change {
	c := resource.Change{Key: obs.Key, Desired: s.Desired, Observed: obs, Write: write, Own: s.missingTags(obs),
		Spare: s.Spares(resource.WithUpdate), Owed: s.owesSideEffect(write), Declared: s.withoutReinstated(s.Desired), Omit: s.OmittedPaths(obs, write),
		KeepsMembers: len(s.members.leaving.leftTo) > 0, Restore: s.sideEffects.restore}
	c.ForceTags = c.Own[resource.TagNonce] != "" // Only the nonce can prove that a partly created object is ours.
	switch r := s.Record; {
	case r == nil:
		c.Recorded = s.SetBeforeRetained(obs)
	case r.Pending != nil:
		c.Recorded = s.withoutSharedMembers(state.JoinMembers(r.Params, r.Pending))
	default:
		c.Recorded = s.withoutSharedMembers(r.Params)
	}
	if s.Record != nil {
		c.Acknowledged = s.Record.Params
	}
	c.Recorded = diff.RecognizeMembers(c.Recorded, obs.Params, s.Sealer)
	return c
}
