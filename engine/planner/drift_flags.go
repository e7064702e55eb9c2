package planner

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file decides which resources --keep-drift and --undo-drift mean. For example, with --keep-drift '*' --undo-drift
// Api, both flags match Api. A name is more exact than a pattern, so Api's drift is undone, and all other drift is
// kept. If both flags match a resource equally exactly, the command fails.

// precision says how exactly a flag's value identifies a resource. If both flags match, the more exact value wins.
type precision int

const (
	unmatched precision = iota
	byPattern
	byConstruct
	byName
)

func matchDriftFlags(g *template.Graph, given command.DriftFlags) (pass.DriftFlags, error) {
	if !given.ChoosesDrift() {
		return pass.DriftFlags{}, nil
	}
	keep, err := matchDriftFlag(g, command.DriftKeep, given.KeepDrift)
	if err != nil {
		return pass.DriftFlags{}, err
	}
	undo, err := matchDriftFlag(g, command.DriftUndo, given.UndoDrift)
	if err != nil {
		return pass.DriftFlags{}, err
	}
	modes := map[string]command.DriftMode{}
	for _, id := range pass.IDsOf(g) {
		switch {
		case keep.precision[id] > undo.precision[id]:
			modes[id] = command.DriftKeep
		case undo.precision[id] > keep.precision[id]:
			modes[id] = command.DriftUndo
		case keep.precision[id] != unmatched:
			return pass.DriftFlags{}, words.DriftFlagsOverlap.With(plan.TemplateNames(g).Typed(id))
		}
	}
	typed := command.DriftFlags{KeepDrift: keep.typed, UndoDrift: undo.typed}
	return pass.DriftFlags{Typed: typed, Modes: modes, Idle: slices.Concat(keep.idle, undo.idle)}, nil
}

// driftFlag is one of the two flags, matched against a template.
type driftFlag struct {
	typed     []string
	precision map[string]precision // by logical ID
	idle      words.Messages
}

func matchDriftFlag(g *template.Graph, mode command.DriftMode, values []string) (driftFlag, error) {
	table := plan.TemplateNames(g)
	flag := driftFlag{precision: map[string]precision{}}
	for _, word := range values {
		ids, how := resourcesMeant(g, table, word)
		switch {
		case len(ids) == 0 && how == byPattern:
			flag.idle = append(flag.idle, words.DriftFlagIdle.With(mode.Flag(), word))
		case len(ids) == 0:
			return flag, words.DriftFlagUnknown.With(mode.Flag(), word, template.DidYouMean(word, table.All()))
		case how == byName:
			word = table.Typed(ids[0])
		}
		flag.typed = append(flag.typed, word)
		for _, id := range ids {
			flag.precision[id] = max(flag.precision[id], how)
		}
	}
	return flag, nil
}

// resourcesMeant returns the logical IDs that a name, a construct, a type or a pattern stands for.
func resourcesMeant(g *template.Graph, table *names.Table, word string) ([]string, precision) {
	named := table.Lookup(word)
	switch {
	case len(named) == 1:
		return named, byName
	case !names.IsPattern(word):
		return slices.Concat(named, table.Under(word)), byConstruct
	}
	matches := table.Matcher(word)
	return slices.DeleteFunc(pass.IDsOf(g), func(id string) bool { return !matches(id, g.Resource(id).Type) }), byPattern
}
