package decide

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Drift is a change that somebody has made outside Reclaim. A deploy keeps drift, unless "drift: undo" or --undo-drift
// says otherwise (S66). Start at whyDriftIsKept.
//
// For example, a template gives an SSM parameter the value "placeholder", and somebody then enters the real token by
// hand. The token stays until the template edits that value. If somebody deletes a table, the deploy does not put an
// empty one in its place (blockIfDeleteIsKept).

// The reasons to keep drift. Saved plans contain these values, so they must not change.
const (
	keptBySetting = "drift: keep"
	keptByFlag    = "--keep-drift"
)

// canKeepDrift reports whether the subject is a deployed resource of the template that Reclaim can read from AWS. A
// Region's setting keeps no drift: leftSetting spares another's value, and an unset or dangling one helps nobody.
func (s *Subject) canKeepDrift() bool {
	isDeployed := s.Wanted && s.Record != nil && s.shared.graph != nil
	schema := s.Provider.Schema()
	return isDeployed && !s.IsCustom() && !schema.Local && !schema.Setting.OfRegion()
}

// whyDriftIsKept returns why a deploy leaves the subject's outside changes alone, or "" if it undoes them (S66).
func (s *Subject) whyDriftIsKept() string {
	if !s.canKeepDrift() {
		return ""
	}
	return s.shared.whyDriftIsKept(s.driftFlags[s.ID])
}

// whyDriftIsKept is Subject.whyDriftIsKept for any deployed resource of the template. flag is what a flag says about it.
func (sh *Shared) whyDriftIsKept(flag command.DriftMode) string {
	switch {
	case flag == command.DriftKeep:
		return keptByFlag
	case cmp.Or(flag, sh.env.Drift).Keeps():
		return keptBySetting
	}
	return ""
}

// driftToKeep returns how a comparison keeps outside changes, or nil if it keeps none. Nothing is kept of an object that
// Reclaim's own create has not finished, or that its own delete may have stripped. by says why drift is kept, or is "".
func (s *Subject) driftToKeep(by string) *diff.Keep {
	if by == "" || s.Record.Running != "" || s.Record.DeleteBegun() {
		return nil
	}
	renewed := s.renewedDependencies()
	getsNewValue := func(f diff.Field) bool {
		f.Verdict = diff.Unknown
		isEdit := f.Desired.HasUnknown() && (f.Recorded.IsNil() || s.certainEdit(f))
		return isEdit || (len(renewed) > 0 && renewed.InDependent(f.Desired))
	}
	return &diff.Keep{By: by, Except: s.runState().Overwrites, GetsNewValue: getsNewValue}
}

// withholdOutsideWitness gives a read the recorded value of an output that shows kept drift. For example, a job has added
// version 6 to a launch template. That version stays, but a group that refers to LatestVersionNumber keeps version 5.
func (s *Subject) withholdOutsideWitness() {
	schema := s.Provider.Schema()
	witness := schema.Witness
	r := s.Record
	isRecordedOutput := r != nil && r.Output[witness.Name].IsSet() && schema.Param(witness.Name) == nil
	if !isRecordedOutput || s.Look.Obs == nil {
		return
	}
	coversWitness := func(m resource.Managed) bool { return witness.Covers(m.Path) }
	isKept := resource.DriftKeptBy(s.managed) != "" && !slices.ContainsFunc(s.managed, coversWitness)
	isCurrent := r.Pending == nil && r.Echo != nil && !slices.ContainsFunc(r.Echo.Lacks, witness.Covers)
	if isKept && isCurrent && !s.isStranger(s.Look.Obs) {
		obs := *s.Look.Obs
		obs.OutsideWitness = witness.In(&obs)
		obs.Output = obs.Output.With(witness.Name, r.Output[witness.Name])
		s.Look.Obs = &obs
	}
}

