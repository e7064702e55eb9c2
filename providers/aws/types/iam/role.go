package iam

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var (
	listAttached = list("ListAttachedRolePolicies", "AttachedPolicies")
	listInline   = list("ListRolePolicies", "PolicyNames")
	listProfiles = list("ListInstanceProfilesForRole", "InstanceProfiles")

	roleSettings = []string{"Description", "MaxSessionDuration", signInDuration}
)

const (
	trust          = "AssumeRolePolicyDocument"
	signInDuration = "MaxSigninSessionDuration"
)

func newRole(c *api.Client, s *resource.Schema) resource.Provider {
	p := native.New(c, s, native.Type{
		Create: native.Op{Name: "CreateRole", In: "Role"},
		Read:   native.Op{Name: "GetRole", In: "Role"},
		List:   list("ListRoles", "Roles"),
		Delete: native.Op{Name: "DeleteRole"},
		Parts: []native.Part{
			{Op: listInline, Params: []string{"Policies"}},
			{Op: listAttached, Params: []string{"ManagedPolicyArns"}},
		},
		Writes: []native.Write{
			{
				Op:     native.Op{Name: "UpdateAssumeRolePolicy", Members: native.Rename(trust, "PolicyDocument")},
				Params: []string{trust},
			},
			{Op: native.Op{Name: "PutRolePermissionsBoundary"}, Params: []string{"PermissionsBoundary"}},
			{Op: native.Op{Name: "UpdateRole"}, Params: roleSettings, Together: roleSettings, Steps: settingSteps},
			{
				Op:          native.Op{Name: "PutRolePolicy", Members: native.Texts},
				Params:      []string{"Policies"},
				AfterCreate: true,
				Steps:       inlineSteps,
			},
			{
				Op:          native.Op{Name: "AttachRolePolicy"},
				Params:      []string{"ManagedPolicyArns"},
				AfterCreate: true,
				Steps:       attachSteps,
			},
		},
		Clear: map[string]native.Op{"PermissionsBoundary": removal("DeleteRolePermissionsBoundary")},
		Tags: native.Tags{
			List:   true,
			Fold:   true,
			Read:   list("ListRoleTags", "Tags"),
			Add:    native.Op{Name: "TagRole"},
			Remove: native.Op{Name: "UntagRole"},
		},
		UniqueID: "RoleId",
		Created:  "CreateDate",
		Required: []string{"RoleId"},
		FromAPI:  roleFromAPI,
		Refused:  roleRefused,
		Adjust:   func(o *resource.Observation, _ value.Map) { decodeIn(o, o.Params, trust, trust) },
	})
	p.ReadMore = func(ctx context.Context, o *resource.Observation, _ value.Map) error {
		if err := readDocuments(ctx, p, o); err != nil {
			return err
		}
		return readPrincipals(ctx, p, o)
	}
	p.Obstacles = func(ctx context.Context, at value.Map) []resource.Obstacle { return profilesInTheWay(ctx, p, at) }
	p.InUse = func(ctx context.Context, err error, key resource.Key) error {
		return native.Retype(err, "DeleteConflict", func(e *resource.Error) {
			e.Blockers = blockers(ctx, p, key["RoleName"])
		})
	}
	return p
}

// roleRefused tells a missing policy from a missing role, which has the same code. Only the second passes as the role
// becomes visible.
func roleRefused(ctx context.Context, err error, status int, params value.Map) error {
	err = native.Retype(err, "NoSuchEntity", func(e *resource.Error) {
		if e.Op == "AttachRolePolicy" && strings.Contains(e.Reason(), "is not attachable") {
			e.Kind = resource.Rejected
		}
	})
	return adviseIfFull(ctx, err, status, params)
}

// adviseIfFull says how to get past a quota on a role's policies, and blames the old statements that a document keeps.
func adviseIfFull(_ context.Context, err error, _ int, _ value.Map) error {
	return native.Retype(err, "LimitExceeded", func(e *resource.Error) {
		if e.Op == "AttachRolePolicy" || e.Op == "PutRolePolicy" {
			e.Err = words.RoleIsFull.With(e.Err)
		}
		if e.Op == "PutRolePolicy" {
			e.Blames = []string{"Policies", "PolicyDocument"}
		}
	})
}

// profilesInTheWay lists the instance profiles that hold a role. IAM refuses to delete it while there is one.
func profilesInTheWay(ctx context.Context, p *native.Provider, at value.Map) (all []resource.Obstacle) {
	answer, _ := p.All(ctx, listProfiles, at)
	for _, profile := range answer[listProfiles.Items].Items() {
		name := profile.Fields().Text("InstanceProfileName")
		all = append(all, resource.Obstacle{
			Type: ProfileType,
			Name: name,
			Err:  fmt.Errorf("the role is in instance profile %s. Remove it from there, or keep it with a Retain policy", name),
		})
	}
	return all
}

