package release

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// Withheld returns the resources whose delete a run skipped ("withheld") because of a suspected rename, as a map from
// logical ID to run ID. For example, the user moves a function from db's template to web's, and deploys without --move.
// web's run creates the new function, and db's skips the delete of the old one. The next plan has only that delete, so
// only the stored runs show that it is in doubt.
//
// The run may belong to the app's stack that received the new resource. Runs before the last complete deploy are
// ignored, because that deploy has moved, removed or kept the resource.
func Withheld(v record.View, stack record.StackID, appStacks []string) (map[string]string, error) {
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	var settled time.Time
	if last := record.LastComplete(runs); last >= 0 {
		runs = runs[last:] // Include that deploy, which may have skipped its clean-up.
		settled = runs[0].Began
	}
	for _, name := range lists.Filter(appStacks, func(name string) bool { return name != stack.Name }) {
		theirs, err := v.Runs(record.StackID{Name: name, Scope: stack.Scope})
		if err != nil {
			return nil, err
		}
		runs = slices.Concat(runs, lists.Filter(theirs, func(run record.Run) bool { return run.Began.After(settled) }))
	}
	withheld := map[string]string{}
	for _, run := range runs {
		for _, at := range run.Withheld {
			if at.Stack == stack.Name && withheld[at.ID] == "" {
				withheld[at.ID] = run.ID
			}
		}
	}
	return withheld, nil
}
