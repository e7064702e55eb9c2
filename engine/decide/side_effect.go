package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// A side effect is a change that a call makes to something other than its own resource. The provider reports them. This
// file decides which are allowed (findSideEffects), and adds them to the plan (noteSideEffects).
//
// For example, creating a security group's first SecurityGroupEgress also revokes the default rule that allows all
// outbound traffic. The group is the effect's "host":
//
//	the group is ours                       Sent           the plan shows it
//	this deploy creates the group           SentAsRoutine  nothing relied on the rule
//	the group is somebody else's            NotSent        the rule stays, which needs --allow-unguarded
//	a template declares the default rule    needless       the rule stays, without a message
//
// A group that is in use gets its new rule before the default one is revoked. In between, no read tells the default rule
// from one that somebody wants, so the record says that the revoke is "owed" (record.Lasting.Owed). Any rule that the
// group gets meanwhile owes it too, because the template may drop the first rule. default_rules.go brings the rule back.

// sideEffects are the effects that a subject's create, update and delete would have.
type sideEffects struct {
	sought      bool // the provider was asked
	list        []sideEffect
	restore     []string // see defaultsToRestore
	isPostponed bool     // see PostponeRevokes
}

type sideEffect struct {
	resource.SideEffect
	kind plan.SideEffectKind
}

// findSideEffects asks the provider for the subject's side effects, and stores each with whether it will be sent. It
// leaves out the effects that would remove something a template declares.
func (s *Subject) findSideEffects(ctx context.Context) error {
	p, ok := s.Provider.(resource.SideEffecter)
	if !ok || s.oldProvider != nil || s.finishesOwnCreate() {
		return nil
	}
	work := resource.Work{Desired: s.Desired, Observed: s.Look.Object(), Owes: s.isOwedTo}
	if s.Record != nil {
		work.Recorded = s.Record.Params
		work.Successor = s.successor()
	}
	if f := s.Finding; f != nil && f.Target() != nil {
		work.Observed = f.Target().Observation
	}
	work.Restore = s.defaultsToRestore()
	s.sideEffects = sideEffects{sought: true, restore: work.Restore}
	for _, effect := range p.SideEffects(ctx, work) {
		kind, err := s.judgeSideEffect(ctx, effect)
		if err != nil {
			return err
		}
		if kind != needless {
			s.sideEffects.list = append(s.sideEffects.list, sideEffect{effect, kind})
		}
	}
	return nil
}

// isOwedTo reports whether a record still owes a side effect to an object.
func (s *Subject) isOwedTo(physical string) bool {
	return len(s.findInAnyStack(func(r *record.Record) bool { return r.Lasting.Owed == physical && !r.Refused() })) > 0
}

// owesSideEffect reports whether an update that writes these params must end with its side effect.
func (s *Subject) owesSideEffect(write []string) bool {
	follows := func(e sideEffect) bool {
		isCaused := e.With == resource.WithUpdate && (e.Param == "" || slices.Contains(write, e.Param))
		return isCaused && e.kind == plan.Sent && e.MayFollow != ""
	}
	isRecorded := s.Record != nil && s.Record.Lasting.Owed != ""
	return isRecorded || slices.ContainsFunc(s.sideEffects.list, follows)
}

// finishesOwnCreate reports whether the run completes an object that it has just created. The plan has shown those calls with the create.
func (s *Subject) finishesOwnCreate() bool {
	return s.Wanted && s.createdByThisRun(s.Record) && s.Look.Obs != nil
}

func (s *Subject) createdByThisRun(r *record.Record) bool {
	return s.run != nil && r != nil && r.Made() != nil && r.Made().Maker() == s.run.RunID
}

// needless is the kind of an effect that is neither made nor shown, because a template says what is to be there.
const needless plan.SideEffectKind = ""

