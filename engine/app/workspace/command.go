package workspace

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Command formats an invocation for the user to copy.
func (ws *Workspace) Command(inv command.Invocation) string { return ws.Line(inv.Args()...) }

// RegionToName is "" unless the shell is set to another region than a stack's.
func (ws *Workspace) RegionToName(scope resource.Scope) string {
	if scope.IsLocal() || ws.Region != "" || ws.ShellRegion() == scope.Region {
		return ""
	}
	return scope.Region
}

// ShellRegion is the region that the environment's variables name, or "".
func (ws *Workspace) ShellRegion() string {
	return cmp.Or(ws.Getenv("AWS_REGION"), ws.Getenv("AWS_DEFAULT_REGION"))
}

// Line formats a command for the user to copy. It repeats the flags that select the store and the cloud.
func (ws *Workspace) Line(args ...string) string { return ws.Flags().Line(args...) }

// Flags are those that select the store and the cloud, as they were typed.
func (ws *Workspace) Flags() command.Flags {
	flags := slices.Concat(
		command.Optional("--store", ws.StorePath),
		command.Optional("--region", ws.Region),
		command.Optional("--profile", ws.Profile),
		command.Optional("--role-arn", ws.Role),
	)
	if ws.VisibilityDelay != 0 {
		flags = append(flags, "--visibility-delay", ws.VisibilityDelay.String())
	}
	return flags
}

// Assignments parses the values of a flag that have the form ID or ID=VALUE.
func Assignments(flag string, given []string) (map[string]string, error) {
	out := map[string]string{}
	for _, g := range given {
		id, v, _ := strings.Cut(g, "=")
		if id == "" {
			return nil, words.ExpectedAssignment.With(flag, strconv.Quote(g))
		}
		out[id] = v
	}
	return out, nil
}

// Advice writes suggestions for the user.
func (ws *Workspace) Advice(suggestions ...command.Suggestion) command.Advice {
	return ws.Flags().Advice(suggestions)
}

// InRegion adds the flag to a command's arguments that a stack outside the shell's region needs.
func (ws *Workspace) InRegion(scope resource.Scope, args []string) []string {
	return append(args, command.Optional("--region", ws.RegionToName(scope))...)
}
