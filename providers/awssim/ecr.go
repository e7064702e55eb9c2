package awssim

import (
	"encoding/base64"
	"strings"

	"reclaim/providers/awssim/models"
)

const repositoryType = "AWS::ECR::Repository"

func imageOperations() []operation {
	name := []string{"repositoryName"}
	return []operation{
		{"CreateRepository", name, (*Server).createRepository},
		{"DeleteRepository", name, on((*Server).repository, (*Server).deleteRepository)},
		{"GetAuthorizationToken", nil, (*Server).getAuthorizationToken},
		{"GetRegistryPolicy", nil, (*Server).getRegistryPolicy},
		{"PutImage", name, on((*Server).repository, (*Server).putImage)},
		{"UpdateImageStorageClass", name, on((*Server).repository, (*Server).updateImageStorageClass)},
		{"ListImages", name, on((*Server).repository, (*Server).listImages)},
		{"DescribeImages", name, on((*Server).repository, (*Server).describeImages)},
	}
}

func (s *Server) createRepository(c *call) (any, *failure) {
	name := c.need("repositoryName", shape{min: 2, max: 256})
	if f := c.violations(); f != nil {
		return nil, f
	}
	exists := reject("RepositoryAlreadyExistsException", "The repository with name '%s' already exists", name)
	_, f := s.createModel(c, repositoryType, map[string]any{"RepositoryName": name}, exists)
	return map[string]any{"repository": map[string]any{"repositoryName": name}}, f
}

func (s *Server) deleteRepository(c *call, r *Resource) (any, *failure) {
	if f := s.refuseWithImages(c, r); f != nil && !isTrue(c.boolean("force")) {
		return nil, reject("RepositoryNotEmptyException", "%s", f.Message)
	}
	return map[string]any{"repository": map[string]any{"repositoryName": r.ID}}, s.dropResource(c, r, c.now)
}

// refuseWithImages does not look at EmptyOnDelete, because a delete handler gets only the identifier from Cloud Control.
func (s *Server) refuseWithImages(_ *call, r *Resource) *failure {
	if len(imageTags(r)) == 0 {
		return nil
	}
	return fail("GeneralServiceException", 0,
		"The repository with name '%s' cannot be deleted because it still contains images (Service: Ecr, Status Code: 400)", r.ID)
}

// getAuthorizationToken names a host that cannot exist, so a real docker pushes nowhere.
func (s *Server) getAuthorizationToken(c *call) (any, *failure) {
	return map[string]any{"authorizationData": []any{map[string]any{
		"authorizationToken": base64.StdEncoding.EncodeToString([]byte("AWS:simulated-password")),
		"proxyEndpoint":      "https://" + c.account + ".ecr.invalid",
	}}}, nil
}

func (s *Server) repository(c *call) (*Resource, *failure) {
	name := c.str("repositoryName")
	if r := s.resource(c, repositoryType, name); r != nil {
		return r, nil
	}
	return nil, reject("RepositoryNotFoundException", "The repository with name '%s' does not exist", name)
}

// putImage keeps only the tag and the time.
func (s *Server) putImage(c *call, r *Resource) (any, *failure) {
	r.Parts = merged(r.Parts, map[string]any{"image " + c.str("imageTag"): epoch(c.now)})
	return map[string]any{}, nil
}

func (s *Server) updateImageStorageClass(c *call, r *Resource) (any, *failure) {
	tag := models.Text(asObject(c.params["imageId"]), "imageTag")
	r.Parts = merged(r.Parts, map[string]any{"archived " + tag: c.str("targetStorageClass") == "ARCHIVE"})
	return map[string]any{}, nil
}

// listedTags returns the tags of the images that a list shows. It omits archived images, unless its filter asks for any.
func listedTags(c *call, repository *Resource) []string {
	wantsAny := models.Text(asObject(c.params["filter"]), "imageStatus") == "ANY"
	return filter(imageTags(repository), func(tag string) bool { return wantsAny || repository.Parts["archived "+tag] != true })
}

// listImages returns all images in one page.
func (s *Server) listImages(c *call, r *Resource) (any, *failure) {
	ids := []any{}
	for _, tag := range listedTags(c, r) {
		ids = append(ids, map[string]any{"imageTag": tag})
	}
	return map[string]any{"imageIds": ids}, nil
}

func imageTags(repository *Resource) (tags []string) {
	for _, part := range sortedKeys(repository.Parts) {
		if tag, isImage := strings.CutPrefix(part, "image "); isImage {
			tags = append(tags, tag)
		}
	}
	return tags
}

// describeImages returns the images with the requested tags, or else all images in one page.
func (s *Server) describeImages(c *call, r *Resource) (any, *failure) {
	tags := mapped(several(c.params, "imageIds"), func(id any) string { return models.Text(asObject(id), "imageTag") })
	if len(tags) == 0 {
		tags = listedTags(c, r)
	}
	details := []any{}
	for _, tag := range tags {
		pushedAt := r.Parts["image "+tag]
		if pushedAt == nil {
			return nil, reject("ImageNotFoundException", "The image with imageTag '%s' does not exist", tag)
		}
		details = append(details, map[string]any{"repositoryName": r.ID, "imageTags": []string{tag}, "imagePushedAt": pushedAt})
	}
	return map[string]any{"imageDetails": details}, nil
}
