package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/wire"
)

// ECR refuses to delete a repository that has images, unless the delete is forced (S42).

const repositoryType = "AWS::ECR::Repository"

// autoDeleteImages is the CDK's older form of EmptyOnDelete. As in the CDK's handler, removing the tag protects the images.
const autoDeleteImages = "aws-cdk:auto-delete-images"

// deletesImages reports whether a repository's images are deleted with it: its template allows that, or a throwaway stack created it.
func deletesImages(d resource.Delete, observed value.Map) bool {
	isTagged := func(params value.Map) bool { return wire.Tags(params["Tags"])[autoDeleteImages] == "true" }
	hasCDKTag := isTagged(d.Recorded) && isTagged(observed)
	isAllowed := d.Throwaway || d.Recorded["EmptyOnDelete"].IsTrue() || hasCDKTag
	return isAllowed && !d.OnlyEmpty
}

// withImages forces the delete of a repository whose images may be deleted.
func withImages(d resource.Delete, observed value.Map) value.Map {
	if !deletesImages(d, observed) {
		return nil
	}
	return value.Map{"force": value.Of(true)}
}

// imagesInTheWay returns an obstacle if a repository has an image. If the list cannot be read, the delete itself reports the images.
func (p *provider) imagesInTheWay(ctx context.Context, o *resource.Observation) []resource.Obstacle {
	page, _, err := api.Open(p.session, api.ECR).Call(ctx, api.Request{
		Operation: "ListImages",
		Members:   value.Map{"repositoryName": value.Of(p.schema.Physical(o.Key)), "maxResults": value.Of(1)},
	})
	if err != nil || wire.Empty(page["imageIds"]) {
		return nil
	}
	return []resource.Obstacle{{
		Err:       words.RepositoryHasImages.With(),
		RemovedBy: func(d resource.Delete) bool { return deletesImages(d, o.Params) },
	}}
}
