package runner

import (
	"context"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/asset"
	"reclaim/engine/plan"
)

// publishImages builds and pushes the container images of all stacks before the first stack changes, so that a broken
// Dockerfile cannot leave half a release (S51).
func (rn *Runner) publishImages(ctx context.Context, parts []*Part, deferred []*prepare.Step, ctl prepare.Control) error {
	var stacks []asset.StackImages
	for _, part := range parts {
		approvals := plan.ApprovalsOf(part.approvals)
		changes := part.Plan.HasTemplate() && approvals.CoversAny(part.Plan)
		mayUpload := changes || prepare.AnnouncesOnlyAssets(part.Plan)
		if part.leftOut || part.Spent || !mayUpload {
			continue
		}
		c, err := rn.bind(ctx, part)
		if err != nil {
			return err
		}
		if changes || rn.uploader.RestoresAssets(ctx, c, part.Plan) {
			stacks = append(stacks, rn.uploader.ApprovedImages(c, approvals))
		}
	}
	if len(stacks) == 0 {
		return nil
	}
	for _, step := range deferred {
		images, err := rn.uploader.DeferredImages(ctx, step)
		if err != nil {
			return err
		}
		stacks = append(stacks, images)
	}
	return rn.uploader.PublishImages(ctx, stacks, ctl)
}
