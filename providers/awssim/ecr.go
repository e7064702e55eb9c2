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
	if len(imageIDs(r)) == 0 {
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

// putImage keeps only the tag.
func (s *Server) putImage(c *call, r *Resource) (any, *failure) {
	r.Parts = merged(r.Parts, map[string]any{"image " + c.str("imageTag"): true})
	return map[string]any{}, nil
}

// listImages returns all images in one page.
func (s *Server) listImages(_ *call, r *Resource) (any, *failure) {
	return map[string]any{"imageIds": imageIDs(r)}, nil
}

func imageIDs(repository *Resource) []any {
	ids := []any{}
	for _, part := range sortedKeys(repository.Parts) {
		if tag, isImage := strings.CutPrefix(part, "image "); isImage {
			ids = append(ids, map[string]any{"imageTag": tag})
		}
	}
	return ids
}

func (s *Server) describeImages(c *call, r *Resource) (any, *failure) {
	var details []any
	for _, item := range several(c.params, "imageIds") {
		id, _ := item.(map[string]any)
		tag := models.Text(id, "imageTag")
		if r.Parts["image "+tag] == nil {
			return nil, reject("ImageNotFoundException", "The image with imageTag '%s' does not exist", tag)
		}
		details = append(details, map[string]any{"repositoryName": r.ID, "imageTags": []string{tag}})
	}
	if details == nil {
		return nil, invalid(c.service, "The simulated cloud describes images only by their tags.")
	}
	return map[string]any{"imageDetails": details}, nil
}
