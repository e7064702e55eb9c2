package decide

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/template"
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

// An API Gateway deployment (a "revision" of its API) with a StageName points that stage to itself. AWS refuses to
// delete a deployment that a stage serves. This file decides what happens to the stage when such a deployment is
// removed (S92). For the deployment Second, which the stage prod serves:
//   - If the template has another deployment for prod, as after a revert to First, the stage is pointed to that "heir"
//     (successor). That also happens if a policy retains Second.
//   - If somebody else uses prod, Second stays in AWS, and only its record is dropped (observeStage, leaveToStage).
//   - If the stack declares prod as a resource, the stage is pointed to its own DeploymentId (declared_stage.go).
//   - Otherwise prod is deleted together with Second.

// stageState is what is known of the stage that a revision names, if the revision is to be removed.
type stageState struct {
	serves    bool          // the stage serves the record's object; known only if the stage was read
	otherUser words.Message // who else needs the stage; zero if nobody is known to
	err       error         // why the stage could not be read
}

// StageKey returns the key of the stage that a revision with these params takes over, or nil. A canary takes over none.
func StageKey(schema *resource.Schema, params value.Map) resource.Key {
	if schema.Stage == nil || schema.Stage.IsCanary(params) {
		return nil
	}
	return namedStage(schema, params)
}

// namedStage returns the key of the stage that a revision with these params names, or nil. The type must have a Stage.
func namedStage(schema *resource.Schema, params value.Map) resource.Key {
	parent := params.Text(schema.RevisionOf)
	name := params.Text(schema.Stage.Param)
	if parent == "" || name == "" {
		return nil
	}
	return resource.Key{schema.RevisionOf: parent, schema.Stage.Param: name}
}

// recordedStage returns the key of the stage that the record names, or nil.
func (s *Subject) recordedStage() resource.Key {
	if s.Record == nil {
		return nil
	}
	return StageKey(s.recordedSchema(), state.SentParams(s.Record))
}

// stageHeir returns the logical ID of the template's revision that names the same stage as the record, or "".
func (s *Subject) stageHeir() string {
	key := s.recordedStage()
	if key == nil || s.shared.graph == nil {
		return ""
	}
	namesStage := func(r *template.Resource) bool { return r.Type == s.Record.Type && key.Equal(s.declaredStage(r)) }
	heirs := lists.Map(lists.Filter(s.shared.graph.Resources, namesStage), func(r *template.Resource) string { return r.ID })
	if slices.Contains(heirs, s.ID) { // An older revision may name the stage too.
		return s.ID
	}
	return cmp.Or(heirs...)
}

// declaredStage returns the key of the stage that a template's revision names, or nil if that is not known yet.
func (s *Subject) declaredStage(r *template.Resource) resource.Key {
	return StageKey(r.Schema, r.Sketch(s.currentAttribute))
}

func (s *Subject) currentAttribute(id, attribute string) (value.Value, bool) {
	return RecordedAttribute(s.shared.env.Cloud, s.shared.records.Peek(id), attribute)
}

// canaryOn returns the logical ID of a template's revision that gets a share of a stage's traffic, or "". The stage must
// have no heir, so that every revision that names it is a canary.
func (s *Subject) canaryOn(stage resource.Key) string {
	if s.shared.graph == nil {
		return ""
	}
	for _, r := range s.shared.graph.Resources {
		if r.Type != s.Record.Type {
			continue
		}
		if stage.Equal(namedStage(r.Schema, r.Sketch(s.currentAttribute))) {
			return r.ID
		}
	}
	return ""
}

// successor returns the revision that gets the stage of the record's object, or nil.
func (s *Subject) successor() *resource.Successor {
	heir := s.stageHeir()
	if heir == "" {
		return s.revisionOfOwnStage()
	}
	key := s.keyOfHeir(heir)
	if key.Equal(s.Record.Key) {
		return &resource.Successor{}
	}
	return &resource.Successor{Key: key, HasOwnStage: s.ownStage() != nil}
}

// keyOfHeir returns the key of the heir's object, or nil if that object has yet to be created. In a plan, the object
// may be a retained one that the run takes back (S73).
func (s *Subject) keyOfHeir(heir string) resource.Key {
	if next := s.shared.records.Peek(heir); next != nil {
		return next.Key
	}
	if s.shared.history == nil {
		return nil
	}
	if fate := s.shared.history.Fate(heir, s.Record.Type); fate.Undone && fate.Tombstone != nil {
		return fate.Tombstone.Key
	}
	return nil
}

// CallsBeforeRetain returns the calls that take the stage away from a revision that a policy retains. After a rollback or
// a revert, the successor is an older revision, so no create points the stage to it.
func (s *Subject) CallsBeforeRetain(it *plan.Item) []resource.Call {
	p, canPoint := s.Provider.(resource.StagePointer)
	if !canPoint || !it.IsRetainedByPolicy() {
		return nil
	}
	heir := s.stageHeir()
	if heir == "" || s.createdByThisRun(s.shared.records.Peek(heir)) {
		return nil
	}
	return p.PointStage(s.Record.Key, s.Record.Params, *s.successor())
}