// markKeepable marks the planned fields whose outside changes --keep-drift would keep. It repeats the comparison as that
// flag would make it, because only the comparison knows which values an unfinished update may have written (S66).
func (s *Subject) markKeepable(it *plan.Item) {
	changesObject := it.Action == action.Update || it.Action == action.Replace
	plansChange := s.run == nil && changesObject
	if !plansChange || !s.canKeepDrift() || it.KeepsDrift() {
		return
	}
	overwritten := lists.Where(it.Fields, func(f *diff.Field) bool { return f.RestoresUnedited() || f.OverwritesByEdit() })
	if len(overwritten) == 0 || s.Look.Obs == nil {
		return
	}
	in := s.Comparison(s.Look.Obs)
	in.Keep = s.driftToKeep(keptByFlag)
	keeping := diff.Compare(in).Fields
	isReplacedAnyway := slices.ContainsFunc(keeping, diff.Field.Replaces)
	if isReplacedAnyway || !slices.ContainsFunc(keeping, diff.Field.MayBeKept) {
		return
	}
	stillSent := lists.Filter(keeping, func(f diff.Field) bool { return f.Changes() && !f.MayBeKept() })
	for _, f := range overwritten {
		f.Keepable = !slices.ContainsFunc(stillSent, func(sent diff.Field) bool { return sent.Path.Overlaps(f.Path) })
	}
}

// renewedDependencies identifies the dependencies that have got another object since the subject's last deploy. Even if
// the name stays, a reference must be sent again: deleting a role, for example, also detaches its policies.
func (s *Subject) renewedDependencies() (ids state.Identifiers) {
	for _, ref := range s.Refs {
		isFormer := func(old record.Ref) bool { return old.ID == ref.ID && old.Gen != ref.Gen }
		if r := s.shared.records.Peek(ref.ID); r != nil && slices.ContainsFunc(s.Record.DependsOn, isFormer) {
			ids = append(ids, state.IdentifiersOf(r)...)
		}
	}
	return ids
}

// blockIfDeleteIsKept blocks the create of a resource that somebody has deleted, if its drift is kept. The new resource
// would be empty, and would take the name that a restore needs.
func (s *Subject) blockIfDeleteIsKept(it *plan.Item) {
	keepsDrift := s.IsDeploy() && it.KeepsDrift()
	isGone := it.Action == action.Create && s.Record != nil && s.Finding == nil
	if !keepsDrift || !isGone {
		return
	}
	if s.runState().Creates || s.isExpendable() || s.needsNewObjectAnyway() || s.mayBeGoneByUs() {
		return
	}
	*it = s.newItem()
	it.Block(verdict.DriftGone, words.DeleteIsKept.With(), words.CreateAgainWith.With(undoDriftOf(s.ID)))
}

// isExpendable reports whether objects like the subject's disappear routinely, and nobody would restore them. Clean-up
// jobs delete revisions, log groups and the resources of throwaway stacks, and AWS removes unconfirmed subscriptions.
func (s *Subject) isExpendable() bool {
	schema := s.recordedSchema()
	expires := schema.Expires != nil && schema.Expires(s.Record.Params)
	return schema.Revision || schema.ContainsLogs || expires || state.Disposable(s.Record)
}

// needsNewObjectAnyway reports whether the deploy would or might replace an object without data, if it still existed.
// For example, the stage of an API that is created again gets another ApiId.
func (s *Subject) needsNewObjectAnyway() bool {
	schema := s.recordedSchema()
	if schema.DataBearing {
		return false
	}
	edited := diff.Edited(schema, s.Desired, s.Record.Params, s.Sealer)
	forcesNewObject := func(f resource.Field) bool {
		isCreateOnly := f.Mode == resource.KeyParam || f.Mode == resource.Immutable
		return isCreateOnly && (s.Desired[f.Name].HasUnknown() || slices.Contains(edited, f.Name))
	}
	changesType := s.oldProvider != nil
	return changesType || slices.ContainsFunc(schema.Params, forcesNewObject)
}

