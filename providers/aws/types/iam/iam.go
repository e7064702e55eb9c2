// Package iam provides roles, instance profiles, inline policies, policy attachments, access keys and the members of groups.
//
// Roles are shared. Policies and tags that are not recorded as ours are reported and never removed (S26).
package iam

import (
	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

var codes = map[string]resource.Kind{
	"EntityAlreadyExists":           resource.AlreadyExists,
	"NoSuchEntity":                  resource.NotFound,
	"ConcurrentModification":        resource.Busy,
	"EntityTemporarilyUnmodifiable": resource.Busy,
	"DeleteConflict":                resource.InUse,
	"ServiceFailure":                resource.Uncertain,
}

// Service says how IAM is called.
var Service = api.Service{ID: "IAM", Host: "iam", Speaks: api.Query("2010-05-08"), Codes: codes}

func init() {
	native.Define(RoleType, Service, roleSchema, newRole)
	native.Define(ProfileType, Service, profileSchema, newProfile)
	native.Define(AttachmentType, Service, attachmentSchema, native.Table(attachment))
	native.Define(RolePolicyType, Service, rolePolicySchema, native.Table(rolePolicy))
	native.Define(PolicyType, Service, policySchema, policy.Open)
	native.Define(AccessKeyType, Service, accessKeySchema, native.Table(accessKey))
	native.Define(GroupMembersType, Service, groupMembersSchema, groupMembers.Open)
}

// list returns a read of several pages, with its items in the given member.
func list(name, items string) native.Op { return native.Op{Name: name, Items: items, Token: "Marker"} }

// removal is an operation that is done when its target is already gone.
func removal(name string) native.Op { return native.Op{Name: name, None: []string{"NoSuchEntity"}} }
