package apigatewayv2

import (
	"context"
	"net/http"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// IntegrationType is the CloudFormation name of the type.
const IntegrationType = "AWS::ApiGatewayV2::Integration"

// Service defaults.
const (
	defaultPassthrough = "WHEN_NO_MATCH"
	httpTimeout        = 30000 // milliseconds
	webSocketTimeout   = 29000
	protocolTimeout    = "default" // stands for one of the two until the update is sent
)

func integrationSchema() *resource.Schema {
	return inAPI(&resource.Schema{
		Doc: "The backend of a route: a function, an HTTP endpoint or an AWS service. It has no name or tags, so a second " +
			"create makes a second one.",
		Identity: resource.Assigned,
		Key:      []string{"ApiId", "IntegrationId"},
		Params:   integrationParams(),
		Outputs:  []resource.Output{{Name: "IntegrationId", Doc: "ID of the integration."}},
		Replaces: changesSubtypeUse,
	})
}

// changesSubtypeUse replaces an integration that begins or ceases to call a service action. No update can unset a
// subtype, or the URI that a subtype makes obsolete.
func changesSubtypeUse(have, want value.Map) []value.Path {
	const subtype = "IntegrationSubtype"
	if want[subtype].HasUnknown() || wire.Empty(have[subtype]) == wire.Empty(want[subtype]) {
		return nil
	}
	return []value.Path{subtype}
}

func integrationParams() []resource.Field {
	// Timeout, method, payload format and pass-through have no Default: theirs depend on the protocol or kind of integration.
	return prop.All(
		apiID(),
		prop.Text("IntegrationType", "Kind of integration. HTTP APIs take AWS_PROXY and HTTP_PROXY.").
			Required().OneOf("AWS", "AWS_PROXY", "HTTP", "HTTP_PROXY", "MOCK"),
		prop.Text("IntegrationSubtype", "AWS service action to call (AWS_PROXY in an HTTP API).").Stays().Between(1, 128),
		prop.Text("IntegrationUri", "Function, URL or load balancer listener to call.").Stays().OrEmpty().Max(2048),
		prop.Text("IntegrationMethod", "HTTP method of the call.").Stays().Between(1, 64),
		prop.Text("Description", "Description of the integration.").Default("").Max(1024),
		prop.Text("ConnectionType", "How the endpoint is reached.").Default("INTERNET").OneOf("INTERNET", "VPC_LINK"),
		prop.Text("ConnectionId", "ID of the VPC link (HTTP).").Between(1, 1024),
		prop.Text("CredentialsArn", "Role used for the call. Without it, the target's policy decides.").Default(""),
		prop.Text("PayloadFormatVersion", "Format of the payload. HTTP APIs require it.").Stays().OneOf("1.0", "2.0"),
		prop.Int("TimeoutInMillis", "Timeout. Default and maximum are 30000 for HTTP, 29000 for WEBSOCKET.").Between(50, httpTimeout),
		prop.Object("TlsConfig", "Calls a private endpoint over HTTPS (HTTP).",
			prop.Text("ServerNameToVerify", "Name that the endpoint's certificate must have.")).OrEmpty(),
		prop.Text("RequestParameters", "Changes to the request, or the parameters of a service action.").Max(2048).Map().OrEmpty(),
		prop.Object("ResponseParameters", "Changes to the response, by status code (HTTP).",
			prop.Object("ResponseParameters", "The changes.",
				prop.Text("Destination", "What to change, such as append:header.x or overwrite:statuscode.").Required(),
				prop.Text("Source", "The new value.").Required()).ListBy("Destination")).Map().OrEmpty(),
		prop.Text("RequestTemplates", "Body templates, by content type (WEBSOCKET).").Max(32768).Map().OrEmpty(),
		prop.Text("TemplateSelectionExpression", "Selects the request template (WEBSOCKET).").Default(""),
		prop.Text("PassthroughBehavior", "Handles content without a template (WEBSOCKET). Removing it sets WHEN_NO_MATCH.").
			OneOf(defaultPassthrough, "NEVER", "WHEN_NO_TEMPLATES"),
		prop.Text("ContentHandlingStrategy", "Converts the response (WEBSOCKET).").Stays().OneOf("CONVERT_TO_BINARY", "CONVERT_TO_TEXT"),
	)
}

func integrationType(c *api.Client) native.Type {
	t := operations("Integration", "/v2/apis/{ApiId}/integrations", "IntegrationId")
	t.UniqueID = "IntegrationId"
	t.ToAPI = eachResponse(changesAsMap)
	t.FromAPI = eachResponse(changesAsList)
	t.Reset = map[string]func(value.Map) value.Value{
		"ConnectionId":        func(value.Map) value.Value { return value.Of("") },
		"PassthroughBehavior": func(value.Map) value.Value { return value.Of(defaultPassthrough) },
		"TimeoutInMillis":     func(value.Map) value.Value { return value.Of(protocolTimeout) },
	}
	t.Writes[0].Fill = func(ctx context.Context, m value.Map) (value.Map, error) { return fillTimeout(ctx, c, m) }
	t.Writes[0].Steps = updateIntegration
	usedBy(c, &t, func(route value.Map, key resource.Key) bool {
		return route.Text("Target") == "integrations/"+key["IntegrationId"]
	})
	return t
}

// updateIntegration returns the one call of an edit. API Gateway validates the request without looking at the stored
// integration, so every edit of a service integration repeats its subtype and its parameters.
func updateIntegration(c resource.Change, changed []string) []native.Step {
	members := value.Map{}
	for _, name := range changed {
		if wire.Set(c.Desired[name]) {
			members[name] = c.Desired[name]
		}
	}
	if len(members) == 0 {
		return nil
	}
	detail := strings.Join(members.Keys(), ", ")
	becomesFunction := members.Text("IntegrationType") == "AWS_PROXY" && !wire.Set(c.Desired["IntegrationSubtype"])
	if becomesFunction && !wire.Set(c.Desired["IntegrationMethod"]) { // The old kind's method would stay, and Lambda needs POST.
		members["IntegrationMethod"] = value.Of(http.MethodPost)
	}
	current := native.Join(c.Observed.Params, c.Desired)
	if current.Text("IntegrationSubtype") != "" {
		members = members.With("IntegrationSubtype", current["IntegrationSubtype"])
		members = members.With("RequestParameters", current["RequestParameters"])
	}
	return []native.Step{{Detail: detail, Members: members}}
}

// fillTimeout reads the API's protocol, because the default depends on it and an update cannot ask for "the default".
func fillTimeout(ctx context.Context, c *api.Client, m value.Map) (value.Map, error) {
	if m.Text("TimeoutInMillis") != protocolTimeout {
		return m, nil
	}
	o, err := sibling(c, APIType).Read(ctx, resource.Key{"ApiId": m.Text("ApiId")})
	if err != nil {
		return nil, err
	}
	switch o.Params.Text("ProtocolType") {
	case "HTTP":
		return m.With("TimeoutInMillis", value.Of(httpTimeout)), nil
	case "WEBSOCKET":
		return m.With("TimeoutInMillis", value.Of(webSocketTimeout)), nil
	}
	return nil, session.Invalid("GetApi", "the response does not name the API's protocol")
}

// eachResponse converts the changes for each status code.
func eachResponse(convert func(value.Map) value.Map) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		for status := range m["ResponseParameters"].Fields() {
			m = native.Edit(m, "ResponseParameters."+status, convert)
		}
		return m
	}
}

// changesAsMap turns CloudFormation's list into {destination: source}.
func changesAsMap(m value.Map) (changes value.Map) {
	for _, e := range m["responseParameters"].Items() {
		changes = changes.With(e.Get("destination").Reveal(), e.Get("source"))
	}
	return changes
}

// changesAsList is the reverse of changesAsMap.
func changesAsList(changes value.Map) value.Map {
	var list []value.Value
	for _, destination := range changes.Keys() {
		list = append(list, value.OfMap(value.Map{"destination": value.Of(destination), "source": changes[destination]}))
	}
	return value.Map{"responseParameters": value.ListOf(list...)}
}
