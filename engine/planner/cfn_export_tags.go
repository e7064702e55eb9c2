package planner

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// This file keeps an outdated copy of the store from changing resources that CloudFormation now owns (S4). For example,
// the user backs up the store, exports the stack data to CloudFormation, and later restores the backup. That store
// still has data's records, so a destroy would delete the bucket. Only the objects' tags and CloudFormation itself show
// the current owner. Start at checkNotExported.

// A loss is a recorded object that a plan removes, replaces or updates.
type loss struct {
	id       string
	typ      string
	physical string // the ID under which CloudFormation would list the object, or ""
	deletes  bool
	updates  bool   // if neither is set, only the record is dropped
	taggedBy string // the CloudFormation stack ID, if that stack's tag has replaced Reclaim's tags
	untagged bool   // the object was imported or taken over, and lacks Reclaim's tags
}

// lossOf describes the object that an item removes, replaces or updates. It returns the zero value for any other item,
// or if s is nil.
func lossOf(it *plan.Item, s *decide.Subject) loss {
	if s == nil {
		return loss{}
	}
	deletes := it.MayUse(plan.ApprovalDelete) || it.Action == action.Replace || it.MayBeReplaced()
	dropsRecord := it.Action == action.Delete || s.NoLongerOurs
	updates := it.Action == action.Update && slices.ContainsFunc(it.Fields, diff.Field.Changes)
	if !deletes && !updates && !dropsRecord {
		return loss{}
	}
	l := loss{id: it.ID, deletes: deletes, updates: updates, taggedBy: s.CloudFormationByTags(s.Look.Obs), untagged: s.LacksAdoptionTags(s.Look.Obs)}
	if s.Record != nil && s.Record.Custom == nil { // A handler may return the same ID to every stack.
		l.typ = s.Record.Type
		l.physical = idInCloudFormation(s.Record, s.Provider.Schema())
	}
	return l
}

// idInCloudFormation returns the physical ID under which CloudFormation would list a record's object. That is the value
// of Ref, such as a queue's URL. A child's Ref is not used, because the stages of two APIs can both be called "prod".
func idInCloudFormation(r *record.Record, schema *resource.Schema) string {
	if r.Type != schema.Type || len(schema.Key) > 1 {
		return r.Physical
	}
	ref, _ := r.Output[schema.Ref].Str()
	return cmp.Or(ref, r.Physical)
}

// lossesOfTemplate returns the objects that the template's resources replace or update. An update counts only
// the tags of this stack's namesake, because an object that was taken over from another stack may keep that stack's tags.
func (m *maker) lossesOfTemplate() (losses []loss) {
	for _, it := range m.Decided {
		l := lossOf(it, m.Subjects[it.Ref()])
		mayBeExported := l.untagged || cfn.NameOf(l.taggedBy) == m.Stack.Name
		switch {
		case l.deletes:
			losses = append(losses, l)
		case l.updates && mayBeExported:
			losses = append(losses, loss{id: l.id, updates: true, untagged: true})
		}
	}
	return losses
}

// stackFinder returns what asks CloudFormation for a stack, or nil if CloudFormation cannot be asked, or is known to have
// this stack too.
func (m *maker) stackFinder() resource.StackFinder {
	cloud, canAsk := m.Env.Cloud.(resource.StackFinder)
	bothHaveIt := m.State.InCloudFormation() || m.Request.Importing || m.Request.Exporting
	if !canAsk || bothHaveIt {
		return nil
	}
	return cloud
}

// isInCloudFormation reports whether CloudFormation has a stack. It needs a stackFinder.
func (m *maker) isInCloudFormation(ctx context.Context, stack string) (bool, error) {
	asking, cancel := context.WithTimeout(ctx, custody.NameConflictGrace)
	defer cancel()
	return m.stackFinder().InCloudFormation(asking, stack)
}

