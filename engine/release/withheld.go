package release

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// Withheld returns, by logical ID, a run that has withheld a removal in a stack because the resource may only have moved. That may be
// a run of the app's stack which got the new one. A later complete deploy has settled the doubt: it has moved, removed or kept the resource.
func Withheld(v record.View, stack record.StackID, appStacks []string) (map[string]string, error) {
	runs, err := v.Executions(stack)
	if err != nil {
		return nil, err
	}
	var settled time.Time
	if last := record.CompleteBefore(runs, len(runs)); last >= 0 {
		runs = runs[last:] // It may have left its clean-up.
		settled = runs[0].Began
	}
	for _, name := range lists.Filter(appStacks, func(name string) bool { return name != stack.Name }) {
		theirs, err := v.Executions(record.StackID{Name: name, Scope: stack.Scope})
		if err != nil {
			return nil, err
		}
		runs = slices.Concat(runs, lists.Filter(theirs, func(e record.Execution) bool { return e.Began.After(settled) }))
	}
	withheld := map[string]string{}
	for _, e := range runs {
		for _, at := range e.Withheld {
			if at.Stack == stack.Name && withheld[at.ID] == "" {
				withheld[at.ID] = e.ID
			}
		}
	}
	return withheld, nil
}
