package describe

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// This file defines a row of a review, and its texts. For example:
//
//	Sign  Name       Noun       Change
//	+-    Catalog    database   loses all rows: storage encrypted false → true
//	~     20 roles              + tag cost=42
//
// The second row is a fold: one row for several resources, which are its Entries. Stack.Entry makes the row of a single
// resource. The methods whose names start with Says reword Change for lists with fewer columns, and for finished runs.

// EntryKind says what an entry stands for.
type EntryKind int

const (
	OneResource  EntryKind = iota
	SameChange             // resources with equal changes, in any stack
	OneConstruct           // the parts of a construct, which all come or all go
	OneEdit                // an edited or renamed resource first, and then what the CDK derives from that edit
)

// Entry is one row of a review: a resource, or a fold of entries.
type Entry struct {
	Kind  EntryKind
	Key   string // unique in the review, and the same in the next one
	Class Class
	Stack *Stack       // of its first item
	Items []*plan.Item // of the resource, or of all in the fold; without those of Followers

	Sign   string
	Name   string // "Orders/Secret", "4 roles"
	Label  string // what a list calls it: the name within its fold, or "GET /orders" for a route
	Noun   string
	Change string // what changes, a loss first

	Blocked    string   // why the resource is blocked
	Causes     []string // the names of what it follows from, unless it is folded under that
	Unverified int      // settings that no read can confirm
	SameCode   int      // those of them that are only unedited code
	Unreadable int      // settings that may not be read

	Entries   []*Entry // of a fold
	Followers []*Entry // the resources that change only because of this row; only a row at the top has any

	// Renames are the new names that the row's construct may have got. Only a row that asks about a rename has any.
	Renames []Rename

	publishing []*Entry // the versions and deployments that disappear under this row; see plan.Item.PublishesFor
	changes    []Change
	edits      rowEdits  // the part of Change that lists edits; a fold has those of the resource that speaks for it
	code       *codeNews // see nameCode; may be nil
	tags       string    // see tagEdit
	omitsTags  bool      // see mentionTagsOnce
	reach      exposure.Reach
}

// Entry returns the entry of one of the stack's items.
func (s *Stack) Entry(it *plan.Item) *Entry {
	if e := s.entries[it]; e != nil {
		return e
	}
	changes := s.withEarlierCode(append(rowChanges(it), s.unreadEdits(it)...))
	edits := editsOf(it, changes, s.Account(), s.Names)
	unverified := Unverified(it.Fields)
	e := &Entry{
		Key:        s.Path + " " + it.ID + "/" + strconv.Itoa(it.Gen) + "/" + strconv.FormatBool(it.Removal),
		Class:      classOf(it, changes, s.Account()),
		Stack:      s,
		Items:      []*plan.Item{it},
		Sign:       intendedSign(it, changes),
		Name:       s.Names.Of(it.ID),
		Noun:       Noun(it.Type),
		Change:     row(it, edits, s.Names),
		Causes:     lists.Map(s.withOwnRows(it.CausedBy, it), s.Names.Of),
		Unverified: len(unverified),
		SameCode:   len(lists.Filter(unverified, Change.IsUneditedCode)),
		Unreadable: len(BlockedFields(it.Fields)),
		changes:    changes,
		edits:      edits,
		tags:       tagEdit(changes),
		reach:      reachOf(it, s.Account()),
	}
	for _, cause := range s.causesAcross(it) {
		e.Causes = append(e.Causes, plan.Qualified(cause.Stack.Path, cause.Name))
	}
	e.Label = e.Name
	if route := e.route(); route != "" {
		e.Label = route
		e.Noun = routeNoun
	}
	suffix := s.generationSuffix(it)
	e.Name += suffix
	e.Label += suffix
	if it.Action == action.Blocked {
		e.Blocked = s.Names.In(whyBlocked(it))
	}
	s.entries[it] = e
	return e
}

// generationSuffix returns " (old)" or " (new)" if a plan has rows for several generations of a resource, as after a
// replacement. A generation that a rollback restores gets no suffix.
func (s *Stack) generationSuffix(it *plan.Item) string {
	switch {
	case it.Outlook != nil, !it.Removal && s.Plan.HasTemplate():
		return ""
	case s.find(it.ID, 0) != it:
		return " (old)"
	case s.Plan.Verb == plan.VerbRollback && s.hasEarlierGeneration(it):
		return " (new)"
	}
	return ""
}

func (s *Stack) hasEarlierGeneration(it *plan.Item) bool {
	for gen := it.Gen - 1; gen > 0; gen-- {
		if s.find(it.ID, gen) != nil {
			return true
		}
	}
	return false
}

// Item is the item of a resource, or the first one of a fold.
func (e *Entry) Item() *plan.Item { return e.Items[0] }

