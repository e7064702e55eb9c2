package crossstack

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles a rollback of one stack after another stack's output has changed (S24). A rollback uses the current
// results of Fn::GetStackOutput (see WithPresentOutputs), which normally only needs a note.
//
// But suppose that a bad release changed the layer that another stack outputs, and that this rollback must publish the
// function's Version1 again. Version1 would have its earlier logical ID, but the bad layer. A later deploy of the
// reverted template would find that ID and publish nothing. So the rollback is refused until the other stack is rolled
// back.

// ReviewChangedOutputs adds a plan note for each output of another stack whose value has changed since the rollback's
// target deploy read it. It refuses the rollback if a recreated revision would contain a value that one of the undone
// releases has set.
func ReviewChangedOutputs(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	for _, present := range lists.Filter(p.Basis.Answers, func(a resource.Answered) bool { return a.Kind == resource.LookupOutput }) {
		hasOtherValue := func(a resource.Answered) bool {
			return a.Lookup == present.Lookup && !value.Equal(a.Value, present.Value)
		}
		at := slices.IndexFunc(d.Rollback.Target.Basis.Answers, hasOtherValue)
		_, isRolledBackToo := d.Env.Earlier.Answer(d.Stack.Scope, present.Lookup)
		if at < 0 || isRolledBackToo {
			continue
		}
		run, err := runThatChangedOutput(ctx, d.Env, d.Rollback.Undone, present)
		if err != nil {
			return err
		}
		if run != "" && d.Rollback.Requested {
			revision, err := revisionMadeFrom(ctx, d, d.Rollback.Target.Basis.Answers[at])
			if err != nil {
				return err
			}
			if revision != "" {
				first := movecheck.RollbackLine(d.Env.Flags, run)
				return words.RollbackOutputNeedsProducer.With(p.Names().Typed(revision), present.Lookup, present.From, first).AsRefusal()
			}
		}
		p.Note(words.RollbackOutputChanged.With(present.Lookup))
	}
	return nil
}

// runThatChangedOutput calls release.RunThatChangedOutput for each undone run, and returns the first non-empty result.
func runThatChangedOutput(ctx context.Context, env decide.Env, undone []record.Run, present resource.Answered) (string, error) {
	var run string
	err := env.Store.Read(ctx, func(v record.View) (err error) {
		for i := 0; i < len(undone) && run == "" && err == nil; i++ {
			run, err = release.RunThatChangedOutput(v, &undone[i], present)
		}
		return err
	})
	return run, err
}

// revisionMadeFrom returns a revision that the rollback creates, and that would differ if an output still had its old value, or "".
func revisionMadeFrom(ctx context.Context, d *pass.Draft, old resource.Answered) (string, error) {
	earlier, err := d.Rollback.BindWith(ctx, old)
	if err != nil {
		return "", err
	}
	differs := func(id string) bool {
		was := earlier.Resource(id)
		return was == nil || !value.Equal(value.OfMap(was.Sketch(placeholder)), value.OfMap(d.Graph.Resource(id).Sketch(placeholder)))
	}
	for _, r := range d.Graph.Resources {
		isNewRevision := r.Schema.Revision && pass.CreatesObject(d.Decided[r.ID])
		if isNewRevision && (differs(r.ID) || slices.ContainsFunc(d.Decisions.PartsBefore(r.ID), differs)) {
			return r.ID, nil
		}
	}
	return "", nil
}

// placeholder gives every attribute a known value, so that a string which also contains an attribute can be compared.
func placeholder(id, attribute string) (value.Value, bool) {
	return value.Of(id + "." + attribute), true
}
