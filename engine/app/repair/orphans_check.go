package repair

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file implements "reclaim orphans --check". The store alone cannot tell whether an orphan still exists, or is
// still safe to delete.
//
// For example, a destroy has retained the log group Logs, and the store keeps a tombstone in place of its record.
// Somebody then imports the log group into a CloudFormation stack. It still has Reclaim's tags, but the check finds the
// new owner, and suggests no delete.
//
// Start at checkOrphan. ConfirmDeletes and FindDuplicates use the same check for deletes that no read has confirmed,
// and for create requests that AWS may have executed late.

// CheckOrphans asks AWS about each orphan and fills in Seen and Next. progress may be nil; its calls never overlap.
// An orphan in a stack that cannot be reached is unknown, never gone (S2).
func (rp *Repair) CheckOrphans(ctx context.Context, list *OrphanList, progress func(done int)) error {
	return rp.checkOrphansExcept(ctx, list, nil, progress)
}

// checkOrphansExcept is CheckOrphans, but leaves the orphans of the skipped generations unchecked.
func (rp *Repair) checkOrphansExcept(ctx context.Context, list *OrphanList, skipped map[generation]bool, progress func(done int)) error {
	users, err := rp.dependentsInOwnStack(ctx, list.Orphans)
	if err != nil {
		return err
	}
	searches := map[record.StackID]*useSearch{}
	wanted := lists.Where(list.Orphans, func(o *Orphan) bool { return !skipped[o.generation()] })
	for _, ofStack := range lists.GroupBy(wanted, func(o *Orphan) record.StackID { return o.Stack }) {
		searches[ofStack[0].Stack], err = rp.searchUses(ctx, lists.Map(ofStack, func(o *Orphan) *recovery.Orphan { return &o.Orphan })...)
		if err != nil {
			return fmt.Errorf("read what uses the orphans of %s: %w", ofStack[0].Stack, err)
		}
	}
	workspaces := map[record.StackID]*workspace.Stack{}
	unreachable := map[record.StackID]error{}
	var checks errgroup.Group
	checks.SetLimit(cmp.Or(rp.Parallel, plan.DefaultParallel))
	var mu sync.Mutex
	done := 0
	for _, o := range wanted {
		if _, tried := workspaces[o.Stack]; !tried {
			workspaces[o.Stack], unreachable[o.Stack] = rp.Connect(ctx, o.Stack)
		}
		w := workspaces[o.Stack]
		if err := unreachable[o.Stack]; err != nil {
			o.Seen = &recovery.OrphanCheck{State: verdict.Unknown, Summary: err.Error(), Looks: []record.Look{}}
			continue
		}
		checks.Go(func() error {
			err := rp.checkOrphan(ctx, w, o, &list.query, users[o.Record], searches[o.Stack])
			o.dropAdviceIfKeptWithData()
			mu.Lock()
			defer mu.Unlock()
			done++
			if progress != nil {
				progress(done)
			}
			return err
		})
	}
	return checks.Wait()
}

