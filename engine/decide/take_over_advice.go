package decide

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A stack with a function and the log group /aws/lambda/work is destroyed. Seconds later, Lambda delivers the function's
// last lines, and creates the group again, without tags and without a retention. The next deploy is blocked, because a
// name proves no ownership (S5). --take-over alone would be refused too: the template's RetentionInDays deletes older
// events, which needs --allow-data-loss. So the advice is taken from a plan of the take-over.

// takeOverAdvice returns all the flags that taking over an object needs, after a sentence on what that would lose.
func (s *Subject) takeOverAdvice(obs *resource.Observation) (advice words.Messages) {
	it := s.newItem()
	it.Key = obs.Key
	it.Physical = s.Provider.Schema().Physical(obs.Key)
	it.Act(action.Adopt, plan.ApprovalAdopt)
	s.planSync(&it, obs)
	s.requireGuardConsent(&it)
	if !it.CanRun() { // The plan with --take-over will say why.
		return words.Messages{takeOver(s.ID, it.Physical)}
	}
	if it.Loss != "" {
		advice = append(advice, words.TakeOverLoses.With(it.Loss))
	}
	return append(advice, words.TakeOverWith.With(command.Shell(it.FlagsBeyond(nil)...)))
}

// AdviceAfterRefusedCreate returns the advice to take over an object that has appeared since the plan, and has made
// the create fail. The record of that create is ignored, because the next plan will not have it.
func (s *Subject) AdviceAfterRefusedCreate(existing *resource.Observation) words.Messages {
	unrecorded := *s
	unrecorded.Record = nil
	return append(unrecorded.probableMaker(existing), unrecorded.takeOverAdvice(existing)...)
}

// takeOver is the advice for an object that has not been read, so that its other approvals are not known.
func takeOver(id, physical string) words.Message {
	return words.TakeOverWith.With(plan.ApprovalLine(plan.ApprovalAdopt, id, physical))
}

// probableMaker says that Lambda has probably created a log group, if the group has no tags, and either has the default
// name of a function's group or is used by a function of the template. Otherwise it returns nil.
func (s *Subject) probableMaker(obs *resource.Observation) words.Messages {
	schema := s.Provider.Schema()
	isUntagged := obs.Owner != nil && len(obs.Owner) == 0 && len(obs.Params[schema.TagParam].Items()) == 0
	if !schema.ContainsLogs || !isUntagged {
		return nil
	}
	logsToIt := func(r *template.Resource) bool {
		return r.Type == schema.NamedAfter && slices.Contains(r.DependsOn, s.ID)
	}
	hasDefaultName := strings.HasPrefix(schema.Physical(obs.Key), schema.NamedAfterPrefix)
	if hasDefaultName || (s.shared.graph != nil && slices.ContainsFunc(s.shared.graph.Resources, logsToIt)) {
		return words.Messages{words.MadeByLambda.With()}
	}
	return nil
}
