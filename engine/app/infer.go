package app

import (
	"context"
	"fmt"
	"os"

	"reclaim/engine/lists"
	"reclaim/engine/record"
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
	var names []string
	for _, s := range stacks {
		if typed == "" || s.Template == absolute(typed) {
			id, names = s.ID, append(names, a.ShortName(ctx, s.ID))
		}
	}
	switch {
	case err != nil, len(names) == 1:
		return id, err
	case len(names) > 1:
		return record.StackID{}, fmt.Errorf("name a STACK: %s", ShortList(names))
	case typed == "":
		return id, fmt.Errorf("the store has no stacks. Next: %s", a.Line("plan", "FILE"))
	default:
		return id, notFound
	}
}
