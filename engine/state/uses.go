package state

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An export is a name for new importers. What a stack has imported is in that stack's own runs, and stays there until a deploy of it
// has moved on. So an export can change at once, and only the delete of its old object has to wait (S62).

// A Use is a value that one stack has from another: by an import, by Fn::GetStackOutput, or from before a move parted the two.
type Use struct {
	By, Of   record.StackID
	Lookup   resource.Lookup // empty if a move has parted them
	Value    value.Value
	Standing Standing
	// OutlastsTrial says that Of is on trial, and that CloudFormation's stack puts out the same value.
	OutlastsTrial bool
	// MovedOut says that the value is made of an object which has moved from Of to the stack that UsesOf was asked about.
	MovedOut bool

	origins []origin // several if Of has only passed the value on
}

// Standing says whether a stack still puts out a value.
type Standing int

const (
	Offered   Standing = iota
	Withdrawn          // by a run that has not stored what became of it
	Ended              // the output is gone, or has another value
)

// An origin is the last run that put out a value.
type origin struct {
	stack   string
	text    string
	sources []record.Ref
	guessed bool     // the run stored no sources
	later   []string // the stack's runs since
	// unseen are those among them whose moves the sources do not show. A move rewrites only the sources of the newest outputs.
	unseen []string
}

// IsWeak reports whether the value is had without an import, which leaves it free to change.
func (u *Use) IsWeak() bool { return u.Lookup.Kind != resource.LookupExport }

// IsOutdatedImportFrom reports whether the use is an import of a value that a stack no longer exports.
func (u *Use) IsOutdatedImportFrom(exporter record.StackID) bool {
	return u.Of == exporter && !u.IsWeak() && u.Standing == Ended
}

// HoldsObject reports whether only a deploy of the user frees the value's object, whatever that object's own stack puts out.
func (u *Use) HoldsObject() bool { return u.Standing == Ended || u.MovedOut }

func (u *Use) isPartedByMove() bool { return u.Lookup == resource.Lookup{} }

// Interruption says that the user is without an object for a moment, because that is deleted before its successor is made.
func (u *Use) Interruption(object string) words.Message {
	if u.isPartedByMove() {
		return words.FormerInterrupted.With(u.By.Name, object)
	}
	return words.UserInterrupted.With(u.Lookup, u.By.Name, object)
}

// WhyKept explains why an object that the value is made of cannot go yet.
func (u *Use) WhyKept() words.Message {
	if u.isPartedByMove() {
		return words.UsedByFormerStack.With(u.By.Name)
	}
	return words.UsedByOtherStack.With(u.Lookup, u.By.Name)
}

// In returns the output among those of u.Of that the use refers to.
func (u *Use) In(outputs []record.Output) (record.Output, bool) {
	for _, o := range outputs {
		if u.refersTo(o) {
			return o, true
		}
	}
	return record.Output{}, false
}

// isInCloudFormation reports whether u.Of is on trial after some runs, and CloudFormation's stack has the value.
func (u *Use) isInCloudFormation(runs []record.Execution) bool {
	o, has := u.In(record.TrialOutputs(runs))
	return has && value.Equal(o.Value, u.Value)
}

func (u *Use) refersTo(o record.Output) bool {
	if u.IsWeak() {
		return o.Name == u.Lookup.Output
	}
	return o.Export == u.Lookup.Name
}

// IsAmong reports whether some answers have this very value for the lookup.
func (u *Use) IsAmong(answers []resource.Answered) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool { return a.Lookup == u.Lookup && value.Equal(a.Value, u.Value) })
}

// Same reports whether two readings of the store mean one use.
func (u *Use) Same(other Use) bool {
	return u.By == other.By && u.Lookup == other.Lookup && value.Equal(u.Value, other.Value)
}

// Names reports whether the value is made of a record's object, wherever the record has moved since.
func (u *Use) Names(r *record.Record) bool {
	inScope := r.Stack.Scope == u.Of.Scope
	return inScope && r.Stack != u.By && slices.ContainsFunc(u.origins, func(o origin) bool { return o.names(r, u.Standing) })
}

// AsEnded returns a use as it will be once its output has gone, or has another value.
func AsEnded(u Use) Use {
	u.Standing = Ended
	return u
}

