package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Copies says what a publication copies when it is created. A publication is a revision with Schema.Captures, such as a function's version.
type Copies struct {
	// Types are the types of the copied resources.
	Types []string
	// Original is the entry of Types for what the publication is made from, such as the function or the API.
	Original string
	// Except names the params of the copied resources that stay outside the publication, such as tags.
	Except []string
	// Labels names the params of the Original that callers do not see.
	Labels []string
	// Fetched names the params of the Original that say where the service has copied code from. A publication has its own
	// copy, so it does not need those places again.
	Fetched []string
	// State is the publication's param with an ID that changes with every edit of the Original, or "".
	State string
	// Defaults has the values that the service gives to unset params of the copied types. A template that spells one
	// out changes nothing for callers.
	Defaults map[value.Path]value.Value

	// The remaining fields are set only for an API's deployment.

	// Route is the entry of Types for the API's routes, and Response that for the answers which the API gives by itself.
	Route, Response string
	// Path is zero if a route has its whole path in its own params.
	Path  RoutePath
	Stage ServingStage
	// Automatic is the switch with which a stage gets every change without a publication in the template. It may be zero.
	Automatic AutoDeploy
}

// RoutePath describes the entry of Copies.Types for one segment of a path.
type RoutePath struct {
	Type    string
	Parent  string // its param with the ID of the preceding segment
	OfRoute string // a route's param with the ID of its last segment
}

// ServingStage describes the type that sends callers to a deployment.
type ServingStage struct {
	Type   string
	Name   string // the param with a stage's name, in both a stage and a deployment
	Canary string // the stage's param that sends some callers to another deployment, or ""
	Serves string // the stage's param with a deployment's ID, and also that part of a deployment's key
}

// AutoDeploy names a boolean param of a stage's type.
type AutoDeploy struct{ Type, Param string }

// IsOfAPI reports whether the publication is an API's deployment.
func (c Copies) IsOfAPI() bool { return c.Route != "" }

// IsRoute reports whether callers reach a copied type directly, so that they notice if a publication has one too many.
func (c Copies) IsRoute(typ string) bool { return typ == c.Route || typ == c.Response }

// ParamsOf returns those params of a copied resource that callers of the publication get, without the Defaults.
func (c Copies) ParamsOf(typ string, params value.Map) value.Map {
	if typ == c.Original {
		params = params.Without(c.Labels...)
	}
	copied := value.OfMap(params.Without(c.Except...))
	for path, byDefault := range c.Defaults {
		if declared := copied.At(path); !declared.HasSecret() && value.Equal(declared, byDefault) {
			copied = copied.WithAt(path, value.Value{})
		}
	}
	return copied.Fields()
}

// Includes reports whether a publication copies the value at a path.
func (c Copies) Includes(path value.Path) bool { return !slices.Contains(c.Except, path.Top()) }
