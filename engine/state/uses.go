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

// This file tracks the values that stacks read from each other. An imported value is stored in the importer's runs
// until a later deploy stops using it. An exported output can therefore change immediately, and only the delete of its
// old object has to wait (S62).

// A Use is a value that the stack By got from the stack Of: through Fn::ImportValue, Fn::GetStackOutput, or a direct
// reference between two resources that a move has since separated. With a Reader, it is any value in a record that refers
// to an object of Of, and By may be Of itself.
type Use struct {
	By, Of       record.StackID
	Lookup       resource.Lookup // empty with a Reader, and if the use results from a move between stacks
	Value        value.Value
	Encrypted    []byte // see resource.Answer
	OutputStatus OutputStatus
	// OutlastsTrial is set if the stack Of is on trial, and its CloudFormation stack outputs the same value.
	OutlastsTrial bool
	// MovedOut is set if the value refers to an object that no longer belongs to the stack Of, because the object has
	// moved to the stack that UsesOf was called for.
	MovedOut bool
	// OutlastedRollbacks has the IDs of the rollbacks of the stack Of after which the stack By kept the imported value,
	// for example because nobody approved the delete of the importing resource.
	OutlastedRollbacks []string
	// Ending is the one object that the use is of, and Reader is the resource that refers to it. Only UsesOfEndings sets
	// them. A value of Fn::GetStackOutput has no Reader, and an import has neither.
	Ending *Ending
	Reader *Reader

	endingName string      // as the user types it
	origins    []origin    // more than one if Of read the value from yet another stack
	plain      value.Value // see SealAs
}

// OutputStatus says whether a stack still outputs a value.
type OutputStatus int

const (
	Offered   OutputStatus = iota
	Withdrawn              // a run has marked the output stale, and has not stored its new value
	Ended                  // the output is gone, or has another value
)

// An origin describes the last run that output a value, and the resources that the value came from.
type origin struct {
	stack   string
	text    string
	sources []record.Ref
	guessed bool     // the run stored no sources, so they must be guessed from text
	later   []string // the IDs of the stack's later runs
	// unseen lists the later runs whose moves are not reflected in sources. A move rewrites only the sources of the
	// newest outputs.
	unseen []string
}

// SealAs makes a use of a plain value a use of the output that has the same value in encrypted form. A stack may have
// imported a client secret before the exporter sealed it, and sealing changes nothing for that stack.
func (u *Use) SealAs(o record.Output) {
	u.plain = u.Value
	u.Value = o.Value
	u.Encrypted = o.Encrypted
}

// hasValue reports whether v is the use's value, in plain or in sealed form.
func (u *Use) hasValue(v value.Value) bool {
	return value.Equal(v, u.Value) || (u.plain.IsSet() && value.Equal(v, u.plain))
}

// followSealing calls SealAs if one of the runs of the stack u.Of has sealed the use's value.
func (u *Use) followSealing(runs []record.Run) {
	var before record.Output
	for i := range runs {
		o, has := u.In(runs[i].Outputs)
		if !has || o.Value.HasUnknown() {
			continue
		}
		if slices.Contains(runs[i].SealedOutputs, o.Name) && value.Equal(before.Value, u.Value) {
			u.SealAs(o)
		}
		before = o
	}
}

// IsWeak reports whether the value was obtained without Fn::ImportValue, in which case the output is free to change.
func (u *Use) IsWeak() bool { return u.Lookup.Kind != resource.LookupExport }

// IsOutdatedImportFrom reports whether the use is an import of a value that a stack no longer exports.
func (u *Use) IsOutdatedImportFrom(exporter record.StackID) bool {
	return u.Of == exporter && !u.IsWeak() && u.OutputStatus == Ended
}

// KeepsObject reports whether the value's object must be kept until the dependent stack is deployed again, regardless
// of the current outputs of the object's stack.
func (u *Use) KeepsObject() bool { return u.OutputStatus == Ended || u.MovedOut }

func (u *Use) isPartedByMove() bool { return u.Lookup == resource.Lookup{} }

// Interruption returns the warning that the dependent stack briefly loses an object, because the object is deleted
// before its replacement is created.
func (u *Use) Interruption(object string) words.Message {
	if u.isPartedByMove() {
		return words.FormerInterrupted.With(u.By.Name, object)
	}
	return words.UserInterrupted.With(u.Lookup, u.By.Name, object)
}