// path is the resource's place in the tree of constructs.
func (e *Entry) path() string { return e.Stack.Names.Path(e.Item().ID) }

// Resources returns the entry itself, or all the resources in a fold.
func (e *Entry) Resources() []*Entry { return e.appendResources(make([]*Entry, 0, len(e.Items))) }

func (e *Entry) appendResources(out []*Entry) []*Entry {
	if e.Kind == OneResource {
		return append(out, e)
	}
	for _, part := range e.Entries {
		out = part.appendResources(out)
	}
	return out
}

// HasParts reports whether the entry is a fold of different changes, each of which has a diff of its own.
func (e *Entry) HasParts() bool { return e.Kind == OneConstruct || e.Kind == OneEdit }

// All returns every resource that the row stands for: its own, its followers, and then what publishes them.
func (e *Entry) All() []*Entry { return append(e.counted(), e.publishing...) }

// AllInOrder is All with each new version or deployment before the followers, which switch to it.
func (e *Entry) AllInOrder() []*Entry {
	isNew := func(part *Entry) bool { return part.Item().Intended() == action.Create }
	superseded := slices.DeleteFunc(slices.Clone(e.publishing), isNew)
	return slices.Concat(e.Resources(), lists.Filter(e.publishing, isNew), e.Followers, superseded)
}

// counted is All without the versions and deployments that have disappeared.
func (e *Entry) counted() []*Entry { return append(e.Resources(), e.Followers...) }

// Stacks returns the stacks in which the row has resources.
func (e *Entry) Stacks() []*Stack {
	byStack := lists.GroupBy(e.Resources(), func(part *Entry) *Stack { return part.Stack })
	return lists.Map(byStack, func(same []*Entry) *Stack { return same[0].Stack })
}

// Action is the word for what an entry does.
func (e *Entry) Action() string {
	if e.Item().Action == action.Retain && e.Item().MovesTo.ID != "" {
		return Moves
	}
	if e.Item().Action == action.Noop && e.Class != Unchanged { // A forecast remarks on it, or it was only partly read.
		return ""
	}
	return Action(e.Item().Action)
}

// Moves is the word for a resource that goes to another stack. Its action is to retain it, since that is all that its own stack does.
const Moves = "move"

// Says is Change for a list that has no column of actions. It says in words that something comes or goes.
func (e *Entry) Says() string {
	switch meant := e.Item().Intended(); {
	case e.Kind == SameChange, e.Kind == OneEdit, e.hasNothingToDelete():
		return e.Change
	case meant == action.Create && e.Change != "new":
		return words.Join(": ", "new", e.Change)
	case meant == action.Delete && strings.HasPrefix(e.Change, loses+"all "):
		return deletesIt + " and " + strings.TrimPrefix(e.Change, loses)
	case meant == action.Delete:
		return deletesIt + e.afterDelete()
	}
	return e.Change
}

// hasNothingToDelete reports whether the row only drops the record of a create that left no resource.
func (e *Entry) hasNothingToDelete() bool {
	why := e.Item().Why
	return why.Has(words.NothingToDelete) || why.Has(words.NeverCreated)
}

// afterDelete returns what the row of a delete says after its verb, with the punctuation. It may be "".
func (e *Entry) afterDelete() string {
	switch {
	case e.Change == "", e.saysOnlyDeleted():
		return ""
	case strings.HasPrefix(e.Change, "with "):
		return ", " + e.Change
	}
	return ": " + e.Change
}

// saysOnlyDeleted reports whether the row of a delete has no loss, reason or readable ID to show.
func (e *Entry) saysOnlyDeleted() bool {
	return e.Change == deletesIt || (e.Change == e.Item().Physical && !isReadable(e.Change))
}

// SaysWithNoun is Says for a list that has no column of types either. It adds the type to a create, a delete, or a
// replacement that loses data: "deletes the table and all items".
func (e *Entry) SaysWithNoun() string {
	says := e.Says()
	switch meant := e.Item().Intended(); {
	case e.Kind == SameChange, e.Kind == OneEdit, e.hasNothingToDelete():
	case meant == action.Create:
		if earlierTry := e.Item().Why.Only(failedCreates...).Row(); earlierTry != "" { // It is untrue once the create has succeeded.
			says = strings.Replace(says, ": "+earlierTry, "", 1)
		}
		return "new " + e.Noun + strings.TrimPrefix(says, "new")
	case meant == action.Delete:
		return "deletes the " + e.Noun + strings.TrimPrefix(says, deletesIt)
	case meant == action.Replace && e.Item().Loss != "":
		return "replaces the " + e.Noun + ", " + says
	}
	return says
}

