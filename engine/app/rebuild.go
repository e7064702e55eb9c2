package app

import (
	"context"
	"errors"
	"os"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Rebuilding is a lost stack as its tags describe it.
type Rebuilding struct {
	*plan.Survey
	next []string // plans the stack and takes over what tags do not prove, or begins its trial anew
}

// PrepareRebuild searches AWS for the objects of a template. from is the lost store's ID, or "". It creates no store.
func (a *App) PrepareRebuild(ctx context.Context, m *Member, from string) (*Rebuilding, error) {
	reader, discard, err := a.withSomeStore()
	if err != nil {
		return nil, err
	}
	defer discard()
	t, err := reader.resolveTarget(ctx, m.request)
	if err != nil {
		return nil, err
	}
	w, err := reader.openTemplate(ctx, t)
	if err != nil {
		return nil, err
	}
	survey, err := planner.MakeSurvey(ctx, reader.planEnv(w), w.graph, w.stack, from)
	if err != nil {
		return nil, err
	}
	if len(survey.Found) == 0 {
		return nil, words.RebuildNothing.With(w.stack)
	}
	survey.Basis.CDK = t.cdkBasis()
	listed, err := a.listedGuards(w.stack)
	if err != nil {
		return nil, err
	}
	survey.Basis.Guards = listed.Guards.And(t.cdkGuards().Guards...)
	for name := range t.params.Values {
		survey.Basis.Parameters = survey.Basis.Parameters.With(name, w.graph.Parameters[name])
	}
	survey.Basis.Encrypted = planner.Encrypted(w.graph, survey.Basis.Parameters, w.sealer)
	if err := a.findTrial(ctx, w, survey); err != nil {
		return nil, err
	}
	if len(survey.Basis.Imported) > 0 {
		a.notify(words.RebuildOnTrial.With(w.stack.Name))
		again := decide.ImportCommand(a.flags(), w.stack) + " --keep-stack"
		return &Rebuilding{survey, []string{a.Line("destroy", w.stack.String()), again}}, nil
	}
	takeOver := map[string]string{}
	for _, u := range survey.Untagged {
		if u.Physical != "" {
			takeOver[u.ID] = u.Physical
		}
	}
	for _, r := range survey.Records {
		if r.Identity.IsZero() && r.Nonce == "" { // the lost store's tags alone prove nothing (S4)
			takeOver[r.ID] = r.Physical
		}
	}
	return &Rebuilding{survey, []string{a.Command(a.invocationOfTarget(t, w, takeOver).As(command.Plan))}}, nil
}

// findTrial marks a survey and its records if CloudFormation's stack has some of the objects. Reclaim's tags do not show that an
// object is Reclaim's alone: it has them during a trial too, and until the end of an export (S50).
func (a *App) findTrial(ctx context.Context, w *workspace, survey *plan.Survey) error {
	if w.stack.Scope.IsLocal() {
		return nil
	}
	name := w.stack.Name
	found, err := w.cloud.InCloudFormation(ctx, name)
	mayBeImported := slices.ContainsFunc(survey.Records, func(r record.Record) bool { return r.Origin == record.ByAdopt })
	if err != nil && !mayBeImported { // Who has never imported needs no access to CloudFormation.
		a.notify(words.NamesakeUnchecked.With(name))
		return nil
	}
	var stacks []*cfn.Stack
	if found {
		stacks, err = cfn.ReadRemaining(ctx, w.cloud.CloudFormation(), name)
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

// anyStackHas reports whether one of the stacks has a record's object. It goes by physical IDs, since a trial may have renamed resources.
func anyStackHas(stacks []*cfn.Stack, r *record.Record) bool {
	goesBy := state.NamedIn(value.Of([]any{map[string]string(r.Key), r.Physical, r.Output}))
	for _, s := range stacks {
		for _, listed := range s.Resources {
			if listed.Type == r.Type && listed.Physical != "" && goesBy(listed.Physical) {
				return true
			}
		}
	}
	return false
}

// withSomeStore returns a, or an App on a temporary store if a has none. A new store in its place would hide that one was lost (S35).
func (a *App) withSomeStore() (_ *App, discard func(), err error) {
	if _, err := a.Store(); !errors.Is(err, record.ErrNoStore) && !errors.Is(err, record.ErrLost) {
		return a, func() {}, err
	}
	scratch := &App{Env: a.Env, Options: a.Options}
	scratch.StorePath, err = os.MkdirTemp("", "reclaim-rebuild-")
	return scratch, func() {
		scratch.Close()
		os.RemoveAll(scratch.StorePath)
	}, err
}

// Rebuild records what PrepareRebuild found. It creates the store if needed.
func (a *App) Rebuild(ctx context.Context, r *Rebuilding, ctl Control) (Result, error) {
	if err := a.descendFrom(ctx, r.Stores); err != nil {
		return Result{}, err
	}
	w, err := a.newWorkspace(ctx, r.Stack)
	if err != nil {
		return Result{}, err
	}
	result, err := execute(ctx, a, w, ctl, deploy.Rebuild, r.Survey)
	result.Next = append(result.Next, r.next...)
	return result, err
}

// descendFrom makes the lost stores ancestors of this one, unless an earlier rebuild has.
func (a *App) descendFrom(ctx context.Context, lost []string) error {
	st, err := a.createStore(true)
	if err != nil {
		return err
	}
	known, err := read(ctx, a, func(v record.View) ([]string, error) { return append(v.Ancestors(), v.StoreID()), nil })
	if err != nil || !slices.ContainsFunc(lost, func(id string) bool { return !slices.Contains(known, id) }) {
		return err
	}
	if err := st.Import(ctx, &record.Export{Format: record.ExportFormat, Store: lost[0], Ancestors: lost[1:]}, nil); err != nil {
		return WithExit(deploy.ExitError, words.RebuildStranger.With(ShortList(lost), err))
	}
	return nil
}
