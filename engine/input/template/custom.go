package template

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file adds the dependencies that a custom resource needs, but does not declare (S48). For example, its
// ServiceToken names a function, and a separate AWS::IAM::Policy gives that function's role its permissions. Nothing
// refers to the policy, so a destroy could delete it first, and the handler's Delete would be denied. The custom
// resource must therefore depend on the function, its role and the policy. Start at keepHandlers.

// cdkHandlers are the logical IDs, without their hash, of the CDK functions whose work Reclaim does itself.
var cdkHandlers = map[string]string{
	"Custom::S3AutoDeleteObjects":  "CustomS3AutoDeleteObjectsCustomResourceProviderHandler",
	"Custom::VpcRestrictDefaultSG": "CustomVpcRestrictDefaultSGCustomResourceProviderHandler",
	"Custom::LogRetention":         "LogRetentionaae0aa3c5b4d4f87b02d85b201efdd8a",
}

// IsCDKHandler reports whether a logical ID is that of a CDK function whose work Reclaim does itself.
func IsCDKHandler(id string) bool {
	for _, prefix := range cdkHandlers {
		if strings.HasPrefix(id, prefix) {
			return true
		}
	}
	return false
}

// nativeToken reports whether a property is a ServiceToken that names the CDK's own function. People reuse the type names.
func nativeToken(r *Resource, n *node) bool {
	prefix := cdkHandlers[r.Type]
	return prefix != "" && n.key == resource.ServiceToken && n.op == opGetAtt && strings.HasPrefix(n.text, prefix)
}

// attachedTo lists the types that a handler needs although it does not refer to them, each with the type that it is attached to.
var attachedTo = map[string]string{
	"AWS::IAM::Policy":                      "AWS::IAM::Role",
	"AWS::IAM::RolePolicy":                  "AWS::IAM::Role",
	"AWS::IAM::ManagedPolicy":               "AWS::IAM::Role",
	"Reclaim::IAM::RolePolicyAttachment":    "AWS::IAM::Role",
	"AWS::Logs::LogGroup":                   "AWS::Lambda::Function",
	"AWS::Lambda::Permission":               "AWS::SNS::Topic",
	"AWS::SNS::Subscription":                "AWS::SNS::Topic",
	"AWS::SNS::TopicPolicy":                 "AWS::SNS::Topic",
	"AWS::EC2::SubnetRouteTableAssociation": "AWS::EC2::Subnet",
	"AWS::EC2::Route":                       "AWS::EC2::RouteTable",
	"AWS::EC2::VPCEndpoint":                 "AWS::EC2::VPC",
	"AWS::EC2::VPCGatewayAttachment":        "AWS::EC2::VPC",
	"AWS::EC2::SecurityGroupEgress":         "AWS::EC2::SecurityGroup",
}

// keepHandlers makes each custom resource depend on all that its handler needs. needs maps each resource to its
// dependencies, each with the template node that causes it.
func (b *binder) keepHandlers(g *Graph, ids []string, needs map[string]map[string]*node) {
	for _, id := range ids {
		r := g.byID[id]
		token := b.serviceToken(r)
		if token == nil || nativeToken(r, token) {
			continue
		}
		// handler collects the function and all that it needs. add reports whether it has added a dependency.
		handler := map[string]bool{}
		add := func(other string) bool {
			if handler[other] || reach(needs, other, map[string]bool{})[id] { // that would be a cycle
				return false
			}
			needs[id][other] = token
			return reach(needs, other, handler)[other]
		}
		for _, other := range b.handlersOf(g, ids, token) {
			add(other)
		}
		// An attached resource may bring further dependencies, which have attachments of their own.
		for grew := true; grew; {
			grew = slices.ContainsFunc(ids, func(other string) bool { return g.attached(other, handler) && add(other) })
		}
		for _, group := range b.logGroupsOf(g, ids, handler) {
			add(group)
		}
		r.DependsOn = slices.Sorted(maps.Keys(needs[id]))
	}
}

// logGroupsOf returns the log groups that only a name connects with the functions in handler, such as /aws/lambda/seed
// with the function seed. If such a group were deleted first, the handler's last run would create it again.
func (b *binder) logGroupsOf(g *Graph, ids []string, handler map[string]bool) []string {
	e := &evaluation{bound: b.bound, problems: new(Problems), needs: map[string]*node{}}
	propertyOf := func(id, typ, name string) value.Value {
		r := g.byID[id]
		if r.Type != typ || r.declared.badProps || r.declared.props.get(name) == nil {
			return value.Value{}
		}
		return e.eval(r.declared.props.get(name)).value()
	}
	const function = "AWS::Lambda::Function"
	written := map[string]bool{}
	for _, id := range lists.Filter(ids, func(id string) bool { return handler[id] }) {
		if group, ok := propertyOf(id, function, "LoggingConfig").Get("LogGroup").Str(); ok {
			written[group] = true
		} else if name, ok := propertyOf(id, function, "FunctionName").Str(); ok {
			written["/aws/lambda/"+name] = true
		}
	}
	return lists.Filter(ids, func(id string) bool {
		name, ok := propertyOf(id, "AWS::Logs::LogGroup", "LogGroupName").Str()
		return ok && written[name]
	})
}

// serviceToken returns the property that names a resource's handler, or nil. A nested stack may get one in any parameter.
func (b *binder) serviceToken(r *Resource) *node {
	custom := func(r *Resource) bool { return resource.IsCustom(r.Type) }
	if child := b.children[r.ID]; child != nil && slices.ContainsFunc(child.Resources, custom) {
		return r.declared.props.get("Parameters")
	}
	if !custom(r) || r.declared.badProps {
		return nil
	}
	return r.declared.props.get(resource.ServiceToken)
}

// handlersOf returns what a ServiceToken refers to, and the function whose name it spells out.
func (b *binder) handlersOf(g *Graph, ids []string, token *node) []string {
	e := &evaluation{bound: b.bound, problems: new(Problems), needs: map[string]*node{}}
	arn, _ := e.eval(token).v.Str()
	out := slices.Sorted(maps.Keys(e.needs))
	for _, id := range ids {
		if r := g.byID[id]; arn != "" && r.Type == "AWS::Lambda::Function" && !r.declared.badProps {
			if strings.Contains(arn+":", ":function:"+e.properties(r).Text("FunctionName")+":") {
				out = append(out, id)
			}
		}
	}
	return out
}

// attached reports whether the resource id is attached to one of the resources in to, as a policy is to a role.
func (g *Graph) attached(id string, to map[string]bool) bool {
	r := g.byID[id]
	return slices.ContainsFunc(r.DependsOn, func(d string) bool { return to[d] && g.byID[d] != nil && g.byID[d].Type == attachedTo[r.Type] })
}

// reach adds id and all that it needs to seen.
func reach(needs map[string]map[string]*node, id string, seen map[string]bool) map[string]bool {
	if !seen[id] {
		seen[id] = true
		for next := range needs[id] {
			reach(needs, next, seen)
		}
	}
	return seen
}

// markHandles marks each WaitConditionHandle as a resource to create, if the template has a wait condition that may use
// it. In other templates, a handle is only a placeholder, and is left out of the graph.
func (t *Template) markHandles() {
	if !slices.ContainsFunc(t.resources, func(d *declared) bool { return d.typ == resource.WaitCondition }) {
		return
	}
	for _, d := range t.resources {
		d.signalled = d.typ == resource.WaitHandle
	}
}
