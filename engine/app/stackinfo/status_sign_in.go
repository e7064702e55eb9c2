package stackinfo

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// This file keeps the commands that status suggests in the stack's account. With other credentials, a command that
// names a template or an app would plan a second copy of the stack.

// lastSignedIn returns the newest run whose credentials are known to have reached its stack, or an empty run.
func lastSignedIn(runs []record.Run) record.Run {
	for _, run := range slices.Backward(runs) {
		if run.Plan != "" || run.Verb == record.VerbImport {
			return run
		}
	}
	return record.Run{}
}

// flagsFor returns the flags of the commands that a status suggests. They include the --role-arn and --profile of the
// run that those commands follow, unless the user has passed either flag. A colleague's profile is left out, because
// the same name can mean another account on this machine.
func (si *Reader) flagsFor(s *Status) command.Flags {
	if si.Profile != "" || si.Role != "" {
		return si.Flags()
	}
	earlier := s.signedIn.Owner
	if earlier.Profile != "" && !earlier.IsSameUser(si.Owner()) {
		earlier.Profile = ""
	}
	profile := command.Optional("--profile", earlier.Profile)
	role := command.Optional("--role-arn", earlier.Role)
	return slices.Concat(si.Flags(), profile, role)
}

// destroyAgain suggests repeating the destroy of an app. If the store has one of its stacks in another account or Region
// too, the command gets --scope, because other credentials would otherwise destroy that copy.
func (si *Reader) destroyAgain(v record.View, run *record.Run) command.Suggestion {
	again := si.invocationOfRun(v, run).Suggest()
	stacks := []record.StackID{run.Stack}
	if run.Release != nil {
		stacks = append(stacks, lists.Map(run.Release.Stacks, func(m record.Member) record.StackID { return m.Stack })...)
	}
	inAWS := lists.Filter(stacks, func(id record.StackID) bool { return !id.Scope.IsLocal() })
	hasNamesake := func(id record.StackID) bool { return workspace.ShortName(v, id) != id.Name }
	if slices.ContainsFunc(inAWS, hasNamesake) {
		scopes := lists.Map(inAWS, func(id record.StackID) string { return id.Scope.String() })
		again.Approvals = command.Shell("--scope", strings.Join(lists.Unique(scopes), ","))
	}
	return again
}

// byName makes a command select the stack by its name instead of its template, where the name finds that template.
// Credentials of another account are then refused, even if they come from the environment. shortName is longer than
// the name if other stacks share the name.
func (s *Status) byName(shortName string, inv command.Invocation) command.Invocation {
	namesTemplate := len(inv.Targets) == 1 && fileutil.Absolute(inv.Targets[0]) == s.Template
	isPlainTemplate := inv.ConfigEnv == "" && s.signedIn.Basis.CDK.Stack == ""
	isInThisFolder := fileutil.IsInside(fileutil.WorkingDir(), s.Template)
	_, err := os.Stat(s.ID.Name)
	isUnambiguous := shortName == s.ID.Name && errors.Is(err, fs.ErrNotExist)
	nameFindsTemplate := isPlainTemplate && isInThisFolder && isUnambiguous
	if namesTemplate && nameFindsTemplate && !s.ID.Scope.IsLocal() {
		inv.Targets = []string{s.ID.Name}
		inv.Stack = ""
	}
	return inv
}
