package approve

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file decides which deletes and replacements --yes approves, apart from superseded revisions (S25). Each removes
// wiring (see plan/wiring.go) that the user's own edit, move or rollback supersedes. For example, a bad release adds the route
// GET /tags, its function and the queue Tags. Its rollback deletes the route and the function with --yes alone, and the
// queue needs its name.
//
// Start at MarkImpliedByYes. plan/consent.go says what the mark means in each channel.

// MarkImpliedByYes sets Marks.ImpliedByYes on what an edit or a move supersedes.
func MarkImpliedByYes(d *pass.Draft) {
	for _, it := range lists.Where(d.Plan.Items, (*plan.Item).CanRun) {
		it.Marks.ImpliedByYes = replacesAttachment(d, it) || replacesFailedVersion(d, it) || isPartOfMoved(d, it)
	}
}

// replacesAttachment reports whether an item replaces an attachment, may do so, or finishes such a replacement. A Lambda
// permission cannot be edited, nor can a setting move to another version, so this is how a template changes them. The new
// attachment comes first.
func replacesAttachment(d *pass.Draft, it *plan.Item) bool {
	isAttachment := it.IsAttachment() && d.InTemplate(it.ID) && d.Graph.Resource(it.ID).Type == it.Type
	replaces := it.Removal || it.Action == action.Replace || len(it.MaybeReplace) > 0 || (it.Marks.Recreates && it.Action != action.Create)
	return isAttachment && replaces && it.OldType == "" && !slices.Contains(it.Needs, plan.ApprovalDeleteFirst)
}

func replacesFailedVersion(d *pass.Draft, it *plan.Item) bool {
	s := d.Subjects[it.Ref()]
	return it.Action == action.Replace && s != nil && s.IsUnusedFailedVersion()
}

// isPartOfMoved reports whether an item removes a part of a renamed construct, and the template has that part at its new
// path. For example, the function Report is now called Daily. The function and its role move, but the role's inline policy
// has the path in its name, and so must be replaced.
func isPartOfMoved(d *pass.Draft, it *plan.Item) bool {
	s := d.Subjects[it.Ref()]
	isRecorded := s != nil && s.Record != nil
	if !isRecorded || d.RestoresTemplate() || !it.RemovesWithoutLoss() {
		return false
	}
	part := s.Record
	oldPath := pathOf(part.ID, part.Construct)
	if d.InTemplate(it.ID) {
		oldPath = pathBeforeMove(part)
	}
	// A replaced resource must lie within the moved one. Its neighbour may be the very resource that the user wants to keep.
	renames := renamesOfUsed(d, part, !d.InTemplate(it.ID))
	for _, r := range d.Graph.Resources {
		isNewPath := func(rename names.Rename) bool { return rename.Maps(oldPath, pathOf(r.ID, r.Construct())) }
		if r.Type == part.Type && slices.ContainsFunc(renames, isNewPath) {
			return true
		}
	}
	return false
}

// renamesOfUsed returns the renames of the moved resources that a record refers to. withOuter adds those of their
// enclosing constructs.
func renamesOfUsed(d *pass.Draft, user *record.Record, withOuter bool) (renames []names.Rename) {
	for _, ref := range user.DependsOn {
		used := d.State.Generation(ref)
		if used == nil || !d.InTemplate(used.ID) || pathBeforeMove(used) == "" {
			continue
		}
		rename := names.NewRename(pathBeforeMove(used), pathOf(used.ID, d.Graph.Resource(used.ID).Construct()))
		renames = append(renames, rename)
		for outer, ok := rename.Outer(); ok && withOuter; outer, ok = outer.Outer() {
			renames = append(renames, outer)
		}
	}
	return renames
}

// pathBeforeMove returns the construct path that a resource had before its last move, or "". It reads the record, so
// that a command which is repeated after the move gets the same answer.
func pathBeforeMove(r *record.Record) string {
	arrivals := r.Arrivals()
	if len(arrivals) == 0 {
		return ""
	}
	last := arrivals[len(arrivals)-1]
	return pathOf(last.From.ID, last.Construct)
}

// pathOf returns a resource's construct path within its stack, or "" if the resource is not of a CDK app.
func pathOf(id, construct string) string {
	if construct == "" {
		return ""
	}
	return names.New(maps.All(map[string]string{id: construct})).Path(id)
}

// recentRelease is how long --yes may delete what a live release has created. After that, somebody outside the app may
// rely on its topic or its role.
const recentRelease = 24 * time.Hour