// checkOrphan fills in an orphan's Seen and Next. users are the resources of its own stack that depend on it.
func (rp *Repair) checkOrphan(ctx context.Context, w *workspace.Stack, o *Orphan, q *OrphanQuery, users []string, search *useSearch) error {
	seen, err := rp.Gatherer(w).CheckOrphan(ctx, &o.Orphan)
	if err != nil {
		return fmt.Errorf("check %s of %s: %w", o.ID, o.Stack, err)
	}
	o.Seen = &seen
	onTrial, err := rp.stackInfo.HalfImported(ctx, o.Stack)
	if err != nil {
		return fmt.Errorf("check %s of %s: %w", o.ID, o.Stack, err)
	}
	if !onTrial { // During a trial, CloudFormation is expected to have the resource too.
		rp.checkTakenByCloudFormation(ctx, w, o)
	}
	if seen.Duplicate {
		o.Physical = seen.Physical // The tombstone may name the deleted resource instead of the duplicate.
	}
	if own := o.Seen.OwnObject(); own != nil {
		o.Seen.Contents = w.Cloud.Count(ctx, o.Type, own.Key)
	}
	// Find a reason against a delete: a dependent resource, a guard, or contents that make AWS refuse it.
	_, stays, err := rp.whyStays(ctx, &o.Orphan, search)
	if err != nil {
		return fmt.Errorf("read what keeps %s of %s: %w", o.ID, o.Stack, err)
	}
	if stays == nil && len(users) > 0 {
		stays = words.Messages{words.RunStillUsed.With(users[0])}
	}
	o.Seen.NotEmpty = whyServed(ctx, w, o)
	o.Seen.Refusal = o.Seen.NotEmpty
	if refusal := whyNotEmpty(ctx, w, o); refusal != nil {
		o.Seen.NotEmpty = words.Messages{words.OrphanNotEmpty.With()}
		o.Seen.Refusal = refusal
	}
	if stays == nil {
		stays = o.Seen.NotEmpty
	}
	deleting := func(deletion command.Suggestion) command.Suggestions {
		mayBeImported := o.Record == nil || o.Record.Origin == record.ByAdopt
		switch {
		case stays != nil:
			o.Seen.Summary = strings.TrimSuffix(o.Seen.Summary, ".") + ". " + stays.String()
			return nil
		case mayBeImported && onTrial: // The delete would be refused.
			return command.Suggestions{stackinfo.Remarked(command.Verbatim(rp.stackInfo.FinishImportCommand(ctx, o.Stack)), words.TrialFinishes)}
		}
		o.DeleteLoses = rp.dataOf(o)
		o.isDeletable = true
		return command.Suggestions{deletion}
	}
	o.Next = rp.Advice(rp.nextAfterCheck(o, q, deleting)...).Next
	return nil
}

// dataOf describes the data that an orphan's delete destroys, or returns "".
func (rp *Repair) dataOf(o *Orphan) string {
	var params value.Map
	if o.Record != nil {
		params = o.Record.Params
	} else if o.Tombstone != nil {
		params = o.Tombstone.Params
	}
	schema, isKnown := rp.Types.Lookup(o.Type)
	if !isKnown || !schema.DeleteLosesData(params) || o.Seen.Contents.IsEmpty() {
		return ""
	}
	return words.All(cmp.Or(schema.Data, "its data"))
}

// checkTakenByCloudFormation corrects the check's result if CloudFormation has since imported a tombstone's resource,
// which still carries Reclaim's tags. It verifies that the CloudFormation stack exists, because CloudFormation's tag
// outlives the stack.
func (rp *Repair) checkTakenByCloudFormation(ctx context.Context, w *workspace.Stack, o *Orphan) {
	seen := o.Seen
	if o.Tombstone == nil || seen.Object == nil {
		return
	}
	stack, err := rp.lastOwnerInCloudFormation(ctx, w, o)
	if err != nil {
		seen.Summary += " " + words.OrphanOwnerUnchecked.With().String()
	}
	if stack == "" {
		return
	}
	found, err := w.Cloud.InCloudFormation(ctx, stack)
	if err != nil {
		seen.Summary += " " + words.OrphanStackUnchecked.With(stack).String()
	} else if found {
		summary := words.OrphanInCloudFormation.With(seen.Physical, stack).String()
		*seen = recovery.OrphanCheck{State: verdict.OrphanAnother, Physical: seen.Physical, Summary: summary, Looks: seen.Looks}
	}
}

// lastOwnerInCloudFormation returns the name of the CloudFormation stack that manages or last managed an orphan, or "".
// If the resource lacks CloudFormation's tag, it asks the store and then CloudFormation, because some types never get
// that tag.
func (rp *Repair) lastOwnerInCloudFormation(ctx context.Context, w *workspace.Stack, o *Orphan) (string, error) {
	if stack := o.Seen.Object.Owner[resource.TagCloudFormation]; stack != "" {
		return stack, nil
	}
	if stack, err := rp.exporterOf(ctx, o); stack != "" || err != nil {
		return stack, err
	}
	return w.Cloud.OwnerInCloudFormation(ctx, o.Type, o.Seen.Physical)
}

