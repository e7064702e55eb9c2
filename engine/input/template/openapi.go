package template

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/words"
)

// This file converts an HTTP API's OpenAPI Body into ordinary resources. If API Gateway imported the document, Reclaim
// could neither plan nor track its parts. For example, the operation "get" under the path /items of the API Api
// becomes:
//
//	Api/GETItemsRoute…         an AWS::ApiGatewayV2::Route with the RouteKey "GET /items"
//	Api/GETItemsIntegration…   an AWS::ApiGatewayV2::Integration, from x-amazon-apigateway-integration
//
// Each ID ends in a short hash. Start at convertOpenAPI.

const (
	apiV2     = "AWS::ApiGatewayV2::"
	extension = "x-amazon-apigateway-"
)

var httpMethods = []string{"get", "put", "post", "delete", "options", "head", "patch", extension + "any-method"}

// openAPINames has the properties that are not just their OpenAPI name with a capital.
var openAPINames = map[string]string{
	"uri": "IntegrationUri", "httpMethod": "IntegrationMethod", "credentials": "CredentialsArn",
	"authorizerCredentials": "AuthorizerCredentialsArn",
}

func (d *declared) hasOpenAPI() bool {
	return d.typ == apiV2+"Api" && !d.badProps && d.props.get("Body") != nil
}

// WholeOf returns the ID of the API whose Body declares a resource, or "" if the template itself does.
func (g *Graph) WholeOf(id string) string {
	if r := g.Resource(id); r == nil || !strings.Contains(r.declared.id, "/") {
		return ""
	}
	parent, _, _ := strings.CutLast(id, "/")
	return parent
}

// openAPI converts the Body of one API. It changes the template, which is parsed again for each Bind.
type openAPI struct {
	*binder
	api    *declared
	body   *node
	routes []*node
}

func (b *binder) convertOpenAPI() {
	for _, d := range b.Template.resources {
		switch {
		case !d.hasOpenAPI() || b.excluded[d.id] != "":
		case d.props.has(opUnread):
			d.badProps = true
			b.unread = append(b.unread, b.prefix+d.id)
		default:
			(&openAPI{binder: b, api: d}).convert()
		}
	}
}

func (o *openAPI) convert() {
	o.body = o.object(o.api.props.get("Body"))
	if o.body == nil {
		return
	}
	o.only(o.body, "cors", "importexport-version")
	o.settings()
	for _, path := range o.object(o.body.get("paths")).members() {
		item := o.object(path)
		o.only(item, "any-method")
		for _, method := range httpMethods {
			if operation := o.object(item.get(method)); operation != nil {
				o.route(path.key, method, operation)
			}
		}
	}
	// A stage's settings may name routes, and a deployment holds those that exist.
	for _, d := range o.Template.resources {
		publishes := d.typ == apiV2+"Stage" || d.typ == apiV2+"Deployment"
		if id := d.props.get("ApiId"); publishes && id != nil && id.text == o.api.id {
			d.dependsOn = slices.Concat(d.dependsOn, o.routes)
		}
	}
}

// settings moves what the document says about the API itself into its properties. Those that the template sets win.
func (o *openAPI) settings() {
	props := o.api.props
	info := o.object(o.body.get("info"))
	props.remove(func(m *node) bool { return m.key == "Body" || m.key == "FailOnWarnings" })
	props.set("ProtocolType", props.member("", "HTTP"))
	props.set("Name", info.get("title"))
	props.set("Description", info.get("description"))
	props.set("Version", info.get("version"))
	props.set("CorsConfiguration", o.properties(o.body.get(extension+"cors")))
	for _, server := range o.list(o.body.get("servers")) {
		props.set("DisableExecuteApiEndpoint", o.object(server.get(extension+"endpoint-configuration")).get("disableExecuteApiEndpoint"))
	}
	for _, tag := range o.list(o.body.get("tags")) {
		name := tag.get("name")
		v := tag.get(extension + "tag-value")
		if name != nil && name.isText() && v != nil {
			props.set("Tags", props.with(opObject))
			o.object(props.get("Tags")).set(name.text, v)
		}
	}
}

// route declares the route of one operation, with its integration and authorizer.
func (o *openAPI) route(path, method string, operation *node) {
	o.only(operation, "integration")
	key := strings.ToUpper(strings.Replace(method, extension+"any-method", "any", 1)) + " " + path
	if strings.TrimPrefix(path, "/") == "$default" {
		key = "$default"
	}
	props := operation.with(opObject, operation.member("RouteKey", key))
	props.set("OperationName", operation.get("operationId"))
	if integration := o.properties(operation.get(extension + "integration")); integration != nil {
		integration.upper("Type", "IntegrationType")
		integration.upper("ConnectionType", "ConnectionType")
		integration.remove(func(m *node) bool { return m.key == "PassthroughBehavior" }) // HTTP APIs have none
		props.set("Target", props.with(opSub, props.member("", "integrations/"), o.declare("Integration", key, integration)))
	}
	o.authorize(props, cmp.Or(o.branch(operation.get("security")), o.body.get("security")))
	o.routes = append(o.routes, o.declare("Route", key, props))
}

