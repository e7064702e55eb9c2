package workspace

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Command formats an invocation for the user to copy.
func (ws *Workspace) Command(inv command.Invocation) string { return ws.Line(inv.Args()...) }

// RegionToName returns the Region that a suggested command must add as --region to reach a scope. It returns "" for a
// local stack, if the user passed --region, or if the environment already selects that Region.
func (ws *Workspace) RegionToName(scope resource.Scope) string {
	if scope.IsLocal() || ws.Region != "" || ws.ShellRegion() == scope.Region {
		return ""
	}
	return scope.Region
}

// ShellRegion returns the Region in AWS_REGION or else AWS_DEFAULT_REGION, or "".
func (ws *Workspace) ShellRegion() string {
	return cmp.Or(ws.Getenv("AWS_REGION"), ws.Getenv("AWS_DEFAULT_REGION"))
}

// Line formats a command for the user to copy. It repeats the flags that select the store and the cloud.
func (ws *Workspace) Line(args ...string) string { return ws.Flags().Line(args...) }

// Flags returns the user's flags that suggested commands repeat: those that select the store and the cloud, and
// --visibility-delay. A suggested rollback also overrides "undo-updates: false".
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
	if optional.Value(ws.Project()).RollbacksOnlyDelete {
		flags = append(flags, command.UndoUpdatesFlag)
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

// Advice formats suggestions as command lines, with the flags that select the store and the cloud.
func (ws *Workspace) Advice(suggestions ...command.Suggestion) command.Advice {
	return ws.Flags().Advice(suggestions)
}

// InRegion appends --region to a command's arguments if RegionToName says that the command needs the flag.
func (ws *Workspace) InRegion(scope resource.Scope, args []string) []string {
	return append(args, command.Optional("--region", ws.RegionToName(scope))...)
}