// WhyKept explains why the object that the value refers to cannot be removed yet.
func (u *Use) WhyKept() words.Messages {
	switch {
	case u.Ending != nil:
		return u.whyInUse()
	case u.isPartedByMove():
		return words.Messages{words.UsedByFormerStack.With(u.By.Name)}
	}
	return words.Messages{words.UsedByOtherStack.With(u.Lookup, u.By.Name)}
}

// In finds the output that the use refers to. outputs must belong to the stack u.Of.
func (u *Use) In(outputs []record.Output) (record.Output, bool) {
	for _, o := range outputs {
		if u.refersTo(o) {
			return o, true
		}
	}
	return record.Output{}, false
}

// isInCloudFormation reports whether the stack u.Of is on trial after the given runs, and its CloudFormation stack
// outputs the same value as u.Value.
func (u *Use) isInCloudFormation(runs []record.Run) bool {
	o, has := u.In(record.TrialOutputs(runs))
	return has && u.hasValue(o.Value)
}

func (u *Use) refersTo(o record.Output) bool {
	if u.IsWeak() {
		return o.Name == u.Lookup.Output
	}
	return o.Export == u.Lookup.Name
}

// IsAmong reports whether answers contains the use's lookup with the same value.
func (u *Use) IsAmong(answers []resource.Answered) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool { return a.Lookup == u.Lookup && u.hasValue(a.Value) })
}

// Same reports whether two uses have the same dependent stack, lookup and value.
func (u *Use) Same(other Use) bool {
	return u.By == other.By && u.Lookup == other.Lookup && value.Equal(u.Value, other.Value)
}

// Names reports whether the value was derived from a record's object, even if the record has since moved.
func (u *Use) Names(r *record.Record) bool {
	if u.Ending != nil && u.Ending.Record.Ref() != r.Ref() {
		return false
	}
	if u.Reader != nil {
		return r.Stack == u.Of
	}
	inScope := r.Stack.Scope == u.Of.Scope
	return inScope && r.Stack != u.By && slices.ContainsFunc(u.origins, func(o origin) bool { return o.names(r, u.OutputStatus) })
}

// AsEnded returns a copy of the use as it will be after its output is removed or changed.
func AsEnded(u Use) Use {
	u.OutputStatus = Ended
	return u
}

