package repair

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file lists orphans from the store. An orphan is a resource that a stack has created, or may have, and that no
// template manages now. There are two forms:
//   - An orphan with a record. For example, the template dropped the queue Jobs, and nobody approved its delete.
//   - An orphan with only a tombstone, which the store keeps after dropping a record. For example, the template dropped
//     a table that has DeletionPolicy: Retain.
//
// Start at Repair.Orphans. orphans_check.go asks AWS about the orphans, and orphans_cleanup.go applies the user's
// answers.

// Orphan is an orphaned resource, and what a check found.
type Orphan struct {
	recovery.Orphan
	Seen *recovery.OrphanCheck // nil: the cloud was not asked
	Next []string              // commands
	// DeleteLoses describes the data that the delete among those commands would destroy, or is "".
	DeleteLoses string

	isDeletable bool // the commands include its delete
}

// Cleared reports whether a check found no trace of a deleted resource. The tombstone remains only to detect a create
// request that AWS executes late.
func (o Orphan) Cleared() bool {
	if o.Tombstone == nil || !o.Tombstone.Deleted() || o.Seen == nil {
		return false
	}
	return o.Seen.FoundNothing()
}

// OrphanQuery selects orphans. The zero value selects all.
type OrphanQuery struct {
	Stack string // or a pattern, or a stage
	// File and Parameters say which resources are still wanted. Without a file, each stack's last deploy is used.
	File       string
	Parameters []string
	Type       string
	Status     string        // a status or a kind
	Age        time.Duration // the least time since the last change
}

// OrphanList is the result of an OrphanQuery.
type OrphanList struct {
	Orphans []Orphan
	Hidden  int              // left out by Type, Status or Age
	Stack   record.StackID   // zero unless the query names one
	Stacks  []record.StackID // all that the query covers

	Unconfirmed []Orphan // accepted deletes that no read has confirmed; see ConfirmDeletes
	Confirmed   int
	Late        []Orphan // requests that got no response and were retried; see FindDuplicates

	query OrphanQuery // with secrets redacted
}

// Orphans lists resources that no template manages. It reads the store and the query's template file, and does not
// check the resources in AWS.
func (rp *Repair) Orphans(ctx context.Context, q OrphanQuery) (*OrphanList, error) {
	list := &OrphanList{query: q}
	list.query.Parameters = nil
	ids, err := rp.StackIDs(ctx)
	switch {
	case err != nil:
	case q.File != "":
		list.Stack, err = rp.FindStack(ctx, cmp.Or(q.Stack, prepare.StackOfFile(q.File)))
		ids = []record.StackID{list.Stack}
	case q.Stack != "":
		ids, err = rp.FindStacksWithDestroyed(ctx, q.Stack)
		if len(ids) == 1 {
			list.Stack = ids[0]
		}
	}
	list.Stacks = ids
	var wanted *recovery.Named
	if err == nil && q.File != "" {
		wanted, list.query.Parameters, err = rp.namedByFile(ctx, list.Stack, q)
	}
	if err != nil {
		return nil, err
	}
	found, err := rp.orphansOf(ctx, wanted, ids...)
	for _, o := range found {
		tombstone := cmp.Or(o.Tombstone, &record.Tombstone{})
		unconfirmed := tombstone.Unconfirmed()
		late := tombstone.Why == record.WhyLate
		matches := q.matches(&o.Orphan, rp.Now())
		switch {
		case matches && late:
			list.Late = append(list.Late, o)
		case matches && unconfirmed:
			list.Unconfirmed = append(list.Unconfirmed, o)
		case matches:
			list.Orphans = append(list.Orphans, o)
		case !unconfirmed && !late:
			list.Hidden++
		}
	}
	return list, err
}

// StoredOrphans returns the result of recovery.Orphans, without the resources that another stack has taken over. While
// a bad release is live, it also leaves out the deletes that wait, because the rollback needs those resources.
func (rp *Repair) StoredOrphans(v record.View, id record.StackID, named *recovery.Named) ([]recovery.Orphan, error) {
	found, err := recovery.Orphans(v, id, named, rp.IsRunAlive)
	if err != nil {
		return nil, err
	}
	live, err := release.HoldsOfBadReleases(v, id)
	if err != nil {
		return nil, err
	}
	if len(live) > 0 {
		found = slices.DeleteFunc(found, func(o recovery.Orphan) bool {
			return o.Kind == recovery.OrphanUnnamed || o.Kind == recovery.OrphanReplaced
		})
	}
	err = rp.markGroups(v, id, found)
	if err != nil {
		return nil, err
	}
	return recovery.WithoutTakenOver(v, rp.Types.Lookup, found, func(o *recovery.Orphan) *record.Tombstone { return o.Tombstone })
}