func (o origin) names(r *record.Record, standing Standing) bool {
	if slices.Contains(o.later, r.CreatedBy) { // It is not the object that was meant, but a repair may have given it that one's name.
		hasItsAddress := slices.ContainsFunc(o.sources, func(source record.Ref) bool { return source.ID == r.ID })
		return hasItsAddress && o.spells(r)
	}
	at, next := r.Address(), r.Address()
	for _, d := range slices.Backward(r.MovedFrom) {
		isPlanned := d.Execution == "" // A plan takes its moves as done.
		hasMoved := r.Gen <= d.Gen && (isPlanned || slices.Contains(o.later, d.Execution))
		if hasMoved && d.From.Stack == o.stack && next.Stack != o.stack { // It has left the stack, and so dropped out of the sources.
			return o.spells(r)
		}
		if hasMoved && (isPlanned || slices.Contains(o.unseen, d.Execution)) {
			at = d.From
		}
		next = d.From
	}
	if at.Stack != o.stack {
		return false
	}
	if o.guessed {
		return Mentions(value.Of(o.text), r)
	}
	if len(o.sources) == 0 {
		// The output may spell a name out, as "!Sub arn:…:${Name}" does. A likeness can be chance, so it counts only where the
		// user's next deploy ends it.
		return standing == Ended && o.spells(r)
	}
	return slices.Contains(o.sources, record.Ref{ID: at.ID, Gen: r.Gen})
}

// spells reports whether the value mentions a record's object, or is its bare name, as a queue's QueueName is.
func (o origin) spells(r *record.Record) bool {
	return Mentions(value.Of(o.text), r) || o.text == OwnName(r.Physical)
}

// OwnName returns the last part of a physical ID, such as a queue's name in its URL.
func OwnName(physical string) string {
	return physical[strings.LastIndexAny(physical, idSeparators)+1:]
}

// usesObject reports whether a user's params name a record's object. A small number names nothing by itself, since many things have
// a version 1. It counts only beside what it numbers: an alias names function:shop:1 by "shop" and "1".
func usesObject(user, r *record.Record) bool {
	params := value.OfMap(user.Params)
	ids := lists.Filter(IdentifiersOf(r), func(name string) bool {
		_, err := strconv.ParseUint(name, 10, 16)
		isSmallNumber := err == nil
		if !isSmallNumber || name == r.Physical {
			return true
		}
		numbered := OwnName(strings.TrimRight(strings.TrimSuffix(r.Physical, name), idSeparators))
		return MentionsID(params, numbered) && numbered != user.Physical
	})
	return Identifiers(ids).In(params)
}

// Uses are what stacks have from each other.
type Uses []Use

// Has reports whether one of the uses is of this very value.
func (all Uses) Has(a resource.Answered) bool {
	return slices.ContainsFunc(all, func(u Use) bool { return u.IsAmong([]resource.Answered{a}) })
}

// Importers returns the stacks that import the present value of an export.
func (all Uses) Importers(of record.StackID, o record.Output) (stacks []record.StackID) {
	for _, u := range all {
		imports := u.Of == of && !u.IsWeak() && u.Lookup.Name == o.Export && u.Standing != Ended
		if imports && !slices.Contains(stacks, u.By) {
			stacks = append(stacks, u.By)
		}
	}
	return stacks
}

// Keep returns which of some versions must stay, each with the use that it stays for. With a used object stay those among them that
// depend on it, since a queue is of no use without its policy.
func (all Uses) Keep(leaving []*record.Record) map[record.Ref]Use {
	kept := map[record.Ref]Use{}
	var open []record.Ref
	for _, r := range leaving {
		if i := slices.IndexFunc(all, func(u Use) bool { return u.Names(r) }); i >= 0 {
			kept[r.Ref()] = all[i]
			open = append(open, r.Ref())
		}
	}
	for i := 0; i < len(open); i++ {
		for _, r := range leaving {
			if _, isKept := kept[r.Ref()]; !isKept && slices.Contains(r.DependsOn, open[i]) {
				kept[r.Ref()] = kept[open[i]]
				open = append(open, r.Ref())
			}
		}
	}
	return kept
}

// OfNote returns a use of the object that a note stands for. A value that is still offered is made of objects with records.
func (all Uses) OfNote(t *record.Tombstone, physical string) (Use, bool) {
	r := &record.Record{Stack: t.Stack, ID: t.ID, Gen: t.Gen, Physical: physical}
	r.Inherit(t)
	for _, u := range all {
		if u.Standing != Offered && u.Names(r) {
			return u, true
		}
	}
	return Use{}, false
}