// askForNamesake returns a function that reports whether CloudFormation has a stack of this stack's name. It asks at most
// once. If one of the removals is likely to be a delete, it asks at once, so that the call overlaps with their reads. stop
// ends a call whose response was not needed.
func (m *maker) askForNamesake(ctx context.Context, removed []*record.Record) (hasNamesake func() (bool, error), stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	ask := sync.OnceValues(func() (bool, error) { return m.isInCloudFormation(ctx, m.Stack.Name) })
	mayDelete := slices.ContainsFunc(removed, func(r *record.Record) bool { return !state.Keeps(r.DeletionPolicy) })
	var asking sync.WaitGroup
	if mayDelete && m.stackFinder() != nil && !m.Stack.Scope.IsLocal() {
		asking.Go(func() { optional.Value(ask()) }) // A later call returns the result and its error.
	}
	hasNamesake = func() (bool, error) {
		asking.Wait() // Waiting inside ask would be on a mutex, which stops a simulated clock.
		return ask()
	}
	stop = func() {
		cancel()
		asking.Wait()
	}
	return hasNamesake, stop
}

// checkNotExported refuses a plan with deletes or updates if CloudFormation now owns one of the affected objects. It refuses the
// whole plan, because objects without tags, such as policies, may have been exported too.
func (m *maker) checkNotExported(ctx context.Context, losses []loss, hasNamesake func() (bool, error)) error {
	changes := slices.ContainsFunc(losses, func(l loss) bool { return l.deletes || l.updates })
	if m.stackFinder() == nil || !changes {
		return nil
	}
	byStack := map[string][]string{}
	for _, l := range losses {
		if l.taggedBy != "" {
			byStack[l.taggedBy] = append(byStack[l.taggedBy], l.id)
		}
		if l.untagged { // CloudFormation does not tag every type, but an export keeps the stack's name.
			byStack[m.Stack.Name] = append(byStack[m.Stack.Name], l.id)
		}
	}
	for _, stack := range lists.SortedKeys(byStack) {
		ids := slices.Sorted(slices.Values(byStack[stack]))
		isNamedByTag := stack != m.Stack.Name // Missing tags alone must not stop somebody who cannot reach CloudFormation.
		ask := hasNamesake
		if isNamedByTag {
			ask = func() (bool, error) { return m.isInCloudFormation(ctx, stack) }
		}
		found, err := ask()
		switch {
		case err != nil && isNamedByTag:
			return words.CFNExportOwnerUnchecked.With(words.Some(ids, pass.MaxNamed), cfn.NameOf(stack), err).AsRefusal()
		case found:
			forget := m.Env.Flags.Line("state", "forget", m.Stack.String(), ids[0])
			return words.CFNExportOlderStore.With(words.Some(ids, pass.MaxNamed), cfn.NameOf(stack), forget).AsRefusal()
		}
	}
	if _, wasAsked := byStack[m.Stack.Name]; wasAsked {
		return nil
	}
	return m.checkNotListed(ctx, lists.Filter(losses, func(l loss) bool { return l.deletes && l.physical != "" }), hasNamesake)
}

// checkNotListed refuses a plan that deletes an object of a CloudFormation stack, whatever the object's tags say,
// because an export cannot always remove Reclaim's tags. It asks about the objects only if CloudFormation has a stack
// of this name. A failed read stops nothing, so that a delete does not depend on access to CloudFormation.
func (m *maker) checkNotListed(ctx context.Context, deletes []loss, hasNamesake func() (bool, error)) error {
	cloud, canAsk := m.Env.Cloud.(resource.OwnerFinder)
	if !canAsk || len(deletes) == 0 || m.Stack.Scope.IsLocal() {
		return nil
	}
	if !optional.Value(hasNamesake()) {
		return nil
	}
	owners := make([]string, len(deletes))
	schedule.Each(ctx, len(deletes), m.parallel(), func(i int) {
		asking, cancel := context.WithTimeout(ctx, custody.NameConflictGrace)
		defer cancel()
		owners[i] = optional.Value(cloud.OwnerInCloudFormation(asking, deletes[i].typ, deletes[i].physical))
	})
	owner := cmp.Or(owners...)
	if owner == "" {
		return nil
	}
	var ids []string
	for i, l := range deletes {
		if owners[i] == owner {
			ids = append(ids, l.id)
		}
	}
	slices.Sort(ids)
	forget := m.Env.Flags.Line("state", "forget", m.Stack.String(), ids[0])
	return words.CFNExportListed.With(words.Some(ids, pass.MaxNamed), cfn.NameOf(owner), forget).AsRefusal()
}
