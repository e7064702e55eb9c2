package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file orders the stacks of a release's rollback (S62). If db was deployed before web, web is normally rolled back
// first, so that its code stops using an index or permission before db removes that.
//
// There is one exception. If web's earlier deploy imported a value that the release changed in db, such as a layer's
// ARN, then db (the producer) goes just before web (the reader), so that the old value is there to read. The same holds
// for an SSM parameter, and for an index that the release has dropped from a table which web uses. Deletes always run
// in reverse deploy order.
//
// A run's Basis.Answers has the values that it read from other stacks and from SSM.

// inRollbackOrder returns the stacks in the order of their updates, and sets their Before and DeletesAfter.
func inRollbackOrder(v record.View, deployed []*StackRollback) ([]*StackRollback, error) {
	reversed := lists.Postorder(deployed, func(reader *StackRollback) []*StackRollback {
		return lists.Filter(deployed, reader.releaseReadsFrom) // The attempts may have had different orders.
	})
	slices.Reverse(reversed)
	histories := map[*StackRollback]*parameterHistory{}
	for _, s := range deployed {
		history, err := readParameterHistory(v, s)
		if err != nil {
			return nil, err
		}
		histories[s] = history
	}
	producers := map[*StackRollback][]*StackRollback{}
	for i, producer := range reversed {
		producer.DeletesAfter = lists.Map(reversed[:i], func(s *StackRollback) string { return s.Stack.Name })
		parameters, err := producer.writtenParameters(v)
		if err != nil {
			return nil, err
		}
		for j, reader := range reversed {
			needsValue := reader.needsValueOf(histories[producer], parameters) || histories[reader].readsChangeOf(histories[producer])
			needsProducer := needsValue || histories[reader].needsIndexOf(histories[producer])
			if j == i || !needsProducer {
				continue
			}
			producers[reader] = append(producers[reader], producer)
			if j < i && producer.hasWorkLeft() {
				producer.Before = append(producer.Before, reader.Stack.Name)
			}
		}
	}
	return lists.Postorder(reversed, func(s *StackRollback) []*StackRollback { return producers[s] }), nil
}

// releaseReadsFrom reports whether one of the stack's deploys since the target has read a value of another stack.
func (s *StackRollback) releaseReadsFrom(producer *StackRollback) bool {
	isFromIt := func(a resource.Answered) bool { return producerOf(s.Stack, a) == producer.Stack }
	return slices.ContainsFunc(s.since, func(run record.Run) bool {
		return run.Verb == record.VerbDeploy && slices.ContainsFunc(run.Basis.Answers, isFromIt)
	})
}

// needsValueOf reports whether the deploy that this stack returns to has read a value that a producer has since changed
// or removed. parameters are the producer's writtenParameters.
func (s *StackRollback) needsValueOf(history *parameterHistory, parameters []record.Record) bool {
	producer := history.part
	if s.IsAdded() || producer.IsAdded() {
		return false
	}
	return slices.ContainsFunc(s.target.Basis.Answers, func(a resource.Answered) bool {
		if a.Kind == resource.LookupParameter {
			region := s.Stack.Scope.Region
			isDeleted := DeletesParameter(history.plans, resource.Parameter{Region: region, Name: a.Name})
			return producer.Stack.Scope.Account == s.Stack.Scope.Account && (isDeleted || hasRewritten(parameters, region, a))
		}
		return a.IsFromStack() && producerOf(s.Stack, a) == producer.Stack && producer.hasChangedOutput(a.Lookup)
	})
}

// needsIndexOf reports whether this stack has read or spells the name of a table from which a producer's deploys have dropped
// an index. A rollback's own plan does not count, so a repeated command keeps its order.
func (h *parameterHistory) needsIndexOf(producer *parameterHistory) bool {
	if h.part.IsAdded() {
		return false
	}
	scope := producer.part.Stack.Scope
	dropsUsedIndex := func(it *plan.Item) bool {
		spellsTable := func(r record.Record) bool {
			return r.Stack.Scope == scope && state.MentionsID(value.OfMap(r.Params), it.Physical)
		}
		return it.DropsIndex() && (hasReadTable(h.part.target, scope, it.Physical) || slices.ContainsFunc(h.records, spellsTable))
	}
	return slices.ContainsFunc(producer.plans, func(p *plan.Plan) bool { return p.Verb == plan.VerbDeploy && p.Any(dropsUsedIndex) })
}

