package describe

import (
	"fmt"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Review is the list of one plan: its edits by danger, each with what follows from it. Screens and pages only draw it.
type Review struct {
	Plan  *plan.Plan
	Names *names.Table
	// Sections have all that changes or is blocked. None is empty.
	Sections []Section
	Size     Size

	find    func(id string, gen int) *plan.Item
	entries map[*plan.Item]*Entry
}

// Section is the part of a review under one heading.
type Section struct {
	Class   Class
	Count   int // of its resources in that class, without those that are folded as followers
	Entries []*Entry
}

// EntryKind says what an entry stands for.
type EntryKind int

const (
	OneResource  EntryKind = iota
	SameChange             // resources of one type with equal changes
	OneConstruct           // the parts of a construct, which all come or all go
	Consequences           // what changes only because of the entry above
)

// Entry is one row of a review: a resource, or a fold of entries.
type Entry struct {
	Kind  EntryKind
	Key   string // unique in the review, and the same in the next plan
	Class Class
	Items []*plan.Item // all within it

	Sign   string
	Name   string // "Orders/Secret", "4 roles", "6 follow"
	Label  string // the name within its fold
	Noun   string
	Change string // what changes, a loss first

	Blocked    string   // why the resource is blocked
	Causes     []string // the names of what it follows from, unless it is folded under that
	Unverified int      // settings that no read can confirm
	Unreadable int      // settings that may not be read

	Entries   []*Entry // of a fold
	Followers *Entry   // the fold of its consequences, or nil

	changes []Change
}

// NewReview arranges a plan's changes.
func NewReview(p *plan.Plan) *Review {
	r := &Review{Plan: p, Names: p.Names(), find: p.Finder(), entries: map[*plan.Item]*Entry{}}
	changing := r.resources(func(it *plan.Item) bool { return it.Action != action.Noop })
	edits := r.foldEqual(r.foldConstructs(r.foldFollowers(changing)))
	r.Sections = sections(edits)
	r.Size = sizeOf(p, edits)
	return r
}

// Flat returns the sections with one entry for each resource, and nothing folded.
func (r *Review) Flat() []Section {
	return sections(r.resources(func(it *plan.Item) bool { return it.Action != action.Noop }))
}

// Unfolded returns an entry for each resource that changes, or for several with the same change. An edit comes before what follows from it.
func (r *Review) Unfolded() (out []*Entry) {
	for _, s := range r.Sections {
		for _, e := range s.Entries {
			if e.Kind == OneConstruct {
				out = append(out, e.Resources()...)
			} else {
				out = append(out, e)
			}
			if e.Followers != nil {
				out = append(out, e.Followers.Entries...)
			}
		}
	}
	return out
}

// Unchanged returns the section of the resources that do not change, if there are any. It is made on request, since most plans have many.
func (r *Review) Unchanged() []Section {
	return sections(r.resources(func(it *plan.Item) bool { return it.Action == action.Noop }))
}

func (r *Review) resources(match func(*plan.Item) bool) []*Entry {
	return lists.Map(lists.Where(r.Plan.Items, match), r.Entry)
}

// Entry returns the entry of one of the plan's items.
func (r *Review) Entry(it *plan.Item) *Entry {
	if e := r.entries[it]; e != nil {
		return e
	}
	changes := rowChanges(it)
	e := &Entry{
		Key:        it.ID + "/" + strconv.Itoa(it.Gen) + "/" + strconv.FormatBool(it.Removal),
		Class:      classOf(it, changes),
		Items:      []*plan.Item{it},
		Sign:       intendedSign(it, changes),
		Name:       r.Names.Of(it.ID),
		Noun:       Noun(it.Type),
		Change:     row(it, changes, r.Names),
		Causes:     lists.Map(it.Follows, r.Names.Of),
		Unverified: len(Unverified(it.Fields)),
		Unreadable: len(BlockedFields(it.Fields)),
		changes:    changes,
	}
	if r.find(it.ID, 0) != it {
		e.Name += " (old)"
	}
	if it.Action == action.Blocked {
		e.Blocked = r.Names.In(whyBlocked(it))
	}
	e.Label = e.Name
	r.entries[it] = e
	return e
}

func sections(entries []*Entry) []Section {
	var byClass [Unchanged + 1]Section
	for _, e := range entries {
		s := &byClass[e.Class]
		s.Class = e.Class
		s.Entries = append(s.Entries, e)
		for _, resource := range e.Resources() {
			if resource.Class == e.Class {
				s.Count++
			}
		}
	}
	return lists.Filter(byClass[:], func(s Section) bool { return len(s.Entries) > 0 })
}

// Resources returns the entry itself, or all the resources in a fold.
func (e *Entry) Resources() (out []*Entry) {
	if e.Kind == OneResource {
		return []*Entry{e}
	}
	for _, part := range e.Entries {
		out = append(out, part.Resources()...)
	}
	return out
}

// Action is the word for what an entry does.
func (e *Entry) Action() string { return Action(e.Items[0].Action) }

// Remark says what stands beside an entry's change: what keeps it from running, what it follows from, and how many of its settings
// cannot be compared. Its Row is for where room is short.
func (r *Review) Remark(e *Entry, s plan.Selection) Text {
	status := r.status(e, s)
	unchecked := uncheckedCounts(e.Unreadable, e.Unverified)
	return Text{Row: words.Join(" ", status.Row, unchecked.Row), Full: words.Join(", ", status.Full, unchecked.Full)}
}

func (r *Review) status(e *Entry, s plan.Selection) Text {
	waiting := lists.Filter(e.Items, func(it *plan.Item) bool { return s.Waits[it].For != "" })
	switch {
	case e.Blocked != "" && e.Blocked != e.Change:
		return Text{Row: "blocked", Full: e.Blocked}
	case len(waiting) > 0:
		row := "waits"
		if len(e.Items) > 1 {
			row = words.Plural(len(waiting), "waits", "wait")
		}
		return Text{Row: row, Full: row + " for " + r.Names.Of(s.Waits[waiting[0]].LeftOut)}
	case len(e.Causes) > 0:
		return Text{Row: "follows", Full: "follows " + words.Some(e.Causes, 1)}
	}
	return Text{}
}

// Size counts the changes of one plan, or of several.
type Size struct {
	Edits     int // rows at the top level that follow from no other; 0 in a plan that has no template
	Changes   int // resources that change or are blocked
	Creates   int
	Blocked   int
	Unchanged int
}

func sizeOf(p *plan.Plan, topLevel []*Entry) Size {
	counts := p.Counts()
	size := Size{
		Changes:   len(p.Items) - counts[action.Noop],
		Creates:   counts[action.Create],
		Blocked:   counts[action.Blocked],
		Unchanged: counts[action.Noop],
	}
	if p.Verb == plan.VerbDeploy {
		size.Edits = len(lists.Filter(topLevel, func(e *Entry) bool { return len(e.Causes) == 0 }))
	}
	return size
}

// Plus adds the size of another plan.
func (s Size) Plus(o Size) Size {
	return Size{s.Edits + o.Edits, s.Changes + o.Changes, s.Creates + o.Creates, s.Blocked + o.Blocked, s.Unchanged + o.Unchanged}
}

// Runnable is how many changes can run once they are approved.
func (s Size) Runnable() int { return s.Changes - s.Blocked }

// isFirst reports whether all is new, so that nothing counts as an edit.
func (s Size) isFirst() bool { return s.Creates > 0 && s.Creates == s.Changes && s.Unchanged == 0 }

// FewerEdits reports whether the changes come from a smaller number of edits.
func (s Size) FewerEdits() bool { return s.Edits > 0 && s.Edits < s.Changes && !s.isFirst() }

// String is the headline of a review: "78 to create", "6 edits, 14 resources" or "3 changes".
func (s Size) String() string {
	switch {
	case s.isFirst():
		return fmt.Sprint(s.Creates, " to create")
	case s.FewerEdits():
		return words.Count(s.Edits, "edit") + ", " + words.Count(s.Changes, "resource")
	}
	return words.Count(s.Changes, "change")
}
