package handover

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// checkSources validates the selected stacks of an app, and keeps the CloudFormation stacks if one is invalid. The rest of the
// review sees only CloudFormation's processed templates, which Reclaim may accept although it cannot deploy their sources (S50).
func (ho *Handover) checkSources(ctx context.Context, set *ImportSet, selected []*prepare.Member) {
	standing := lists.Filter(set.Stacks, func(im *Import) bool { return len(im.stacks) > 0 })
	if !set.namesApp || len(standing) == 0 {
		return
	}
	for _, m := range selected {
		err := ho.selector.ValidateForImport(ctx, m)
		if err == nil {
			continue
		}
		// The problem of a stack that CloudFormation does not have is shown with the first stack.
		im := standing[max(slices.IndexFunc(standing, func(im *Import) bool { return im.member == m }), 0)]
		why := words.ImportAppInvalid.With(m.Path, err.Error()).AsRefusal()
		im.blockLastStep(why)
		im.InvalidSources = append(im.InvalidSources, why)
	}
}
