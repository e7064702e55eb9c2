// Package apigatewayv2 provides AWS::ApiGatewayV2::Api, Integration, Route, Stage and Authorizer.
//
// The service assigns IDs, and API names are not unique. After a lost response, an object is found by our tags,
// by a value that the service keeps unique, or by comparing the children of our API.
package apigatewayv2

import (
	"context"
	"net/http"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
)

const (
	notFound   = "NotFoundException"
	conflict   = "ConflictException"
	badRequest = "BadRequestException"
)

// service has one code for "exists", "in use" and "busy". It counts as busy unless a read shows otherwise.
var service = api.Service{
	ID:     "ApiGatewayV2",
	Host:   "apigateway",
	Speaks: api.RESTJSON,
	Codes:  map[string]resource.Kind{notFound: resource.NotFound, conflict: resource.Busy},
}

// perAPI is shared by an API and its parts, because the service refuses overlapping changes to one API.
var perAPI = resource.Serial{Of: APIType, By: []string{"ApiId"}}

var deadlines = resource.Deadlines{Call: 30 * time.Second, Settle: 2 * time.Minute, Delete: 2 * time.Minute}

// inAPI adds what the schemas of an API's children have in common.
func inAPI(s *resource.Schema) *resource.Schema {
	s.Parent = []string{"ApiId"}
	s.Serial = perAPI
	s.Window = 10 * time.Second
	s.Deadlines = deadlines
	return s
}

func apiID() prop.Prop { return prop.Text("ApiId", "ID of the API.").Key().Required().Min(1) }

func tagMap() prop.Prop {
	return prop.Text("Tags", "Tags. Those that others add are kept.").Map().Shared()
}

func init() {
	native.Define(APIType, service, apiSchema, openAPI)
	native.Define(AuthorizerType, service, authorizerSchema, native.Table(authorizerType))
	native.Define(IntegrationType, service, integrationSchema, native.Table(integrationType))
	native.Define(RouteType, service, routeSchema, native.Table(routeType))
	native.Define(StageType, service, stageSchema, native.Table(stageType))
}

// sibling returns the provider of another type of this service.
func sibling(c *api.Client, typ string) *native.Provider {
	p := native.Types[typ].Open(c)
	if ofAPI, isAPI := p.(apiProvider); isAPI {
		return ofAPI.Provider
	}
	return p.(*native.Provider)
}

// operations returns the standard REST operations under path.
func operations(name, path, id string) native.Type {
	one := path + "/{" + id + "}"
	return native.Type{
		Spell:      native.Lower,
		Create:     native.Op{Name: "Create" + name, Method: http.MethodPost, Path: path},
		Read:       native.Op{Name: "Get" + name, Method: http.MethodGet, Path: one},
		List:       native.Op{Name: "Get" + name + "s", Method: http.MethodGet, Path: path},
		Delete:     native.Op{Name: "Delete" + name, Method: http.MethodDelete, Path: one},
		Writes:     []native.Write{{Op: native.Op{Name: "Update" + name, Method: http.MethodPatch, Path: one}}},
		MergesMaps: true,
		Refused: func(_ context.Context, err error, status int, _ value.Map) error {
			return overQuota(err, status)
		},
	}
}

// overQuota recognizes a quota error, which has the code of a conflict and status 429. Retrying cannot help.
func overQuota(err error, status int) error {
	return native.Retype(err, conflict, func(e *resource.Error) {
		if status == http.StatusTooManyRequests {
			e.Kind = resource.Rejected
			e.Final = true
		}
	})
}

// tags returns the tagging operations for the object at path below /apis/. There is no read, because tags come with the object.
func tags(c *api.Client, path func(key value.Map) string) native.Tags {
	return native.Tags{
		Add:    native.Op{Name: "TagResource", Method: http.MethodPost, Path: "/v2/tags/{ResourceArn}"},
		Remove: native.Op{Name: "UntagResource", Method: http.MethodDelete, Path: "/v2/tags/{ResourceArn}"},
		Address: func(ctx context.Context, key value.Map) (value.Map, error) {
			scope, err := c.Session.Verify(ctx)
			arn := "arn:" + scope.Partition + ":apigateway:" + scope.Region + "::/apis/" + path(key)
			return value.Map{"ResourceArn": value.Of(arn)}, err
		},
	}
}

// usedBy tells a type which routes block its delete. The service reports them with the code of a concurrent change.
func usedBy(c *api.Client, t *native.Type, uses func(route value.Map, key resource.Key) bool) {
	users := func(ctx context.Context, key resource.Key) (routes []*resource.Observation, _ error) {
		err := sibling(c, RouteType).Each(ctx, key, func(route *resource.Observation) error {
			if uses(route.Params, key) {
				routes = append(routes, route)
			}
			return nil
		})
		return routes, err
	}
	t.InUse = func(ctx context.Context, err error, key resource.Key) error {
		return native.Retype(err, conflict, func(e *resource.Error) {
			routes, listErr := users(ctx, key)
			if listErr == nil && len(routes) > 0 {
				e.Kind = resource.InUse
				e.Blockers = lists.Map(routes, func(o *resource.Observation) string { return "route " + o.Params.Text("RouteKey") })
			}
		})
	}
	t.DeleteUsers = func(ctx context.Context, key resource.Key) error {
		routes, err := users(ctx, key)
		if err != nil {
			return err
		}
		for _, route := range routes {
			err := sibling(c, RouteType).Delete(ctx, resource.Delete{Key: route.Key, Expect: route.Identity, Recorded: route.Params})
			if err != nil && !resource.Is(err, resource.NotFound) {
				return err
			}
		}
		return nil
	}
}
