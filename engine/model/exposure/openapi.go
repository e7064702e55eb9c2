package exposure

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// This file reads who may call each operation of an OpenAPI document, in version 2 or 3. For example, the operation
// "get" under /orders has the security [{Users: [admin]}], and the scheme Users has a Cognito authoriser. That gives
// the route "GET /orders" with the params that a method and its authoriser would have: AuthorizationType,
// AuthorizationScopes and ProviderARNs.

const (
	gateway           = "x-amazon-apigateway-"
	authorizationType = "AuthorizationType"
	byIAM             = "AWS_IAM"
)

// APITypes are the types whose routes may be in an OpenAPI document.
var APITypes = []string{"AWS::ApiGateway::RestApi", "AWS::ApiGatewayV2::Api"}

var verbs = []string{"get", "put", "post", "delete", "options", "head", "patch", gateway + "any-method"}

// authorizationTypes has a route's word for each type of scheme that is not just that type in upper case.
var authorizationTypes = map[string]string{"TOKEN": "CUSTOM", "REQUEST": "CUSTOM"}

type document struct{ value.Value }

// documentOf takes a document as an object or as a JSON text. Any other text has no routes.
func documentOf(body value.Value) document {
	text, _ := body.Str()
	parsed, err := value.ParseJSON([]byte(text))
	if err != nil {
		return document{body}
	}
	return document{parsed}
}

// CanReadRoutes reports whether [Operations] finds all routes in an API's Body. It does not in a secret, in a value that
// is not known yet, in a text in YAML, or in a part that lies in another file.
func CanReadRoutes(body value.Value) bool {
	d := documentOf(WithTexts(value.Map{"": body}, Awaited)[""])
	isUnread := func(part value.Value) bool {
		part = d.resolved(part)
		refersOutside := part.Get("$ref").IsSet() || part.Get("Fn::Transform").IsSet()
		return !part.IsNil() && (part.Kind() != value.Object || part.Sensitive() || refersOutside)
	}
	paths := d.Get("paths")
	return !isUnread(d.Value) && !isUnread(paths) && !slices.ContainsFunc(slices.Collect(maps.Values(paths.Fields())), isUnread)
}

// EditsUnreadRoutes reports whether the edit of an API's property may change routes that [Operations] does not find.
func EditsUnreadRoutes(path value.Path, old, new value.Value) bool {
	switch path {
	case "Body":
		return !CanReadRoutes(old) || !CanReadRoutes(new)
	case "Body.paths":
		return EditsUnreadRoutes("Body", value.OfMap(value.Map{"paths": old}), value.OfMap(value.Map{"paths": new}))
	}
	return path.Top() == "BodyS3Location"
}

// resolved follows a $ref within the document.
func (d document) resolved(v value.Value) value.Value {
	pointer, isLocal := strings.CutPrefix(v.Fields().Text("$ref"), "#/")
	if !isLocal {
		return v
	}
	target := d.Value
	for name := range strings.SplitSeq(pointer, "/") {
		target = target.Get(strings.ReplaceAll(name, "~1", "/"))
	}
	return target
}

// routes returns the params of each operation, by its route. They have the route as the param key.
func (d document) routes(key string) map[string]value.Map {
	routes := map[string]value.Map{}
	for path, item := range d.Get("paths").Fields() {
		for _, verb := range verbs {
			operation := d.resolved(item).Get(verb)
			if operation.IsNil() {
				continue
			}
			route := strings.ToUpper(strings.TrimSuffix(strings.TrimPrefix(verb, gateway), "-method")) + " " + path
			if strings.TrimPrefix(path, "/") == "$default" {
				route = "$default"
			}
			routes[route] = d.signInOf(operation).With(key, value.Of(route))
		}
	}
	return routes
}

// signInOf returns the params that say who may call an operation. A scheme that the document does not define, such as
// SAM's NONE, asks for nothing. SAM lists an API key as an alternative, but API Gateway requires it too.
func (d document) signInOf(operation value.Value) value.Map {
	params := value.Map{authorizationType: value.Of(strings.ToUpper(textAt(operation, gateway+"auth.type")))}
	security := operation.Get("security")
	if security.IsNil() {
		security = d.Get("security")
	}
	for _, requirement := range security.Items() {
		for _, name := range requirement.Fields().Keys() {
			scheme := d.scheme(name)
			authorizer := scheme.Get(gateway + "authorizer")
			kind := strings.ToUpper(textAt(authorizer, "type"))
			switch {
			case kind != "":
				params[authorizationType] = value.Of(cmp.Or(authorizationTypes[kind], kind))
				params["AuthorizationScopes"] = requirement.Get(name)
				params["ProviderARNs"] = authorizer.Get("providerARNs")
				params["AuthorizerUri"] = authorizer.Get("authorizerUri")
				params["JwtConfiguration"] = value.OfMap(value.Map{
					"Issuer":   value.ListOf(authorizer.Get("jwtConfiguration").Get("issuer"), scheme.Get("openIdConnectUrl")),
					"Audience": authorizer.Get("jwtConfiguration").Get("audience"),
				})
			case strings.EqualFold(textAt(scheme, gateway+"authtype"), "awsSigv4"):
				params[authorizationType] = value.Of(byIAM)
			case strings.EqualFold(textAt(scheme, "name"), "x-api-key"):
				params["ApiKeyRequired"] = value.Of(true)
			}
		}
	}
	return params
}

func (d document) scheme(name string) value.Value {
	scheme := d.Get("securityDefinitions").Get(name)
	if scheme.IsNil() {
		scheme = d.Get("components").Get("securitySchemes").Get(name)
	}
	return d.resolved(scheme)
}
