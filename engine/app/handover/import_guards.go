package handover

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The guards of CloudFormation's stack end with it, so an import stores them as the stack's own (S80).

// carryGuards gives an import the guards of CloudFormation's stacks. Its lines include those that an earlier import has stored, since
// the user may have turned them off in CloudFormation to let this one finish.
func (ho *Handover) carryGuards(ctx context.Context, im *Import) error {
	recorded, err := ho.Records(ctx, im.Stack)
	if err != nil {
		return err
	}
	stacks := im.stacks
	im.Guards = underPresentIDs(cfn.Guards(stacks), recorded.Records)
	im.opened.Guards = record.GivenGuards{Guards: im.Guards}
	runs, err := ho.Runs(ctx, im.Stack)
	if err != nil {
		return err
	}
	stored := record.StoredGuards(runs)
	onlyLastStepIsLeft := im.survey == nil // It cannot begin until the protection is off.
	im.LosesProtection = onlyLastStepIsLeft && stacks[0].Protected && !slices.Contains(stored, record.Protection)
	if all := stored.And(im.Guards...); len(all) > 0 {
		im.GuardLines = project.GuardLines(im.Stack.Name, all)
	}
	if slices.ContainsFunc(stacks, func(s *cfn.Stack) bool { return s.Policy != nil }) {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasPolicy.With().String())
	}
	if len(stacks[0].Triggers) > 0 {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasAlarms.With().String())
	}
	return nil
}

// underPresentIDs makes a stack policy's guards follow the renames of a trial, which CloudFormation has not seen.
func underPresentIDs(guards record.Guards, records []record.Record) record.Guards {
	present := map[string]string{}
	for _, r := range records {
		if moves := r.MovesSinceImport(); len(moves) > 0 && moves[0].From.Stack == r.Stack.Name {
			present[moves[0].From.ID] = r.ID
		}
	}
	ofResources := guards.Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)
	renamed := lists.Map(ofResources, func(g record.Guard) record.Guard {
		return record.Guard{Key: g.Key, Value: cmp.Or(present[g.Value], g.Value)}
	})
	return guards.Without(ofResources).And(renamed...)
}
