package runner

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
)

// This file leaves behind what "deploy --finish" needs, in case this process dies. For example, a job is killed in the
// stack data, and never starts api. No run has then stored api's templates, and its code is not uploaded. So the command
// stores the templates before its first stack starts, and uploads the code while that stack runs (S51).

// pendingDeploys returns the parts that the command means to deploy.
func pendingDeploys(p *Proposal, runs map[*prepare.Step]*StackRun) []*Part {
	return lists.Filter(p.Parts, func(part *Part) bool {
		isCleanUp := part.Plan.HasChanges() && !part.leftOut
		return part.Plan.Verb == plan.VerbDeploy && (runs[part.Step].isPending() || isCleanUp)
	})
}

// storeAssignments records in the release what the command means to do in each part. With several stacks, it also stores
// their sources. The run of a single stack stores its own source.
func (rn *Runner) storeAssignments(ctx context.Context, p *Proposal, parts []*Part) error {
	digests := make([]string, len(parts))
	errs := make([]error, len(parts))
	if len(p.steps) > 1 {
		schedule.Each(ctx, len(parts), len(parts), func(i int) { digests[i], errs[i] = rn.saveSource(ctx, parts[i]) })
	}
	for i, part := range parts {
		p.PlanSet.Assign(part.Step, record.Assignment{Plan: part.Change.Plan.Fingerprint, Source: digests[i], Only: part.limits()})
	}
	return cmp.Or(errs...)
}

// saveSource stores a part's source, and returns its digest. Nothing is stored without the key that encrypts the source.
func (rn *Runner) saveSource(ctx context.Context, part *Part) (digest string, _ error) {
	c, err := rn.bind(ctx, part)
	if err != nil || !c.Stack.Sealer.HasKey() {
		return "", err
	}
	w := c.Stack
	source := deploy.PackSource(w.Graph, w.Project.EncodeSettings(w.ID.Name), w.Sealer)
	if err := w.Store.SaveSource(ctx, w.ID, source); err != nil {
		return "", fmt.Errorf("store the templates of %s: %w. Nothing was changed", w.ID, err)
	}
	return source.Digest, nil
}

// limits returns the logical IDs to which --only or the user's ticks limit a part, or nil. Leaving a row unticked that
// needs an approval of its own is no limit, because finishing asks for that approval again.
func (p *Part) limits() []string {
	ticked := plan.ApprovalsOf(p.approvals)
	isUnticked := func(it *plan.Item) bool { return it.CanRun() && it.NeedsOnlyYes() && !ticked.Covers(it) }
	if p.picked && p.Plan.Any(isUnticked) {
		return lists.SortedKeys(ticked)
	}
	return lists.Or(p.only, p.Change.Plan.Selected)
}

// uploadAhead uploads the files of the parts that wait for another stack, and returns a function that stops that work.
// It ignores failures, because an earlier stack may create the bucket. Each stack uploads what is missing when it starts.
func (rn *Runner) uploadAhead(ctx context.Context, parts []*Part, ctl prepare.Control) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	waiting := parts[min(len(parts), 1):]
	for _, part := range waiting {
		part.uploadTurn = make(chan struct{}, 1)
	}
	var uploading sync.WaitGroup
	uploading.Go(func() {
		for _, part := range waiting {
			rn.uploadUnlessStarted(ctx, part, ctl)
		}
	})
	return func() {
		cancel()
		uploading.Wait()
	}
}

func (rn *Runner) uploadUnlessStarted(ctx context.Context, part *Part, ctl prepare.Control) {
	select {
	case part.uploadTurn <- struct{}{}:
		defer func() { <-part.uploadTurn }()
	default:
		return
	}
	if c := part.bound; c != nil && !part.leftOut {
		optional.Step(rn.uploader.PublishFiles(ctx, c.Stack, c.Plan, plan.ApprovalsOf(part.approvals), ctl))
	}
}

// endEarlyUpload waits for the part's early upload if that is under way, and otherwise keeps it from starting. Call it
// only once. It waits on a channel, because a simulated clock stands still while a goroutine waits for a mutex.
func (p *Part) endEarlyUpload() {
	if p.uploadTurn != nil {
		p.uploadTurn <- struct{}{}
	}
}