// ReadUses is UsesOf in a transaction of its own.
func ReadUses(ctx context.Context, st record.Store, stack record.StackID) (uses Uses, _ error) {
	err := st.Read(ctx, func(v record.View) (err error) {
		uses, err = UsesOf(v, stack)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read who uses the outputs of %s: %w", stack, err)
	}
	return uses, nil
}

// UsesOf returns what the other stacks of an account have from any of its stacks. It reads none of them for a stack that can have no
// users.
func UsesOf(v record.View, stack record.StackID) (Uses, error) {
	l := &runReader{view: v, runs: map[record.StackID][]record.Execution{}}
	if !l.mayHaveUsers(stack) {
		return nil, l.err
	}
	exchanged := l.hasExchanged(stack)
	ids, err := v.Stacks()
	var all Uses
	for _, id := range ids {
		if id == stack || id.Scope.Account != stack.Scope.Account {
			continue
		}
		uses := l.usesBy(id, l.runsOf(id))
		if exchanged && id.Scope == stack.Scope {
			l.markMovedOut(stack, uses)
		}
		if id.Scope == stack.Scope && (exchanged || l.hasExchanged(id)) {
			uses = append(uses, l.partedByMove(stack, id, uses)...)
		}
		all = append(all, uses...)
	}
	return all, cmp.Or(err, l.err)
}

func (l *runReader) markMovedOut(stack record.StackID, uses Uses) {
	for _, u := range lists.Where(uses, func(u *Use) bool { return u.Of != stack && !u.IsWeak() }) {
		u.MovedOut = slices.ContainsFunc(l.recordsOf(stack), func(r record.Record) bool { return cameFrom(&r, u.Of) && u.Names(&r) })
	}
}

func cameFrom(r *record.Record, former record.StackID) bool {
	return slices.ContainsFunc(r.MovedFrom, func(d record.Departure) bool { return d.From.Stack == former.Name })
}

// partedByMove returns the uses of a stack's objects by records that a move has put into another stack than theirs. Until their next
// deploy, those name the objects without an import.
func (l *runReader) partedByMove(stack, other record.StackID, known Uses) (uses Uses) {
	theirs := l.recordsOf(other)
	departed := lists.Filter(theirs, func(r record.Record) bool {
		hasFormerImports := r.MovedIn() && r.TagsBehind // Its new stack has not updated it yet.
		return cameFrom(&r, stack) || hasFormerImports
	})
	for _, r := range l.recordsOf(stack) {
		users := departed
		if cameFrom(&r, other) {
			users = theirs
		}
		usesIt := func(user record.Record) bool { return usesObject(&user, &r) }
		isKnown := func(u Use) bool { return u.Names(&r) }
		if slices.ContainsFunc(users, usesIt) && !slices.ContainsFunc(known, isKnown) {
			from := origin{stack: stack.Name, sources: []record.Ref{r.Ref()}}
			uses = append(uses, Use{By: other, Of: stack, Value: value.Of(r.Physical), Standing: Ended, origins: []origin{from}})
		}
	}
	return uses
}

// hasExchanged reports whether a resource has ever moved between a stack and another one.
func (l *runReader) hasExchanged(stack record.StackID) bool {
	hasMoveRun := slices.ContainsFunc(l.runsOf(stack), func(e record.Execution) bool { return e.Verb == record.VerbMove })
	return hasMoveRun || len(lists.Where(l.recordsOf(stack), (*record.Record).MovedIn)) > 0
}

// UsesBy returns what a stack has from others, the newest first. A run counts once it has ended with results: until then, nothing
// says that its imports were still to be had.
func UsesBy(v record.View, stack record.StackID) (Uses, error) {
	l := &runReader{view: v, runs: map[record.StackID][]record.Execution{}}
	checked := lists.Filter(l.runsOf(stack), func(e record.Execution) bool { return !e.Ended.IsZero() && (e.Exit == 0 || len(e.Counts) > 0) })
	all := l.usesBy(stack, checked)
	return all, l.err
}

// A runReader reads each stack's runs once, and keeps the first error.
type runReader struct {
	view record.View
	runs map[record.StackID][]record.Execution
	err  error
}

func (l *runReader) runsOf(stack record.StackID) []record.Execution {
	runs, known := l.runs[stack]
	if !known {
		var err error
		runs, err = l.view.Executions(stack)
		l.err = cmp.Or(l.err, err)
		l.runs[stack] = runs
	}
	return runs
}

func (l *runReader) recordsOf(stack record.StackID) []record.Record {
	records, _, err := l.view.Records(stack)
	l.err = cmp.Or(l.err, err)
	return records
}

func (l *runReader) mayHaveUsers(stack record.StackID) bool {
	if stack.Scope.IsLocal() {
		return false
	}
	hadOutputs := slices.ContainsFunc(l.runsOf(stack), func(e record.Execution) bool { return len(e.Outputs) > 0 })
	return hadOutputs || l.hasExchanged(stack)
}

func (l *runReader) usesBy(stack record.StackID, runs []record.Execution) (all Uses) {
	needed, inLeftovers := record.UsedApart(runs)
	if len(needed)+len(inLeftovers) == 0 || !l.isInForce(stack) {
		return nil
	}
	inLeftovers = slices.DeleteFunc(inLeftovers, func(old resource.Answered) bool { // The stack has it under another name now.
		return slices.ContainsFunc(needed, func(a resource.Answered) bool {
			return a.Kind == old.Kind && a.From == old.From && value.Equal(a.Value, old.Value)
		})
	})
	for _, a := range slices.Concat(needed, l.stillInRecords(stack, inLeftovers)) {
		u, ok := l.trace(stack, a, 0)
		if ok && !slices.ContainsFunc(all, u.Same) {
			all = append(all, u)
		}
	}
	return all
}

// isInForce counts a lock too, because a stack's first deploy may be using an import before it has any record.
func (l *runReader) isInForce(stack record.StackID) bool {
	_, locked, lockErr := l.view.Lock(stack)
	stands, err := record.Stands(l.view, stack, l.runsOf(stack))
	l.err = cmp.Or(l.err, lockErr, err)
	return locked || stands
}

// stillInRecords keeps the answers that a record of the stack was deployed with.
func (l *runReader) stillInRecords(stack record.StackID, answers []resource.Answered) []resource.Answered {
	if len(answers) == 0 {
		return nil
	}
	var texts []string
	for _, r := range l.recordsOf(stack) {
		texts = append(texts, Scalars(value.OfMap(r.Params))...)
	}
	return lists.Filter(answers, func(a resource.Answered) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return isMadeOf(text, a.Value) })
	})
}

