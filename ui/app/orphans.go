package app

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/params"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

// OrphanQuery selects orphans. The zero value selects all.
type OrphanQuery struct {
	Stack string
	// File and Parameters say which resources are still wanted. Without a file, each stack's last plan says it.
	File       string
	Parameters []string
	Type       string
	Status     string        // a status or a kind
	Age        time.Duration // the least time since the last change
}

// OrphanList is the answer to an OrphanQuery.
type OrphanList struct {
	Orphans []text.Orphan
	Hidden  int            // left out by Type, Status or Age
	Stack   record.StackID // zero unless the query names one

	Unconfirmed []text.Orphan // accepted deletes that no read has confirmed; see ConfirmDeletes
	Confirmed   int

	query OrphanQuery // with secrets redacted
}

// Orphans lists resources that no template manages. It reads only the store.
func (a *App) Orphans(ctx context.Context, q OrphanQuery) (*OrphanList, error) {
	list := &OrphanList{query: q}
	list.query.Parameters = nil
	ids, err := a.StackIDs(ctx)
	if err == nil && q.Stack+q.File != "" {
		list.Stack, err = a.FindStack(ctx, cmp.Or(q.Stack, stem(q.File)))
		ids = []record.StackID{list.Stack}
	}
	var wanted *recovery.Named
	if err == nil && q.File != "" {
		wanted, list.query.Parameters, err = a.namedByFile(ctx, list.Stack, q)
	}
	if err != nil {
		return nil, err
	}
	found, err := a.orphansOf(ctx, wanted, ids...)
	for _, o := range found {
		switch unconfirmed, matches := o.Tombstone != nil && o.Tombstone.Unconfirmed(), q.matches(&o.Orphan, a.Now()); {
		case matches && unconfirmed:
			list.Unconfirmed = append(list.Unconfirmed, o)
		case matches:
			list.Orphans = append(list.Orphans, o)
		case !unconfirmed:
			list.Hidden++
		}
	}
	return list, err
}

// orphansOf includes unconfirmed deletes.
func (a *App) orphansOf(ctx context.Context, wanted *recovery.Named, ids ...record.StackID) ([]text.Orphan, error) {
	return read(ctx, a, func(v record.View) (all []text.Orphan, _ error) {
		for _, id := range ids {
			last, _ := plan.Last(v, id) // "state check" reports an unreadable plan
			found, err := recovery.Orphans(v, id, cmp.Or(wanted, a.namedByPlan(last)), a.alive)
			deleted, noteErr := recovery.UnconfirmedDeletes(v, id, a.Types.Lookup)
			if err := cmp.Or(err, noteErr); err != nil {
				return nil, err
			}
			for _, o := range append(found, deleted...) {
				if schema, ok := a.Types.Lookup(o.Type); ok && o.Tombstone != nil && len(o.Tombstone.Key) > 0 {
					o.Physical = schema.Physical(o.Tombstone.Key)
				}
				all = append(all, text.Orphan{Orphan: o})
			}
		}
		return all, nil
	})
}

func (q *OrphanQuery) matches(o *recovery.Orphan, now time.Time) bool {
	return (q.Type == "" || o.Type == q.Type) && (q.Status == "" || o.Status == q.Status || string(o.Kind) == q.Status) &&
		(q.Age == 0 || now.Sub(o.Since) >= q.Age)
}

// namedByPlan returns the resources that a deploy plan wants, or nil for any other plan.
func (a *App) namedByPlan(p *plan.Plan) *recovery.Named {
	if p == nil || p.Verb != plan.VerbDeploy {
		return nil
	}
	source := fmt.Sprintf("plan %s of %s, made %s", text.Short(p.Fingerprint), filepath.Base(p.Template.Path), text.Age(a.Now(), p.MadeAt))
	named := &recovery.Named{IDs: map[string]bool{}, Source: source}
	for i := range p.Items {
		if !p.Items[i].Removal {
			named.IDs[p.Items[i].ID] = true
		}
	}
	return named
}

// namedByFile takes parameters as a plan does: with their defaults, a condition could turn a resource in use into an orphan.
func (a *App) namedByFile(ctx context.Context, id record.StackID, q OrphanQuery) (named *recovery.Named, redacted []string, _ error) {
	values, parseErr := params.Parse(q.Parameters)
	listed, err := a.listed(id.Name)
	t := &target{file: q.File, name: id.Name, params: params.Set{Values: values, Given: q.Parameters, KeepLast: true}}
	if listed.Template == absolute(q.File) {
		t.params.Listed = listed.Parameters
	}
	if err = cmp.Or(parseErr, err); err == nil {
		err = a.loadTemplate(t)
	}
	if err != nil {
		return nil, nil, t.relabel(err)
	}
	_, lastErr := a.keepParameters(ctx, id, t)
	g, err := t.template.Bind(a.binding(t, id.Scope))
	if err := cmp.Or(lastErr, err); err != nil {
		return nil, nil, t.relabel(err)
	}
	if len(g.Unread) > 0 { // resources in use would be offered for deletion (S52)
		return nil, nil, words.OrphanPartial.With(q.File)
	}
	named = &recovery.Named{IDs: map[string]bool{}, Source: q.File}
	for i := range g.Resources {
		named.IDs[g.Resources[i].ID] = true
	}
	return named, t.params.GivenArgs(g.Parameters, filepath.Clean), nil
}

