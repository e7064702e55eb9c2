package describe

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file asks one question about a CDK construct that seems renamed, instead of one for each of its resources.
//
// For example, the user renames the function Report to Daily. The function, its role, its policy and its log group all
// get new logical IDs. Until the user confirms the rename, the plan deletes them and creates them again. One row stands
// for all of those changes:
//
//	renamed to Daily? If not, the function is deleted; … LogGroup: loses all log events
//
// Start at findOpenRenames. A move gives a deployed resource a new logical ID, and so keeps the resource.

// A Rename is one answer to the question whether a construct was renamed.
type Rename struct {
	To    string        // the construct's new path
	Moves []record.Move // the moves that keep its resources, that of its own resource first
}

// typedStem identifies the counterpart of a resource after a rename; see names.Stem.
type typedStem struct{ typ, stem string }

// renameFinder looks for renamed constructs among the entries of one stack.
type renameFinder struct {
	*derivations
	stack    *Stack
	entries  []*Entry
	removals []*Entry
	creates  map[typedStem]*Entry
}

// findOpenRenames adds a row for each construct that seems renamed, unless a single pair of resources is all of it.
func (d *derivations) findOpenRenames(entries []*Entry) {
	f := renameFinder{derivations: d, stack: entries[0].Stack, entries: entries, creates: map[typedStem]*Entry{}}
	candidates := f.candidates()
	if len(candidates) == 0 {
		return
	}
	for _, e := range entries {
		switch it := e.Item(); {
		case it.Removal:
			f.removals = append(f.removals, e)
		case it.Action == action.Create:
			f.creates[typedStem{it.Type, names.Stem(e.path())}] = e
		}
	}
	for _, ofConstruct := range lists.GroupBy(candidates, func(r names.Rename) string { return r.From }) {
		f.addQuestion(ofConstruct)
	}
}

// candidates returns the renames that would explain the plan's suggested moves, those of the outer constructs first.
func (f renameFinder) candidates() (renames []names.Rename) {
	table := f.stack.Names
	suggested := lists.Filter(f.stack.Plan.Suggestions(), func(s plan.Suggestion) bool {
		return !s.BetweenStacks() && table.Construct(s.From.ID) != "" && table.Construct(s.To.ID) != ""
	})
	if len(suggested) == 0 {
		return nil
	}
	lasting := f.stack.constructsWith(lasts)
	for _, s := range suggested {
		renames = append(renames, outermostRename(table.Path(s.From.ID), table.Path(s.To.ID), lasting))
	}
	depth := func(r names.Rename) int { return strings.Count(r.From, "/") }
	slices.SortStableFunc(renames, func(a, b names.Rename) int { return cmp.Compare(depth(a), depth(b)) })
	return lists.Unique(renames)
}

// outermostRename drops the last levels that two paths share: if Report/Role becomes Daily/Role, Report is renamed. It
// stops at a construct that lasts, because the resource has then only left that construct.
func outermostRename(from, to string, lasting map[string]bool) names.Rename {
	rename := names.NewRename(from, to)
	for {
		outer, ok := rename.Outer()
		if !ok || lasting[outer.From] {
			return rename
		}
		rename = outer
	}
}

// A renamedPair is a removed resource and the new resource that a rename makes of it.
type renamedPair struct{ old, new *Entry }

// pairsOf returns the pairs that a rename explains, that of the construct's own resource first.
func (f renameFinder) pairsOf(rename names.Rename) (pairs []renamedPair) {
	for _, old := range f.removals {
		for _, stem := range rename.Apply(old.path()) {
			new := f.creates[typedStem{old.Item().Type, stem}]
			if new == nil || f.parts[old] || f.parts[new] {
				continue
			}
			at := len(pairs)
			if old.path() == rename.From {
				at = 0
			}
			pairs = slices.Insert(pairs, at, renamedPair{old, new})
			break
		}
	}
	return pairs
}

func (f renameFinder) mayTakePair(pair renamedPair) bool {
	return f.mayTake(pair.old) && f.mayTake(pair.new)
}

