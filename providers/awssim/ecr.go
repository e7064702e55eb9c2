package awssim

import (
	"encoding/base64"
	"net/http"

	"reclaim/providers/awssim/models"
)

const repositoryType = "AWS::ECR::Repository"

func imageOperations() []operation {
	name := []string{"repositoryName"}
	return []operation{
		{"CreateRepository", name, (*Server).createRepository},
		{"GetAuthorizationToken", nil, (*Server).getAuthorizationToken},
		{"PutImage", name, (*Server).putImage},
		{"DescribeImages", name, (*Server).describeImages},
	}
}

func (s *Server) createRepository(c *call) (any, *failure) {
	a := c.args()
	name := a.need("repositoryName", shape{min: 2, max: 256})
	if f := a.failure(); f != nil {
		return nil, f
	}
	exists := fail("RepositoryAlreadyExistsException", http.StatusBadRequest, "The repository with name '%s' already exists", name)
	_, f := s.hold(c, repositoryType, map[string]any{"RepositoryName": name}, exists)
	return map[string]any{"repository": map[string]any{"repositoryName": name}}, f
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
	return nil, fail("RepositoryNotFoundException", http.StatusBadRequest, "The repository with name '%s' does not exist", name)
}

// putImage keeps only the tag.
func (s *Server) putImage(c *call) (any, *failure) {
	r, f := s.repository(c)
	if f != nil {
		return nil, f
	}
	r.Parts = merged(r.Parts, map[string]any{"image " + c.str("imageTag"): true})
	return map[string]any{}, nil
}

func (s *Server) describeImages(c *call) (any, *failure) {
	r, f := s.repository(c)
	if f != nil {
		return nil, f
	}
	var details []any
	for _, item := range several(c.params, "imageIds") {
		id, _ := item.(map[string]any)
		tag := models.Text(id, "imageTag")
		if r.Parts["image "+tag] == nil {
			return nil, fail("ImageNotFoundException", http.StatusBadRequest, "The image with imageTag '%s' does not exist", tag)
		}
		details = append(details, map[string]any{"repositoryName": r.ID, "imageTags": []string{tag}})
	}
	if details == nil {
		return nil, invalid(c.service, "The simulated cloud describes images only by their tags.")
	}
	return map[string]any{"imageDetails": details}, nil
}