// SaysOnceDone is SaysOnceApproved for a row whose changes are all made. Only such a row uses the past tense, because
// "all items lost" would be untrue of a table that still exists.
func (e *Entry) SaysOnceDone() string {
	says := e.SaysOnceApproved()
	switch meant := e.Item().Intended(); {
	case e.changesOnlyRecord():
		return recordUpdated
	case e.Kind == SameChange, e.Kind == OneEdit, e.hasNothingToDelete():
	case meant == action.Delete:
		says = e.Noun + " deleted" + e.afterDelete()
	case meant == action.Replace && e.Item().Loss != "":
		says = e.Noun + " replaced, " + e.Change
	}
	return e.inPastTense(strings.TrimPrefix(e.withRenameDeclined(says), StillToDo))
}

const recordUpdated = "record updated"

// changesOnlyRecord reports whether a row sends nothing to AWS, and only marks its resource as deployed.
func (e *Entry) changesOnlyRecord() bool {
	return e.Kind == OneResource && len(e.Followers) == 0 && e.Item().Why.Has(words.FinishesOnly)
}

// LosesDataInCleanUp reports whether the entry is a replacement whose data is lost only by a later delete of the old object.
func (e *Entry) LosesDataInCleanUp() bool {
	it := e.Item()
	return it.Order == plan.CreateFirst && it.Loss != "" && !it.LeavesData
}

// inPastTense rewords the verb and the losses in the text of a row.
func (e *Entry) inPastTense(text string) string {
	if text == deletesIt {
		return "deleted"
	}
	if rest, isReplacement := strings.CutPrefix(text, replacesIt); isReplacement {
		text = "replaced" + rest
	}
	for _, part := range e.Resources() {
		if loss := lossOf(part.Item()); loss.planned != "" {
			text = strings.Replace(text, part.Stack.Names.In(loss.planned), part.Stack.Names.In(loss.done), 1)
		}
	}
	return text
}

// SaysEveryChange reports whether a diff would add nothing to the entry's row. It would for a policy, a rule, a document or inline code.
func (e *Entry) SaysEveryChange() bool {
	first := e.Resources()[0]
	needsDiff := func(c Change) bool {
		if e.omitsTags && c.isTagEdit() {
			return false
		}
		if !strings.Contains(e.Change, first.Stack.Names.In(c.Row)) {
			return true
		}
		if c.isPackagedCode() || c.isNewArchive() || len(c.Field.Follows) > 0 {
			return false
		}
		edits := c.edits(false)
		isLong := func(e edit) bool {
			return e.isStatement() || e.isRule() || e.single().hasMembers() || delta.IsCode(e.Old, e.New)
		}
		return len(edits) > leastValues || slices.ContainsFunc(edits, isLong)
	}
	return !slices.ContainsFunc(first.changes, needsDiff)
}

// isReadable is false for an ID in AWS that tells a person nothing: a long one, or one that is made of several.
func isReadable(id string) bool { return isShort(id) && !strings.Contains(id, "|") }

// Remark says what stands beside an entry's change: its Status, and how many settings cannot be compared.
// It counts unedited code only if all is set.
func (e *Entry) Remark(waitsFor func(*Entry) string, all bool) string {
	unchecked := e.Marks()
	if all {
		unchecked = uncheckedCounts(e.Unreadable, e.Unverified)
	}
	return words.Join(", ", e.Status(waitsFor).Full, unchecked.Full)
}

// Marks counts the settings that cannot be compared, as Unchecked does. It leaves out unedited code, or every function would have a mark.
func (e *Entry) Marks() Text { return uncheckedCounts(e.Unreadable, e.Unverified-e.SameCode) }

// Follows is the short Status of an entry that changes because another does.
const Follows = "follows"

// Status says what keeps an entry from running, or what it follows from. Its Row is for where room is short.
// waitsFor returns the ID that delays a resource, or "".
func (e *Entry) Status(waitsFor func(*Entry) string) Text {
	waiting := lists.Filter(e.Resources(), func(part *Entry) bool { return waitsFor(part) != "" })
	if e.Kind == OneEdit { // That one part waits for another is no news.
		own := map[string]bool{}
		for _, it := range e.Items {
			own[it.ID] = true
		}
		waiting = slices.DeleteFunc(waiting, func(part *Entry) bool { return own[waitsFor(part)] })
	}
	switch {
	case e.Blocked != "" && e.Blocked != e.Change:
		return Text{Row: "blocked", Full: e.Blocked}
	case len(waiting) > 0:
		row := "waits"
		if e.Kind == SameChange && len(waiting) < len(e.Items) {
			row = words.Plural(len(waiting), "waits", "wait")
		}
		return Text{Row: row, Full: row + " for " + waiting[0].Stack.Names.Of(waitsFor(waiting[0]))}
	case len(e.Causes) > 0:
		return Text{Row: Follows, Full: "changes with " + words.Some(e.Causes, 1)}
	}
	return Text{}
}