// authorize refuses whatever it does not understand: ignoring it would leave the route open.
func (o *openAPI) authorize(route, security *node) {
	var wanted []*node
	for _, item := range o.list(security) {
		wanted = append(wanted, item.members()...)
	}
	if len(wanted) == 0 || (len(wanted) == 1 && wanted[0].key == "NONE") { // SAM's word for an open route
		return
	}
	name := wanted[0].key
	scheme := o.object(o.object(o.object(o.body.get("components")).get("securitySchemes")).get(name))
	props := o.properties(scheme.get(extension + "authorizer"))
	switch {
	case len(wanted) == 1 && scheme.get(extension+"authtype").is("awsSigv4"):
		route.set("AuthorizationType", route.member("", "AWS_IAM"))
		return
	case len(wanted) > 1 || props == nil:
		o.fail(security, "Name one of components.securitySchemes that has an "+extension+"authorizer", words.OpenAPIPart.With("this security"))
		return
	}
	props.upper("Type", "AuthorizerType")
	props.set("Name", props.member("", name))
	if props.get("AuthorizerType").is("JWT") {
		route.set("AuthorizationType", route.member("", "JWT"))
		route.set("AuthorizationScopes", wanted[0])
	} else {
		route.set("AuthorizationType", route.member("", "CUSTOM"))
	}
	route.set("AuthorizerId", o.declare("Authorizer", name, props))
}

// declare adds a part of the API once, and returns a Ref to it.
func (o *openAPI) declare(kind, name string, props *node) *node {
	ref := func(id string) *node { return &node{op: opRef, text: id, line: props.line, col: props.col, up: props} }
	id := o.api.id + "/"
	sum := sha256.Sum256([]byte(name))
	for word := range strings.FieldsFuncSeq(name[:min(len(name), 60)], func(r rune) bool { return !isLogicalID(string(r)) }) {
		id += capital(word)
	}
	id += fmt.Sprintf("%s%x", kind, sum[:3])
	if o.Template.byID[id] == nil {
		d := *o.api
		d.id = id
		d.typ = apiV2 + kind
		d.props = props
		d.dependsOn = nil
		d.updateReplacePolicy = ""
		props.set("ApiId", ref(o.api.id))
		o.Template.resources = append(o.Template.resources, &d)
		o.Template.byID[id] = &d
		o.schemas[d.typ], _ = o.Schemas(d.typ)
	}
	return ref(id)
}

// properties renames the members of an extension as CloudFormation spells them. The type's schema then checks them.
func (o *openAPI) properties(n *node) *node {
	n = o.object(n)
	if n == nil {
		return nil
	}
	out := n.with(opObject)
	for _, m := range n.items {
		v := m
		switch {
		case m.key == "jwtConfiguration" || m.key == "tlsConfig":
			v = o.properties(m)
		case m.key == "responseParameters":
			v = o.responseParameters(m)
		case m.key == "identitySource" && m.isText():
			v = m.with(opSplit, m.member("", ","), m.member("", strings.ReplaceAll(m.text, " ", "")))
		}
		out.set(cmp.Or(openAPINames[m.key], capital(m.key)), v)
	}
	return out
}

func (o *openAPI) responseParameters(n *node) *node {
	out := n.with(opObject)
	for _, status := range o.object(n).members() {
		list := n.with(opList)
		wrapper := n.with(opObject)
		for _, m := range o.object(status).members() {
			item := m.with(opObject, m.member("Destination", m.key))
			item.set("Source", m)
			list.items = append(list.items, item)
		}
		wrapper.set("ResponseParameters", list)
		out.set(status.key, wrapper)
	}
	return out
}

// only refuses all extensions of API Gateway in n but the named ones.
func (o *openAPI) only(n *node, known ...string) {
	for _, m := range n.members() {
		if name, ok := strings.CutPrefix(m.key, extension); ok && !slices.Contains(known, name) {
			o.fail(m.atKey(), "Remove it", words.OpenAPIPart.With(quote(m.key)))
		}
	}
}

// branch follows Fn::If, and returns nil for AWS::NoValue. Offline, an unknown condition counts as true.
func (b *binder) branch(n *node) *node {
	switch {
	case n == nil, n.op == opRef && n.text == noValue:
		return nil
	case n.op != opIf:
		return n
	case isFalse(b.conds[n.text]):
		return b.branch(n.items[1])
	}
	return b.branch(n.items[0])
}

// object returns the map that n stands for, following one $ref within the document.
func (o *openAPI) object(n *node) *node {
	n = o.branch(n)
	if n.get("$ref") != nil {
		ref := n.get("$ref")
		n = o.body
		for name := range strings.SplitSeq(strings.TrimPrefix(ref.text, "#/"), "/") {
			n = o.branch(n.get(name))
		}
		if n == nil || n.get("$ref") != nil {
			o.fail(ref, "Write it out", words.OpenAPIPart.With(quote(ref.text)))
		}
	}
	if n != nil && n.op != opObject {
		o.fail(n, "Write it out", words.WantsMap.With("this part of Body", n.what()))
		return nil
	}
	return n
}

// list returns the maps in a list.
func (o *openAPI) list(n *node) (items []*node) {
	for _, item := range o.branch(n).oneOrMore() {
		items = append(items, o.object(item))
	}
	return items
}

// with makes a node at n's position.
func (n *node) with(o op, items ...*node) *node {
	return &node{op: o, items: items, key: n.key, line: n.line, col: n.col, up: n.up}
}

// set adds a member, unless n has it already or either node is nil.
func (n *node) set(key string, v *node) {
	if n != nil && v != nil && n.get(key) == nil {
		member := *v
		member.key = key
		n.items = append(n.items, &member)
	}
}

// upper renames a member and puts its text in upper case.
func (n *node) upper(from, to string) {
	if m := n.get(from); m != nil {
		m.key = to
		if m.isText() {
			m.text = strings.ToUpper(m.text)
		}
	}
}

func capital(s string) string { return strings.ToUpper(s[:min(1, len(s))]) + s[min(1, len(s)):] }
