package prepare

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// A reclaim.yaml entry without a template applies to the stack with the same name, so a misspelled entry guards
// nothing. This file only warns about such stray entries, because they may be for another app, or for a stage that this
// synthesis does not include.

// strayGuards returns the names of reclaim.yaml entries that have guards but no template, and match no stack in known
// or in the store.
func (sl *Selector) strayGuards(ctx context.Context, known []string, use Use) []string {
	file := optional.Value(sl.Project())
	return lists.Filter(lists.SortedKeys(file.AppStacks), func(name string) bool {
		if len(file.AppStacks[name].Guards.Guards) == 0 || slices.Contains(known, name) {
			return false
		}
		return use.Offline || len(optional.Value(sl.StacksNamed(ctx, name))) == 0
	})
}

// strayGuardsOfApp returns warnings about guards in reclaim.yaml that match no stack of the CDK app.
func (sl *Selector) strayGuardsOfApp(ctx context.Context, all *assembly.Assembly, use Use) []words.Message {
	known := lists.Map(all.Stacks, func(s *assembly.Stack) string { return s.Name })
	return lists.Map(sl.strayGuards(ctx, known, use), func(entry string) words.Message { return whyStray(entry, meantStacks(entry, known)) })
}

// warnOfStrayGuards warns about unmatched guard entries whose names resemble this stack's name. It is used when a stack
// is selected without its app.
func (sl *Selector) warnOfStrayGuards(ctx context.Context, id record.StackID) {
	for _, entry := range sl.strayGuards(ctx, []string{id.Name}, Use{}) {
		last := optional.Value(sl.LastDeploy(ctx, id))
		meant := meantStacks(entry, []string{id.Name})
		if len(meant) > 0 && !slices.Contains(last.Basis.AppStacks, entry) {
			sl.Tell(whyStray(entry, meant))
		}
	}
}

// warnOfStrayGuardsOffline is like warnOfStrayGuards, but does not use the store. It checks the target's name and every
// stack name in its samconfig.toml.
func (sl *Selector) warnOfStrayGuardsOffline(ctx context.Context, t *Target) {
	if t.CDK != nil { // The run of a CDK app has warned already.
		return
	}
	known := []string{t.Name}
	for _, c := range t.unusedConfigs() {
		if c.Stack != "" && !slices.Contains(known, c.Stack) {
			known = append(known, c.Stack)
		}
	}
	for _, entry := range sl.strayGuards(ctx, known, Use{Offline: true}) {
		if meant := meantStacks(entry, known); len(meant) > 0 {
			sl.Tell(whyStray(entry, meant))
		}
	}
}

// warnOfIdleTypes warns about "never" guards whose type pattern can match no resource. A valid type that the stack does
// not currently use causes no warning.
func (sl *Selector) warnOfIdleTypes(t *Target, g *template.Graph) {
	stack := t.Name
	listed := t.project.Entry(stack)
	for _, guard := range listed.Guards.Guards.Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete) {
		isTypeGlob := names.IsType(guard.Value) && strings.Contains(guard.Value, "*")
		switch {
		case guard.Value == cfn.NestedType:
			sl.Tell(words.GuardFitsNoNested.With(guard.Key, guard.Value, stack))
		case isTypeGlob && !sl.Types.MatchesAnyType(guard.Value, g):
			sl.Tell(words.GuardFitsNoType.With(guard.Key, guard.Value, stack))
		}
	}
}

// meantStacks returns the stacks that a stray entry was probably meant for: those whose names add a stage prefix or
// suffix to the entry, or else the most similar name.
func meantStacks(entry string, stacks []string) []string {
	inStages := lists.Filter(stacks, func(name string) bool {
		return strings.Contains(strings.ToLower("-"+name+"-"), strings.ToLower("-"+entry+"-"))
	})
	if near := template.Nearest(entry, stacks); len(inStages) == 0 && near != "" {
		return []string{near}
	}
	return inStages
}

func whyStray(entry string, meant []string) words.Message {
	if len(meant) == 0 {
		return words.GuardsFitNoStack.With(entry)
	}
	return words.GuardsMeantForStack.With(entry, strings.Join(meant, " or "))
}