// roleFromAPI converts the responses of a role's own read, and of the lists of its policies.
func roleFromAPI(m value.Map) value.Map {
	if names, ok := m[listInline.Items]; ok {
		m["Policies"] = native.MapItems(names, func(name value.Value) value.Value {
			return wire.Object("PolicyName", name)
		})
	}
	if attached, ok := m[listAttached.Items]; ok {
		m["ManagedPolicyArns"] = native.MapItems(attached, func(p value.Value) value.Value { return p.Get("PolicyArn") })
	}
	return m.With("PermissionsBoundary", m["PermissionsBoundary"].Get("PermissionsBoundaryArn"))
}

// readDocuments adds its document to each inline policy: the list has only names.
func readDocuments(ctx context.Context, p *native.Provider, o *resource.Observation) error {
	policies := slices.Clone(o.Params["Policies"].Items())
	answers := make([]value.Map, len(policies))
	errs := make([]error, len(policies))
	var wg sync.WaitGroup
	for i, inline := range policies {
		in := inline.Fields().With("RoleName", o.Params["RoleName"])
		wg.Go(func() { answers[i], errs[i] = p.All(ctx, native.Op{Name: "GetRolePolicy"}, in) })
	}
	wg.Wait()
	for i, inline := range policies {
		at := value.Path("Policies").Item("PolicyName", inline.Fields().Text("PolicyName")).Child("PolicyDocument")
		if errs[i] != nil {
			if err := session.Gap(o, at, errs[i]); err != nil {
				return err
			}
			continue
		}
		decodeIn(o, answers[i], "PolicyDocument", at)
		policies[i] = value.OfMap(inline.Fields().With("PolicyDocument", answers[i]["PolicyDocument"]))
	}
	if len(policies) > 0 {
		o.Params["Policies"] = value.ListOf(policies...)
	}
	return nil
}

// settingSteps sends all settings, since UpdateRole resets a session duration that it is not given. It keeps the duration
// of a sign-in unless it is told otherwise.
func settingSteps(c resource.Change, params []string) []native.Step {
	in := wire.Pick(c.Desired, params)
	for name, v := range wire.Pick(c.Observed.Params, params) {
		if !slices.Contains(c.Write, name) && v.IsSet() {
			in[name] = v
		}
	}
	if slices.Contains(c.Write, signInDuration) && !wire.Set(c.Desired[signInDuration]) {
		in = in.Without(signInDuration).With("Reset"+signInDuration, value.Of(true))
	}
	return []native.Step{{Detail: "description and session duration", Members: in}}
}

// inlineSteps puts the inline policies that are new or changed, and deletes those that left the template.
func inlineSteps(c resource.Change, _ []string) (steps []native.Step) {
	name := func(p value.Value) value.Value { return p.Get("PolicyName") }
	put, remove := native.ListChange(c, "Policies", name, func(a, b value.Value) bool {
		return wire.SameDocument(a.Get("PolicyDocument"), b.Get("PolicyDocument"))
	})
	for _, p := range put {
		steps = append(steps, native.Step{Detail: "inline policy " + wire.Shown(name(p)), Members: p.Fields()})
	}
	for _, old := range remove {
		step := native.Step{
			Op:      removal("DeleteRolePolicy"),
			Detail:  "inline policy " + wire.Shown(old),
			Members: value.Map{"PolicyName": old},
		}
		// IAM ignores case, so after the put of s3Access, the delete of S3Access would remove that very policy.
		isRespelled := slices.ContainsFunc(put, func(p value.Value) bool { return strings.EqualFold(name(p).Reveal(), old.Reveal()) })
		if isRespelled {
			steps = slices.Insert(steps, 0, step)
		} else {
			steps = append(steps, step)
		}
	}
	return steps
}

// attachSteps attaches the managed policies that are new, and detaches those that left the template.
func attachSteps(c resource.Change, _ []string) (steps []native.Step) {
	itself := func(arn value.Value) value.Value { return arn }
	attach, detach := native.ListChange(c, "ManagedPolicyArns", itself, value.Equal)
	for _, arn := range attach {
		steps = append(steps, native.Step{
			Detail:  "managed policy " + wire.Shown(arn),
			Members: value.Map{"PolicyArn": arn},
		})
	}
	for _, arn := range detach {
		steps = append(steps, native.Step{
			Op:      removal("DetachRolePolicy"),
			Detail:  "managed policy " + wire.Shown(arn),
			Members: value.Map{"PolicyArn": arn},
		})
	}
	return steps
}

// blockers names what keeps a role from being deleted, and what could not be listed.
func blockers(ctx context.Context, p *native.Provider, role string) (all []string) {
	kinds := []struct {
		what string
		op   native.Op
	}{
		{"attached policy", listAttached},
		{"inline policy", listInline},
		{"instance profile", listProfiles},
	}
	for _, kind := range kinds {
		answer, err := p.All(ctx, kind.op, value.Map{"RoleName": value.Of(role)})
		for _, e := range answer[kind.op.Items].Items() {
			all = append(all, kind.what+" "+cmp.Or(e.Fields().Text("PolicyArn"), e.Fields().Text("InstanceProfileName"), e.Reveal()))
		}
		if err != nil {
			all = append(all, "perhaps an "+kind.what+": the list failed with "+string(resource.KindOf(err)))
		}
	}
	return all
}
