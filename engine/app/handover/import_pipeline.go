package handover

import (
	"context"

	"reclaim/engine/app/prepare"
	"reclaim/engine/words"
)

// checkPipelineOfImport refuses to begin or finish the import of a stack that a pipeline deploys.
func (ho *Handover) checkPipelineOfImport(ctx context.Context, set *ImportSet, im *Import) error {
	staysAsItIs := len(im.stacks) == 0 || (im.survey == nil && set.request.KeepStack)
	if staysAsItIs || set.request.IgnoreCloudFormation {
		return nil
	}
	s := ho.stackOfNearbyApp(ctx, im)
	if s == nil {
		var err error
		s, err = ho.planner.StackOfKnownAssembly(ctx, im.Stack)
		if err != nil {
			return err
		}
	}
	if s == nil || s.Pipeline() == nil {
		return nil
	}
	return words.PipelineImport.With(prepare.DeployedByPipeline(s)).AsRefusal()
}
