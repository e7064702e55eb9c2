package repair

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"sync"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/params"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file determines which resources a stack's template still wants ("names"). Any other recorded resource is an
// orphan, and is offered for deletion, so a doubtful resource is treated as wanted. For example, the queue Jobs is no
// orphan if it seems to have been renamed, although the template no longer has its logical ID.
//
// namedByDeploy uses the last deploy's plan, and namedByFile the template of "orphans --file".

// namedByDeploy returns the resources that the deployed template wants, or nil if that is not known.
func (rp *Repair) namedByDeploy(v record.View, id record.StackID, records []record.Record) (*recovery.Named, error) {
	runs, err := v.Runs(id)
	if err != nil {
		return nil, err
	}
	deployed, err := plan.LastDeployed(v, runs)
	if deployed == nil {
		return nil, err
	}
	run, dropped, err := droppedBy(v, runs, deployed)
	if err != nil {
		return nil, err
	}
	source := words.OrphanByDeploy.With(run.ID, filepath.Base(run.Template), words.Age(rp.Now(), run.Began))
	named := rp.namedByItems(id.Scope, deployed.Items, source.String())
	for i := range records {
		// Treat every record as wanted unless that deploy dropped the resource. The record may be newer than the
		// deploy, for example after a move from another stack.
		if !dropped[records[i].ID] {
			named.IDs[records[i].ID] = true
		}
	}
	return named, nil
}

// droppedBy returns the logical IDs that the stack no longer wants, and the deploy that dropped them. A resource is
// omitted if that deploy was cut off before it went live, because it may still be in service, and a rollback keeps it.
func droppedBy(v record.View, runs []record.Run, last *plan.Deployed) (*record.Run, map[string]bool, error) {
	dropped := last.Dropped()
	if !stackinfo.IsCutOffEarly(*last.Run) {
		return last.Run, dropped, nil
	}
	earlier, err := plan.LastDeployed(v, slices.DeleteFunc(slices.Clone(runs), stackinfo.IsCutOffEarly))
	if earlier == nil {
		return last.Run, nil, err
	}
	droppedEarlier := earlier.Dropped()
	maps.DeleteFunc(dropped, func(id string, _ bool) bool { return !droppedEarlier[id] })
	return earlier.Run, dropped, nil
}

// namedByItems returns the logical IDs and physical resources that a plan's items still use, and that are therefore not
// orphans.
func (rp *Repair) namedByItems(scope resource.Scope, items []plan.Item, source string) *recovery.Named {
	wanted := lists.Where(items, func(it *plan.Item) bool { return !it.Removal })
	ids := map[string]bool{}
	for _, it := range wanted {
		ids[it.ID] = true
	}
	for i := range items {
		switch it := &items[i]; {
		case len(it.LooksMoved) > 0, it.MovesTo.ID != "":
			ids[it.ID] = true
		case it.MovedFrom.ID != "": // the plan may not have run yet
			ids[it.MovedFrom.ID] = true
		}
	}
	// A claim identifies a physical resource, so it also finds one that the template wants under another logical ID.
	claim := func(typ string, key resource.Key) string {
		if schema, ok := rp.Types.Lookup(typ); ok && len(key) > 0 {
			return schema.Claim(scope, key)
		}
		return ""
	}
	byClaim := sync.OnceValue(func() map[string]string { // most stacks have no orphan to ask about
		out := map[string]string{}
		remover := (&plan.Plan{Items: items}).Remover()
		for _, it := range wanted {
			out[claim(it.Type, it.Key)] = it.ID
			for _, ref := range it.DeletesFirst { // These are deleted only as part of their successor's deploy.
				if old := remover(ref); old != nil && old.Removal && it.NeedsRoom() {
					out[claim(old.Type, old.Key)] = it.ID
				}
			}
		}
		delete(out, "")
		return out
	})
	return &recovery.Named{IDs: ids, Source: source, IDOf: func(typ string, key resource.Key) string { return byClaim()[claim(typ, key)] }}
}

// namedByFile returns the resources that the query's template file declares, and the parameters with secrets redacted. It
// resolves parameters as a plan does, because with default values a condition could make a resource in use look like an
// orphan.
func (rp *Repair) namedByFile(ctx context.Context, id record.StackID, q OrphanQuery) (named *recovery.Named, redacted []string, _ error) {
	values, parseErr := params.Parse(q.Parameters)
	listed, err := rp.Listed(id.Name)
	t := &prepare.Target{File: q.File, Name: id.Name, Params: params.Set{Values: values, Given: q.Parameters, KeepLast: true}}
	if listed.Template == serverless.StateIn(fileutil.Absolute(q.File)) {
		t.Params.Listed = listed.Parameters
	}
	if err := cmp.Or(parseErr, err); err != nil {
		return nil, nil, t.Relabel(err)
	}
	if err := rp.selector.Binder.LoadTemplate(t); err != nil {
		return nil, nil, t.Relabel(err)
	}
	runs, err := rp.Runs(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	last, lastErr := rp.selector.Binder.KeepParameters(ctx, id, runs, t)
	g, err := t.Template.Bind(rp.selector.Binder.Binding(t, id.Scope))
	if err := cmp.Or(lastErr, err); err != nil {
		return nil, nil, t.Relabel(err)
	}
	if len(g.Unread) > 0 { // resources in use would be offered for deletion (S52)
		return nil, nil, words.OrphanPartial.With(q.File)
	}
	t.Params.GiveExported(g.Conceals)
	named, err = rp.namedByGraph(ctx, id, t, g, last)
	return named, t.Params.GivenArgs(g.Parameters, filepath.Clean), t.Relabel(err)
}

// namedByGraph returns the resources that a bound template wants. last has the parameters of the last deploy.
func (rp *Repair) namedByGraph(
	ctx context.Context, id record.StackID, t *prepare.Target, g *template.Graph, last value.Map,
) (*recovery.Named, error) {
	w, openErr := rp.OpenOffline(ctx, id)
	state, err := rp.Records(ctx, id)
	if err := cmp.Or(openErr, err); err != nil {
		return nil, err
	}
	// If a secret parameter fell back to its default, a condition may have excluded a recorded resource (S52).
	if slices.ContainsFunc(state.Records, func(r record.Record) bool { return g.Resource(r.ID) == nil && t.Template.Line(r.ID) > 0 }) {
		if needed, ok := errors.AsType[params.SecretNeededError](t.Params.CheckSecrets(t.Template.Parameters(), last, w.Sealer)); ok {
			return nil, words.OrphanSecret.With(needed.Name)
		}
	}
	items, err := move.Outline(ctx, move.Env{Cloud: w.Cloud, Sealer: w.Sealer}, move.Stack{ID: id, Graph: g, Records: state.Records})
	return rp.namedByItems(id.Scope, items, t.File), err
}
