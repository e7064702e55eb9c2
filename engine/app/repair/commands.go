package repair

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file builds suggested commands. nextAfterCheck has those for an orphan, and ApplyCommand the one that repeats
// what a user has approved on a screen.

// nextAfterCheck returns the commands to suggest for a checked orphan. For example, if the retained queue Jobs still
// exists, they reclaim it, delete it, or drop only its tombstone. If another queue has its name now, the only command
// forgets the orphan, because a resource that is not proven to be the orphan must not be changed.
//
// Each delete command is passed to deleting, which returns the commands to suggest in its place.
func (rp *Repair) nextAfterCheck(o *Orphan, q *OrphanQuery, deleting func(command.Suggestion) command.Suggestions) (next command.Suggestions) {
	switch state := o.Seen.State; {
	case o.neverClears():
		forget := []string{"state", "forget", o.Stack.String(), o.ID, "--note"}
		if o.IsOldDefaultID() { // Each update can leave such a tombstone, so name the generation.
			forget = append(forget, "--gen", strconv.Itoa(o.Gen))
		}
		return command.Suggestions{command.Words(forget...)}
	case state == verdict.Unknown, state == verdict.NotVisible, o.Seen.Unproven:
		return nil
	case o.Kind == recovery.OrphanUnfinished && state != verdict.OrphanAbsent:
		return command.Suggestions{command.Words("recover", o.Stack.String())}
	case state == verdict.OrphanSeveral, state == verdict.OrphanAnother && o.Tombstone == nil:
		return nil
	}
	// The resource was added during a trial import that has ended. Only a new trial can bring it back into a stack.
	if o.AddedInTrial && o.StackLeft && o.Seen.State == verdict.OrphanFound {
		again := append(rp.InRegion(o.Stack.Scope, record.ImportArgs(o.Stack.Name)), "--keep-stack")
		next = append(next, stackinfo.Remarked(command.Words(again...), words.TrialAgainToKeep))
	}
	for _, to := range o.Resolutions(o.Seen) {
		resolving := command.Words(q.resolveArgs(o.Stack, to, record.Ref{ID: o.ID, Gen: o.Gen})...)
		switch {
		case to == action.Abandon, to == action.Reclaim && o.Superseded:
		case to == action.Delete:
			next.Add(deleting(resolving)...)
		default:
			next.Add(resolving)
		}
	}
	if o.Tombstone != nil && o.Seen.State == verdict.OrphanFound {
		forget := command.Words("state", "forget", o.Stack.String(), o.ID, "--note", "--gen", strconv.Itoa(o.Gen))
		next = append(next, stackinfo.Remarked(forget, words.ForgetKeepsResource))
	}
	return next
}

// ApplyCommand returns the command that does the same as a run with these approvals. It does no I/O.
//
// For example, a plan updates Api, creates Logs and deletes Jobs, and the user approves only Api and Jobs. --yes would
// also create Logs, so the command includes --only:
//
//	deploy --plan abcd --only Api,Jobs --allow-data-loss Jobs --allow-delete Jobs
func (rp *Repair) ApplyCommand(c *prepare.Change, approvals []plan.ApprovedItem) string {
	p := c.Plan
	find := p.Finder()
	if len(approvals) == 0 && (p.Drift.ChoosesDrift() || c.IsUnsaved) {
		return rp.stackInfo.PlanCommand(p)
	}
	if len(approvals) == 0 {
		return rp.Line("show", words.Short(p.Fingerprint))
	}
	line := func(args []string, items ...plan.Item) string {
		args = slices.Concat(args, []string{"--yes"}, prepare.ScopeArgs(p.Stack.Scope))
		return words.Join(" ", rp.Line(args...), plan.Approvals{}.MissingFlags(p.With(items)))
	}
	table := p.Names()
	var only, removals []string
	var risky []plan.Item
	for _, approval := range approvals {
		it := *find(approval.ID, approval.Gen)
		it.Needs = approval.Approvals
		only = append(only, table.Typed(it.ID))
		if len(p.Removes) > 0 {
			removals = append(removals, line(new(OrphanQuery).resolveArgs(p.Stack, action.Delete, it.Ref()), it))
		} else if it.FlagsBeyond(nil) != nil {
			risky = append(risky, it)
		}
	}
	if len(removals) > 0 {
		return strings.Join(removals, " && ")
	}
	inv := command.Invocation{Verb: command.Deploy}
	showsDriftFlags := p.Drift.ChoosesDrift() && !c.OnlySaved // The deploy of a saved plan refuses them.
	if p.Verb == plan.VerbDeploy && !showsDriftFlags && !c.IsUnsaved {
		inv.SavedPlan = words.Short(p.Fingerprint)
		inv.Parameters = p.Secrets(slices.Concat(p.Template.Listed, p.Template.Given))
	} else {
		inv = rp.stackInfo.InvocationOf(p)
	}
	approved := plan.ApprovalsOf(approvals)
	yesRunsMore := p.Any(func(it *plan.Item) bool { return it.CanRun() && approved[it.ID] == nil && it.FlagsBeyond(nil) == nil })
	if yesRunsMore {
		inv.Only = []string{strings.Join(only, ",")}
	}
	held := lists.Filter(p.HeldItems(), approved.Covers)
	once := lists.Unique(slices.Concat(lists.Map(held, (*plan.Item).HoldWords)...))
	return line(slices.Concat(inv.Args(), command.Each(plan.ApprovalRedeploy.Flag(), once)), risky...)
}