// orphansOf returns the orphans of the given stacks, including unconfirmed deletes and requests that AWS may execute
// late.
func (rp *Repair) orphansOf(ctx context.Context, wanted *recovery.Named, ids ...record.StackID) ([]Orphan, error) {
	return rp.Read(ctx, func(v record.View) (all []Orphan, _ error) {
		for _, id := range ids {
			records, _, recordErr := v.Records(id)
			deployed, deployErr := rp.namedByDeploy(v, id, records)
			found, err := rp.StoredOrphans(v, id, cmp.Or(wanted, deployed))
			deleted, tombstoneErr := recovery.UnconfirmedDeletes(v, id, rp.Types.Lookup)
			late, lateErr := recovery.LateRequests(v, id, rp.Types.Lookup)
			if err := cmp.Or(err, tombstoneErr, lateErr, recordErr, deployErr); err != nil {
				return nil, err
			}
			generations := map[string][]*record.Record{}
			for i := range records {
				generations[records[i].ID] = append(generations[records[i].ID], &records[i])
			}
			found = slices.Concat(found, deleted, late)
			table := stackinfo.NamesWithOrphans(records, found)
			for _, o := range found {
				o.Naming = recovery.NamingOf(table, o.ID)
				if schema, ok := rp.Types.Lookup(o.Type); ok && o.Tombstone != nil {
					o.Physical = nameInTombstone(schema, o.Tombstone)
				}
				o.Superseded = isSuperseded(&o, generations[o.ID])
				all = append(all, Orphan{Orphan: o})
			}
		}
		return all, nil
	})
}

// isSuperseded reports whether another resource has taken an orphan's place. generations are the records of its logical ID.
func isSuperseded(o *recovery.Orphan, generations []*record.Record) bool {
	if o.Tombstone != nil {
		return len(generations) > 0
	}
	isSuccessor := func(r *record.Record) bool { return r.Gen != o.Gen && r.Current() && !r.Uncertain() }
	return !o.Record.Uncertain() && slices.ContainsFunc(generations, isSuccessor)
}

// HasFilter reports whether the query leaves out some orphans of the stacks that it selects.
func (q *OrphanQuery) HasFilter() bool { return q.Type != "" || q.Status != "" || q.Age != 0 }

func (q *OrphanQuery) matches(o *recovery.Orphan, now time.Time) bool {
	typeFits := q.Type == "" || o.Type == q.Type
	statusFits := q.Status == "" || o.Status == q.Status || string(o.Kind) == q.Status
	oldEnough := q.Age == 0 || now.Sub(o.Since) >= q.Age
	return typeFits && statusFits && oldEnough
}

// CheckArgs are the arguments of the command that lists the same orphans and asks AWS about them.
func (l *OrphanList) CheckArgs() []string {
	q := &l.query
	args := slices.Concat([]string{"orphans", "--check"}, command.Optional("--stack", q.Stack), command.Optional("--file", q.File),
		command.Optional("--type", q.Type), command.Optional("--status", q.Status))
	if q.Age != 0 {
		args = append(args, "--age", q.Age.String())
	}
	return append(args, command.Each("--parameters", q.Parameters)...)
}

// resolveArgs returns the arguments that give some orphans of a stack one answer. --gen applies to all, so it is left
// out if their generations differ.
func (q *OrphanQuery) resolveArgs(stack record.StackID, to action.Kind, refs ...record.Ref) []string {
	ids := lists.Map(refs, func(ref record.Ref) string { return ref.ID })
	args := []string{"orphans", "resolve", stack.String(), strings.Join(ids, ","), string(to)}
	if !slices.ContainsFunc(refs, func(ref record.Ref) bool { return ref.Gen != refs[0].Gen }) {
		args = append(args, "--gen", strconv.Itoa(refs[0].Gen))
	}
	return slices.Concat(args, command.Optional("--file", q.File), command.Each("--parameters", q.Parameters))
}

// DeletesOfEmpty returns a command for each stack of a checked list that has several empty orphans. It deletes them all.
func (rp *Repair) DeletesOfEmpty(list *OrphanList) []string {
	var next command.Suggestions
	for _, own := range lists.GroupBy(list.Orphans, func(o Orphan) record.StackID { return o.Stack }) {
		var empty []record.Ref
		for _, same := range lists.GroupBy(own, func(o Orphan) string { return o.ID }) {
			if o := same[0]; len(same) == 1 && o.isDeletable && o.Seen.Contents.IsEmpty() { // A name must mean one resource.
				empty = append(empty, o.generation().ref)
			}
		}
		if len(empty) > 1 {
			deletion := command.Words(list.query.resolveArgs(own[0].Stack, action.Delete, empty...)...)
			next.Add(stackinfo.Remarked(deletion, words.DeletesEmptyOrphans))
		}
	}
	return rp.Advice(next...).Next
}

// PlanOrphanRemoval plans to delete some orphans of a list. If the run ends early, its advice is an "orphans resolve"
// command with the list's --file and --parameters.
func (rp *Repair) PlanOrphanRemoval(ctx context.Context, list *OrphanList, refs ...record.Ref) (*prepare.Change, error) {
	c, err := rp.planner.PlanRemoval(ctx, list.Stack, refs...)
	if err == nil {
		c.OrphanArgs = list.query.resolveArgs(list.Stack, action.Delete, refs...)
	}
	return c, err
}