// exporterOf returns the name of the stack that has since exported an orphan's resource to CloudFormation, or "". It
// reads the store, because CloudFormation does not tag every type.
func (rp *Repair) exporterOf(ctx context.Context, o *Orphan) (string, error) {
	return rp.Read(ctx, func(v record.View) (string, error) {
		handovers, err := recovery.ReadHandovers(v)
		return handovers.ExporterOf(o.Tombstone, o.Seen.Object.Key), err
	})
}

// neverClears reports whether no check can ever resolve the orphan's tombstone. That is true for a custom resource, and
// for a lost create whose name is unknown.
func (o *Orphan) neverClears() bool {
	if o.Tombstone == nil {
		return false
	}
	nameless := o.Tombstone.Lost() && len(o.Tombstone.Key) == 0
	return resource.IsCustom(o.Type) || nameless
}

// ConfirmDeletes checks the list's unconfirmed deletes in AWS, and adds resources that still exist to the orphans. It
// does not write to the store: the stack's next run drops the tombstones.
func (rp *Repair) ConfirmDeletes(ctx context.Context, list *OrphanList) error {
	due := &OrphanList{query: list.query}
	var open []Orphan
	for _, tombstones := range lists.GroupBy(list.Unconfirmed, func(o Orphan) record.StackID { return o.Stack }) {
		w, err := rp.OpenOffline(ctx, tombstones[0].Stack) // deletes in an unreachable stack stay unconfirmed
		for _, o := range tombstones {
			if err == nil && deploy.Confirmable(w.Cloud, o.Tombstone, rp.Now()) {
				due.Orphans = append(due.Orphans, o)
			} else {
				open = append(open, o)
			}
		}
	}
	if err := rp.CheckOrphans(ctx, due, nil); err != nil {
		return err
	}
	for _, o := range due.Orphans {
		switch o.Seen.State {
		case verdict.OrphanAbsent, verdict.OrphanClaimed:
			list.Confirmed++
		case verdict.Unknown, verdict.NotVisible:
			open = append(open, o)
		default:
			list.Orphans = append(list.Orphans, o)
		}
	}
	list.Unconfirmed = open
	return nil
}

// A CheckScope says which orphans OrphansOfStage checks in AWS.
type CheckScope int

// The scopes of a check.
const (
	CheckNone           CheckScope = iota // reads only the store
	CheckExceptVersions                   // skips retained versions, of which each release can add several
	CheckAll
)

// OrphansOfStage lists the orphans of a stage's stacks, or of all stacks if stage is "". It offers no action for an orphan
// that it has not checked.
func (rp *Repair) OrphansOfStage(ctx context.Context, stage string, scope CheckScope) (all []*plan.CheckedOrphan, _ error) {
	list, err := rp.Orphans(ctx, OrphanQuery{Stack: stage})
	if err == nil && scope != CheckNone {
		var skipped map[generation]bool
		if scope == CheckExceptVersions {
			skipped = rp.onlyRetainedVersions(list.Orphans)
		}
		err = cmp.Or(rp.checkOrphansExcept(ctx, list, skipped, nil), rp.FindDuplicates(ctx, list))
	}
	if errors.Is(err, record.ErrNoStore) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var checked []*plan.CheckedOrphan
	for _, o := range list.Orphans {
		listed := &plan.CheckedOrphan{Orphan: o.Orphan, Seen: *cmp.Or(o.Seen, &recovery.OrphanCheck{})}
		all = append(all, listed)
		if o.Seen != nil {
			checked = append(checked, listed)
		}
	}
	for _, orphans := range lists.GroupBy(checked, func(o *plan.CheckedOrphan) record.StackID { return o.Stack }) {
		state, err := rp.Records(ctx, orphans[0].Stack)
		if err != nil {
			return nil, err
		}
		rp.planRemovals(ctx, orphans[0].Stack, orphans)
		plan.AllowAnswers(orphans, state.Records)
	}
	return all, nil
}

