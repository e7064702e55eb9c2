package handover

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file adds warnings to an export's review, about things that do not block the export but could surprise the user
// later.

func (v *exportSurvey) addNotes(ctx context.Context) error {
	if shown := v.opened.Graph.ImpliedSecrets; len(shown) > 0 {
		v.Notes = append(v.Notes, words.CFNExportShownSecrets.With(workspace.ShortList(shown)).String())
	}
	if kept := v.source.Run.Basis.Tags; len(kept) > 0 {
		v.Notes = append(v.Notes, words.CFNExportKeptTags.With(workspace.ShortList(lists.SortedKeys(kept))).String())
	}
	if err := v.notePendingMoves(ctx); err != nil {
		return err
	}
	if v.source.IsSAM() {
		v.Unconfirmed = append(v.Unconfirmed, words.CFNExportUnconfirmedSAM.With().String())
	}
	return v.noteTrialOrphans(ctx)
}

// noteUnreviewed warns if the reviewed template differs from what a trial has deployed.
func (v *exportSurvey) noteUnreviewed() {
	if v.exportedRun() != record.LastComplete(v.runs) {
		v.Notes = append(v.Notes, words.CFNExportOfIncomplete.With(v.request.CFNExport.Of).String())
	}
	lacking := lists.Filter(v.records.Records(), func(r record.Record) bool { return v.opened.Graph.Resource(r.ID) == nil })
	if len(lacking) > 0 {
		ids := lists.Map(lacking, func(r record.Record) string { return r.ID })
		v.Notes = append(v.Notes, words.CFNExportUnreviewed.With(v.request.CFNExport.Of, workspace.ShortList(ids)).String())
	}
}

// noteTrialOrphans warns about resources that an ended trial added and that no deploy has reclaimed. The user's template
// may still declare them.
func (v *exportSurvey) noteTrialOrphans(ctx context.Context) error {
	orphans, err := v.trialOrphans(ctx, v.opened.ID)
	var added []string
	for _, o := range orphans {
		if v.records.Current(o.ID) == nil {
			added = append(added, o.ID)
		}
	}
	if len(added) > 0 {
		v.Notes = append(v.Notes, words.CFNExportTrialOrphans.With(workspace.ShortList(added)).String())
	}
	return err
}

// notePendingMoves warns about "moved:" entries for this stack that no deploy has applied yet. Given the edited
// templates, CloudFormation would delete such a resource, or create an empty one.
func (v *exportSurvey) notePendingMoves(ctx context.Context) error {
	request := optional.Value(v.planner.MoveRequest(nil))
	if len(request.Pairs) == 0 {
		return nil
	}
	ids, err := v.StackIDs(ctx)
	if err != nil {
		return err
	}
	own := v.opened.ID
	pending, err := v.Read(ctx, func(view record.View) ([]move.Pair, error) {
		stage := assembly.StageOfRuns(optional.Value(view.Runs(own)))
		return lists.Filter(move.InStageOf(stage, request.Pairs), func(entry move.Pair) bool {
			if !isCalled(view, own, entry.New.Stack) {
				return isPendingIn(view, own, entry)
			}
			return slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Scope == own.Scope && isPendingIn(view, id, entry) })
		}), nil
	})
	if len(pending) > 0 {
		v.Notes = append(v.Notes, words.CFNExportEntriesPending.With(workspace.ShortList(lists.Map(pending, move.Pair.String))).String())
	}
	return err
}

// isCalled reports whether name is the stack's name, or the stack's path in the CDK app that it was deployed from.
func isCalled(v record.View, id record.StackID, name string) bool {
	if name == id.Name {
		return true
	}
	runs := optional.Value(v.Runs(id))
	last := record.LastWholeDeploy(runs)
	if last == nil {
		return false
	}
	p := optional.Value(plan.Load(v, last.Plan))
	return p != nil && p.Template.App != nil && p.Template.App.Stack == name
}

// isPendingIn reports whether the source of a "moved:" entry is a resource of the stack that no deploy has moved yet.
func isPendingIn(v record.View, stack record.StackID, entry move.Pair) bool {
	if entry.Old.Stack != "" && !isCalled(v, stack, entry.Old.Stack) {
		return false
	}
	records := optional.Value(record.UsableRecords(v, stack))
	if entry.Old.Resource == "*" {
		return len(records) > 0
	}
	isRecorded := func(id string) bool {
		return slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == id && r.Current() })
	}
	id, err := record.Names(records).Resolve(entry.Old.Resource, isRecorded)
	if err != nil || !isRecorded(id) {
		return false
	}
	leftIt := func(d record.Departure) bool { return d.From == record.Address{Stack: stack.Name, ID: id} }
	isReused := slices.ContainsFunc(records, func(r record.Record) bool { return slices.ContainsFunc(r.MovedFrom, leftIt) })
	return !isReused
}
