package kept

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file joins a role's old and new policies. For example, a policy moves dynamodb:PutItem from the table Old
// to the table New. The joint document allows both, so that the function works before and after it has switched.
//
// A "permission" is one action on one resource, with its statement's effect and conditions. Permissions are compared as
// text, so s3:Get* does not include s3:GetObject.

const (
	policies = "Policies"
	document = "PolicyDocument"
	attached = "ManagedPolicyArns"
)

// IAM's quotas, in characters.
const (
	maxInline  = 10240 // of all inline policies of a role
	maxManaged = 6144
)

// describePolicy describes a type with one document, whose param roles names its roles.
func describePolicy(s *resource.Schema, roles string, join func(resource.Edit) value.Map, fit func(...value.Value) bool) {
	editsHolders := func(deployed, desired value.Map) bool { return editsAny(deployed, desired, roles, "Users", "Groups") }
	s.Keeping = &resource.Keeping{For: resource.RoleUsers, Join: join}
	s.RolePolicies = &resource.RolePolicies{Param: document, Roles: roles, Fit: fit, IsJoint: isJoint, EditsLimits: editsHolders}
}

// joinDocument joins the document of a policy that only roles have.
func joinDocument(e resource.Edit) value.Map {
	isOnlyOfRoles := len(e.Template["Users"].Items())+len(e.Template["Groups"].Items()) == 0
	edit := documentEdit{written: sent(e, document), live: e.Observed.Params[document], desired: e.Template[document]}
	if !isOnlyOfRoles || !edit.mayWait() || len(edit.dropped()) == 0 {
		return nil
	}
	return value.Map{document: edit.joint()}
}

// joinManagedDocument checks the size first, because Cloud Control would store a refusal as a failed update.
func joinManagedDocument(e resource.Edit) value.Map {
	joint := joinDocument(e)
	if sizeOf(joint[document]) > maxManaged {
		return nil
	}
	return joint
}

// sent returns the values of a param that Reclaim may have sent.
func sent(e resource.Edit, param string) []value.Value {
	return []value.Value{e.Acknowledged[param], e.Pending[param]}
}

func fitInRole(documents ...value.Value) bool { return sizeOf(value.ListOf(documents...)) <= maxInline }

// sizeOf overestimates the length of a value as compact JSON. It assumes a long ARN for what it cannot see.
func sizeOf(v value.Value) int {
	const longARN, punctuation = 256, len(`"":`)
	if len(v.Fields())+len(v.Items()) == 0 {
		if v.HasUnknown() || v.HasSecret() {
			return longARN
		}
		return len(strconv.Quote(v.Reveal()))
	}
	size := 1 // for the opening bracket; each member brings a comma, or the closing one
	for name, member := range v.Fields() {
		size += len(name) + punctuation + sizeOf(member) + 1
	}
	for _, item := range v.Items() {
		size += sizeOf(item) + 1
	}
	return size
}

// editsRole is the resource.RolePolicies.EditsLimits of a role.
func editsRole(deployed, desired value.Map) bool {
	isDetached := func(arn value.Value) bool { // A managed policy may have a Deny.
		return !slices.ContainsFunc(desired[attached].Items(), arn.Equal)
	}
	return editsAny(deployed, desired, "AssumeRolePolicyDocument", "PermissionsBoundary") || slices.ContainsFunc(deployed[attached].Items(), isDetached)
}

func editsAny(deployed, desired value.Map, params ...string) bool {
	return slices.ContainsFunc(params, func(param string) bool { return textOf(deployed[param]) != textOf(desired[param]) })
}

// joinPolicies joins each of a role's policies with the live one of the same name, and keeps one that is dropped whole.
func joinPolicies(e resource.Edit) value.Map {
	if e.Template[policies].Kind() == value.Unknown {
		return nil
	}
	dropsAny := false
	joint := slices.Clone(e.Template[policies].Items())
	for _, policy := range e.Observed.Params[policies].Items() {
		isSame := func(other value.Value) bool {
			return strings.EqualFold(other.Fields().Text("PolicyName"), policy.Fields().Text("PolicyName"))
		}
		edit := documentEdit{live: policy.Get(document)}
		for _, list := range sent(e, policies) {
			for _, own := range lists.Filter(list.Items(), isSame) {
				edit.written = append(edit.written, own.Get(document))
			}
		}
		if len(edit.written) == 0 { // It is somebody else's, and stays anyway.
			continue
		}
		at := slices.IndexFunc(joint, isSame)
		if at < 0 {
			at = len(joint)
			joint = append(joint, value.OfMap(policy.Fields().Without(document)))
		}
		edit.desired = joint[at].Get(document)
		if !edit.mayWait() {
			return nil
		}
		if len(edit.dropped()) > 0 || edit.desired.IsNil() {
			joint[at] = value.OfMap(joint[at].Fields().With(document, edit.joint()))
			dropsAny = true
		}
	}
	if !dropsAny {
		return nil
	}
	return value.Map{policies: value.ListOf(joint...)}
}