// planRemovals sets each orphan's Removal to the plan item that would delete it.
func (rp *Repair) planRemovals(ctx context.Context, id record.StackID, orphans []*plan.CheckedOrphan) {
	records := map[record.Ref]*plan.CheckedOrphan{}
	for _, o := range orphans {
		if o.Record != nil {
			records[o.Record.Ref()] = o
			continue
		}
		o.Removal = rp.removalOfTombstone(&o.Orphan, &o.Seen)
		switch kind, why, err := rp.whyStays(ctx, &o.Orphan, nil); {
		case why != nil:
			o.Removal.Block(kind, why...)
		case err != nil:
			o.Removal = &plan.Item{Action: action.Blocked, Detail: err.Error()}
		case o.Seen.NotEmpty != nil:
			o.Removal.Block(verdict.Unsupported, o.Seen.NotEmpty...)
		}
	}
	if len(records) == 0 {
		return
	}
	c, err := rp.planner.PlanRemoval(ctx, id, slices.Collect(maps.Keys(records))...)
	for _, o := range records {
		if err != nil {
			o.Removal = &plan.Item{Action: action.Blocked, Detail: err.Error()}
		} else {
			o.Removal = c.Plan.Item(o.ID, o.Gen)
			o.LetGo = rp.itemsToLetGo(o, c.Plan)
		}
	}
}

// removalOfTombstone returns the item that would delete a tombstone's resource. Only a record can be planned, so the
// item is derived from the type and the count.
func (rp *Repair) removalOfTombstone(o *recovery.Orphan, seen *recovery.OrphanCheck) *plan.Item {
	it := &plan.Item{ID: o.ID, Type: o.Type, Gen: o.Gen, Action: action.Delete, Removal: true, Physical: cmp.Or(seen.Physical, o.Physical),
		Needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete}, Marks: plan.Marks{IsEmpty: seen.Contents.IsEmpty()}}
	switch schema, isKnown := rp.Types.Lookup(o.Type); {
	case rp.Types.Data(o.Type) != "" && !it.Marks.IsEmpty:
		it.Need(plan.ApprovalDataLoss)
		it.Lose(words.LosesData.With(rp.Types.Data(o.Type)))
	case isKnown && schema.Address != "":
		it.Lose(words.LosesAddress.With(schema.Address))
	}
	return it
}

// FindDuplicates searches for resources that AWS created late, from requests that got no response, and adds them to the
// orphans.
func (rp *Repair) FindDuplicates(ctx context.Context, list *OrphanList) error {
	late := &OrphanList{Orphans: list.Late, query: list.query}
	if err := rp.CheckOrphans(ctx, late, nil); err != nil {
		return err
	}
	for _, o := range late.Orphans {
		switch o.Seen.State {
		case verdict.OrphanFound, verdict.OrphanSeveral:
			list.Orphans = append(list.Orphans, o)
		case verdict.Unknown:
			// Only warn. Otherwise any stack with a retried create would fail every check from another account.
			rp.Tell(words.OrphanLateUnchecked.With(o.ID, o.Stack.Name, o.Seen.Summary))
		}
	}
	list.Late = nil
	return nil
}

// lateTombstones returns the tombstones that represent a stack's create requests which AWS may execute late.
func (rp *Repair) lateTombstones(ctx context.Context, id record.StackID) ([]record.Tombstone, error) {
	return rp.Read(ctx, func(v record.View) (tombstones []record.Tombstone, _ error) {
		late, err := recovery.LateRequests(v, id, rp.Types.Lookup)
		for _, o := range late {
			tombstones = append(tombstones, *o.Tombstone)
		}
		return tombstones, err
	})
}
