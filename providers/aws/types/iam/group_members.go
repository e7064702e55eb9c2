package iam

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
)

// GroupMembersType is the CloudFormation name of the type.
const GroupMembersType = "AWS::IAM::UserToGroupAddition"

const groupNameMax = 128

func groupMembersSchema() *resource.Schema {
	s := &resource.Schema{
		Doc:      "Puts users into a group. The members that others add are kept.",
		Identity: resource.Upsert,
		Space:    resource.PerAccount,
		Key:      []string{"GroupName", "Users"},
		FoldKey:  true,
		Ref:      "GroupName",
		Params: prop.All(
			entityName("GroupName", "Name of the group.", groupNameMax).Key().Required(),
			entityName("Users", "Names of users.", roleNameMax).Set().Equal(resource.FoldCase).Required(),
		),
		Aliases: []resource.Alias{native.IDIsRef},
	}
	s.Param("Users").Mode = resource.MemberParam
	s.Param("Users").Min = new(int64(1))
	return s
}

var groupMembers = native.Membership{
	List: list("GetGroup", "Users"),
	Listed: func(page value.Map) (names []string) {
		for _, user := range api.Items(page["Users"]) {
			names = append(names, user.Fields().Text("UserName"))
		}
		return names
	},
	Add:    memberRequest("AddUserToGroup"),
	Remove: memberRequest("RemoveUserFromGroup"),
}

func memberRequest(operation string) func(group, user string) api.Request {
	return func(group, user string) api.Request {
		return api.Request{
			Operation: operation,
			Members:   value.Map{"GroupName": value.Of(group), "UserName": value.Of(user)},
		}
	}
}