func (o origin) names(r *record.Record, standing OutputStatus) bool {
	if slices.Contains(o.later, r.CreatedBy) { // A newer object, but it may have been recreated under the same name.
		hasItsAddress := slices.ContainsFunc(o.sources, func(source record.Ref) bool { return source.ID == r.ID })
		return hasItsAddress && o.spells(r)
	}
	at, next := r.Address(), r.Address()
	for _, d := range slices.Backward(r.MovedFrom) {
		isPlanned := d.RunID == "" // A plan treats its moves as done.
		hasMoved := r.Gen <= d.Gen && (isPlanned || slices.Contains(o.later, d.RunID))
		if hasMoved && d.From.Stack == o.stack && next.Stack != o.stack { // The move removed the record from the sources.
			return o.spells(r)
		}
		if hasMoved && (isPlanned || slices.Contains(o.unseen, d.RunID)) {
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
		// The output may build the name without a reference, as "!Sub arn:…:${Name}" does. A name can match by
		// accident, so this applies only to an ended output, whose use stops with the dependent's next deploy.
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

// usesObject reports whether the params of the first record refer to r's object. A small number alone is not a
// reference, because many resources have a version 1. The params must also contain the name that the version belongs
// to: an alias refers to function:shop:1 with "shop" and "1".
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

// Uses is a list of values that stacks read from other stacks.
type Uses []Use

// Has reports whether any use has the same lookup and value as a.
func (all Uses) Has(a resource.Answered) bool {
	return slices.ContainsFunc(all, func(u Use) bool { return u.IsAmong([]resource.Answered{a}) })
}

// Importers returns the stacks that import the present value of an export.
func (all Uses) Importers(of record.StackID, o record.Output) (stacks []record.StackID) {
	for _, u := range all {
		imports := u.Of == of && !u.IsWeak() && u.Lookup.Name == o.Export && u.OutputStatus != Ended
		if imports && !slices.Contains(stacks, u.By) {
			stacks = append(stacks, u.By)
		}
	}
	return stacks
}

// Keep returns which of the generations being removed must stay, each with the use that requires it. Generations that
// depend on a kept object stay too, because a queue, for example, is useless without its policy. A reader that is being
// removed as well keeps its object only if the reader itself stays.
func (all Uses) Keep(leaving []*record.Record) map[record.Ref]Use {
	isOfReader := func(u Use, ref record.Ref) bool { return u.Reader != nil && u.By == u.Of && u.Reader.Ref == ref }
	lasting := lists.Filter(all, func(u Use) bool {
		return !slices.ContainsFunc(leaving, func(r *record.Record) bool { return isOfReader(u, r.Ref()) })
	})
	kept := map[record.Ref]Use{}
	var open []record.Ref
	for _, r := range leaving {
		if i := slices.IndexFunc(lasting, func(u Use) bool { return u.Names(r) }); i >= 0 {
			kept[r.Ref()] = lasting[i]
			open = append(open, r.Ref())
		}
	}
	for i := 0; i < len(open); i++ {
		itsUses := lists.Filter(all, func(u Use) bool { return isOfReader(u, open[i]) && !u.Reader.IsDependent })
		for _, r := range leaving {
			isTied := slices.Contains(r.DependsOn, open[i]) || slices.ContainsFunc(itsUses, func(u Use) bool { return u.Names(r) })
			if _, isKept := kept[r.Ref()]; !isKept && isTied {
				kept[r.Ref()] = kept[open[i]]
				open = append(open, r.Ref())
			}
		}
	}
	return kept
}

// OfTombstone returns a use that refers to a tombstone's object, if there is one. r is the tombstone as a record. It skips
// values that a stack still outputs, because those values come from objects that have records.
func (all Uses) OfTombstone(r *record.Record) (Use, bool) {
	for _, u := range all {
		if u.OutputStatus != Offered && u.Names(r) {
			return u, true
		}
	}
	return Use{}, false
}

// ReadUses calls UsesOf in a new read transaction.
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

// UsesOf returns the uses that may depend on the given stack. The result has every value that another stack in the
// account reads from any stack, so callers must filter it, for example with Use.Names. If the given stack cannot have
// dependents, UsesOf returns nil without reading the other stacks.
func UsesOf(v record.View, stack record.StackID) (Uses, error) {
	l := &runReader{view: v, runs: map[record.StackID][]record.Run{}}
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
		uses := l.usesBy(id, record.AnyRun)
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

// partedByMove returns a use for each object of stack that a resource of other still refers to after a move between
// stacks. Until its next deploy, such a resource refers to the object without importing it from stack. Objects that
// already have a use in known are skipped.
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
			uses = append(uses, Use{By: other, Of: stack, Value: value.Of(r.Physical), OutputStatus: Ended, origins: []origin{from}})
		}
	}
	return uses
}

// hasExchanged reports whether a resource has ever moved between a stack and another one.
func (l *runReader) hasExchanged(stack record.StackID) bool {
	hasMoveRun := slices.ContainsFunc(l.runsOf(stack), func(run record.Run) bool { return run.Verb == record.VerbMove })
	return hasMoveRun || len(lists.Where(l.recordsOf(stack), (*record.Record).MovedIn)) > 0
}

// UsesBy returns the values that the given stack reads from other stacks, newest first. It ignores an unfinished run
// that has not ended, or that failed before any plan item had a result. Such a run may not have checked that its
// imported values were still available.
func UsesBy(v record.View, stack record.StackID) (Uses, error) {
	l := &runReader{view: v, runs: map[record.StackID][]record.Run{}}
	hasChecked := func(run *record.Run) bool { return run.Outcome() >= record.RunLive || len(run.Counts) > 0 }
	all := l.usesBy(stack, hasChecked)
	return all, l.err
}

// A runReader reads each stack's runs once, and keeps the first error.
type runReader struct {
	view record.View
	runs map[record.StackID][]record.Run
	err  error
}

func (l *runReader) runsOf(stack record.StackID) []record.Run {
	runs, known := l.runs[stack]
	if !known {
		var err error
		runs, err = l.view.Runs(stack)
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
	hadOutputs := slices.ContainsFunc(l.runsOf(stack), func(run record.Run) bool { return len(run.Outputs) > 0 })
	return hadOutputs || l.hasExchanged(stack)
}

// usesBy returns the uses of a stack, according to those of its runs that count.
func (l *runReader) usesBy(stack record.StackID, counts func(*record.Run) bool) (all Uses) {
	runs := l.runsOf(stack)
	needed, inLeftovers := record.UsedApartAmong(runs, counts)
	if len(needed)+len(inLeftovers) == 0 || !l.isInForce(stack) {
		return nil
	}
	// The stack now reads the same value from another output.
	inLeftovers = slices.DeleteFunc(inLeftovers, func(old resource.Answered) bool {
		return slices.ContainsFunc(needed, func(a resource.Answered) bool {
			return a.Kind == old.Kind && a.From == old.From && value.Equal(a.Value, old.Value)
		})
	})
	for _, a := range slices.Concat(needed, l.stillInRecords(stack, inLeftovers)) {
		u, ok := l.trace(stack, a, 0)
		if ok && !slices.ContainsFunc(all, u.Same) {
			u.OutlastedRollbacks = u.rollbacksOutlasted(l.runsOf(u.Of), runs, counts)
			all = append(all, u)
		}
	}
	return all
}

// rollbacksOutlasted computes OutlastedRollbacks from the runs of both stacks. A rollback counts if the importer still
// needed the value when the exporter's next run began, or if the rollback returned to another one that counts.
func (u *Use) rollbacksOutlasted(exporter, importer []record.Run, counts func(*record.Run) bool) (ids []string) {
	if u.IsWeak() {
		return nil
	}
	for next := 1; next < len(exporter); next++ {
		rollback := &exporter[next-1]
		if !rollback.IsRollbackInEffect() {
			continue
		}
		isEarlier := func(run *record.Run) bool { return run.Began.Before(exporter[next].Began) && counts(run) }
		needed, _ := record.UsedApartAmong(importer, isEarlier)
		if u.IsAmong(needed) || slices.Contains(ids, rollback.Basis.AsOf) {
			ids = append(ids, rollback.ID)
		}
	}
	return ids
}

// isInForce reports whether a stack is deployed or locked. The lock matters because a first deploy may be using an
// import before the stack has any record.
func (l *runReader) isInForce(stack record.StackID) bool {
	_, locked, lockErr := l.view.Lock(stack)
	stands, err := record.Stands(l.view, stack, l.runsOf(stack))
	l.err = cmp.Or(l.err, lockErr, err)
	return locked || stands
}

// stillInRecords returns the lookup results that still occur in the params of one of the stack's records.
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

// longestChain limits the depth of trace, in case stacks forward a value in a cycle.
const longestChain = 8

// trace builds the Use for a lookup result by finding the run that output the value. It returns false if the value does
// not come from a stack in this store.
func (l *runReader) trace(by record.StackID, a resource.Answered, depth int) (Use, bool) {
	if !a.IsFromStack() || depth == longestChain {
		return Use{}, false
	}
	u := Use{By: by, Of: record.StackID{Name: a.From, Scope: by.Scope}, Lookup: a.Lookup, Value: a.Value, Encrypted: a.Encrypted}
	u.Of.Scope.Region = cmp.Or(a.Region, by.Scope.Region)
	runs := l.runsOf(u.Of)
	u.followSealing(runs)
	u.OutlastsTrial = u.isInCloudFormation(runs)
	var stale, later, unseen []string
	for i := range slices.Backward(runs) {
		run := &runs[i]
		o, has := u.In(run.Outputs)
		switch {
		case record.DestroyedLast(runs[:i+1]):
			// The trial has ended, so CloudFormation provides the value.
			if record.CustodyOf(runs).Holder == record.TrialEnded && u.isInCloudFormation(runs[:i]) {
				return Use{}, false
			}
			u.OutputStatus = Ended
		case run.Outputs == nil:
			stale = append(stale, run.StaleOutputs...)
		case has && u.hasValue(o.Value):
			if u.OutputStatus == Offered && slices.Contains(stale, o.Name) {
				u.OutputStatus = Withdrawn
			}
			text, _ := o.Value.Str()
			own := origin{stack: u.Of.Name, text: text, sources: run.OutputSources[o.Name], guessed: run.OutputSources == nil, later: later, unseen: unseen}
			u.origins = append(l.forwardedOrigins(u.Of, run, text, depth), own)
			return u, true
		case !has || !o.Value.HasUnknown(): // A failed deploy can leave a value unknown without having changed it.
			u.OutputStatus = Ended
		}
		if run.Outputs != nil {
			unseen = later
		}
		later = append(later, run.ID)
	}
	return Use{}, false
}

// forwardedOrigins returns the origins of the values that a run read from other stacks and included in an output.
func (l *runReader) forwardedOrigins(stack record.StackID, run *record.Run, output string, depth int) (origins []origin) {
	for _, a := range lists.Filter(run.Basis.Answers, func(a resource.Answered) bool { return isMadeOf(output, a.Value) }) {
		u, _ := l.trace(stack, a, depth+1)
		origins = append(origins, u.origins...)
	}
	return origins
}
