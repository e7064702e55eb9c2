package prepare

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Stacks pass values through SSM parameters as well as exports. A stack that is planned after a parameter's writer gets
// the new value from plan.Earlier. This file handles stacks that were planned with the old value.
//
// For example, reclaim.yaml lists api before data. data changes the parameter /mode from "one" to "two", and api reads
// /mode. The first plan of api has "one", so tieToWriters makes api wait for data, and both are planned again. If data
// also imports from api, it cannot go first. The user is then warned that api needs a second deploy.

// An outdatedRead is an SSM parameter that one step has read from SSM, although another step of the same deploy changes it.
type outdatedRead struct {
	reader, writer *Step
	lookup         resource.Lookup
}

func outdatedReads(steps []*Step) (reads []outdatedRead) {
	planned := lists.Filter(steps, func(s *Step) bool { return s.Change != nil })
	for _, reader := range planned {
		for _, read := range reader.Change.Plan.Basis.Answers {
			if read.Kind != resource.LookupParameter || read.IsPredicted() {
				continue
			}
			for _, writer := range planned {
				written := writer.Change.Plan.WrittenParameter(reader.PlannedStack().Scope, read.Name)
				if writer != reader && written.IsSet() && !value.Equal(written, read.Value) {
					reads = append(reads, outdatedRead{reader: reader, writer: writer, lookup: read.Lookup})
				}
			}
		}
	}
	return reads
}

// ownOutdatedReads returns the SSM parameters that a step's deploy changes, and that the same stack has read with the
// old value. It omits a parameter whose new value is made from its old one, because every round would change that again.
func (s *Step) ownOutdatedReads() (lookups []resource.Lookup) {
	if s.Change == nil || s.Change.Stack == nil || !s.Change.Plan.DeploysFiles() {
		return nil
	}
	p, g := s.Change.Plan, s.Change.Stack.Graph
	for _, read := range p.Basis.Answers {
		if read.Kind != resource.LookupParameter {
			continue
		}
		writer := p.WriterOf(p.Stack.Scope, read.Name)
		if writer == "" || value.Equal(p.WrittenParameter(p.Stack.Scope, read.Name), read.Value) {
			continue
		}
		if !g.Resource(writer).Reads(read.Lookup) {
			lookups = append(lookups, read.Lookup)
		}
	}
	return lookups
}

// tieToWriters makes each reader of a changing SSM parameter wait for its writer, unless the writer waits for the reader.
// A reclaim.yaml cannot declare such a dependency, and a CDK app does not infer it.
//
// It reports whether the steps must be planned again. That is also the case if a reader already waits for its writer,
// because a move ties two steps only after both have been planned.
func tieToWriters(steps []*Step) (needsNewPlans bool) {
	for _, read := range outdatedReads(steps) {
		if !slices.Contains(read.writer.predecessors(), read.reader) {
			read.reader.tie(read.writer)
			needsNewPlans = true
		}
	}
	return needsNewPlans
}

// warnOfLateWriters warns of each stack that gets the old value of an SSM parameter, because the writer is deployed after it.
// A stack that is its own writer gets a second round instead, unless its plan is saved.
func (pl *Planner) warnOfLateWriters(steps []*Step) {
	for _, s := range lists.Filter(steps, func(s *Step) bool { return s.Saved != nil }) {
		for _, lookup := range s.ownOutdatedReads() {
			pl.warnOfOutdatedValue(s.Change, words.OwnParameterWrittenLater.With(lookup, s.Path))
		}
	}
	for _, read := range outdatedReads(steps) {
		if !slices.Contains(read.reader.predecessors(), read.writer) {
			pl.warnOfOutdatedValue(read.reader.Change, words.ParameterWrittenLater.With(read.lookup, read.reader.Path, read.writer.Path))
		}
	}
}

// warnOfOutdatedValue tells the user before the approval, and keeps the message for the caveats of the change's run.
func (pl *Planner) warnOfOutdatedValue(c *Change, warning words.Message) {
	pl.Tell(warning)
	c.OutdatedValues = append(c.OutdatedValues, warning)
}

// checkNoneMovedByDeploy rejects a saved plan if one of the lookups in moved changed after the command began. An
// earlier stack has then written a value that no plan could predict, for example through a custom resource.
func (s *Step) checkNoneMovedByDeploy(moved []resource.Answered) error {
	for _, a := range moved {
		isSame := func(other resource.Answered) bool { return other.Lookup == a.Lookup }
		if !slices.ContainsFunc(s.Change.movedAtStart, isSame) {
			return crossstack.StaleImportError{Message: words.ParameterChangedByDeploy.With(a.Lookup, s.Path).AsRefusal(), Import: a}
		}
	}
	return nil
}
