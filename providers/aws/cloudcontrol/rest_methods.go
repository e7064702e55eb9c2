package cloudcontrol

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

// This file lists the methods of a REST API, which Cloud Control cannot do. The methods of a SAM app come from the API's
// OpenAPI document, and have no records. They are left out, so that only a method that somebody has added remains.

const (
	restAPIType = "AWS::ApiGateway::RestApi"
	methodList  = "Methods"
)

// errUnknownMethods means that the params define methods which Reclaim cannot tell.
var errUnknownMethods = errors.New("the API is a clone, or its OpenAPI document cannot be read")

// ListRoutes implements resource.RouteLister.
func (p *provider) ListRoutes(ctx context.Context, o *resource.Observation, sent ...value.Map) ([]resource.Route, error) {
	methods, err := p.listMethods(ctx, o.Key["RestApiId"])
	if err != nil {
		return nil, session.SkipGone(session.Gap(o, methodList, err))
	}
	for _, params := range sent {
		paths, err := p.definedPaths(ctx, params)
		if errors.Is(err, errUnknownMethods) || session.Gone(err) {
			o.Gaps[methodList] = resource.Gap{Kind: resource.GapNotReturned, Reason: err.Error()}
			return nil, nil
		}
		if err != nil {
			return nil, session.Gap(o, methodList, err)
		}
		methods = slices.DeleteFunc(methods, definedIn(paths, hasBasePath(params)))
	}
	return methods, nil
}

func (p *provider) listMethods(ctx context.Context, id string) (methods []resource.Route, _ error) {
	const operation = "GetResources"
	client := api.Open(p.session, restAPIs)
	query := value.Map{"embed": value.Of("methods"), "limit": value.Of(500)}
	err := session.Pages(operation, "position", query, func(query value.Map) (string, error) {
		page, _, err := client.Call(ctx, api.Request{
			Operation: operation, Method: http.MethodGet, Path: "restapis/" + url.PathEscape(id) + "/resources", Members: query,
			Header: map[string]string{"Accept": "application/json"}, // API Gateway would answer in HAL.
		})
		for _, item := range page["item"].Items() {
			at := item.Fields()
			for _, verb := range at["resourceMethods"].Fields().Keys() {
				methods = append(methods, resource.Route{
					Key:           resource.Key{"RestApiId": id, "ResourceId": at.Text("id"), "HttpMethod": verb},
					Name:          verb + " " + at.Text("path"),
					Authorization: at["resourceMethods"].Get(verb).Fields().Text("authorizationType"),
				})
			}
		}
		return page.Text("position"), err
	})
	return methods, err
}

// definedPaths returns the member names of each path item in an API's OpenAPI document, or nil if it has none.
func (p *provider) definedPaths(ctx context.Context, params value.Map) (map[string][]string, error) {
	body := params["Body"]
	at := params["BodyS3Location"].Fields()
	switch {
	case !params["CloneFrom"].IsNil():
		return nil, errUnknownMethods
	case body.Kind() == value.Object && body.Get("paths").Kind() != value.Hash:
		paths := map[string][]string{}
		for path, item := range body.Get("paths").Fields() {
			paths[path] = item.Fields().Keys()
		}
		return paths, nil
	case body.Kind() == value.String:
		return pathsOfText([]byte(body.Reveal()))
	case at.Text("Bucket") != "" && at.Text("Key") != "":
		text, err := s3.Open(p.session).Get(ctx, at.Text("Bucket"), at.Text("Key"), at.Text("Version"))
		if err != nil {
			return nil, err
		}
		return pathsOfText(text)
	case !body.IsNil() || !params["BodyS3Location"].IsNil(): // The record has only the hash of a secret.
		return nil, errUnknownMethods
	}
	return nil, nil
}

// pathsOfText is definedPaths for a document in JSON or YAML.
func pathsOfText(text []byte) (map[string][]string, error) {
	var document struct{ Paths map[string]map[string]any }
	if err := yaml.Unmarshal(text, &document); err != nil || document.Paths == nil {
		return nil, errUnknownMethods
	}
	paths := map[string][]string{}
	for path, item := range document.Paths {
		paths[path] = slices.Collect(maps.Keys(item))
	}
	return paths, nil
}

// hasBasePath reports whether the import of a document may have put a base path before its paths.
func hasBasePath(params value.Map) bool {
	for name, mode := range params["Parameters"].Fields() {
		if strings.EqualFold(name, "basepath") {
			return mode.Reveal() != "ignore"
		}
	}
	return false
}

// definedIn returns a function that reports whether one of a document's paths defines a method. A path with a $ref may
// define any.
func definedIn(paths map[string][]string, hasBasePath bool) func(resource.Route) bool {
	defined := map[string]bool{}
	for path, members := range paths {
		for _, member := range members {
			verb := strings.ToUpper(strings.Replace(member, "x-amazon-apigateway-any-method", "any", 1))
			defined[verb+" "+strings.Trim(path, "/")] = true
		}
	}
	return func(method resource.Route) bool {
		verb, path, _ := strings.Cut(method.Name, " /")
		for !defined[verb+" "+path] && !defined["$REF "+path] {
			if !hasBasePath || path == "" {
				return false
			}
			_, path, _ = strings.Cut(path, "/")
		}
		return true
	}
}
