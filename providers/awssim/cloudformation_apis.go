package awssim

import (
	"cmp"
	"fmt"
	"strings"

	"reclaim/providers/awssim/models"
)

// A stack makes an HTTP API through API Gateway's own operations. It lists nothing of what it makes of an OpenAPI Body.

const (
	apiV2       = "AWS::ApiGatewayV2::"
	httpAPIType = apiV2 + "Api"
	ofGateway   = "x-amazon-apigateway-"
)

var apiChildTypes = []string{apiV2 + "Authorizer", apiV2 + "Integration", apiV2 + "Route", apiV2 + "Stage"}

// createInGateway returns the ID that API Gateway gives the new object, or the name of a stage.
func (r *stackRun) createInGateway(noun string, params map[string]any) string {
	answer, err := r.s.answerTo(Action{Service: "apigateway", Op: "Create" + noun, Params: inCamelCase(params)}, r.c)
	if err != nil {
		r.fail("%w", err)
		return ""
	}
	made, _ := decodeObject(mustJSON(answer)) // every answer is an object
	return cmp.Or(models.Text(made, "stageName"), models.Text(made, strings.ToLower(noun)+"Id"))
}

// inCamelCase spells the members of the nested settings as the service does. An action does that for the top ones.
func inCamelCase(params map[string]any) map[string]any {
	out := merged(params, nil)
	for _, name := range []string{"AccessLogSettings", "CorsConfiguration", "DefaultRouteSettings", "JwtConfiguration", "TlsConfig"} {
		if params[name] == nil {
			continue
		}
		setting := map[string]any{}
		for member, v := range asObject(params[name]) {
			setting[services["apigateway"].member(member)] = v
		}
		out[name] = setting
	}
	return out
}

func (r *stackRun) createAPI(id string, p map[string]any) (string, map[string]any) {
	body := asObject(p["Body"])
	params := merged(apiSettingsOf(body), omit(p, "Body", "FailOnWarnings"))
	tags := merged(asObject(params["Tags"]), nil)
	for key, text := range r.ownerTags(id) {
		tags[key] = text
	}
	params["Tags"] = tags
	api := r.createInGateway("Api", params)
	if api == "" {
		return id, nil
	}
	document := &openAPI{stackRun: r, api: api, body: body, authorizers: map[string]string{}, integrations: map[string]string{}}
	for _, path := range sortedKeys(asObject(body["paths"])) {
		operations := omit(asObject(asObject(body["paths"])[path]), "parameters")
		for _, method := range sortedKeys(operations) {
			document.createRoute(path, method, asObject(operations[method]))
		}
	}
	return api, r.s.findOfAPI(r.c, httpAPIType, api).attributes
}

func (r *stackRun) createAPIChild(id, typ string, p map[string]any) (string, map[string]any) {
	noun := strings.TrimPrefix(typ, apiV2)
	own := r.createInGateway(noun, p)
	identifier := models.Text(p, "ApiId") + "|" + own
	if noun == "Authorizer" {
		identifier = own + "|" + models.Text(p, "ApiId")
	}
	r.setIdentifier(id, identifier)
	return own, map[string]any{noun + "Id": own}
}

// apiSettingsOf returns what a document, which may be nil, says of the API itself.
func apiSettingsOf(body map[string]any) map[string]any {
	if body == nil {
		return nil
	}
	tags := map[string]any{}
	for _, tag := range mapped(several(body, "tags"), asObject) {
		if text := tag[ofGateway+"tag-value"]; text != nil {
			tags[models.Text(tag, "name")] = text
		}
	}
	info := asObject(body["info"])
	return withoutNil(map[string]any{"ProtocolType": "HTTP", "Name": info["title"], "Description": info["description"],
		"Version": info["version"], "CorsConfiguration": body[ofGateway+"cors"], "Tags": tags})
}

func withoutNil(params map[string]any) map[string]any {
	return omit(params, filter(sortedKeys(params), func(name string) bool { return params[name] == nil })...)
}

// openAPI is the import of one document.
type openAPI struct {
	*stackRun
	api  string
	body map[string]any
	// These have the IDs of the components that are made already, by their names.
	authorizers, integrations map[string]string
}

func (o *openAPI) createPart(noun string, params map[string]any) string {
	params["ApiId"] = o.api
	return o.createInGateway(noun, withoutNil(params))
}

func (o *openAPI) createRoute(path, method string, operation map[string]any) {
	key := strings.ToUpper(strings.Replace(method, ofGateway+"any-method", "any", 1)) + " " + path
	if strings.TrimPrefix(path, "/") == "$default" {
		key = "$default"
	}
	route := map[string]any{"RouteKey": key, "OperationName": operation["operationId"]}
	if integration := asObject(operation[ofGateway+"integration"]); integration != nil {
		route["Target"] = "integrations/" + o.integration(integration)
	}
	security := o.body
	if operation["security"] != nil {
		security = operation
	}
	for _, requirement := range mapped(several(security, "security"), asObject) {
		for name, scopes := range omit(requirement, "NONE") {
			o.authorize(route, name, scopes)
		}
	}
	o.createPart("Route", route)
}

// integration makes one for each operation that writes it out, even for equal ones. Operations that name a component share it.
func (o *openAPI) integration(declared map[string]any) string {
	if reference := models.Text(declared, "$ref"); reference != "" {
		name := reference[strings.LastIndex(reference, "/")+1:]
		if o.integrations[name] == "" {
			o.integrations[name] = o.integration(omit(o.component(ofGateway+"integrations", name), "$ref"))
		}
		return o.integrations[name]
	}
	return o.createPart("Integration", map[string]any{
		"IntegrationType":      strings.ToUpper(models.Text(declared, "type")),
		"IntegrationUri":       declared["uri"],
		"IntegrationMethod":    declared["httpMethod"],
		"PayloadFormatVersion": fmt.Sprint(declared["payloadFormatVersion"]),
		"TimeoutInMillis":      declared["timeoutInMillis"],
	})
}

func (o *openAPI) component(kind, name string) map[string]any {
	return asObject(asObject(asObject(o.body["components"])[kind])[name])
}

func (o *openAPI) authorize(route map[string]any, name string, scopes any) {
	declared := asObject(o.component("securitySchemes", name)[ofGateway+"authorizer"])
	if declared == nil {
		route["AuthorizationType"] = "AWS_IAM"
		return
	}
	kind := strings.ToUpper(models.Text(declared, "type"))
	if o.authorizers[name] == "" {
		sources := strings.FieldsFunc(strings.Join(texts(several(declared, "identitySource")), ","), func(r rune) bool { return r == ',' || r == ' ' })
		params := merged(omit(declared, "type", "identitySource"), map[string]any{"Name": name, "AuthorizerType": kind, "IdentitySource": anyList(sources)})
		o.authorizers[name] = o.createPart("Authorizer", params)
	}
	route["AuthorizerId"] = o.authorizers[name]
	route["AuthorizationType"] = "CUSTOM"
	if kind == "JWT" {
		route["AuthorizationType"] = kind
		route["AuthorizationScopes"] = scopes
	}
}
