package app

import (
	"context"
	"fmt"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// Names returns the names of all that the store has on a stack: its records, readable or not, and its notes.
func (s State) Names() *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for id, construct := range record.Constructs(s.Records) {
			if !yield(id, construct) {
				return
			}
		}
		for _, bad := range s.Unreadable {
			if !yield(bad.ID, "") {
				return
			}
		}
		for i := range s.Notes {
			if !yield(s.Notes[i].ID, s.Notes[i].Construct) {
				return
			}
		}
	})
}

// Names returns the names of a stack's recorded resources. What cannot be read is left out, and so goes by its logical ID.
func (a *App) Names(ctx context.Context, id record.StackID) *names.Table {
	state, _ := a.State(ctx, id)
	return state.Names()
}

// RemovedNames returns the names of what a stack once had and no longer has.
func (a *App) RemovedNames(ctx context.Context, id record.StackID) *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for removed, is := range a.RemovedIDs(ctx, id) {
			if is && !yield(removed, "") {
				return
			}
		}
	})
}

// namesWithOrphans returns the names of a stack's records and of the notes among its orphans, or nil if it has no orphans.
func namesWithOrphans(records []record.Record, orphans []recovery.Orphan) *names.Table {
	if len(orphans) == 0 {
		return nil
	}
	state := State{Records: records}
	for _, o := range orphans {
		if o.Tombstone != nil {
			state.Notes = append(state.Notes, *o.Tombstone)
		}
	}
	return state.Names()
}

// takeOversByID resolves the names in the values of --take-over. Planning reports those that the template lacks.
func takeOversByID(g *template.Graph, values []string) (map[string]string, error) {
	typed, err := Assignments("--take-over", values)
	if len(typed) == 0 || err != nil {
		return nil, err
	}
	table := plan.TemplateNames(g)
	byID := map[string]string{}
	for name, physical := range typed {
		id, err := table.Resolve(name, nil)
		if err != nil {
			return nil, fmt.Errorf("--take-over %w", err)
		}
		if other, twice := byID[id]; twice && other != physical {
			return nil, words.TakeOverTwice.With(table.Of(id))
		}
		byID[id] = physical
	}
	return byID, nil
}

// attributesByID resolves the names in the keys of an import's Attributes, which have the form NAME.ATTRIBUTE.
func attributesByID(g *template.Graph, typed map[string]string) (map[string]string, error) {
	table := plan.TemplateNames(g)
	byID := map[string]string{}
	for key, text := range typed {
		name, _, _ := strings.Cut(key, ".")
		id, err := table.Resolve(name, nil)
		if err != nil {
			return nil, fmt.Errorf("--attribute %w", err)
		}
		byID[id+key[len(name):]] = text
	}
	return byID, nil
}
