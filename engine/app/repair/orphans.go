package repair

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/params"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Orphan is an orphaned resource, and what a check found.
type Orphan struct {
	recovery.Orphan
	Seen *recovery.OrphanCheck // nil: the cloud was not asked
	Next []string              // commands
	// DeleteLoses describes the data that the delete among those commands would destroy, or is "".
	DeleteLoses string
}

// Cleared reports whether a check found no trace of a deleted resource. The tombstone remains only to detect a create
// request that AWS executes late.
func (o Orphan) Cleared() bool {
	if o.Tombstone == nil || !o.Tombstone.Deleted() || o.Seen == nil {
		return false
	}
	return o.Seen.FoundNothing()
}

// OrphanQuery selects orphans. The zero value selects all.
type OrphanQuery struct {
	Stack string
	// File and Parameters say which resources are still wanted. Without a file, each stack's last deploy is used.
	File       string
	Parameters []string
	Type       string
	Status     string        // a status or a kind
	Age        time.Duration // the least time since the last change
}

// OrphanList is the result of an OrphanQuery.
type OrphanList struct {
	Orphans []Orphan
	Hidden  int            // left out by Type, Status or Age
	Stack   record.StackID // zero unless the query names one

	Unconfirmed []Orphan // accepted deletes that no read has confirmed; see ConfirmDeletes
	Confirmed   int
	Late        []Orphan // requests that got no response and were retried; see FindDuplicates

	query OrphanQuery // with secrets redacted
}

// Orphans lists resources that no template manages. It reads the store and the query's template file, and does not
// check the resources in AWS.
func (rp *Repair) Orphans(ctx context.Context, q OrphanQuery) (*OrphanList, error) {
	list := &OrphanList{query: q}
	list.query.Parameters = nil
	ids, err := rp.StackIDs(ctx)
	if err == nil && q.Stack+q.File != "" {
		list.Stack, err = rp.FindStack(ctx, cmp.Or(q.Stack, prepare.StackOfFile(q.File)))
		ids = []record.StackID{list.Stack}
	}
	var wanted *recovery.Named
	if err == nil && q.File != "" {
		wanted, list.query.Parameters, err = rp.namedByFile(ctx, list.Stack, q)
	}
	if err != nil {
		return nil, err
	}
	found, err := rp.orphansOf(ctx, wanted, ids...)
	for _, o := range found {
		tombstone := cmp.Or(o.Tombstone, &record.Tombstone{})
		unconfirmed := tombstone.Unconfirmed()
		late := tombstone.Why == record.WhyLate
		matches := q.matches(&o.Orphan, rp.Now())
		switch {
		case matches && late:
			list.Late = append(list.Late, o)
		case matches && unconfirmed:
			list.Unconfirmed = append(list.Unconfirmed, o)
		case matches:
			list.Orphans = append(list.Orphans, o)
		case !unconfirmed && !late:
			list.Hidden++
		}
	}
	return list, err
}

// StoredOrphans returns the result of recovery.Orphans, without the resources that another stack has taken over.
func (rp *Repair) StoredOrphans(v record.View, id record.StackID, named *recovery.Named) ([]recovery.Orphan, error) {
	found, err := recovery.Orphans(v, id, named, rp.IsRunAlive)
	if err != nil {
		return nil, err
	}
	err = rp.markGroups(v, id, found)
	if err != nil {
		return nil, err
	}
	return recovery.WithoutTakenOver(v, rp.Types.Lookup, found, func(o *recovery.Orphan) *record.Tombstone { return o.Tombstone })
}

