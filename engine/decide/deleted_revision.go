package decide

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A deleted revision stays deleted if another tool has released its dependent, and the user keeps that release (S66).
// For example, a tool points an ECS service to its own task definition, and deregisters ours. A new task definition would
// have a new ARN, which counts as an edit of the service, so the deploy would undo the release despite "ignore:".

// findOtherRelease sets s.releasedUser to a dependent that has left the subject's deleted revision, if the revision is
// to stay deleted. Only a plan decides that, because a run does not read an unchanged resource.
func (s *Subject) findOtherRelease(ctx context.Context) {
	if s.run != nil || s.driftFlags[s.ID] == command.DriftUndo || !s.isUneditedDeletedRevision() {
		return
	}
	for _, user := range s.shared.graph.Resources {
		if slices.Contains(user.DependsOn, s.ID) && s.keepsOtherRelease(ctx, user) {
			s.releasedUser = user.ID
			return
		}
	}
}

func (s *Subject) isUneditedDeletedRevision() bool {
	schema := s.Provider.Schema()
	isDeployed := schema.Revision && s.canKeepDrift() && s.Record.Status == record.Created && s.oldProvider == nil
	isGone := s.Look.Err == nil && s.Look.Obs == nil && !s.Look.Unplaced
	if !isDeployed || !isGone || s.mayBeGoneByUs() {
		return false
	}
	mayBeEdited := value.OfMap(s.Desired).HasUnknown() || len(diff.Edited(schema, s.Desired, s.Record.Params, s.Sealer)) > 0
	return !mayBeEdited && s.outdatedBy() == ""
}

// keepsOtherRelease reports whether a dependent was deployed with the subject's revision, has another value now, and
// keeps that value. If the read fails, the answer is true, because a new revision could not be taken back.
func (s *Subject) keepsOtherRelease(ctx context.Context, user *template.Resource) bool {
	env := s.shared.env
	deployed := s.shared.records.Peek(user.ID)
	isDeployed := deployed != nil && deployed.Type == user.Type && !deployed.Uncertain()
	if !isDeployed || resource.IsCustom(user.Type) {
		return false
	}
	ids := state.IdentifiersOf(s.Record)
	kept := slices.DeleteFunc(PropertiesUsing(user, s.ID), func(name string) bool {
		return !ids.InDependent(deployed.Params[name]) || !s.keepsLiveValue(user, name)
	})
	provider, isSupported := env.Cloud.Provider(user.Type)
	if len(kept) == 0 || !isSupported {
		return false
	}
	look := At(ctx, env.Cloud, provider, s.Stack.Scope, state.RecordedKey(deployed))
	if look.Obs == nil {
		return look.Err != nil
	}
	return slices.ContainsFunc(kept, func(name string) bool { return !ids.InDependent(look.Obs.Params[name]) })
}

// keepsLiveValue reports whether a deploy leaves an outside change of another resource's property alone.
func (s *Subject) keepsLiveValue(user *template.Resource, property string) bool {
	if s.shared.whyDriftIsKept(s.driftFlags[user.ID]) != "" {
		return true
	}
	ignored := s.shared.env.Ignored
	isInProperty := func(m resource.Managed) bool { return m.Path.Top() == property }
	return ignored != nil && slices.ContainsFunc(ignored(user.ID, user.Construct(), user.Schema), isInProperty)
}

// placeholder is a template.AttributeFunc whose value is valid anywhere in JSON.
func placeholder(string, string) (value.Value, bool) { return value.Of("0"), true }

// PropertiesUsing returns the properties of a resource that refer to the resource with the given logical ID.
func PropertiesUsing(r *template.Resource, id string) (names []string) {
	for name, property := range r.WrittenProperties(placeholder) {
		if slices.ContainsFunc(property.Uses, func(use template.Use) bool { return use.ID == id }) {
			names = append(names, name)
		}
	}
	return names
}

// leaveDeleted plans no change for a revision that stays deleted.
func (s *Subject) leaveDeleted(it *plan.Item) {
	it.Action = action.Noop
	it.Explain(words.RevisionStaysDeleted.With(s.ID, s.releasedUser, undoDriftOf(s.ID)))
	it.Marks.StaysDeleted = true
}

// blockIfSendsDeleted blocks a change that would send the ID of a revision that stays deleted.
func (s *Subject) blockIfSendsDeleted(it *plan.Item) {
	if s.planned == nil || !it.CanRun() {
		return
	}
	for _, id := range s.DependsOn {
		if s.planned(id).Marks.StaysDeleted && s.sendsIDOf(it, id) {
			it.Block(verdict.DependencyAbsent, words.NeedsDeletedRevision.With(id, undoDriftOf(id)))
			return
		}
	}
}

// sendsIDOf reports whether an item writes a value that refers to a deployed dependency.
func (s *Subject) sendsIDOf(it *plan.Item, id string) bool {
	properties := PropertiesUsing(s.shared.graph.Resource(s.ID), id)
	if it.Action == action.Create || it.Action == action.Replace {
		return len(properties) > 0
	}
	ids := state.IdentifiersOf(s.shared.records.Peek(id))
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool {
		mayHaveID := f.Desired.HasUnknown() || ids.InDependent(f.Desired)
		return f.Changes() && slices.Contains(properties, f.Path.Top()) && mayHaveID
	})
}

func undoDriftOf(id string) string { return command.Shell(command.DriftUndo.Flag(), id) }
