package handover

import (
	"fmt"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// cfn-init reads its configuration from CloudFormation's stack at each boot, so deleting that stack needs approval (S78).

// checkInit prevents deleting the CloudFormation stack unless the flags or reclaim.yaml approve every resource that has
// cfn-init metadata.
func (ho *Handover) checkInit(im *Import, stacks []*cfn.Stack, allowed []string) error {
	p, err := initUsers(stacks)
	if err != nil {
		return err
	}
	p.Stack = im.Stack
	needsNoConsent := len(allowed) == 0 && !p.Any((*plan.Item).CanRun)
	if needsNoConsent { // A mistake in reclaim.yaml must not stop such an import.
		return nil
	}
	given, err := ho.runner.Approvals(p, command.Invocation{Allow: command.Allow{Yes: true, Unguarded: allowed}})
	if err != nil {
		return err
	}
	table := p.Names()
	typed := func(it *plan.Item) string { return table.Typed(it.ID) }
	if users := lists.Where(p.Items, (*plan.Item).CanRun); len(users) > 0 {
		im.consent = []string{strings.Join(lists.Map(users, func(it *plan.Item) string { return im.qualify(typed(it)) }), ",")}
		im.consentLoses = stackinfo.LostGuards(p)
	}
	if lacking := given.Lacking(p, plan.ApprovalUnguarded); len(lacking) > 0 {
		flags := command.Shell(command.Each(plan.ApprovalUnguarded.Flag(), im.consent)...)
		im.blockLastStep(words.ImportStrandsInit.With(strings.Join(lists.Map(lacking, typed), ", "), flags))
	}
	return nil
}

// initUsers builds a plan in which each resource that uses cfn-init needs --allow-unguarded, so that names and patterns
// match as they do in a deploy. It parses CloudFormation's templates, because an import with only its last step left has
// no resource graph.
func initUsers(stacks []*cfn.Stack) (*plan.Plan, error) {
	p := &plan.Plan{Verb: plan.VerbDeploy}
	for _, s := range stacks {
		t, err := template.Parse(s.Name, s.Template)
		if t == nil { // The import has already checked any template that parses.
			return nil, fmt.Errorf("read the template of %s: %w", s.Name, err)
		}
		for _, id := range lists.SortedKeys(s.Resources) {
			declared := t.Declaration(id)
			it := plan.Item{ID: s.Path + id, Type: s.Resources[id].Type, Construct: declared.Construct, Action: action.Noop}
			if declared.UsesInit {
				it.Act(action.Update, plan.ApprovalUnguarded)
				it.Unguarded = words.Messages{words.NoInit.With()}
			}
			p.Items = append(p.Items, it)
		}
	}
	return p, nil
}
