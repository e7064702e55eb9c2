package prepare

import (
	"cmp"
	"context"
	"errors"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file restores a stack that no single template describes (S24). For example, a hotfix has deployed only the
// function Api. A rollback to that hotfix takes Api from the hotfix's stored template, and the queue Jobs from the deploy
// before it. Each template is bound with its own parameters and lookups. record.Overlays says which template describes
// which resource, and Graph.Compose joins them.

// storedOverlays are the further templates of a StoredTarget.
type storedOverlays struct {
	record.Overlays
	others []*StoredTarget
	// oldest replaces the overlays whose templates are gone.
	oldest *StoredTarget
	// otherIDs has, for each logical ID of a renamed object, all the IDs that it has had in the stack.
	otherIDs map[string][]string
	// taken is record.Basis.Overlays, once the templates are bound.
	taken map[string]string
}

// loadOverlays loads the templates of some overlays. It returns the newest overlay that still has its template, which leads to
// the others.
func (pl *Planner) loadOverlays(ctx context.Context, w *workspace.Stack, runs []record.Run, overlays record.Overlays) (*StoredTarget, error) {
	loaded, err := pl.loadRemaining(ctx, w, runs, overlays.Runs())
	if err != nil {
		return nil, err
	}
	s := loaded[0]
	s.overlays = storedOverlays{Overlays: overlays, others: loaded[1:], oldest: loaded[len(loaded)-1]}
	if len(loaded) > 1 {
		s.overlays.otherIDs, err = readOtherIDs(ctx, w)
	}
	return s, err
}

// readOtherIDs returns storedOverlays.otherIDs.
func readOtherIDs(ctx context.Context, w *workspace.Stack) (map[string][]string, error) {
	otherIDs := map[string][]string{}
	err := w.Store.Read(ctx, func(v record.View) error {
		records, err := record.UsableRecords(v, w.ID)
		for _, r := range lists.Where(records, func(r *record.Record) bool { return len(r.MovedFrom) > 0 }) {
			within := lists.Filter(r.MovedFrom, func(d record.Departure) bool { return d.From.Stack == w.ID.Name })
			ids := append(lists.Map(within, func(d record.Departure) string { return d.From.ID }), r.ID)
			for _, id := range ids {
				otherIDs[id] = append(otherIDs[id], ids...)
			}
		}
		return err
	})
	return otherIDs, err
}

// loadRemaining loads the templates of those runs that still have one. It returns a NoSourceError if all are gone.
func (pl *Planner) loadRemaining(ctx context.Context, w *workspace.Stack, runs []record.Run, wanted []*record.Run,
) (loaded []*StoredTarget, _ error) {
	var whyGone error
	for _, run := range wanted {
		s, err := pl.LoadStored(ctx, w, runs, run)
		_, isGone := errors.AsType[NoSourceError](err)
		switch {
		case isGone:
			whyGone = cmp.Or(whyGone, err)
		case err != nil:
			return nil, err
		default:
			loaded = append(loaded, s)
		}
	}
	if len(loaded) == 0 {
		return nil, whyGone
	}
	return loaded, nil
}

// withOverlays returns the target, followed by its other overlays.
func (s *StoredTarget) withOverlays() []*StoredTarget {
	return append([]*StoredTarget{s}, s.overlays.others...)
}

// loaded returns the overlay of a run, or nil if its template is gone.
func (s *StoredTarget) loaded(run *record.Run) *StoredTarget {
	return cmp.Or(lists.Filter(s.withOverlays(), func(overlay *StoredTarget) bool { return overlay.Run.ID == run.ID })...)
}

// lostOverlayOf returns the run whose template describes a resource if that template is gone, and otherwise nil.
func (s *StoredTarget) lostOverlayOf(id string) *record.Run {
	run := s.overlays.OfResource(id)
	if run == nil || s.loaded(run) != nil {
		return nil
	}
	return run
}

// composeWith binds each overlay of a stored target, and returns the graph that they form together.
func (s *StoredTarget) composeWith(bind func(overlay *StoredTarget) (*template.Graph, error)) (_ *template.Graph, err error) {
	graphs := map[*StoredTarget]*template.Graph{}
	for _, overlay := range s.withOverlays() {
		graphs[overlay], err = bind(overlay)
		if err != nil {
			return nil, err
		}
	}
	return s.compose(graphs), nil
}

// compose joins the overlays' graphs, and remembers what it takes from other overlays than the target.
func (s *StoredTarget) compose(graphs map[*StoredTarget]*template.Graph) *template.Graph {
	taken := map[string]string{}
	take := func(into map[string]*template.Graph, prefix, name string, run *record.Run) {
		if run == nil {
			into[name] = nil
			taken[prefix+name] = ""
			return
		}
		if overlay := cmp.Or(s.loaded(run), s.overlays.oldest); overlay != s {
			into[name] = graphs[overlay]
			taken[prefix+name] = overlay.Run.ID
		}
	}
	resources := map[string]*template.Graph{}
	outputs := map[string]*template.Graph{}
	for _, g := range graphs {
		for _, r := range g.Resources {
			take(resources, "", r.ID, s.overlays.OfResource(r.ID))
		}
		for _, o := range g.Outputs {
			take(outputs, record.OutputPrefix, o.Name, s.overlays.OfOutput(o.Name))
		}
	}
	if len(taken) == 0 {
		return graphs[s]
	}
	s.overlays.taken = taken
	return graphs[s].Compose(resources, outputs, s.overlays.otherIDs)
}
