package iam

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file joins a role's old and new inline policies. For example, a policy moves dynamodb:PutItem from the table Old
// to the table New. The joint document allows both, so that the function works before and after it has switched.
//
// A "permission" is one action on one resource, with its statement's effect and conditions. Permissions are compared as
// text, so s3:Get* does not include s3:GetObject.

const quotaExceeded = "LimitExceeded"

// policiesOfRole is the resource.InlinePolicies of a role, whose Policies are a list of named documents.
var policiesOfRole = &resource.InlinePolicies{
	Param:    "Policies",
	TooLarge: quotaExceeded,
	Join:     joinPolicies,
	IsJoint:  isJoint,
	EditsLimits: func(deployed, desired value.Map) bool {
		isDetached := func(arn value.Value) bool { // A managed policy may have a Deny.
			return !slices.ContainsFunc(desired["ManagedPolicyArns"].Items(), arn.Equal)
		}
		return editsAny(deployed, desired, trust, "PermissionsBoundary") || slices.ContainsFunc(deployed["ManagedPolicyArns"].Items(), isDetached)
	},
}

// separatePolicy is the resource.InlinePolicies of a type with one document, whose param roles names its roles.
func separatePolicy(roles string) *resource.InlinePolicies {
	const param = "PolicyDocument"
	return &resource.InlinePolicies{
		Param:    param,
		Roles:    roles,
		TooLarge: quotaExceeded,
		IsJoint:  isJoint,
		Join: func(written []value.Value, live, desired value.Map) (value.Value, bool) {
			isOnlyOfRoles := len(desired["Users"].Items())+len(desired["Groups"].Items()) == 0
			edit := documentEdit{written: written, live: live[param], desired: desired[param]}
			return edit.joint(), isOnlyOfRoles && edit.mayWait() && len(edit.dropped()) > 0
		},
		EditsLimits: func(deployed, desired value.Map) bool { return editsAny(deployed, desired, roles, "Users", "Groups") },
	}
}

func editsAny(deployed, desired value.Map, params ...string) bool {
	return slices.ContainsFunc(params, func(param string) bool { return textOf(deployed[param]) != textOf(desired[param]) })
}

// joinPolicies joins each of a role's policies with the live one of the same name, and keeps one that is dropped whole.
func joinPolicies(written []value.Value, live, desired value.Map) (_ value.Value, dropsAny bool) {
	if desired["Policies"].Kind() == value.Unknown {
		return value.Value{}, false
	}
	joint := slices.Clone(desired["Policies"].Items())
	for _, policy := range live["Policies"].Items() {
		isSame := func(other value.Value) bool {
			return strings.EqualFold(other.Fields().Text("PolicyName"), policy.Fields().Text("PolicyName"))
		}
		edit := documentEdit{live: policy.Get("PolicyDocument")}
		for _, list := range written {
			for _, own := range lists.Filter(list.Items(), isSame) {
				edit.written = append(edit.written, own.Get("PolicyDocument"))
			}
		}
		if len(edit.written) == 0 { // It is somebody else's, and stays anyway.
			continue
		}
		at := slices.IndexFunc(joint, isSame)
		if at < 0 {
			at = len(joint)
			joint = append(joint, value.OfMap(policy.Fields().Without("PolicyDocument")))
		}
		edit.desired = joint[at].Get("PolicyDocument")
		if !edit.mayWait() {
			return value.Value{}, false
		}
		if len(edit.dropped()) > 0 || edit.desired.IsNil() {
			joint[at] = value.OfMap(joint[at].Fields().With("PolicyDocument", edit.joint()))
			dropsAny = true
		}
	}
	return value.ListOf(joint...), dropsAny
}

// A documentEdit is the update of one policy's document.
type documentEdit struct {
	written       []value.Value // the documents that Reclaim may have sent
	live, desired value.Value
}

// mayWait reports whether the edit's revokes may wait. They may not if it changes a Deny, if somebody has added to the
// document by hand, or if a secret hides what it changes.
func (e documentEdit) mayWait() bool {
	all := append([]value.Value{e.live, e.desired}, e.written...)
	if slices.ContainsFunc(all, value.Value.HasSecret) || e.desired.Kind() == value.Unknown {
		return false
	}
	keepsDenials := maps.Equal(permissionsIn(denials(e.live)), permissionsIn(denials(e.desired)))
	return keepsDenials && len(beyond(statementsOf(e.live), statementsOf(e.written...))) == 0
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

func isJoint(document, old, new value.Value) bool {
	permissions := permissionsIn(statementsOf(document))
	return len(permissions) > 0 && maps.Equal(permissions, permissionsIn(statementsOf(old, new)))
}

func statementsOf(documents ...value.Value) (statements []value.Value) {
	for _, document := range documents {
		statements = append(statements, document.Get("Statement").AsList()...)
	}
	return statements
}

func denials(document value.Value) []value.Value {
	return lists.Filter(statementsOf(document), func(s value.Value) bool { return s.Fields().Text("Effect") == "Deny" })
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
