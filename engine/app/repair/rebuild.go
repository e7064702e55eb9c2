package repair

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/planner/note"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file implements "reclaim state rebuild", for a store that was lost (S59). Without records, a deploy could not
// tell that the stack's resources exist. Reclaim tags what it creates, so PrepareRebuild searches AWS for the
// template's resources by their tags, and Rebuild records them in a new store. For resources without tags, the result
// suggests a plan that takes them over.
//
// A trial is an import that has left CloudFormation's stack in place.

// Rebuilding describes a stack whose records were lost, as reconstructed from the tags on its resources.
type Rebuilding struct {
	*plan.Survey
	next []string // commands that take over the untagged resources, or restart the stack's trial
}

// PrepareRebuild searches AWS for the objects of a template. from is the lost store's ID, or "". It creates no store.
func (rp *Repair) PrepareRebuild(ctx context.Context, m *prepare.Member, from string) (*Rebuilding, error) {
	reader, discard, err := rp.withSomeStore()
	if err != nil {
		return nil, err
	}
	defer discard()
	t, err := reader.ResolveTarget(ctx, m.Request)
	if err != nil {
		return nil, err
	}
	w, err := reader.Binder.OpenTemplate(ctx, t)
	if err != nil {
		return nil, err
	}
	survey, err := planner.MakeSurvey(ctx, reader.PlanEnv(w), w.Graph, w.ID, from)
	if err != nil {
		return nil, err
	}
	if len(survey.Found) == 0 {
		return nil, words.RebuildNothing.With(w.ID)
	}
	survey.Basis.CDK = t.CDKBasis()
	listed, err := rp.ListedGuards(w.ID)
	if err != nil {
		return nil, err
	}
	survey.Basis.Guards = listed.Guards.And(t.AppGuards(w.Graph).Guards...)
	for name := range t.Params.Values {
		survey.Basis.Parameters = survey.Basis.Parameters.With(name, w.Graph.Parameters[name])
	}
	survey.Basis.Encrypted = note.Encrypted(w.Graph, survey.Basis.Parameters, w.Sealer)
	if err := rp.findTrial(ctx, w, survey); err != nil {
		return nil, err
	}
	if len(survey.Basis.Imported) > 0 {
		rp.Tell(words.RebuildOnTrial.With(w.ID.Name))
		again := decide.ImportCommand(rp.Flags(), w.ID) + " --keep-stack"
		return &Rebuilding{survey, []string{rp.Line("destroy", w.ID.String()), again}}, nil
	}
	if len(survey.Assumed) > 0 {
		rp.Tell(words.RebuildAssumed.With(strings.Join(survey.Assumed, ", ")))
	}
	takeOver := map[string]string{}
	for _, u := range survey.Untagged {
		if u.Physical != "" {
			takeOver[u.ID] = u.Physical
		}
	}
	return &Rebuilding{survey, []string{rp.Command(rp.selector.InvocationOfTarget(t, w, takeOver).As(command.Plan))}}, nil
}

// findTrial marks the survey and its records as imported if a CloudFormation stack also has some of the resources.
// Reclaim's tags do not prove sole ownership, because resources also carry them during a trial and until an export ends
// (S50).
func (rp *Repair) findTrial(ctx context.Context, w *workspace.Stack, survey *plan.Survey) error {
	if w.ID.Scope.IsLocal() {
		return nil
	}
	name := w.ID.Name
	found, err := w.Cloud.InCloudFormation(ctx, name)
	mayBeImported := slices.ContainsFunc(survey.Records, func(r record.Record) bool { return r.Origin == record.ByAdopt })
	if err != nil && !mayBeImported { // A user who never imported a stack needs no CloudFormation permissions.
		rp.Tell(words.CFNNameUnchecked.With(name))
		return nil
	}
	var stacks []*cfn.Stack
	if found {
		stacks, err = cfn.ReadRemaining(ctx, w.Cloud.CloudFormation(), name)
	}
	if err != nil {
		return words.RebuildUnread.With(name+" in CloudFormation", err)
	}
	for i := range survey.Records {
		r := &survey.Records[i]
		if anyStackHas(stacks, r) {
			r.Origin = record.ByAdopt
			survey.Basis.Imported = []record.ImportedStack{{ID: stacks[0].ID}}
		}
	}
	return nil
}

// anyStackHas reports whether one of the stacks has a record's object. It compares physical IDs, since a trial may have
// renamed resources.
func anyStackHas(stacks []*cfn.Stack, r *record.Record) bool {
	hasID := state.NamedIn(value.Of([]any{map[string]string(r.Key), r.Physical, r.Output}))
	for _, s := range stacks {
		for _, listed := range s.Resources {
			if listed.Type == r.Type && listed.Physical != "" && hasID(listed.Physical) {
				return true
			}
		}
	}
	return false
}

// withSomeStore returns the selector, or a selector on a temporary store if no store exists. Creating the real store here
// would hide the fact that a store was lost (S35).
func (rp *Repair) withSomeStore() (_ *prepare.Selector, discard func(), err error) {
	if _, err := rp.Store(); !errors.Is(err, record.ErrNoStore) && !errors.Is(err, record.ErrLost) {
		return rp.selector, func() {}, err
	}
	scratch := &workspace.Workspace{Env: rp.Env, Options: rp.Options}
	scratch.StorePath, err = os.MkdirTemp("", "reclaim-rebuild-")
	discard = func() {
		scratch.Close()
		os.RemoveAll(scratch.StorePath)
	}
	return prepare.NewSelector(scratch, stackinfo.New(scratch)), discard, err
}

// Rebuild records what PrepareRebuild found. It creates the store if needed.
func (rp *Repair) Rebuild(ctx context.Context, r *Rebuilding, ctl prepare.Control) (runner.Result, error) {
	if err := rp.descendFrom(ctx, r.Stores); err != nil {
		return runner.Result{}, err
	}
	w, err := rp.NewStack(ctx, r.Stack)
	if err != nil {
		return runner.Result{}, err
	}
	result, err := runner.Execute(ctx, rp.runner, w, ctl, deploy.Rebuild, r.Survey)
	result.Next = append(result.Next, r.next...)
	return result, err
}

// descendFrom records the IDs of the lost stores as ancestors of this store, unless an earlier rebuild has done so. It
// creates the store if needed.
func (rp *Repair) descendFrom(ctx context.Context, lost []string) error {
	st, err := rp.CreateStore(true)
	if err != nil {
		return err
	}
	known, err := rp.Read(ctx, func(v record.View) ([]string, error) { return append(v.Ancestors(), v.StoreID()), nil })
	if err != nil || !slices.ContainsFunc(lost, func(id string) bool { return !slices.Contains(known, id) }) {
		return err
	}
	if err := st.Import(ctx, &record.Export{Format: record.ExportFormat, Store: lost[0], Ancestors: lost[1:]}, nil); err != nil {
		return workspace.WithExit(deploy.ExitError, words.RebuildStranger.With(workspace.ShortList(lost), err))
	}
	return nil
}
