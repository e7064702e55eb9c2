package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// RouteList describes the routes or methods of an API. No param lists them, so they are compared as if the API had a
// shared list of this name: Routes[RouteKey="GET /orders"].
type RouteList struct {
	Name string
	Type string // the type that declares one route
}

// The members of an item of a RouteList.
const (
	RouteKey           = "RouteKey"
	RouteAuthorization = "AuthorizationType"
)

// Fields returns the list as a param, or nothing for a nil list.
func (l *RouteList) Fields() []Field {
	if l == nil {
		return nil
	}
	item := &Field{Type: TObject, Fields: []Field{{Name: RouteKey, Type: TString}, {Name: RouteAuthorization, Type: TString}}}
	return []Field{{Name: l.Name, Type: TList, Mode: Mutable, Shared: true, Set: true, ItemKey: RouteKey, Elem: item}}
}

// A Route is one route or method of an API.
type Route struct {
	Key           Key    // has the parts of the key of RouteList.Type, and of its natural key
	Name          string // "GET /orders"
	Authorization string // "NONE"
}

// A RouteLister is the Provider of a type with a RouteList.
type RouteLister interface {
	// ListRoutes returns an API's routes, without those that one of the sent params defines, as an OpenAPI document does.
	// If it cannot tell, it adds a gap to api and returns none.
	ListRoutes(ctx context.Context, api *Observation, sent ...value.Map) ([]Route, error)
}
