package app

import (
	"context"
	"fmt"
	"os"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// InferStack is FindStack for commands that change nothing. It also takes a stack's template file, and "" for the only stack.
func (a *App) InferStack(ctx context.Context, typed string) (record.StackID, error) {
	id, notFound := a.FindStack(ctx, typed)
	if _, err := os.Stat(typed); notFound == nil || typed != "" && err != nil {
		return id, notFound
	}
	stacks, err := a.Stacks(ctx)
	if deployed := lists.Filter(stacks, func(s Status) bool { return s.Last != nil }); typed == "" && deployed != nil {
		stacks = deployed
	}
	stacks = lists.Filter(stacks, func(s Status) bool { return typed == "" || s.Template == absolute(typed) })
	if here := lists.Filter(stacks, func(s Status) bool { return a.inThisCloud(s.ID) }); here != nil {
		stacks = here
	}
	switch {
	case err != nil:
		return id, err
	case len(stacks) == 1:
		return stacks[0].ID, nil
	case len(stacks) > 1:
		names := lists.Map(stacks, func(s Status) string { return a.ShortName(ctx, s.ID) })
		return record.StackID{}, fmt.Errorf("name a STACK: %s", ShortList(names))
	case typed == "":
		return id, fmt.Errorf("the store has no stacks. Next: %s", a.Line("plan", "FILE"))
	default:
		return id, notFound
	}
}