// observeStage reads the stage that a revision's delete would take offline, if the stage may have to stay.
func (s *Subject) observeStage(ctx context.Context) {
	key := s.recordedStage()
	if key == nil || s.Wanted || s.stageHeir() != "" {
		return
	}
	parent := s.OwnParent()
	parentStays := parent == nil || s.shared.inTemplate(parent.ID)
	undoesWithoutTemplate := s.Undo != nil && s.shared.graph == nil
	if !parentStays && !undoesWithoutTemplate { // The stage goes with its API.
		return
	}
	stage := s.readStage(ctx, key)
	if stage != nil && parentStays {
		s.stage.otherUser = s.otherUserOfStage(stage, parent != nil)
	}
}

// readStage reads the record's stage, and sets stage.serves or stage.err. It returns nil unless it found the stage.
func (s *Subject) readStage(ctx context.Context, key resource.Key) *resource.Observation {
	stage := s.recordedSchema().Stage
	p, ok := s.shared.env.Cloud.Provider(stage.Type)
	if !ok {
		return nil
	}
	l := At(ctx, s.shared.env.Cloud, p, s.Stack.Scope, key)
	s.stage.err = l.Err
	if l.Obs == nil {
		return nil
	}
	id := s.Record.Key[stage.Serves] // An unanswered create has none, and may have repointed the stage.
	s.stage.serves = id == "" || id == l.Obs.Params.Text(stage.Serves)
	return l.Obs
}

// OwnParent returns this stack's record of what the subject is a revision of, or nil.
func (s *Subject) OwnParent() *record.Record {
	for _, r := range s.shared.parents.ParentsOf(s.Record) {
		if r.Stack == s.Stack {
			return r
		}
	}
	return nil
}

// otherUserOfStage says who else needs a stage. CloudFormation's tags are no sign of another user in the stack that has
// the API, because they are then from that stack's time in CloudFormation.
func (s *Subject) otherUserOfStage(stage *resource.Observation, ownsParent bool) words.Message {
	schema := s.recordedSchema()
	usesStage := func(r record.Record) bool {
		declaresIt := r.Type == schema.Stage.Type && r.Key.Equal(stage.Key)
		namesIt := r.Type == schema.Type && stage.Key.Equal(namedStage(schema, state.SentParams(&r)))
		return declaresIt || namesIt
	}
	others := s.shared.atStart.Others
	canary := s.canaryOn(stage.Key)
	switch i := slices.IndexFunc(others, usesStage); {
	case canary != "":
		return words.StageOfCanary.With(canary)
	case i >= 0:
		return words.StageOfOtherStack.With(others[i].Stack.Name)
	case !ownsParent && stage.Owner[resource.TagCloudFormation] != "":
		return words.StageOfCFNStack.With()
	case s.runState().Retains: // The same command may have destroyed the other stack since.
		return words.StageWasShared.With()
	}
	return words.Message{}
}

// sharesStage reports whether somebody else needs the record's stage, so that no delete may remove the stage.
func (s *Subject) sharesStage() bool { return !s.stage.otherUser.IsZero() }

// blockUnreadStage blocks the delete of a revision whose stage could not be read.
func (s *Subject) blockUnreadStage(it *plan.Item) {
	it.Block(verdict.OfError(s.stage.err), words.StageUnread.With(s.StageName(), s.stage.err))
}

// leaveToStage drops only the record of a revision that a shared stage serves.
func (s *Subject) leaveToStage(it *plan.Item) {
	args := append(s.recordedSchema().Stage.DeleteCommand(s.recordedStage()), "--region", s.Stack.Scope.Region)
	s.NoLongerOurs = true
	it.Act(action.Retain, plan.ApprovalChange,
		words.StageKeepsServing.With(s.StageName(), s.stage.otherUser, command.Shell(args...)))
}

// StageName returns the name of the stage that the record names. The type must have a Stage.
func (s *Subject) StageName() string { return s.recordedStage()[s.recordedSchema().Stage.Param] }

// EndsStage reports whether an item deletes a revision together with the stage that serves it.
func (s *Subject) EndsStage(it *plan.Item) bool {
	return s.stage.serves && it.MayUse(plan.ApprovalDelete) && s.ownStage() == nil
}

// RetainsServed reports whether a rollback's item retains a new revision that its stage still serves.
func (s *Subject) RetainsServed(it *plan.Item) bool {
	isNew := s.Undo != nil && s.Undo.Old == nil && !s.Record.Uncertain()
	return isNew && s.stage.serves && !s.sharesStage() && it.IsRetainedByPolicy()
}

// MayNameStage reports whether a revision in a template may have the record's stage.
func (s *Subject) MayNameStage(g *template.Graph) bool {
	nothingKnown := func(string, string) (value.Value, bool) { return value.Value{}, false }
	return slices.ContainsFunc(g.Resources, func(r *template.Resource) bool {
		if r.Type != s.Record.Type {
			return false
		}
		name := r.Sketch(nothingKnown)[r.Schema.Stage.Param]
		text, isPlain := name.Str()
		return !name.IsNil() && (!isPlain || text == s.StageName())
	})
}
