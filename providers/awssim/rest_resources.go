package awssim

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/providers/awssim/models"
)

func restResourceOperations() []operation {
	return []operation{{"GetResources", []string{"restApiId"}, (*Server).getRestResources}}
}

// restResourceJSON is a path of a REST API. Without embed=methods, each method is an empty object.
type restResourceJSON struct {
	ID      string                    `json:"id"`
	Path    string                    `json:"path"`
	Methods map[string]map[string]any `json:"resourceMethods,omitempty"`
}

// getRestResources lists the paths of a REST API with their methods, including those of its OpenAPI document.
// Source: GetResources in API Gateway's API model.
func (s *Server) getRestResources(c *call) (any, *failure) {
	id := c.str("restApiId")
	limit := c.integer("limit", 25, 1, 500)
	if f := c.violations(); f != nil {
		return nil, f
	}
	api := s.seen(c, restAPIType, id)
	if api == nil {
		return nil, notFound("NotFoundException", "Invalid API identifier specified %s:%s", c.account, id)
	}
	byPath := map[string]*restResourceJSON{}
	add := func(resourceID, path, verb, authorization string) {
		byPath[path] = cmp.Or(byPath[path], &restResourceJSON{ID: resourceID, Path: path, Methods: map[string]map[string]any{}})
		byPath[path].Methods[verb] = map[string]any{}
		if c.str("embed") == "methods" {
			byPath[path].Methods[verb] = map[string]any{"httpMethod": verb, "authorizationType": cmp.Or(authorization, "NONE")}
		}
	}
	paths := s.restPaths(c)
	for _, method := range s.visible(c, restMethodType) {
		text := func(name string) string { return models.Text(method.Model, name) }
		if text("RestApiId") == id {
			add(text("ResourceId"), "/"+paths(text("ResourceId")), text("HttpMethod"), text("AuthorizationType"))
		}
	}
	for path, verbs := range s.importedMethods(c, api) {
		for _, verb := range verbs {
			add(stableID(c, "r", id+path), path, verb, "")
		}
	}
	all := mapped(slices.Sorted(maps.Keys(byPath)), func(path string) *restResourceJSON { return byPath[path] })
	all, next, ok := page(all, func(r *restResourceJSON) string { return r.Path }, c.str("position"), limit)
	if !ok {
		return nil, badRequest("Invalid position parameter")
	}
	return listing("item", all, "position", next), nil
}

var openAPIVerbs = map[string]string{"get": "GET", "put": "PUT", "post": "POST", "delete": "DELETE", "options": "OPTIONS", "head": "HEAD",
	"patch": "PATCH", "x-amazon-apigateway-any-method": "ANY"}

// importedMethods returns the verbs of each path in a REST API's OpenAPI document.
func (s *Server) importedMethods(c *call, api *Resource) map[string][]string {
	var document struct {
		BasePath string `yaml:"basePath"`
		Paths    map[string]map[string]any
	}
	if yaml.Unmarshal(s.openAPIOf(c, api), &document) != nil {
		return nil
	}
	if models.Get(api.Model, "Parameters/basepath") != "prepend" {
		document.BasePath = ""
	}
	verbs := map[string][]string{}
	for path, item := range document.Paths {
		path = "/" + strings.Trim(document.BasePath+path, "/")
		for member := range item {
			if verb := openAPIVerbs[member]; verb != "" {
				verbs[path] = append(verbs[path], verb)
			}
		}
	}
	return verbs
}

func (s *Server) openAPIOf(c *call, api *Resource) []byte {
	at := asObject(api.Model["BodyS3Location"])
	if bucket := s.anyBucket(c, models.Text(at, "Bucket")); bucket != nil {
		object, _ := bucket.object(models.Text(at, "Key"), models.Text(at, "Version"))
		return object.body()
	}
	if text, isText := api.Model["Body"].(string); isText {
		return []byte(text)
	}
	return mustJSON(api.Model["Body"])
}

// restPaths returns a function that gives the path of a REST API's resource, without the leading slash. The root resource
// has the empty path.
func (s *Server) restPaths(c *call) func(resourceID string) string {
	byID := map[string]*Resource{}
	for _, r := range s.resources(c, restResourceType) {
		byID[models.Text(r.Model, "ResourceId")] = r
	}
	return func(resourceID string) string {
		var parts []string
		for r := byID[resourceID]; r != nil; r = byID[models.Text(r.Model, "ParentId")] {
			parts = append(parts, models.Text(r.Model, "PathPart"))
		}
		slices.Reverse(parts)
		return strings.Join(parts, "/")
	}
}