// MarkUndoneCreates lets --yes delete what the release of a requested rollback has created.
func MarkUndoneCreates(ctx context.Context, d *pass.Draft) error {
	if !d.Rollback.Requested {
		return nil
	}
	return markCreatesOf(ctx, d, d.Plan.Items, d.Rollback.RolledBack)
}

// markCreatesOf sets Marks.ImpliedByYes on the deletes of what the release of a deploy has created (S24).
func markCreatesOf(ctx context.Context, d *pass.Draft, items []plan.Item, deployed *record.Run) error {
	deletes := lists.Where(items, (*plan.Item).RemovesWithoutLoss)
	if len(deletes) == 0 {
		return nil
	}
	var makers []string
	err := d.Env.Store.Read(ctx, func(v record.View) (err error) {
		makers, err = retractableRuns(d, v, deployed)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the runs of release %s: %w", deployed.ID, err)
	}
	p := &plan.Plan{Items: items}
	// Code of the release that stays live may need anything that the release has created, but it needs no route.
	staysLive := keepsRelease(d, p) || slices.ContainsFunc(d.Env.Earlier, func(other *plan.Plan) bool { return leavesRelease(d, other) })
	neededBy := p.EarlyDeletes()
	for _, it := range deletes {
		made := d.State.Generation(it.Ref()).Made()
		isOfRelease := made != nil && slices.Contains(makers, made.Maker())
		precedesDeployment := neededBy[it] != nil && neededBy[it].Marks.DeletesRoutesFirst
		isRoute := precedesDeployment || it.RemovesRoute()
		if isOfRelease && !it.Superseded && !mayOpenAccess(d, it, deletes) && (isRoute || !staysLive) {
			it.Marks.ImpliedByYes = true
		}
	}
	return nil
}

// retractableRuns returns the IDs of a release's runs in this stack whose creates are not live yet, or went live
// recently. It returns none if another stack of the same stage keeps the release, because its code may use those creates.
func retractableRuns(d *pass.Draft, v record.View, deployed *record.Run) (ids []string, _ error) {
	ofRelease, err := release.RunsOf(v, deployed)
	if err != nil {
		return nil, err
	}
	for _, run := range ofRelease {
		runs, err := v.Runs(run.Stack)
		if err != nil {
			return nil, err
		}
		if run.Stack == d.Stack {
			liveSince := release.LiveSince(runs, run.ID)
			if liveSince.IsZero() || d.Env.Now().Sub(liveSince) <= recentRelease {
				ids = append(ids, run.ID)
			}
			continue
		}
		isSameStage := run.Stack.Scope.Account == d.Stack.Scope.Account && assembly.StageOf(run.Template) == assembly.StageOf(deployed.Template)
		goesBackToo := slices.Contains(d.Request.Others, run.Stack.Name)
		if isSameStage && !goesBackToo && release.HasChangesInEffect(runs, run) {
			return nil, nil
		}
	}
	return ids, nil
}

// keepsRelease reports whether some resource stays as the release left it, unless the user approves more than --yes does.
func keepsRelease(d *pass.Draft, p *plan.Plan) bool {
	return p.Any(func(it *plan.Item) bool {
		isChange := !it.Removal && it.Action != action.Noop
		return isChange && !d.NeedsOnlyYes(it) && !it.MayStayInPlace()
	})
}

// leavesRelease is like keepsRelease, for another stack. --yes never empties a stack that the release has added.
func leavesRelease(d *pass.Draft, p *plan.Plan) bool {
	return keepsRelease(d, p) || (!p.HasTemplate() && !p.Unchanged())
}

// mayOpenAccess reports whether a delete opens access. Item.Access assumes that all deletes are approved. So it omits the
// Deny policy of a removed topic, although that topic stays unless it is among the lossless deletes.
func mayOpenAccess(d *pass.Draft, it *plan.Item, lossless []*plan.Item) bool {
	protectsWhatMayStay := func(c exposure.Change) bool {
		subject, _ := exposure.Mentioned(c.Subject)
		return c.Deny && !slices.ContainsFunc(lossless, func(other *plan.Item) bool { return other.ID == subject })
	}
	declared := d.DeclaredAccess(d.State.Generation(it.Ref()), d.SchemaOf(it.Type))
	return it.OpensAccess() || slices.ContainsFunc(declared, protectsWhatMayStay)
}
