package runner

import (
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file refuses approvals that cover only one side of an export (S62). For example, the stack data creates Events
// and exports it, and the stack api imports that export:
//
//   - api may not be ticked without data:Events, because the value would not exist (checkValuesTicked).
//   - If a later deploy changes the export, all of api's changes must be approved too (checkImportersFollow).

// checkImportersFollow refuses a proposal that would run an exporter without all the changes of its importers.
func (p *Proposal) checkImportersFollow() error {
	if !slices.ContainsFunc(p.Parts, func(part *Part) bool { return len(part.Change.Impacts)+len(part.Change.Readings) > 0 }) {
		return nil
	}
	given := map[*prepare.Step]plan.Approvals{}
	stalled := map[*prepare.Step]map[record.Ref]bool{}
	for _, part := range p.Parts {
		given[part.Step] = plan.ApprovalsOf(p.ApprovedItems(part))
		stalled[part.Step] = part.stalled
	}
	runs := func(s *prepare.Step, it *plan.Item) bool {
		// No prompt offers a stalled change (proposal_stalled.go), so the user has not declined it.
		wasNotAsked := stalled[s][it.Ref()] && !s.Request.Yes
		return given[s].Covers(it) || wasNotAsked || it.LetsOtherStacksGoBack()
	}
	for _, part := range p.Parts {
		if err := p.PlanSet.CheckImportersOf(part.Step, runs); err != nil {
			return err
		}
	}
	return nil
}

// changeOfReader implements deploy.Request.ChangeOfReader. Call it only after each part has its approvals.
func (p *Proposal) changeOfReader(u state.Use) (_ *plan.Item, willRun bool) {
	step, change := p.PlanSet.ChangeOfReader(u)
	at := slices.IndexFunc(p.Parts, func(part *Part) bool { return part.Step == step })
	if _, hasEnded := p.ended.Load(step); change == nil || at < 0 || hasEnded {
		return change, false
	}
	given := plan.ApprovalsOf(p.Parts[at].approvals)
	return change, step.ObstacleTo(change, func(_ *prepare.Step, it *plan.Item) bool { return given.Covers(it) }) == nil
}

// checkValuesTicked refuses a UI selection that includes an importing stack, but not the changes that produce the values
// it imports.
func (p *Proposal) checkValuesTicked() error {
	if !p.picked {
		return nil
	}
	for _, importer := range p.Parts {
		for _, answer := range importer.Plan.Basis.Answers {
			source := p.untickedSource(answer)
			if source == "" {
				continue
			}
			if run := p.overwrittenForValue(answer); run != nil {
				return words.ImportOverwrites.With(importer.Path, source, run.Message()).AsRefusal()
			}
			return words.ImportUnticked.With(importer.Path, source).AsRefusal()
		}
	}
	return nil
}

// overwrittenForValue returns the run that the changes which produce an imported value would overwrite, or nil.
func (p *Proposal) overwrittenForValue(answer resource.Answered) *plan.Overwrite {
	for _, step := range lists.Filter(p.PlanSet.Planned(), func(s *prepare.Step) bool { return s.PlannedStack().Name == answer.From }) {
		for _, it := range producersOf(answer, step.Change.Plan) {
			if it.OverwritesDeploy() {
				return it.Overwrites
			}
		}
	}
	return nil
}

// untickedSource returns the unticked stack or resource that must be deployed to produce an imported value, such as
// "data" or "data:Events", or "". answer is the import with the value that the plan expects.
func (p *Proposal) untickedSource(answer resource.Answered) string {
	i := slices.IndexFunc(p.Parts, func(part *Part) bool { return part.Plan.Stack.Name == answer.From })
	switch {
	case i < 0 && p.PlanSet.Brings(answer):
		return answer.From
	case i < 0:
		return ""
	}
	exporter := p.Parts[i]
	ticked := plan.ApprovalsOf(exporter.approvals)
	for _, it := range producersOf(answer, exporter.Plan) {
		if prepare.IsChange(it) && !ticked.Covers(it) {
			return plan.Qualified(exporter.Path, exporter.Plan.Names().Typed(it.ID))
		}
	}
	return ""
}

// producersOf returns the items of the exporter's plan that an imported value waits for.
func producersOf(answer resource.Answered, exporter *plan.Plan) []*plan.Item {
	use := state.Use{Lookup: answer.Lookup}
	output, _ := use.In(exporter.Outputs)
	items := lists.Map(plan.Awaited(output.Value), func(id string) *plan.Item { return exporter.Item(id, 0) })
	return lists.Filter(items, func(it *plan.Item) bool { return it != nil })
}
