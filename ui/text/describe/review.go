package describe

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file arranges the plans of an app's stacks as one list, with a row for each edit that the user made. For
// example, the user removes a table, adds a route to a REST API, adds a tag, and raises a function's memory. The plans
// change 11 resources, and the review has four rows:
//
//	LOSES DATA     Carts          loses items
//	OPENS ACCESS   GET /refunds   without authorisation
//	ORDINARY       3 resources    + tag team=shop; also in 1 other row
//	               Mailer         memory 128 → 512
//
// A row is an Entry, and its heading is a Class. A fold is a row that stands for several resources. Start at NewReview,
// and then read review_folds.go.

// Review is what the plans of an app would change, with the most dangerous edits first. A single stack is an app of
// one. A review is made from the plans' items alone, and knows nothing of approvals or runs.
type Review struct {
	PlanSet
	Stacks []*Stack
	// Sections have all that changes or is blocked, and a forecast's remarks. None is empty.
	Sections []Section
	Size     Size
	Notes    []Note
	Unread   Unread
}

// Stack is one stack of a review.
type Stack struct {
	Path  string
	Plan  *plan.Plan
	Names *names.Table
	// Changes is set if a resource, an output or a guard of the stack changes, or is blocked.
	Changes bool

	review  *Review
	earlier []*Stack // of the review
	find    func(id string, gen int) *plan.Item
	entries map[*plan.Item]*Entry
	objects objectNames       // see nameObjects; may be nil
	hashes  *strings.Replacer // see findHashes; may be nil
}

// Section is the part of a review under one heading.
type Section struct {
	Class   Class
	Count   int // see Size.Of
	Entries []*Entry
}

// Title is that of the section's class, except in a destroy. A destroy replaces nothing, and its ordinary rows may only
// leave their objects behind.
func (s Section) Title() string {
	if s.Class == Deletes && s.Entries[0].Stack.Plan.Verb == plan.VerbDestroy {
		return "DELETES"
	}
	doesMore := func(e *Entry) bool { return e.Stack.Plan.Verb != plan.VerbDestroy || e.Item().Action != action.Retain }
	if s.Class == Ordinary && !slices.ContainsFunc(s.Entries, doesMore) {
		return "STAYS"
	}
	return s.Class.Title()
}

// NewReview arranges the changes of some plans.
func NewReview(of PlanSet) *Review {
	r := &Review{PlanSet: of}
	for _, e := range of.Plans {
		s := newStack(e)
		s.review = r
		s.earlier = r.Stacks
		s.Changes = of.OnlyOutputs[e.Path] || e.Plan.Any(changes) || e.Plan.ChangesGuards()
		r.Stacks = append(r.Stacks, s)
	}
	r.nameMoveTargets()
	edits := foldEdits(r.Resources(changes))
	r.Size = r.sizeOf(edits)
	r.Sections = sections(slices.Concat(edits, r.remarks()), r.Size.Of)
	r.Notes = r.notes()
	r.Unread = r.unread()
	return r
}

// UseOwnNames rewords the rows for a terminal, with the app's own files, commits and constructs. Some of that depends on the machine
// and on the store, so a log and a pull request go without it.
func (r *Review) UseOwnNames(ctx context.Context, a *app.App) {
	r.nameCode(ctx)
	r.nameObjects()
	r.nameTriggers(ctx, a)
}

// nameMoveTargets puts names in place of the logical IDs that resources get in other stacks. Only those stacks know the names.
func (r *Review) nameMoveTargets() {
	for _, e := range r.Resources(func(it *plan.Item) bool { return it.MovesTo.ID != "" }) {
		to := e.Item().MovesTo
		for _, s := range lists.Filter(r.Stacks, func(s *Stack) bool { return s.Plan.Stack.Name == to.Stack }) {
			e.Change = strings.Replace(e.Change, to.String(), plan.Qualified(s.Path, s.Names.Of(to.ID)), 1)
		}
	}
}

func newStack(e plan.Entry) *Stack {
	return &Stack{Path: e.Path, Plan: e.Plan, Names: e.Plan.Names(), find: e.Plan.Finder(), entries: map[*plan.Item]*Entry{}}
}

func changes(it *plan.Item) bool { return it.Action != action.Noop }

// Verb is what the plans are for.
func (r *Review) Verb() plan.Verb { return r.Stacks[0].Plan.Verb }

// Several reports whether rows must say which stack they are in.
func (r *Review) Several() bool { return len(r.Stacks) > 1 }

// Changing returns the stacks in which something changes.
func (r *Review) Changing() []*Stack {
	return lists.Filter(r.Stacks, func(s *Stack) bool { return s.Changes })
}

// Edits returns the rows of all sections, the most dangerous first.
func (r *Review) Edits() (edits []*Entry) {
	for _, s := range r.Sections {
		edits = append(edits, s.Entries...)
	}
	return edits
}

// Flat returns the sections with one entry for each resource that matches, and nothing folded.
func (r *Review) Flat(match func(*plan.Item) bool) []Section {
	remarks := lists.Filter(r.remarks(), func(e *Entry) bool { return e.Class == WouldFail || !match(e.Item()) })
	return sections(slices.Concat(r.Resources(match), remarks), func(entries []*Entry) int { return len(entries) })
}

// Resources returns the entries of the items that match, in the order of the plans.
func (r *Review) Resources(match func(*plan.Item) bool) (entries []*Entry) {
	for _, s := range r.Stacks {
		entries = append(entries, lists.Map(lists.Where(s.Plan.Items, match), s.Entry)...)
	}
	return entries
}

// Where is the column of stacks for an entry. It is "" in a review of one stack.
func (r *Review) Where(e *Entry) string {
	if !r.Several() {
		return ""
	}
	if e.Kind == OneEdit { // The stack of the edit, whichever others change with it.
		return e.Stack.Path
	}
	switch stacks := e.Stacks(); len(stacks) {
	case 1:
		return stacks[0].Path
	case len(r.Stacks):
		return "all"
	default:
		return strconv.Itoa(len(stacks)) + " stacks"
	}
}

// Qualified puts the stack before a name where there are several, as flags do.
func (r *Review) Qualified(s *Stack, name string) string {
	if !r.Several() {
		return name
	}
	return plan.Qualified(s.Path, name)
}

func sections(entries []*Entry, count func([]*Entry) int) []Section {
	var byClass [Unchanged + 1]Section
	for _, e := range entries {
		byClass[e.Class].Entries = append(byClass[e.Class].Entries, e)
	}
	for class := range byClass {
		s := &byClass[class]
		s.Class = Class(class)
		s.Count = count(s.Entries)
		slices.SortStableFunc(s.Entries, widestFirst)
	}
	return lists.Filter(byClass[:], func(s Section) bool { return len(s.Entries) > 0 })
}

// widestFirst orders the rows that open access: access for everyone comes first, and then access for outsiders.
func widestFirst(a, b *Entry) int {
	if a.Class != OpensAccess {
		return 0
	}
	return cmp.Compare(b.reach, a.reach)
}