func (s *Subject) judgeSideEffect(ctx context.Context, effect resource.SideEffect) (plan.SideEffectKind, error) {
	if effect.With == resource.WithDelete && s.sharesStage() {
		return needless, nil
	}
	for _, object := range effect.Removes {
		if declared, err := s.claimantOf(ctx, object); declared != nil || err != nil {
			return needless, err
		}
	}
	host := hostState{ours: true}
	if effect.On != nil {
		var err error
		host, err = s.findHost(ctx, effect.On)
		if err != nil {
			return needless, err
		}
	}
	switch {
	case host.declares:
		return needless, nil
	case !host.ours:
		return plan.NotSent, nil
	case effect.Routine || host.isNew:
		return plan.SentAsRoutine, nil
	}
	return plan.Sent, nil
}

// hostState is what records and template say of the object that a side effect changes.
type hostState struct {
	ours     bool // a stack of this store has it, or may have it by the time of the run
	isNew    bool // this deploy creates it
	declares bool // its template sets Host.Unless
}

func (s *Subject) findHost(ctx context.Context, host *resource.Host) (hostState, error) {
	if host.Key == nil {
		return s.awaitedHost(host), nil
	}
	if id := s.plannedHost(host); id != "" {
		return hostState{ours: true, declares: s.declares(id, host)}, nil
	}
	r, err := s.claimantOf(ctx, host.Object)
	if r != nil {
		declared := r.Stack == s.Stack && s.declares(r.ID, host)
		listed := hasItems(r.Params[host.Unless]) || hasItems(r.Pending[host.Unless])
		hasSettled := listed && r.Lasting.Owed == "" // The host's own write has had the effect, or made it needless.
		return hostState{ours: true, isNew: s.createdByThisRun(r), declares: declared || hasSettled}, nil
	}
	if err != nil || host.Within == nil {
		return hostState{}, err
	}
	r, err = s.claimantOf(ctx, *host.Within)
	return hostState{ours: r != nil, isNew: s.createdByThisRun(r)}, err
}

// awaitedHost returns the state of a host whose key is unknown until the run. The run checks the host's ownership
// again.
func (s *Subject) awaitedHost(host *resource.Host) hostState {
	state := hostState{ours: host.Name.HasUnknown()} // No record can have a key that is only a reference to a secret.
	for _, awaited := range host.Name.Waits() {
		id, _, _ := strings.Cut(awaited, ".")
		if s.templateHas(id, host.Type) {
			state.isNew = true
			state.declares = s.declares(id, host)
		}
	}
	return state
}

// plannedHost returns the logical ID of the dependency whose plan item has the host's type and key, or "". That
// dependency may have no record yet, as in a take-over.
func (s *Subject) plannedHost(host *resource.Host) string {
	if s.planned == nil {
		return ""
	}
	for _, id := range s.DependsOn {
		if it := s.planned(id); it.Type == host.Type && it.Key.Equal(host.Key) {
			return id
		}
	}
	return ""
}

func (s *Subject) templateHas(id, typ string) bool {
	return s.shared.inTemplate(id) && s.shared.graph.Resource(id).Type == typ
}

// declares reports whether the template sets host.Unless for one of its resources.
func (s *Subject) declares(id string, host *resource.Host) bool {
	if !s.templateHas(id, host.Type) {
		return false
	}
	nothingKnown := func(string, string) (value.Value, bool) { return value.Value{}, false }
	params, err := s.shared.graph.Resource(id).Resolve(nothingKnown)
	if err != nil { // That resource cannot be deployed, so it sets nothing.
		return false
	}
	return hasItems(params[host.Unless])
}

// hasItems reports whether a list is not empty. A list that is unknown or sealed as a whole is treated as not empty.
func hasItems(list value.Value) bool {
	return !list.IsNil() && (list.Kind() != value.List || len(list.Items()) > 0)
}

// claimantOf returns the record that has an object, in any stack of the store, or nil.
func (s *Subject) claimantOf(ctx context.Context, object resource.Object) (*record.Record, error) {
	p, ok := s.shared.env.Cloud.Provider(object.Type)
	if !ok {
		return nil, nil
	}
	return record.ClaimantIn(ctx, s.shared.env.Store, p.Schema().Claim(s.Stack.Scope, object.Key))
}

// Spares reports whether the calls of a create, update or delete must change nothing but the resource itself.
func (s *Subject) Spares(occasion resource.Occasion) bool {
	isSent := func(e sideEffect) bool { return e.With == occasion && e.kind != plan.NotSent }
	return s.sideEffects.isPostponed || (s.sideEffects.sought && !slices.ContainsFunc(s.sideEffects.list, isSent))
}