// hasReadTable reports whether a run has read the name or the ARN of a table in a scope, from another stack or from SSM.
func hasReadTable(run *record.Run, scope resource.Scope, table string) bool {
	return slices.ContainsFunc(run.Basis.Answers, func(a resource.Answered) bool {
		return producerOf(run.Stack, a).Scope == scope && state.MentionsID(a.Value, table)
	})
}

// writtenParameters returns the records through which the stack has written SSM parameters since its target.
func (s *StackRollback) writtenParameters(v record.View) ([]record.Record, error) {
	records, _, err := v.Records(s.Stack)
	records = lists.Filter(records, func(r record.Record) bool { return len(parametersOf(r)) > 0 })
	if len(records) == 0 || err != nil {
		return nil, err
	}
	writes, err := ReadWrites(v, s.Stack, runIDs(s.since)...)
	return lists.Filter(records, func(r record.Record) bool { return writes.Changed(r.ID) }), err
}

// hasRewritten reports whether one of the records writes an SSM parameter that no longer has the value which a stack in
// region has read.
func hasRewritten(records []record.Record, region string, old resource.Answered) bool {
	now, isWritten := RecordedParameter(records, resource.Parameter{Region: region, Name: old.Name})
	return isWritten && !value.Equal(now, old.Value)
}

// RecordedParameter returns the value that one of the records has written to an SSM parameter.
func RecordedParameter(records []record.Record, parameter resource.Parameter) (v value.Value, isWritten bool) {
	v, isWritten = parametersOf(records...)[parameter]
	return v, isWritten
}

// hasChangedOutput reports whether any run since the target has changed, withdrawn or removed an output. The result stays
// the same after a partial rollback, so a repeated command keeps its order.
func (s *StackRollback) hasChangedOutput(q resource.Lookup) bool {
	was := outputOf(s.target, q)
	return slices.ContainsFunc(s.since, func(run record.Run) bool {
		if run.Outputs == nil {
			return slices.Contains(run.StaleOutputs, was.Name)
		}
		return !value.Equal(outputOf(&run, q).Value, was.Value)
	})
}

// RunThatChangedOutput returns the run to roll back in the stack that produces an output, if run's release gave that
// output its present value. Otherwise it returns "".
func RunThatChangedOutput(v record.View, run *record.Run, present resource.Answered) (string, error) {
	l, err := readDeployLog(v, run.Stack)
	if err != nil || l.attemptOf[run.ID] == nil {
		return "", err
	}
	attempts := l.releaseOf(l.attemptOf[run.ID])
	producer := l.partOf(attempts, producerOf(run.Stack, present))
	if producer == nil || producer.IsAdded() || HasOutput(producer.target, present) {
		return "", nil
	}
	hasSetIt := func(run record.Run) bool {
		return slices.Contains(attempts, l.attemptOf[run.ID]) && HasOutput(&run, present)
	}
	if !slices.ContainsFunc(producer.since, hasSetIt) {
		return "", nil
	}
	return producer.Run, nil
}

// HasOutput reports whether a run has left its stack with the value that another stack has read.
func HasOutput(run *record.Run, read resource.Answered) bool {
	return value.Equal(outputOf(run, read.Lookup).Value, read.Value)
}

// outputOf returns the output of a run that a lookup asks for, or the zero Output.
func outputOf(run *record.Run, q resource.Lookup) record.Output {
	use := state.Use{Lookup: q}
	output, _ := use.In(run.Outputs)
	return output
}

func producerOf(reader record.StackID, a resource.Answered) record.StackID {
	scope := reader.Scope
	scope.Region = cmp.Or(a.Region, scope.Region)
	return record.StackID{Name: a.From, Scope: scope}
}