// addQuestion adds the row of one construct. If the construct has several possible names, the new resources keep their
// own rows, since nobody knows yet which of them belong here. A pair with a warning keeps its rows too, but the answer
// still moves it. Otherwise only a function's role might be kept, and a second function created.
func (f renameFinder) addQuestion(candidates []names.Rename) {
	var olds, news []*Entry
	var answers []Rename
	for _, rename := range candidates {
		pairs := f.pairsOf(rename)
		moves := f.movesOf(rename, pairs)
		if len(moves) == 0 {
			continue
		}
		answers = append(answers, Rename{To: rename.To, Moves: moves})
		for _, pair := range lists.Filter(pairs, f.mayTakePair) {
			olds = append(olds, pair.old)
			news = append(news, pair.new)
		}
	}
	olds = lists.Unique(olds)
	parts := olds
	if len(answers) == 1 {
		parts = f.withReplacedDependents(slices.Concat(olds, lists.Unique(news)))
	}
	isSinglePair := len(olds) == 1 && len(parts) <= 2
	if len(olds) == 0 || isSinglePair {
		return
	}
	from := candidates[0].From
	f.add(derivation{parts: parts, name: from, change: renameQuestion(from, answers, parts), renames: answers})
}

// movesOf returns the moves of the pairs that the plan suggests, and that of the construct's own resource. The next plan
// finds any other parts that can move, once it knows these.
func (f renameFinder) movesOf(rename names.Rename, pairs []renamedPair) (moves []record.Move) {
	address := func(e *Entry) record.Address {
		return record.Address{Stack: f.stack.Plan.Stack.Name, ID: e.Item().ID}
	}
	for _, pair := range pairs {
		m := record.Move{From: address(pair.old), To: address(pair.new)}
		isSuggested := slices.ContainsFunc(pair.old.Item().LooksMoved, func(s plan.Suggestion) bool { return s.To == m.To })
		if isSuggested || pair.old.path() == rename.From {
			moves = append(moves, m)
		}
	}
	return moves
}

// withReplacedDependents adds the resources that are replaced only because some parts are new, such as the permission
// that lets an API call a function. Those that are only updated become followers of the row.
func (f renameFinder) withReplacedDependents(parts []*Entry) []*Entry {
	reached := map[string]bool{}
	for _, e := range parts {
		reached[e.Item().ID] = true
	}
	for _, e := range f.entries { // A resource comes after its dependencies.
		it := e.Item()
		hasOtherCause := slices.ContainsFunc(it.CausedBy, func(id string) bool { return !reached[id] })
		if reached[it.ID] || len(it.CausedBy) == 0 || hasOtherCause {
			continue
		}
		reached[it.ID] = true
		if e.Class == Deletes && it.Loss == "" && f.mayTake(e) {
			parts = append(parts, e)
		}
	}
	return parts
}

// renameQuestion is the text of a row that asks about a rename.
func renameQuestion(from string, answers []Rename, parts []*Entry) string {
	return "renamed to " + renameTargets(answers) + "? If not, " + unlessRenamed(from, parts)
}

// SaysOnceApproved is SaysWithNoun for a row that the user has approved, which answers a question about a rename with no.
func (e *Entry) SaysOnceApproved() string {
	if len(e.Renames) > 0 {
		return "not renamed to " + renameTargets(e.Renames) + ", so " + unlessRenamed(e.Name, e.Entries)
	}
	return e.withRenameDeclined(e.SaysWithNoun())
}

// withRenameDeclined replaces the question about a rename in a row's text with its answer.
func (e *Entry) withRenameDeclined(says string) string {
	for _, why := range e.Item().Why.Only(words.MaybeRenamedTo, words.MaybeRenamedFrom, words.RenamedIfTo, words.RenamedIfFrom) {
		question := e.Stack.Names.In(why.Row())
		says = strings.Replace(says, question, "not "+strings.TrimSuffix(question, "?"), 1)
	}
	return says
}

func renameTargets(answers []Rename) string {
	return strings.Join(lists.Map(answers, func(r Rename) string { return r.To }), " or ")
}

// unlessRenamed says what happens to a construct that was not renamed. It names every loss and every opening among the parts.
func unlessRenamed(from string, parts []*Entry) string {
	lead := parts[0]
	var otherwise string
	switch {
	case lead.path() != from:
		otherwise = "its resources are replaced"
	case lead.Item().Action == action.Retain:
		otherwise = "the " + lead.Noun + " stays behind"
	default:
		otherwise = "the " + lead.Noun + " is deleted"
	}
	risks := []string{otherwise}
	for _, e := range parts {
		risk := cmp.Or(e.Stack.Names.In(Loss(e.Item()).Row), e.accessRow())
		switch {
		case risk == "":
		case e.path() == from:
			risks = append(risks, risk)
		default:
			risks = append(risks, strings.TrimPrefix(e.path(), from+"/")+": "+risk)
		}
	}
	return words.Join("; ", risks...)
}
