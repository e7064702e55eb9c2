package release

import (
	"slices"

	"reclaim/engine/model/record"
)

// RevertedTo returns a stack's last deploy that may have changed something, if the stack had this source just before that
// deploy's release. Otherwise it returns nil. It looks past the deploys of the source itself, so that a revert can be retried.
func RevertedTo(v record.View, stack record.StackID, source string) (*record.Execution, error) {
	runs, err := v.Executions(stack)
	if err != nil {
		return nil, err
	}
	for i := range slices.Backward(runs) {
		run := &runs[i]
		if run.Verb != record.VerbDeploy || run.Refused || run.Basis.Source == source || !mayHaveChanged(run) {
			continue
		}
		target, err := TargetOf(v, runs, run.ID)
		if err != nil || target < 0 || runs[target].Basis.Source != source {
			return nil, err
		}
		return run, nil
	}
	return nil, nil
}
