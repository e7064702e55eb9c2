package stackinfo

import (
	"context"
	"os"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// InferStacks is InferStack for a command that also takes a pattern or a stage.
func (si *Reader) InferStacks(ctx context.Context, typed string) ([]record.StackID, error) {
	if ids, err := si.FindStacks(ctx, typed); err == nil {
		return ids, nil
	}
	id, err := si.InferStack(ctx, typed)
	return []record.StackID{id}, err
}

// InferStack is like FindStack, but also accepts a stack's template file, or "" if there is only one stack. It is meant
// for read-only commands.
func (si *Reader) InferStack(ctx context.Context, typed string) (record.StackID, error) {
	id, notFound := si.FindStack(ctx, typed)
	_, statErr := os.Stat(typed)
	mayInfer := typed == "" || statErr == nil
	if notFound == nil || !mayInfer {
		return id, notFound
	}
	stacks, err := si.Stacks(ctx)
	if deployed := lists.Filter(stacks, func(s Status) bool { return s.Last != nil }); typed == "" && deployed != nil {
		stacks = deployed
	}
	stacks = lists.Filter(stacks, func(s Status) bool { return typed == "" || s.Template == fileutil.Absolute(typed) })
	if here := lists.Filter(stacks, func(s Status) bool { return si.InThisCloud(s.ID) }); here != nil {
		stacks = here
	}
	if err != nil {
		return id, err
	}
	ids, err := si.InChosenAccount(ctx, lists.Map(stacks, func(s Status) record.StackID { return s.ID }))
	switch {
	case err != nil:
		return id, err
	case len(ids) == 1:
		return ids[0], nil
	case len(ids) > 1:
		names := lists.Map(ids, func(id record.StackID) string { return si.ShortName(ctx, id) })
		return record.StackID{}, words.NameStack.With(workspace.ShortList(names))
	case typed == "":
		return id, words.NoStacks.With(si.Line("plan", "FILE"))
	default:
		return id, notFound
	}
}
