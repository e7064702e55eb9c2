package plan

import (
	"slices"

	"reclaim/engine/command"
)

// grantFlags is the one table of which flag gives which approval.
var grantFlags = map[Grant]string{
	GrantChange:      "--yes",
	GrantReplace:     "--allow-replace",
	GrantDeleteFirst: "--allow-replace",
	GrantDelete:      "--allow-delete",
	GrantDataLoss:    "--allow-data-loss",
	GrantPresumed:    "--allow-probably-yours",
	GrantAdopt:       "--take-over",
	GrantReclaim:     "--decide",
}

// Flag is the command-line flag that gives the approval.
func (g Grant) Flag() string { return grantFlags[g] }

// Approval returns the flag and value that give the item one approval. It is nil for what --yes gives.
func (i *Item) Approval(g Grant) []string {
	arg := i.ID
	switch g {
	case GrantChange:
		return nil
	case GrantDeleteFirst:
		arg += "=" + string(DeleteFirst)
	case GrantAdopt:
		if i.Physical != "" {
			arg += "=" + i.Physical
		}
	case GrantReclaim:
		if arg += "=reclaim"; i.Physical != "" {
			arg += ":" + i.Physical
		}
	}
	return []string{g.Flag(), arg}
}

// Approvals returns the flags and values that the item needs besides --yes and the given approvals.
func (i *Item) Approvals(given map[Grant]bool) []string {
	var args []string
	for _, g := range i.Needs {
		implied := g == GrantReplace && slices.Contains(i.Needs, GrantDeleteFirst) && !given[GrantDeleteFirst]
		if !given[g] && !implied {
			args = append(args, i.Approval(g)...)
		}
	}
	return args
}

// approvalLine is an approval for one object, quoted for a shell.
func approvalLine(g Grant, id, physical string) string {
	return command.Shell((&Item{ID: id, Physical: physical}).Approval(g)...)
}