func isMadeOf(text string, part value.Value) bool {
	name, _ := part.Str()
	return Identifiers{name}.InDependent(value.Of(text))
}

// longestChain ends the search through stacks that pass a value on in a circle.
const longestChain = 8

// trace finds the run that put out an answer. It returns false for one that is not from a stack of this store.
func (l *runReader) trace(by record.StackID, a resource.Answered, depth int) (Use, bool) {
	if !a.IsFromStack() || depth == longestChain {
		return Use{}, false
	}
	u := Use{By: by, Of: record.StackID{Name: a.From, Scope: by.Scope}, Lookup: a.Lookup, Value: a.Value}
	u.Of.Scope.Region = cmp.Or(a.Region, by.Scope.Region)
	runs := l.runsOf(u.Of)
	u.OutlastsTrial = u.isInCloudFormation(runs)
	var stale, later, unseen []string
	for i := range slices.Backward(runs) {
		e := &runs[i]
		o, has := u.In(e.Outputs)
		switch {
		case record.DestroyedLast(runs[:i+1]):
			if record.CustodyOf(runs).Holder == record.TrialEnded && u.isInCloudFormation(runs[:i]) { // The value is CloudFormation's again.
				return Use{}, false
			}
			u.Standing = Ended
		case e.Outputs == nil:
			stale = append(stale, e.StaleOutputs...)
		case has && value.Equal(o.Value, u.Value):
			if u.Standing == Offered && slices.Contains(stale, o.Name) {
				u.Standing = Withdrawn
			}
			text, _ := o.Value.Str()
			own := origin{stack: u.Of.Name, text: text, sources: e.OutputSources[o.Name], guessed: e.OutputSources == nil, later: later, unseen: unseen}
			u.origins = append(l.passedOn(u.Of, e, text, depth), own)
			return u, true
		case !has || !o.Value.HasUnknown(): // A failed deploy can leave a value unknown without having changed it.
			u.Standing = Ended
		}
		if e.Outputs != nil {
			unseen = later
		}
		later = append(later, e.ID)
	}
	return Use{}, false
}

// passedOn returns the origins of the values that a run has imported, and made a part of an output.
func (l *runReader) passedOn(stack record.StackID, run *record.Execution, output string, depth int) (origins []origin) {
	for _, a := range lists.Filter(run.Basis.Answers, func(a resource.Answered) bool { return isMadeOf(output, a.Value) }) {
		u, _ := l.trace(stack, a, depth+1)
		origins = append(origins, u.origins...)
	}
	return origins
}