// A documentEdit is the update of one policy's document.
type documentEdit struct {
	written       []value.Value // the documents that Reclaim may have sent
	live, desired value.Value
}

// mayWait reports whether the edit's revokes may wait. They may not if it changes a Deny, if it drops something that
// somebody has added by hand, or if a secret hides what it changes.
func (e documentEdit) mayWait() bool {
	all := append([]value.Value{e.live, e.desired}, e.written...)
	if slices.ContainsFunc(all, value.Value.HasSecret) || e.desired.Kind() == value.Unknown {
		return false
	}
	keepsDenials := maps.Equal(permissionsIn(denials(e.live)), permissionsIn(denials(e.desired)))
	return keepsDenials && len(beyond(statementsOf(e.live), statementsOf(append(e.written, e.desired)...))) == 0
}

// dropped returns the live statements with a permission that the edit removes.
func (e documentEdit) dropped() []value.Value {
	return beyond(statementsOf(e.live), statementsOf(e.desired))
}

// joint returns the desired document with the dropped statements, or the live document if the edit adds nothing. The
// statements come from the read, so a grant that somebody has revoked by hand does not return.
func (e documentEdit) joint() value.Value {
	statements := statementsOf(e.desired)
	if len(beyond(statements, statementsOf(e.live))) == 0 {
		return e.live
	}
	for _, statement := range e.dropped() {
		statements = append(statements, value.OfMap(statement.Fields().Without("Sid"))) // IAM refuses a repeated Sid.
	}
	return value.OfMap(e.desired.Fields().With("Statement", value.ListOf(statements...)))
}

func isJoint(joint, old, new value.Value) bool {
	permissions := permissionsIn(statementsOf(joint))
	return len(permissions) > 0 && maps.Equal(permissions, permissionsIn(statementsOf(old, new)))
}

func statementsOf(documents ...value.Value) (statements []value.Value) {
	for _, d := range documents {
		statements = append(statements, d.Get("Statement").AsList()...)
	}
	return statements
}

func denials(d value.Value) []value.Value {
	return lists.Filter(statementsOf(d), func(s value.Value) bool { return s.Fields().Text("Effect") == "Deny" })
}

// beyond returns the statements that have a permission which none of the others has.
func beyond(statements, others []value.Value) []value.Value {
	known := permissionsIn(others)
	return lists.Filter(statements, func(statement value.Value) bool {
		return slices.ContainsFunc(permissionsOf(statement), func(p permission) bool { return !known[p] })
	})
}

type permission struct {
	action, resource string // "" in a statement with NotAction or NotResource
	rest             string // the statement's other elements
}

func permissionsIn(statements []value.Value) map[permission]bool {
	all := map[permission]bool{}
	for _, statement := range statements {
		for _, p := range permissionsOf(statement) {
			all[p] = true
		}
	}
	return all
}

func permissionsOf(statement value.Value) (permissions []permission) {
	rest := textOf(value.OfMap(statement.Fields().Without("Sid", "Action", "Resource")))
	texts := func(element string) []string {
		return lists.Or(lists.Map(statement.Get(element).AsList(), textOf), []string{""})
	}
	for _, action := range texts("Action") {
		for _, arn := range texts("Resource") {
			permissions = append(permissions, permission{strings.ToLower(action), arn, rest})
		}
	}
	return permissions
}

// textOf returns the same text for values that IAM treats alike: lists in any order, and a scalar and its list of one.
func textOf(v value.Value) string {
	switch v.Kind() {
	case value.Object:
		members := lists.Map(v.Fields().Keys(), func(name string) string { return name + ":" + textOf(v.Get(name)) })
		return "{" + strings.Join(members, ";") + "}"
	case value.List:
		return strings.Join(slices.Sorted(slices.Values(lists.Map(v.Items(), textOf))), ",")
	case value.Unknown:
		return "?" + strings.Join(v.Waits(), ",")
	default:
		return v.Reveal()
	}
}
