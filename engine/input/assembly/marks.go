package assembly

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

// A manifest does not say which stacks requested a missing lookup. But if the context has an error in place of the
// result, the CDK puts an error annotation with that text on each of those stacks. Such an annotation is a "mark".

// mark returns the text of a lookup's marks. The text has the key and must not be reworded, because the deploy of a
// saved plan reads the assembly without running the app.
func mark(key string) string { return "Reclaim found nothing for the lookup " + key }

// runWithMarks runs the app again, so that it marks the stacks whose lookups found nothing. last is the app's previous
// output.
//
// An app that reads its context directly can mistake the error for a result, and then fail or stop requesting the
// lookup. That output is not trusted, so a run without marks replaces it.
func (a *App) runWithMarks(ctx context.Context, command string, last *Assembly, results lookupResults) (*Assembly, error) {
	values := results.values(found)
	for key, result := range results {
		if result.outcome == absent || result.outcome == defaulted {
			values[key] = invariant.Must(json.Marshal(map[string]string{"$providerError": mark(key)}))
		}
	}
	missingKeys := func(out *Assembly) []string { // The previous run had the defaults, so it did not miss them.
		return keysOf(lists.Filter(out.Missing, func(l Lookup) bool { return results[l.Key].outcome != defaulted }))
	}
	marked, err := a.run(ctx, command, values)
	if err == nil && slices.Equal(missingKeys(marked), missingKeys(last)) {
		return marked, nil
	}
	if err == nil { // A failed run would otherwise restore the untrusted output.
		err = discardManifest(marked.Dir)
		if err != nil {
			return nil, err
		}
	}
	return a.run(ctx, command, results.values(found))
}

// isMark reports whether an error annotation is the mark of a missing lookup.
func (a *Assembly) isMark(annotation string) bool {
	return slices.ContainsFunc(a.Missing, func(l Lookup) bool { return annotation == mark(l.Key) })
}

func (s *Stack) isMarkedFor(l Lookup) bool { return slices.Contains(s.marks, mark(l.Key)) }

// locateMarks records for each missing lookup which stacks the app defines before the first marked stack. Any later
// stack may have branched on the dummy value (S52).
func (a *Assembly) locateMarks() {
	if len(a.Missing) == 0 {
		return
	}
	defined := a.whole().defined // The first mark may be in another stage.
	for i := range a.Missing {
		l := &a.Missing[i]
		marked := lists.Filter(defined, func(s *Stack) bool { return s.isMarkedFor(*l) })
		if len(marked) == 0 {
			continue
		}
		l.firstMarked = marked[0].Path
		for _, s := range defined[:slices.Index(defined, marked[0])] {
			// A manifest lists a stack after the stacks inside it, although the app defines the outer stack first.
			contains := func(outer *Stack) bool { return strings.HasPrefix(s.Path, outer.Path+"/") }
			if !slices.ContainsFunc(marked, contains) {
				l.earlierStacks = append(l.earlierStacks, s.Path)
			}
		}
	}
}