// CheckOrphans asks AWS about each orphan and fills in Seen and Next. progress may be nil; its calls never overlap.
// An orphan in a stack that cannot be reached is unknown, never gone (S2).
func (a *App) CheckOrphans(ctx context.Context, list *OrphanList, progress func(done int)) error {
	workspaces, unreachable := map[record.StackID]*workspace{}, map[record.StackID]error{}
	var checks errgroup.Group
	checks.SetLimit(cmp.Or(a.Parallel, plan.DefaultParallel))
	var mu sync.Mutex
	done := 0
	for i := range list.Orphans {
		o := &list.Orphans[i]
		if _, tried := workspaces[o.Stack]; !tried {
			workspaces[o.Stack], unreachable[o.Stack] = a.connect(ctx, o.Stack)
		}
		w, err := workspaces[o.Stack], unreachable[o.Stack]
		if err != nil {
			o.Seen = &recovery.Sighting{State: recovery.SightUnknown, Summary: err.Error(), Looks: []record.Look{}}
			continue
		}
		checks.Go(func() error {
			err := a.checkOrphan(ctx, w, o, &list.query)
			mu.Lock()
			defer mu.Unlock()
			if done++; progress != nil {
				progress(done)
			}
			return err
		})
	}
	return checks.Wait()
}

// ConfirmDeletes reads the list's unconfirmed deletes. What still exists joins the orphans.
// It does not write the store: the stack's next run drops the notes.
func (a *App) ConfirmDeletes(ctx context.Context, list *OrphanList) error {
	due, open := &OrphanList{query: list.query}, []text.Orphan(nil)
	for _, notes := range groupBy(list.Unconfirmed, func(o text.Orphan) record.StackID { return o.Stack }) {
		w, err := a.openOffline(ctx, notes[0].Stack) // deletes in an unreachable stack stay unconfirmed
		for _, o := range notes {
			if err == nil && deploy.Confirmable(w.cloud, o.Tombstone, a.Now()) {
				due.Orphans = append(due.Orphans, o)
			} else {
				open = append(open, o)
			}
		}
	}
	if err := a.CheckOrphans(ctx, due, nil); err != nil {
		return err
	}
	for _, o := range due.Orphans {
		switch o.Seen.State {
		case recovery.SightAbsent, recovery.SightClaimed:
			list.Confirmed++
		case recovery.SightUnknown, recovery.SightEarly:
			open = append(open, o)
		default:
			list.Orphans = append(list.Orphans, o)
		}
	}
	list.Unconfirmed = open
	return nil
}

func (a *App) checkOrphan(ctx context.Context, w *workspace, o *text.Orphan, q *OrphanQuery) error {
	seen, err := a.gatherer(w).Sight(ctx, &o.Orphan)
	if err != nil {
		return fmt.Errorf("check %s of %s: %w", o.ID, o.Stack, err)
	}
	o.Seen = &seen
	o.Next = a.nextAfterCheck(o, q)
	return nil
}

// nextAfterCheck never suggests touching a resource that is not proven to be the orphan's.
func (a *App) nextAfterCheck(o *text.Orphan, q *OrphanQuery) (next []string) {
	switch state := o.Seen.State; {
	case o.Tombstone != nil && resource.IsCustom(o.Type): // no check will ever clear it
		return []string{a.Line("state", "forget", o.Stack.String(), o.ID, "--note")}
	case state == recovery.SightUnknown, state == recovery.SightEarly, o.Seen.Unproven:
		return nil
	case o.Kind == recovery.OrphanUnfinished && state != recovery.SightAbsent:
		return []string{a.Line("recover", o.Stack.String())}
	case state == recovery.SightSeveral, state == recovery.SightAnother && o.Tombstone == nil:
		return nil
	}
	for _, to := range o.Resolutions(o.Seen) {
		if to != action.Abandon {
			next = append(next, a.Line(q.resolveArgs(o.Stack, record.Ref{ID: o.ID, Gen: o.Gen}, to)...))
		}
	}
	return next
}

// CheckArgs are the arguments of the command that lists the same orphans and asks AWS about them.
func (l *OrphanList) CheckArgs() []string {
	q := &l.query
	args := slices.Concat([]string{"orphans", "--check"}, optional("--stack", q.Stack), optional("--file", q.File),
		optional("--type", q.Type), optional("--status", q.Status))
	if q.Age != 0 {
		args = append(args, "--age", q.Age.String())
	}
	return append(args, command.Each("--parameters", q.Parameters)...)
}

func (q *OrphanQuery) resolveArgs(stack record.StackID, ref record.Ref, to action.Kind) []string {
	return slices.Concat([]string{"orphans", "resolve", stack.String(), ref.ID, string(to), "--gen", strconv.Itoa(ref.Gen)},
		optional("--file", q.File), command.Each("--parameters", q.Parameters))
}

// PlanOrphanRemoval is PlanRemoval for one orphan of a list. If the run ends early, it suggests the same query.
func (a *App) PlanOrphanRemoval(ctx context.Context, list *OrphanList, ref record.Ref) (*Change, error) {
	c, err := a.PlanRemoval(ctx, list.Stack, ref)
	if err == nil {
		c.args = list.query.resolveArgs(list.Stack, ref, action.Delete)
	}
	return c, err
}
