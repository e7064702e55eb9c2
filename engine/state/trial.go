package state

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// TrialObstacles lists the exported outputs that prevent ending the trials of the given stacks, and of the stacks on
// trial that use their outputs. An output is an obstacle if a stack outside that group imports it, and the
// CloudFormation stack does not export the same value.
//
// Each stack needs a separate destroy, so without this check a later refusal would leave only part of the app in
// CloudFormation. Damaged store entries are skipped.
func TrialObstacles(v record.View, ids ...record.StackID) (obstacles words.Messages, _ error) {
	ending := slices.Clone(ids)
	for _, id := range ids {
		importers, err := record.TrialImporters(v, id)
		if err != nil {
			return nil, err
		}
		for _, name := range importers {
			ending = append(ending, record.StackID{Name: name, Scope: id.Scope})
		}
	}
	for _, id := range lists.Unique(ending) {
		uses, err := UsesOf(v, id)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		exports := map[string][]string{} // by importer
		for _, u := range uses {
			endsWithTrial := u.Of == id && u.OutputStatus != Ended && !u.IsWeak() && !u.OutlastsTrial
			if endsWithTrial && !slices.Contains(ending, u.By) {
				exports[u.By.Name] = append(exports[u.By.Name], u.Lookup.Name)
			}
		}
		for _, importer := range lists.SortedKeys(exports) {
			obstacles = append(obstacles, words.TrialBlocks.With(words.Some(lists.Unique(exports[importer]), 3), importer, id.Name))
		}
	}
	return obstacles, nil
}
