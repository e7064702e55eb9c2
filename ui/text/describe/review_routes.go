package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/support/lists"
)

// The types that make an API and its routes. People know a route by its method and path, and not by the resources that it takes.
const (
	restMethod = "AWS::ApiGateway::Method"
	httpRoute  = "AWS::ApiGatewayV2::Route"

	lambdaPermission = "AWS::Lambda::Permission"
)

const routeNoun = "route"

// route is "GET /orders" for a resource of a CDK app that is a route, and otherwise "". Other templates name their routes themselves.
func (e *Entry) route() string {
	it := e.Item()
	if e.Stack.Names.Construct(it.ID) == "" {
		return ""
	}
	switch it.Type {
	case httpRoute:
		if key := it.Desired.Text("RouteKey"); key != "" {
			return key
		}
		// A removed route has only its path, in which the CDK writes GET /orders as GET--orders.
		method, steps, found := strings.Cut(lastStep(e.path()), "--")
		if found && method == strings.ToUpper(method) {
			return method + " /" + strings.ReplaceAll(steps, "--", "/")
		}
	case restMethod: // The CDK's path is that of the API, then Default, the steps of the URL, and the method.
		_, below, found := strings.Cut(e.path(), "/Default/")
		if found {
			steps := strings.Split(below, "/")
			return steps[len(steps)-1] + " /" + strings.Join(steps[:len(steps)-1], "/")
		}
	}
	return ""
}

// routeOf returns the name of the one route that the parts of a construct make, or "" if they are something else.
func routeOf(parts []*Entry) string {
	routes := lists.Filter(parts, func(e *Entry) bool { return e.route() != "" })
	isWholeAPI := slices.ContainsFunc(parts, func(e *Entry) bool { return slices.Contains(exposure.APITypes, e.Item().Type) })
	servesOnlyRoute := func(e *Entry) bool {
		return strings.HasPrefix(e.Item().Type, "AWS::ApiGateway") || e.Item().Type == lambdaPermission
	}
	if len(routes) != 1 || isWholeAPI || len(lists.Filter(parts, servesOnlyRoute)) < len(parts) {
		return ""
	}
	return routes[0].route()
}

// routeAuthorisation says how the callers of a new route prove who they are, or is "".
func routeAuthorisation(parts []*Entry) string {
	for _, e := range parts {
		if kind := e.Item().Desired.Text("AuthorizationType"); kind != "" && kind != "NONE" {
			return "with authorisation " + kind
		}
	}
	return ""
}
