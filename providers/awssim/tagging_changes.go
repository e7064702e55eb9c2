package awssim

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// This file serves TagResources and UntagResources for the objects of Cloud Control. Neither runs an update handler.
// The limits and the errors are those of the tagging API's model.

var (
	taggingARN   = newShape(1, 1011, `[\s\S]*`)
	taggingKey   = newShape(1, 128, `[\s\S]*`)
	taggingValue = newShape(0, 256, `[\s\S]*`)
)

// unsupportedByTagging are some services that AWS's policy ResourceGroupsTaggingAPITagUntagSupportedResources lacks.
var unsupportedByTagging = []string{"Bedrock", "Pipes", "Scheduler"}

func (s *Server) tagResources(c *call) (any, *failure) {
	tags := c.tagMap("Tags", taggingKey, taggingValue)
	c.needItems("Tags", len(tags), 50)
	return s.replaceTagsOfEach(c, sortedKeys(tags), tags)
}

func (s *Server) untagResources(c *call) (any, *failure) {
	keys := c.list("TagKeys", taggingKey)
	c.needItems("TagKeys", len(keys), 50)
	return s.replaceTagsOfEach(c, keys, nil)
}

// needItems checks the length of a list or a map that must not be empty.
func (c *call) needItems(name string, length, limit int) {
	if length == 0 {
		c.missing(name)
	}
	c.atMost(name, length, limit, "items")
}

// replaceTagsOfEach removes some keys from each object of the request, and then adds some tags. The failure of an
// object is part of a successful response.
func (s *Server) replaceTagsOfEach(c *call, remove []string, add map[string]string) (any, *failure) {
	arns := c.list("ResourceARNList", taggingARN)
	c.needItems("ResourceARNList", len(arns), 20)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if slices.ContainsFunc(arns, func(arn string) bool { return !strings.HasPrefix(arn, "arn:") }) {
		return nil, reject("InvalidParameterException", "ResourceARNList has an item that is not an ARN.")
	}
	if slices.ContainsFunc(remove, reserved) {
		return nil, reject("InvalidParameterException", "Tag keys that start with aws: are reserved.")
	}
	failed := map[string]any{}
	for _, arn := range arns {
		f := s.replaceTagsAt(c, arn, remove, add)
		if f != nil {
			failed[arn] = map[string]any{"ErrorCode": f.Code, "ErrorMessage": f.Message, "StatusCode": f.Status}
		}
	}
	return map[string]any{"FailedResourcesMap": failed}, nil
}

func (s *Server) replaceTagsAt(c *call, arn string, remove []string, add map[string]string) *failure {
	if fault := c.fate; fault != nil && fault.Kind == HandlerFails {
		return &failure{
			Code:    cmp.Or(fault.Code, "InternalServiceException"),
			Status:  cmp.Or(fault.Status, http.StatusBadRequest),
			Message: cmp.Or(fault.Message, "The resource's service has refused the request."),
		}
	}
	r, t := s.resourceWithARN(c, arn)
	if r == nil {
		return reject("InvalidParameterException", "No resource in this account and Region has the ARN.")
	}
	property := t.Tags.Property
	if property == "" || slices.Contains(unsupportedByTagging, strings.Split(r.Type, "::")[1]) {
		return fail("InternalServiceException", http.StatusInternalServerError, "The resource type is not supported.")
	}
	if t.Root.Field(property).Kind == registry.Object {
		tags := merged(map[string]any{}, omit(asObject(r.Model[property]), remove...))
		for key, text := range add {
			tags[key] = text
		}
		r.Model[property] = tags
		return nil
	}
	old, _ := r.Model[property].([]any)
	isRemoved := func(tag any) bool { return slices.Contains(remove, models.Text(asObject(tag), "Key")) }
	tags := slices.DeleteFunc(append([]any{}, old...), isRemoved)
	for _, key := range sortedKeys(add) {
		tags = append(tags, map[string]any{"Key": key, "Value": add[key]})
	}
	r.Model[property] = tags
	return nil
}

// resourceWithARN returns the caller's object that has this ARN as its own, and the object's type, or nil.
func (s *Server) resourceWithARN(c *call, arn string) (*Resource, *registry.Type) {
	for _, r := range s.state.Resources {
		t, isKnown := registry.Lookup(r.Type)
		isInScope := r.Account == c.account && cmp.Or(r.Region, c.region) == c.region
		if !isKnown || !isInScope || !r.exists(c.now) {
			continue
		}
		isOwnARN := func(name string) bool {
			return slices.Contains(t.ReadOnly, name) && models.Text(r.Model, name) == arn
		}
		attributes := []string{"Arn", strings.Split(r.Type, "::")[2] + "Arn"}
		if slices.ContainsFunc(slices.Concat(attributes, t.Identifier), isOwnARN) {
			return r, t
		}
	}
	return nil, nil
}
