package iam

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// ProfileType is the CloudFormation name of the type.
const ProfileType = "AWS::IAM::InstanceProfile"

const (
	profileName    = "InstanceProfileName"
	profileNameMax = 128
)

// profileSchema has no Tags property, like CloudFormation's type. IAM takes tags all the same, so a profile carries our ownership tags.
func profileSchema() *resource.Schema {
	return &resource.Schema{
		Doc:      "An instance profile: it passes a role to EC2 instances. EC2 can use a new profile after a few seconds, so dependents wait.",
		Identity: resource.Named,
		Space:    resource.PerAccount,
		Key:      []string{profileName},
		Params: prop.All(
			entityName(profileName, "Name of the profile, unique in the account regardless of case and path.", profileNameMax).Key(),
			prop.Text("Path", "Path before the name in the ARN.").Immutable().Default("/").Between(1, 512).Pattern(`/|/[!-~]+/`),
			prop.Text("Roles", "Name of the role. A profile has at most one.").Set().Equal(resource.FoldCase).Required().Max(1),
		),
		Detaches: []string{"Roles"},
		Outputs: []resource.Output{
			{Name: "Arn", Doc: "ARN of the profile."},
			{Name: profileName, Doc: "Name of the profile."},
			{Name: "Path", Doc: "Path of the profile."},
		},
		Name: &resource.NameRule{Param: profileName, Max: profileNameMax},
		Tags: resource.TagList,
	}
}

var (
	getProfile = native.Op{Name: "GetInstanceProfile", In: "InstanceProfile", Pick: spelledAsAsked}
	addRole    = native.Op{Name: "AddRoleToInstanceProfile"}
	removeRole = removal("RemoveRoleFromInstanceProfile")
)

func newProfile(c *api.Client, s *resource.Schema) resource.Provider {
	all := list("ListInstanceProfiles", "InstanceProfiles")
	all.Then = onlyProfileNames
	p := native.New(c, s, native.Type{
		Create:     native.Op{Name: "CreateInstanceProfile", In: "InstanceProfile"},
		Read:       getProfile,
		List:       all,
		ListsNames: true,
		Delete:     native.Op{Name: "DeleteInstanceProfile"},
		Writes: []native.Write{{
			Op:          addRole,
			Others:      []native.Op{removeRole},
			Params:      []string{"Roles"},
			AfterCreate: true,
			Steps:       roleSteps,
		}},
		Tags:     native.Tags{List: true, Fold: true, Add: native.Op{Name: "TagInstanceProfile"}},
		UniqueID: "InstanceProfileId",
		Created:  "CreateDate",
		Required: []string{"InstanceProfileId"},
		FromAPI: func(m value.Map) value.Map {
			return m.With("Roles", native.MapItems(m["Roles"], func(role value.Value) value.Value {
				return role.Get("RoleName")
			}))
		},
	})
	p.Refused = func(ctx context.Context, err error, _ int, params value.Map) error {
		if hasRoleAlready(ctx, p, err, params) {
			return nil
		}
		return err
	}
	return profile{p}
}

type profile struct{ *native.Provider }

// Request implements resource.Requester. IAM answers at once, so a request is one that an earlier release sent to Cloud Control.
func (p profile) Request(ctx context.Context, name string) (resource.Request, error) {
	schema, _ := cloudcontrol.Described(ProfileType)
	return cloudcontrol.Provider(p.Client.Session, schema).(resource.Requester).Request(ctx, name)
}

// spelledAsAsked keeps the key's spelling of the name, since IAM finds a profile regardless of case.
func spelledAsAsked(found, address value.Map) value.Map {
	if strings.EqualFold(found.Text(profileName), address.Text(profileName)) {
		return found.With(profileName, address[profileName])
	}
	return native.Join(found, nil)
}

// onlyProfileNames makes a search read each profile, because IAM's list leaves out their tags.
func onlyProfileNames(_ context.Context, page value.Map) (value.Map, error) {
	const items = "InstanceProfiles"
	if !wire.Set(page[items]) {
		return page, nil
	}
	return page.With(items, native.MapItems(page[items], func(item value.Value) value.Value {
		return item.Get(profileName)
	})), nil
}

// roleSteps takes the old role out first, because a profile has room for one.
func roleSteps(c resource.Change, _ []string) (steps []native.Step) {
	wanted := c.Desired["Roles"].Items()
	present := c.Observed.Params["Roles"].Items()
	for _, role := range present {
		if !hasRole(wanted, role) {
			steps = append(steps, roleStep(removeRole, role))
		}
	}
	for _, role := range wanted {
		if !hasRole(present, role) {
			steps = append(steps, roleStep(addRole, role))
		}
	}
	return steps
}

func roleStep(op native.Op, role value.Value) native.Step {
	return native.Step{Op: op, Detail: "role " + wire.Shown(role), Members: value.Map{"RoleName": role}}
}

func hasRole(roles []value.Value, role value.Value) bool {
	return slices.ContainsFunc(roles, func(other value.Value) bool {
		return strings.EqualFold(other.Reveal(), role.Reveal())
	})
}

// hasRoleAlready reports whether IAM called a profile full because an earlier try, whose answer was lost, had added this very role.
func hasRoleAlready(ctx context.Context, p *native.Provider, err error, params value.Map) bool {
	if e := session.Typed(err); e.Op != addRole.Name || e.Code != "LimitExceeded" {
		return false
	}
	o, err := p.Read(ctx, resource.Key{profileName: params.Text(profileName)})
	return err == nil && hasRole(o.Params["Roles"].Items(), params["RoleName"])
}
