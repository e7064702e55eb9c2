package pipeline

import (
	"cmp"
	"fmt"
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// keptProperties are the properties of a role that users may add to the template, and that NewSetup keeps.
var keptProperties = []string{"MaxSessionDuration", "Path", "PermissionsBoundary"}

var (
	rolePathShape   = lazy.Regexp(`^/([\w+=,.@/-]+/)?$`)
	generatedPolicy = lazy.Regexp(`^(Plan|Deploy)\d+$`)
)

// checkRolePaths returns an error unless each role's Path is plain text, because the workflows contain the roles' ARNs.
func (s Setup) checkRolePaths() error {
	for _, role := range Roles {
		path := s.role(role).Get("Path")
		text, _ := path.Str()
		if path.IsSet() && !rolePathShape().MatchString(text) {
			return words.InitBadRolePath.With(s.SetupPath(), role)
		}
	}
	return nil
}

func (s Setup) rolePath(role Role) string {
	path, _ := s.role(role).Get("Path").Str()
	return cmp.Or(path, "/")
}

func (s Setup) roleARN(role Role) string {
	return fmt.Sprintf("arn:%s:iam::%s:role%s%s", s.Home().Partition, s.Account, s.rolePath(role), s.roleName(role))
}

// droppedEdits names the resources, properties and attached policies that former has, and that this template lacks.
func (s Setup) droppedEdits(former Setup) (dropped []string) {
	for _, id := range former.resources.Fields().Keys() {
		switch regenerated := s.resources.Get(id); {
		case regenerated.IsSet():
			for _, name := range former.resources.Get(id).Get("Properties").Fields().Keys() {
				if !regenerated.Get("Properties").Get(name).IsSet() {
					dropped = append(dropped, id+"."+name)
				}
			}
		case !generatedPolicy().MatchString(id):
			dropped = append(dropped, id)
		}
	}
	isGenerated := func(policy value.Value) bool { return generatedPolicy().MatchString(policy.Get("Ref").Reveal()) }
	for _, role := range Roles {
		attached := slices.Clone(former.role(role).Get("ManagedPolicyArns").Items())
		for _, policy := range slices.DeleteFunc(attached, isGenerated) {
			dropped = append(dropped, fmt.Sprintf("%s in %s.ManagedPolicyArns", policy, logicalIDs[role]))
		}
	}
	return dropped
}