// orphansOf returns the orphans of the given stacks, including unconfirmed deletes and requests that AWS may execute
// late.
func (rp *Repair) orphansOf(ctx context.Context, wanted *recovery.Named, ids ...record.StackID) ([]Orphan, error) {
	return workspace.Read(ctx, rp.Workspace, func(v record.View) (all []Orphan, _ error) {
		for _, id := range ids {
			records, _, recordErr := v.Records(id)
			deployed, deployErr := rp.namedByDeploy(v, id, records)
			found, err := rp.StoredOrphans(v, id, cmp.Or(wanted, deployed))
			deleted, tombstoneErr := recovery.UnconfirmedDeletes(v, id, rp.Types.Lookup)
			late, lateErr := recovery.LateRequests(v, id, rp.Types.Lookup)
			if err := cmp.Or(err, tombstoneErr, lateErr, recordErr, deployErr); err != nil {
				return nil, err
			}
			generations := map[string][]*record.Record{}
			for i := range records {
				generations[records[i].ID] = append(generations[records[i].ID], &records[i])
			}
			found = slices.Concat(found, deleted, late)
			table := stackinfo.NamesWithOrphans(records, found)
			for _, o := range found {
				o.Naming = recovery.NamingOf(table, o.ID)
				if schema, ok := rp.Types.Lookup(o.Type); ok && o.Tombstone != nil {
					o.Physical = nameInTombstone(schema, o.Tombstone)
				}
				o.Superseded = isSuperseded(&o, generations[o.ID])
				all = append(all, Orphan{Orphan: o})
			}
		}
		return all, nil
	})
}

// isSuperseded reports whether another resource has taken an orphan's place. generations are the records of its logical ID.
func isSuperseded(o *recovery.Orphan, generations []*record.Record) bool {
	if o.Tombstone != nil {
		return len(generations) > 0
	}
	isSuccessor := func(r *record.Record) bool { return r.Gen != o.Gen && r.Current() && !r.Uncertain() }
	return !o.Record.Uncertain() && slices.ContainsFunc(generations, isSuccessor)
}

// HasFilter reports whether the query leaves out some orphans of the stacks that it selects.
func (q *OrphanQuery) HasFilter() bool { return q.Type != "" || q.Status != "" || q.Age != 0 }

func (q *OrphanQuery) matches(o *recovery.Orphan, now time.Time) bool {
	typeFits := q.Type == "" || o.Type == q.Type
	statusFits := q.Status == "" || o.Status == q.Status || string(o.Kind) == q.Status
	oldEnough := q.Age == 0 || now.Sub(o.Since) >= q.Age
	return typeFits && statusFits && oldEnough
}

// namedByDeploy returns the resources that the deployed template wants, or nil if that is not known.
func (rp *Repair) namedByDeploy(v record.View, id record.StackID, records []record.Record) (*recovery.Named, error) {
	runs, err := v.Executions(id)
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
func droppedBy(v record.View, runs []record.Execution, last *plan.Deployed) (*record.Execution, map[string]bool, error) {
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

// CheckArgs are the arguments of the command that lists the same orphans and asks AWS about them.
func (l *OrphanList) CheckArgs() []string {
	q := &l.query
	args := slices.Concat([]string{"orphans", "--check"}, command.Optional("--stack", q.Stack), command.Optional("--file", q.File),
		command.Optional("--type", q.Type), command.Optional("--status", q.Status))
	if q.Age != 0 {
		args = append(args, "--age", q.Age.String())
	}
	return append(args, command.Each("--parameters", q.Parameters)...)
}

func (q *OrphanQuery) resolveArgs(stack record.StackID, ref record.Ref, to action.Kind) []string {
	return slices.Concat([]string{"orphans", "resolve", stack.String(), ref.ID, string(to), "--gen", strconv.Itoa(ref.Gen)},
		command.Optional("--file", q.File), command.Each("--parameters", q.Parameters))
}

// PlanOrphanRemoval plans to delete one orphan of a list. If the run ends early, its advice is an "orphans resolve"
// command with the list's --file and --parameters.
func (rp *Repair) PlanOrphanRemoval(ctx context.Context, list *OrphanList, ref record.Ref) (*prepare.Change, error) {
	c, err := rp.planner.PlanRemoval(ctx, list.Stack, ref)
	if err == nil {
		c.OrphanArgs = list.query.resolveArgs(list.Stack, ref, action.Delete)
	}
	return c, err
}
