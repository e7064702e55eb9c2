package inspect

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Step is one way out.
type Step struct {
	Remark
	Command  string   `json:"command,omitempty"` // for a shell; Reclaim never runs it
	Warnings []Remark `json:"warnings,omitempty"`
}

// steps returns what CloudFormation accepts in the stack's status.
func (in *Inspection) steps() []Step {
	top := in.top()
	switch top.Status {
	case "UPDATE_ROLLBACK_FAILED":
		return in.continueRollback()
	case "REVIEW_IN_PROGRESS":
		return []Step{{Remark: remark(words.InspectAwaitsSet, top.Name), Command: in.aws("list-change-sets", top.Name)}}
	case "UPDATE_FAILED":
		return []Step{{Remark: remark(words.InspectRollBack), Command: in.aws("rollback-stack", top.Name)}}
	case "CREATE_FAILED":
		return []Step{{Remark: remark(words.InspectRollBack), Command: in.aws("rollback-stack", top.Name),
			Warnings: []Remark{remark(words.InspectNeverGood)}}}
	case "ROLLBACK_COMPLETE":
		return []Step{in.deleteStep(words.InspectDeleteNew)}
	case "ROLLBACK_FAILED":
		return []Step{in.deleteStep(words.InspectDelete)}
	case "DELETE_FAILED":
		return append([]Step{in.deleteStep(words.InspectDelete)}, in.retainSteps()...)
	}
	if slices.ContainsFunc(in.causesOf(Waiting), func(c Cause) bool { return hasHandler(c.Type) }) {
		return []Step{{Remark: remark(words.InspectByHand)}}
	}
	return []Step{}
}

func hasHandler(typ string) bool {
	return resource.IsCustom(typ) && typ != resource.WaitCondition && typ != resource.WaitHandle
}

// aws never adds --role-arn, because CloudFormation would keep that role for all later operations.
func (in *Inspection) aws(operation, stack string, more ...string) string {
	return command.Shell(slices.Concat([]string{"aws", "cloudformation", operation, "--region", in.Scope.Region},
		command.Optional("--profile", in.env.Profile), []string{"--stack-name", stack}, more)...)
}

// deleteStep names the stack by its ID, so that the command cannot hit a later stack of the same name.
func (in *Inspection) deleteStep(why words.Code) Step {
	step := Step{Remark: remark(why), Command: in.aws("delete-stack", in.top().ID)}
	if in.top().Protected {
		step.Warnings = []Remark{remark(words.InspectProtected)}
	}
	return step
}

// retainSteps has one step for each stack whose own resources could not be deleted.
func (in *Inspection) retainSteps() (steps []Step) {
	for _, causes := range lists.GroupBy(in.causesOf(DeleteFailed), func(c Cause) *stack { return c.stack }) {
		s := causes[0].stack
		if s.Status != "DELETE_FAILED" {
			continue
		}
		ids := slices.Compact(slices.Sorted(slices.Values(lists.Map(causes, func(c Cause) string { return c.logicalID }))))
		left := lists.Map(causes, func(c Cause) string { return cmp.Or(c.Physical, c.Name) })
		step := Step{Remark: remark(words.InspectRetain, s.Name, namesOf(causes)),
			Command:  in.aws("delete-stack", s.ID, append([]string{"--retain-resources"}, ids...)...),
			Warnings: []Remark{remark(words.InspectRetained, strings.Join(left, ", "))}}
		if s != in.top() {
			step.Warnings = append(step.Warnings, unconfirmed(words.InspectRetainDeep, in.top().Name))
		}
		steps = append(steps, step)
	}
	return steps
}

// passingFailure matches the reasons that may be gone at the next try, without any repair.
var passingFailure = lazy.Regexp(`(?i)token.*expired|expired.*token|timed out|did not stabilize`)

// continueRollback returns the steps for a failed rollback: repair and continue, or skip the resources that fail.
// A resource that depends on a skipped one may have failed only for that reason, so it is not skipped at first.
func (in *Inspection) continueRollback() []Step {
	failures := in.causesOf(RollbackFailed)
	repair := Step{Remark: remark(words.InspectRepair), Command: in.aws("continue-update-rollback", in.top().Name)}
	lasting := func(c Cause) bool { return !passingFailure().MatchString(c.Reason) }
	if len(failures) > 0 && !slices.ContainsFunc(failures, lasting) {
		repair.Remark = remark(words.InspectRetry)
	}
	legal := lists.Filter(failures, in.maySkip)
	var skipped, later []Cause
	for _, c := range legal {
		if slices.ContainsFunc(legal, c.dependsOn) {
			later = append(later, c)
		} else {
			skipped = append(skipped, c)
		}
	}
	if len(skipped) == 0 {
		return []Step{repair}
	}
	skip := Step{Remark: remark(words.InspectSkip, namesOf(skipped)),
		Command:  in.aws("continue-update-rollback", in.top().Name, append([]string{"--resources-to-skip"}, lists.Map(skipped, in.skipName)...)...),
		Warnings: []Remark{remark(words.InspectSkipMarks), unconfirmed(words.InspectSkipRead)}}
	if len(later) > 0 {
		skip.Warnings = append(skip.Warnings, remark(words.InspectSkipLater, namesOf(later)))
	}
	return []Step{repair, skip}
}

// maySkip refuses a nested stack itself, unless that is deleted or being deleted.
func (in *Inspection) maySkip(c Cause) bool {
	if c.Type != cfn.NestedType {
		return true
	}
	child := in.byID(c.Physical)
	return child != nil && strings.HasPrefix(child.Status, "DELETE_")
}

// skipName puts the name of a resource's own nested stack before it, however deep that is.
func (in *Inspection) skipName(c Cause) string {
	if c.stack == in.top() {
		return c.logicalID
	}
	return c.stack.Name + "." + c.logicalID
}

// dependsOn is false where the template does not tell.
func (c Cause) dependsOn(other Cause) bool {
	g := c.stack.graph
	if c.stack != other.stack || g == nil {
		return false
	}
	return g.Resource(c.logicalID) != nil && g.Precedes(other.logicalID, c.logicalID)
}

func namesOf(causes []Cause) string {
	return strings.Join(lists.Map(causes, func(c Cause) string { return c.Name }), ", ")
}
