package deploy

import (
	"fmt"
	"slices"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file handles a plan that changes nothing in AWS. Such a deploy normally takes no lock, and NoChanges builds its
// result. But the store may still be behind. For example, the user has only added an output, or has turned on
// termination protection. NeedsRun and its neighbours find the cases in which the deploy must run to store something.

// NeedsRun reports whether a plan without changes must run anyway: to store guards, outputs, construct paths or a new
// source, to watch alarms again, to record that an orphan is in the template again, or to confirm earlier
// deletes (S21) or writes (S66).
func NeedsRun(v record.View, runs []record.Run, cloud resource.Cloud, p *plan.Plan, now time.Time) (bool, error) {
	if p.Verb == plan.VerbDeploy && p.TightensGuards() {
		return true, nil
	}
	// The earlier release is in service, even if this plan's changes are all blocked or not selected.
	if debtsOf(runs, p, "").watch {
		return true, nil
	}
	if !p.IsLive() {
		return false, nil
	}
	if p.LoosensGuards() && p.Unchanged() { // Only a run that ends well lifts a guard.
		return true, nil
	}
	if p.Verb == plan.VerbRollback {
		return EndsRollback(runs, p), nil
	}
	if p.Any(func(it *plan.Item) bool { return it.Marks.StopsFollowing }) { // Other stacks go by the record.
		return true, nil
	}
	tombstones, err := v.Tombstones(p.Stack)
	if err != nil || slices.ContainsFunc(tombstones, func(t record.Tombstone) bool { return Confirmable(cloud, &t, now) }) {
		return true, err
	}
	if needed, err := needsRelabel(v, cloud, p); needed || err != nil {
		return true, err
	}
	if needed, err := needsConfirming(v, p); needed || err != nil {
		return true, err
	}
	if wanted, err := wantsDropped(v, runs, p); wanted || err != nil {
		return true, err
	}
	if hasNewSource(runs, p) {
		return true, nil
	}
	return p.OutputsDiffer(v, runs)
}

// HasUnstoredTemplate reports whether a deploy without changes must run to store its templates, because an export to
// CloudFormation and a rollback use those of the last complete deploy. For example, another stack's deploy may have
// moved a resource out of this stack.
func HasUnstoredTemplate(v record.View, runs []record.Run, p *plan.Plan, g *template.Graph, sealer value.Sealer) (bool, error) {
	canStore := g != nil && sealer.HasKey()
	if !p.IsComplete() || !canStore {
		return false, nil
	}
	last := record.TargetBefore(runs, len(runs))
	if last < 0 {
		return len(p.Items) > 0, nil
	}
	if SupersedesUnfinished(runs, p) {
		return true, nil
	}
	packed, err := v.Source(p.Stack, runs[last].Basis.Source)
	if err != nil { // A damaged source must be stored again.
		return true, record.SkipDamaged(err)
	}
	stored, err := template.Unpack(packed, sealer)
	isUnusable := err != nil || stored == nil
	return isUnusable || !stored.EqualFunc(g.Source(sealer), cfn.SameTemplate), nil
}

// SupersedesUnfinished reports whether a deploy without changes must run to take the place of an unfinished rollback.
// It also must after a deploy with blocked deletes or several overlays, because an export needs one complete template.
func SupersedesUnfinished(runs []record.Run, p *plan.Plan) bool {
	last := record.TargetBefore(runs, len(runs))
	if !p.IsComplete() || last < 0 {
		return false
	}
	bringsOneTemplate := len(runs[last].Basis.Overlays) > 0 && len(p.Basis.Overlays) == 0
	return !runs[last].Complete() || bringsOneTemplate
}

// hasNewSource reports whether the template's repository or path has changed since the last deploy. Unless the change
// is stored now, a later edit would look like an unrelated template. It reports false if the source was never recorded,
// because that can wait for the stack's next change.
func hasNewSource(runs []record.Run, p *plan.Plan) bool {
	last := record.LastWithParameters(runs)
	known := last != nil && last.Basis.Repository.Path != "" && p.Basis.Repository.Path != ""
	if !known {
		return false
	}
	was := last.Basis.Repository
	sameFile := last.Template == p.Template.Path
	return was.Name != p.Basis.Repository.Name || (was.Path != p.Basis.Repository.Path && !sameFile)
}

// wantsDropped reports whether a plan has a resource that the last deploy left as an orphan.
func wantsDropped(v record.View, runs []record.Run, p *plan.Plan) (bool, error) {
	deployed, err := plan.LastDeployed(v, runs)
	if deployed == nil {
		return false, err
	}
	dropped := deployed.Dropped()
	return p.Any(func(it *plan.Item) bool { return dropped[it.ID] && !it.Removal }), nil
}

// EndsRollback reports whether a rollback without changes must still store its target's outputs and parameters.
func EndsRollback(runs []record.Run, p *plan.Plan) bool {
	if !p.HasTemplate() {
		return false
	}
	last := runs[len(runs)-1]
	return last.Of == "" || !last.Complete() || last.Basis.AsOf != p.Basis.AsOf
}

// NoChanges returns the outcome of a plan in which nothing can run. For caveats, see Request.Caveats.
func NoChanges(p *plan.Plan, caveats ...plan.Caveat) Outcome {
	caveats = slices.Concat(p.NotLiveForecast(), caveats)
	o := Outcome{Items: []ItemResult{}, Outputs: p.Outputs, Summary: "No changes.", Caveats: caveats}
	if p.Verb == plan.VerbRollback && len(p.Items) == 0 {
		o.Exits = []int{}
		o.Summary = "Nothing to roll back: the stack has nothing that " + p.RolledBackRun + " created."
		if p.LeavesRelease {
			o.Summary = "Nothing was deleted."
		}
	}
	if p.Verb == plan.VerbRollback && p.HasTemplate() {
		o.Summary = "Nothing to roll back: the stack is as " + p.Basis.AsOf + " left it."
	}
	if p.Verb == plan.VerbRollback && p.IsSelection() { // The other resources may still have the release.
		o.Summary = "Nothing to roll back in the selected resources."
	}
	o.ValuesLeft = withValuesLeft(p, nil)
	if p.HasIrreversibleUpdate || len(o.ValuesLeft) > 0 {
		o.Summary = "Nothing can be rolled back."
	}
	table := p.Names()
	for i := range p.Items {
		it := &p.Items[i]
		r := ItemResult{ID: it.ID, Gen: it.Gen, Type: it.Type, Action: it.Action, Result: event.Unchanged, Physical: it.Physical}
		r.Name = table.IfOther(it.ID)
		r.KeptDrift = it.KeptPaths()
		if it.Action == action.Blocked {
			r.Result = event.Blocked
			r.Reason = it.Detail
			o.Exits = append(o.Exits, BlockedExit(it))
		}
		o.Items = append(o.Items, r)
	}
	if blocked := p.CountBlocked(); blocked > 0 {
		// This can be the last line of an app's deploy in which other stacks have changed.
		o.Summary = fmt.Sprintf("Nothing was changed in %s: %s blocked.", p.Stack.Name, words.Plural(blocked, "resource is", "resources are"))
		o.Outputs = nil // Those of the plan may name what a blocked item would have made.
	}
	o.noteKeptDrift(p)
	o.noteDeniedReads(p)
	o.noteRollbackLimits(p)
	o.failIfReleaseStays(p)
	o.noteEarlierCode(p)
	o.countCaveats()
	slices.Sort(o.Exits)
	o.Exits = slices.Compact(o.Exits)
	o.Exit = FirstExit(o.Exits)
	return o
}

// BlockedExit returns the exit code for a blocked item.
func BlockedExit(it *plan.Item) int {
	if it.Reason == verdict.Uncertain {
		return ExitUncertain
	}
	return ExitBlocked
}
