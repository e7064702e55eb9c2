// Package apigatewayv2 provides AWS::ApiGatewayV2::Api, Integration, Route, Stage and Authorizer.
//
// The service assigns IDs, and API names are not unique. After a lost response, an object is found by our tags,
// by a value that the service keeps unique, or by comparing the children of our API.
package apigatewayv2

import (
	"context"
	"net/http"
	"strings"
	"time"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
)

const (
	conflict   = "ConflictException"
	badRequest = "BadRequestException"
)

// service has one code for "exists", "in use" and "busy". It counts as busy unless a read shows otherwise.
var service = api.Service{ID: "ApiGatewayV2", Host: "apigateway", Speaks: api.RESTJSON,
	Codes: map[string]resource.Kind{"NotFoundException": resource.NotFound, conflict: resource.Busy}}

// perAPI is shared by an API and its parts, because the service refuses overlapping changes to one API.
var perAPI = resource.Serial{Of: "AWS::ApiGatewayV2::Api", By: []string{"ApiId"}}

var deadlines = resource.Deadlines{Call: 30 * time.Second, Settle: 2 * time.Minute, Delete: 2 * time.Minute}

// inAPI adds what the schemas of an API's children have in common.
func inAPI(s *resource.Schema) *resource.Schema {
	name := strings.TrimPrefix(s.Type, "AWS::ApiGatewayV2::")
	s.Create, s.Delete = "Create"+name, "Delete"+name
	s.Space, s.Parent, s.Serial = resource.PerRegion, []string{"ApiId"}, perAPI
	s.Window, s.Deadlines = 10*time.Second, deadlines
	return s
}

func apiID() prop.Prop { return prop.Text("ApiId", "ID of the API.").Key().Required().Min(1) }

func tagMap() prop.Prop {
	return prop.Text("Tags", "Tags. Those that others add are kept.").Max(256).Map().Shared()
}

// Schemas returns the types of this package.
func Schemas() []*resource.Schema {
	return []*resource.Schema{apiSchema(), authorizerSchema(), integrationSchema(), routeSchema(), stageSchema()}
}

// Providers returns the providers of this package's types.
func Providers(s *session.Session) []resource.Provider {
	c := api.Open(s, service)
	apis, routes := native.New(apiType(c)), native.New(routeType(c))
	return []resource.Provider{apis, native.New(authorizerType(c, routes)), native.New(integrationType(c, apis, routes)), routes,
		native.New(stageType(c, apis))}
}

// operations returns the standard REST operations under path.
func operations(c *api.Client, s *resource.Schema, name, path, id string) native.Type {
	one := path + "/{" + id + "}"
	return native.Type{Schema: s, Client: c, Spell: native.Lower,
		Create: native.Op{Name: "Create" + name, Method: http.MethodPost, Path: path},
		Read:   native.Op{Name: "Get" + name, Method: http.MethodGet, Path: one},
		List:   native.Op{Name: "Get" + name + "s", Method: http.MethodGet, Path: path},
		Delete: native.Op{Name: "Delete" + name, Method: http.MethodDelete, Path: one},
		Writes: []native.Write{{Op: native.Op{Name: "Update" + name, Method: http.MethodPatch, Path: one}}},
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
		}
	})
}

// tags has no read, because tags come with the object.
func tags(c *api.Client, path func(key value.Map) string) native.Tags {
	return native.Tags{
		Add:    native.Op{Name: "TagResource", Method: http.MethodPost, Path: "/v2/tags/{ResourceArn}"},
		Remove: native.Op{Name: "UntagResource", Method: http.MethodDelete, Path: "/v2/tags/{ResourceArn}"},
		Address: func(ctx context.Context, key value.Map) (value.Map, error) {
			scope, err := c.Session.Verify(ctx)
			return value.Map{"ResourceArn": value.Of("arn:" + scope.Partition + ":apigateway:" + scope.Region + "::/apis/" + path(key))}, err
		},
	}
}

// usedBy names the routes that block a delete. The service reports them with the code of a concurrent change.
func usedBy(routes *native.Provider, uses func(route value.Map, key resource.Key) bool) func(context.Context, error, resource.Key) error {
	return func(ctx context.Context, err error, key resource.Key) error {
		return native.Retype(err, conflict, func(e *resource.Error) {
			var users []string
			listErr := routes.Each(ctx, key, func(o *resource.Observation) error {
				if uses(o.Params, key) {
					users = append(users, "route "+o.Params.Text("RouteKey"))
				}
				return nil
			})
			if listErr == nil && len(users) > 0 {
				e.Kind, e.Blockers = resource.InUse, users
			}
		})
	}
}
