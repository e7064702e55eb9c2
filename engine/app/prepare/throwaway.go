package prepare

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// declaresThrowaway reports whether the --throwaway pattern matches the stack's name.
func (sl *Selector) declaresThrowaway(stack record.StackID) bool {
	pattern, _, _ := strings.Cut(sl.Asked.Throwaway, "@") // Ignore the @SCOPE suffix that destroy accepts.
	return sl.Asked.Throwaway != "" && names.Glob(pattern)(stack.Name)
}

func (sl *Selector) addThrowawayOptions(o *planner.Options, stack record.StackID) {
	if sl.declaresThrowaway(stack) {
		o.Throwaway = true
	} else if sl.Asked.Throwaway != "" {
		o.Notes = append(o.Notes, words.ThrowawayMisses.With(sl.Asked.Throwaway, stack.Name))
	}
}

// selectThrowaway selects the throwaway stacks that match NAME[@ACCOUNT/REGION,…], where NAME is a pattern. The
// selection is empty if every matching stack is already destroyed or is not throwaway.
func (sl *Selector) selectThrowaway(ctx context.Context, s *Selection) error {
	if len(s.Asked.Only) > 0 {
		return words.OnlyOfPattern.With()
	}
	typed := s.Asked.Throwaway
	ids, err := sl.StackIDs(ctx)
	if err != nil {
		return err
	}
	pattern, scopes, _ := strings.Cut(typed, "@")
	fits := names.Glob(pattern)
	ids = lists.Filter(ids, func(id record.StackID) bool { return fits(id.Name) && inScopes(id, cmp.Or(scopes, sl.Scope)) })
	if len(ids) == 0 {
		return words.NoStackFits.With(typed, sl.Line("status"))
	}
	var declared []record.StackID
	for _, id := range ids {
		found, err := sl.Records(ctx, id)
		switch {
		case err != nil:
			return err
		case state.New(found.Records, nil).Throwaway():
			declared = append(declared, id)
		case len(found.Records) > 0:
			sl.Tell(words.NotThrowaway.With(id.Name))
		}
	}
	ordered, err := sl.ExportersFirst(ctx, declared)
	s.OfApp = true
	s.Members = recordedMembers(ordered)
	if len(ordered) == 0 || err != nil {
		return err
	}
	return sl.distributeFlags(ctx, s)
}

// inScopes reports whether a stack is in one of the comma-separated scopes. An empty list matches every stack.
func inScopes(id record.StackID, scopes string) bool {
	return scopes == "" || slices.ContainsFunc(strings.Split(scopes, ","), func(typed string) bool { return project.ScopeMatches(typed, id.Scope) })
}

// ExportersFirst sorts stacks so that each comes after the stacks that its deploys imported from.
func (sl *Selector) ExportersFirst(ctx context.Context, ids []record.StackID) ([]record.StackID, error) {
	imports := map[record.StackID][]string{}
	for _, id := range ids {
		runs, err := sl.Runs(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, answer := range record.Used(runs) {
			imports[id] = append(imports[id], answer.From)
		}
	}
	var ordered []record.StackID
	seen := map[record.StackID]bool{}
	var add func(record.StackID)
	add = func(id record.StackID) {
		if seen[id] {
			return
		}
		seen[id] = true
		for _, other := range ids {
			if slices.Contains(imports[id], other.Name) {
				add(other)
			}
		}
		ordered = append(ordered, id)
	}
	for _, id := range ids {
		add(id)
	}
	return ordered, nil
}

// recordedMembers returns members for stacks that were selected from the store instead of from an app. Stacks that
// share a name use their full ID as their path.
func recordedMembers(ids []record.StackID) []*Member {
	return lists.Map(ids, func(id record.StackID) *Member {
		m := &Member{Path: id.Name, Name: id.Name, ID: id, Template: func() *template.Template { return nil }}
		if slices.ContainsFunc(ids, func(other record.StackID) bool { return other != id && other.Name == id.Name }) {
			m.Path = id.String()
		}
		return m
	})
}
