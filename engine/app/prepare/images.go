package prepare

import (
	"context"
	"io"
	"slices"

	"reclaim/engine/input/asset"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ApprovedImages returns the container images that the approved part of a bound change may need.
func (u Uploader) ApprovedImages(c *Change, approvals plan.Approvals) asset.StackImages {
	if !hasAssets(c.Stack) || !slices.ContainsFunc(c.Stack.Graph.Assets, asset.Asset.IsImage) {
		return asset.StackImages{}
	}
	images := lists.Filter(approvedAssets(c.Stack, c.Plan, approvals), asset.Asset.IsImage)
	return asset.StackImages{Publisher: u.publisher(c.Stack), Images: images}
}

// DeferredImages returns all container images of a stack that can only be planned after other stacks are deployed.
func (u Uploader) DeferredImages(ctx context.Context, s *Step) (asset.StackImages, error) {
	if s.Request.CDK == nil {
		return asset.StackImages{}, nil
	}
	images := lists.Filter(s.Request.CDK.Assets, asset.Asset.IsImage)
	if len(images) == 0 {
		return asset.StackImages{}, nil
	}
	cloud, id, err := u.Locate(ctx, s.Name, s.Region(), u.Types.AnyCloudType())
	if err != nil {
		return asset.StackImages{}, err
	}
	images = lists.Map(images, func(a asset.Asset) asset.Asset { return a.In(id.Scope) })
	return asset.StackImages{Publisher: cloud.Publisher(), Images: images, OnlyBuild: true}, nil
}

// PublishImages builds and pushes the images that are missing, and shows each build's output like that of a CDK app.
func (u Uploader) PublishImages(ctx context.Context, stacks []asset.StackImages, ctl Control) error {
	ctx, cancel := ctl.cancelOnStop(ctx)
	defer cancel()
	watch := func(announcement words.Message, run func(io.Writer) error) error {
		output := newLineWriter(u.StartApp(announcement))
		err := run(output)
		output.end(err)
		return err
	}
	err := asset.PublishImages(ctx, stacks, asset.ImageProgress{Watch: watch, Report: u.ReportUpload})
	return inheritedSecrets().hideIn(err)
}
