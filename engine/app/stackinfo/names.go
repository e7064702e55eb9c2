package stackinfo

import (
	"context"
	"fmt"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Names returns the names of a stack's recorded resources. Resources that cannot be read are displayed by logical ID.
func (si *Reader) Names(ctx context.Context, id record.StackID) *names.Table {
	state := optional.Value(si.State(ctx, id))
	return state.Names()
}

// RemovedNames returns the names of the resources that were removed from a stack. See removedIDs.
func (si *Reader) RemovedNames(ctx context.Context, id record.StackID) (*names.Table, error) {
	ids, err := si.removedIDs(ctx, id)
	return names.New(func(yield func(id, construct string) bool) {
		for removed, is := range ids {
			if is && !yield(removed, "") {
				return
			}
		}
	}), err
}

// NamesWithOrphans returns the names of a stack's records and of the tombstones among its orphans, or nil if it has no
// orphans.
func NamesWithOrphans(records []record.Record, orphans []recovery.Orphan) *names.Table {
	if len(orphans) == 0 {
		return nil
	}
	state := workspace.State{Records: records}
	for _, o := range orphans {
		if o.Tombstone != nil {
			state.Tombstones = append(state.Tombstones, *o.Tombstone)
		}
	}
	return state.Names()
}

// TakeOversByID parses the values of --take-over into a map from logical IDs to physical IDs. It keeps a name that the
// template lacks, which the planner then reports.
func TakeOversByID(g *template.Graph, values []string) (map[string]string, error) {
	typed, err := workspace.Assignments("--take-over", values)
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

// AttributesByID resolves the names in the keys of an import's Attributes, which have the form NAME.ATTRIBUTE.
func AttributesByID(g *template.Graph, typed map[string]string) (map[string]string, error) {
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