// TakenAway returns the params that an item's side effects remove, so that access can be compared with the earlier
// state.
func (s *Subject) TakenAway(it *plan.Item) (params []value.Map) {
	for _, e := range s.sideEffects.list {
		if e.kind != plan.NotSent && s.hasOccasion(it, e.SideEffect) {
			params = append(params, e.AsDeclared)
		}
	}
	return params
}

// GivenBack returns the params that would declare the default rules which the subject restores.
func (s *Subject) GivenBack() (params []value.Map) {
	for _, e := range s.sideEffects.list {
		params = append(params, e.Restores...)
	}
	return params
}

// noteSideEffects adds the side effects of the item's action. In a rollback, it also adds the undone runs' side effects
// that cannot be reversed.
func (s *Subject) noteSideEffects(it *plan.Item) {
	if it.Action == action.Blocked {
		return
	}
	for _, e := range s.sideEffects.list {
		switch {
		case !s.hasOccasion(it, e.SideEffect):
		case e.kind == plan.NotSent:
			it.SideEffects = append(it.SideEffects, plan.SideEffect{Kind: e.kind, Text: e.On.Otherwise})
			if e.On.Defeats {
				s.goWithout(it, words.SideEffectOwnersJob.With(e.Does))
			}
		default:
			isOfDefault := len(e.Revokes) > 0 || len(e.Restores) > 0
			it.SideEffects = append(it.SideEffects, plan.SideEffect{Kind: e.kind, Text: e.Does, Lasting: e.Stays != "", DefaultRule: isOfDefault})
		}
	}
	if s.undoesLasting() {
		it.SideEffects = append(it.SideEffects, plan.SideEffect{Kind: plan.NotUndone, Text: s.Record.Lasting.Text})
	}
}

// hasOccasion reports whether an item may send the call that causes a side effect. A waiting item may continue with a
// create or a delete.
func (s *Subject) hasOccasion(it *plan.Item, e resource.SideEffect) bool {
	replaces := it.Action == action.Replace
	switch e.With {
	case resource.WithCreate:
		return it.Action == action.Create || replaces || (it.Action == action.Wait && s.Wanted)
	case resource.WithUpdate:
		syncs := it.Action == action.Update || it.Action == action.Reclaim || it.Action == action.Adopt
		return syncs && len(it.Calls) > 0 && writes(it, e.Param)
	}
	return slices.Contains(it.Needs, plan.ApprovalDelete) || replaces || len(s.CallsBeforeRetain(it)) > 0
}

// writes reports whether an item may write a param. "" stands for any.
func writes(it *plan.Item, param string) bool {
	return param == "" || slices.Contains(it.Calls, callLater(param)) || slices.Contains(ClassifyChanges(it.Fields).Write, param)
}

// undoesLasting reports whether a rollback undoes the run of the record's lasting side effect. A revision's effect on
// its stage does not last if the rollback's template has another revision for that stage.
func (s *Subject) undoesLasting() bool {
	if s.Record == nil || !s.Record.MayHaveLastingEffect() || s.Record.Lasting.Text == "" || s.stageHeir() != "" {
		return false
	}
	return s.Undo != nil || slices.Contains(s.shared.undone, s.Record.Lasting.Run)
}

// NoteLasting stores in a record what a rollback must know of the next call's side effect. Effects on an object
// that the run has created are ignored, because a rollback deletes that object.
func (s *Subject) NoteLasting(r *record.Record, occasion resource.Occasion) {
	for _, e := range s.sideEffects.list {
		onOlderObject := e.kind == plan.Sent || (e.kind == plan.SentAsRoutine && e.Routine)
		matters := e.Stays != "" || len(e.Revokes) > 0
		if e.With == occasion && onOlderObject && matters && s.run != nil {
			r.Lasting = record.Lasting{Run: s.run.RunID, Text: e.Stays, Revoked: e.Revokes, Owed: e.MayFollow}
		}
	}
	s.NoteRestoring(r)
}
