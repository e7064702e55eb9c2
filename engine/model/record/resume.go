package record

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// ResumeArgs returns the arguments that resume an interrupted run. It is nil for a deploy, which needs a new plan.
func (run *Run) ResumeArgs(stack string) []string {
	inv := command.Invocation{Verb: run.Verb, Once: command.Once{Only: run.Only}}
	switch {
	case run.Verb == VerbImport: // It may have been a trial, so resuming it must not delete CloudFormation's stack.
		return slices.Concat(ImportArgs(run.Stack.Name, run.Basis.ImportedWith...), run.Basis.ImportFlags, []string{"--keep-stack"})
	case run.Verb == VerbLetGo:
		return ImportArgs(run.Stack.Name, run.Basis.ImportedWith...)
	case run.Basis.CFNExport != nil:
		return run.Basis.CFNExport.Args(stack, run.Verb == VerbCancel, run.Basis.CFNExport.Then...)
	case run.Release.IsRollback():
		return run.Release.Resumption().Args()
	case run.Of != "":
		inv.Targets = []string{run.Of}
		inv.UndoUpdates = new(run.Basis.UndoesUpdates())
		return inv.As(command.Rollback).Args()
	case run.Gen > 0 && len(run.Only) > 1: // This must never become a destroy, because other generations may be the live ones.
		return []string{"orphans", "--check", "--stack", stack}
	case run.Gen > 0:
		return []string{"orphans", "resolve", stack, run.Only[0], "delete", "--gen", strconv.Itoa(run.Gen)}
	case run.Verb == VerbDestroy:
		inv.Targets = []string{stack}
		return inv.Args()
	default:
		return nil
	}
}

// Args returns the arguments that continue or cancel the export. They include no approvals, because the export has
// stored those. further lists the stacks that have not started, which a cancel omits.
func (l *CFNExport) Args(stack string, cancel bool, further ...string) []string {
	inv := command.Invocation{Verb: command.Export, Targets: []string{stack}}
	inv.ToCloudFormation = true
	inv.Cancel = cancel
	if !cancel {
		inv.Targets = append(inv.Targets, further...)
		inv.Parameters = lists.Map(l.Secrets, command.Secret)
		if len(further) > 0 {
			inv.Parameters = lists.Map(l.secretsOfAll(stack), command.Secret)
		}
	}
	return inv.Args()
}

// secretsOfAll returns the secret parameters of this stack and the later stacks. Each has the form STACK:NAME, because
// two stacks can use the same parameter name.
func (l *CFNExport) secretsOfAll(stack string) []string {
	name, _, _ := strings.Cut(stack, "@")
	own := lists.Map(l.Secrets, func(secret string) string { return name + ":" + secret })
	return append(own, l.ThenSecrets...)
}