// mayBeGoneByUs reports whether a missing object needs no outside delete of its own to explain it. Reclaim's own request
// may have removed it, or it was a part of a dependency that gets a new object, as a role's inline policy is.
func (s *Subject) mayBeGoneByUs() bool {
	r := s.Record
	createMayHaveFailed := r.Status == record.Acknowledged || r.Running != "" || r.Incomplete != ""
	isBeingReconnected := len(s.recordedSchema().Ends) > 0 && r.Pending != nil
	if r.DeleteBegun() || createMayHaveFailed || isBeingReconnected {
		return true
	}
	isGoneToo := func(ref record.Ref) bool {
		old := s.shared.records.Generation(ref)
		isCreatedAgain := s.planned != nil && slices.Contains(s.DependsOn, ref.ID) && s.planned(ref.ID).RecreatesDeleted()
		return old == nil || old.DeleteBegun() || isCreatedAgain
	}
	return !s.recordedSchema().HasTags() && slices.ContainsFunc(r.DependsOn, isGoneToo)
}

// noteSecretsNotKept warns that an update resolves secret references again. Their reads are masked, so nothing shows
// whether somebody has changed such a value. Only a resource with other drift, or a user who has asked for keep, gets
// the warning. Otherwise every release of a function with a secret would.
func (s *Subject) noteSecretsNotKept(it *plan.Item) {
	isAskedFor := cmp.Or(s.driftFlags[s.ID], s.shared.env.Drift) == command.DriftKeep
	mayHaveDrift := it.KeepsDrift() && (isAskedFor || len(it.KeptDrift()) > 0)
	if it.Action != action.Update || !mayHaveDrift || !slices.ContainsFunc(it.Fields, diff.Field.Changes) {
		return
	}
	var paths []value.Path
	for _, f := range it.Fields {
		if !f.Immutable && value.OfMap(s.Desired).At(f.Path).HasReference() {
			paths = append(paths, f.Path)
		}
	}
	if len(paths) > 0 {
		it.Also(words.SecretNotKept.With(plan.JoinPaths(paths)))
	}
}

// noteUnreadableNotKept warns about the write-only members of a property with kept drift, such as the client secret of
// a listener action that somebody added. Cloud Control applies each update to a read, which lacks those members.
func (s *Subject) noteUnreadableNotKept(it *plan.Item) {
	onlyMoves := s.justMoved() && !it.Writes()
	sendsUpdate := it.Action == action.Update && len(it.Calls) > 0 && !onlyMoves
	if !sendsUpdate || !it.KeepsDrift() || !s.Provider.Schema().Patched {
		return
	}
	schema := s.Provider.Schema()
	var paths []value.Path
	for i := range schema.Params {
		param := &schema.Params[i]
		isKept := func(f diff.Field) bool { return f.IsKept() && f.Path.Top() == param.Name }
		if slices.ContainsFunc(it.Fields, isKept) {
			paths = append(paths, writeOnlyMembers(param, s.Look.Obs.Params[param.Name], value.Path(param.Name))...)
		}
	}
	if len(paths) > 0 {
		it.Also(words.UnreadableNotKept.With(plan.JoinPaths(paths)))
	}
}

// writeOnlyMembers returns the paths of the write-only members that the objects in a live value may have.
func writeOnlyMembers(f *resource.Field, live value.Value, at value.Path) (paths []value.Path) {
	if f == nil || live.IsNil() {
		return nil
	}
	for i, item := range live.Items() {
		paths = append(paths, writeOnlyMembers(f.Elem, item, at.At(i))...)
	}
	for _, member := range f.Fields {
		if member.WriteOnly {
			paths = append(paths, at.Child(member.Name))
		} else {
			paths = append(paths, writeOnlyMembers(&member, live.Get(member.Name), at.Child(member.Name))...)
		}
	}
	return paths
}
