package prepare

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"sync"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Synthesizing a CDK app takes seconds. This file uses that time to read the resources of the app's previously deployed
// stacks, which the plan will probably need. The reads are speculative, so their errors are ignored: the plan hits the
// same error if it matters.

// An earlyReading holds the resource reads that are prefetched while a CDK app runs. A nil earlyReading disables
// prefetching.
type earlyReading struct {
	patterns    []string // the stack patterns from the command line
	exclusively bool
	byName      sync.Map // stack name → *planner.EarlyReads
}

// newEarlyReading prepares prefetching for the stacks that match patterns. It returns nil with --no-refresh or --only,
// because the template then determines which resources are read (S69).
func (sl *Selector) newEarlyReading(patterns []string, exclusively bool, only []string) *earlyReading {
	if sl.Asked.NoRefresh || len(only) > 0 {
		return nil
	}
	return &earlyReading{patterns: patterns, exclusively: exclusively}
}

// take removes and returns a stack's prefetched reads, or nil. Only the stack's first plan may use them, because
// another stack's run may make them stale.
func (e *earlyReading) take(stack string) *planner.EarlyReads {
	if e == nil {
		return nil
	}
	stored, _ := e.byName.LoadAndDelete(stack)
	reads, _ := stored.(*planner.EarlyReads)
	return reads
}

// runApp synthesizes a CDK app while prefetching reads for its stacks. The reads are cancelled when the app exits, so
// that unneeded reads cause no delay.
func (sl *Selector) runApp(ctx context.Context, dir string, cdk *assembly.App, caller resource.Scope, e *earlyReading) (*assembly.Assembly, error) {
	file := filepath.Join(dir, "cdk.json")
	announcement := words.AppRunning.With(file)
	if e == nil {
		return sl.synthesizeWatched(ctx, cdk, announcement)
	}
	stacks := e.choose(sl.lastStacksOf(ctx, cdk, caller))
	if len(stacks) > 0 {
		paths := lists.Map(stacks, func(s deployedStack) string { return s.path })
		announcement = words.AppRunningAndReading.With(file, workspace.ShortList(paths))
		defer schedule.Describe(ctx, words.AppAndReading.With().String())()
	}
	readCtx, stop := context.WithCancel(ctx)
	var reading sync.WaitGroup
	reading.Go(func() { sl.readEarly(readCtx, stacks, e) })
	all, err := sl.synthesizeWatched(ctx, cdk, announcement)
	stop()
	reading.Wait()
	if err != nil {
		return nil, err
	}
	return all, sl.CatchUpCopy(ctx)
}

// readEarly checks the account of each stack, with the stack's own profile, role and region, and then reads its objects.
func (sl *Selector) readEarly(ctx context.Context, stacks []deployedStack, e *earlyReading) {
	known := func(typ string) bool {
		_, ok := sl.Types.Lookup(typ)
		return ok
	}
	prepared := make([]*planner.EarlyReads, len(stacks))
	var connecting sync.WaitGroup
	for i, s := range stacks {
		connecting.Go(func() {
			w, err := sl.Connect(ctx, s.id)
			if err == nil {
				prepared[i] = optional.Value(planner.PrepareEarlyReads(ctx, sl.PlanEnv(w), s.id, known)) // nil after an error
			}
			e.byName.Store(s.id.Name, prepared[i])
		})
	}
	connecting.Wait()
	prepared = lists.Filter(prepared, func(reads *planner.EarlyReads) bool { return reads != nil })
	planner.ReadEarly(ctx, prepared, cmp.Or(sl.Parallel, plan.DefaultParallel))
}

// A deployedStack is a stack of a CDK app, together with its last deploy.
type deployedStack struct {
	id   record.StackID
	path string // in the app
	last record.Run
}

func (s deployedStack) place() assembly.Place {
	return assembly.Place{Name: s.id.Name, Path: s.path, Stage: assembly.StageOf(s.last.Template)}
}

// choose predicts which of the app's stacks will be planned. It uses their last imports as dependencies, because the
// real dependencies are unknown until the app has run.
func (e *earlyReading) choose(all []deployedStack) []deployedStack {
	chosen := map[string]bool{}
	var add func(name string)
	add = func(name string) {
		i := slices.IndexFunc(all, func(s deployedStack) bool { return s.id.Name == name })
		if i < 0 || chosen[name] {
			return
		}
		chosen[name] = true
		if e.exclusively {
			return
		}
		for _, answer := range all[i].last.Basis.Answers {
			add(answer.From)
		}
	}
	for _, s := range assembly.Meant(all, deployedStack.place, e.patterns...) {
		add(s.id.Name)
	}
	return lists.Filter(all, func(s deployedStack) bool { return chosen[s.id.Name] })
}

// lastStacksOf returns the stacks that the app had at its latest deploy with the same CDK context, one per name. A
// different context often produces different stacks, such as those of another stage.
func (sl *Selector) lastStacksOf(ctx context.Context, cdk *assembly.App, caller resource.Scope) []deployedStack {
	found := sl.deployedFrom(ctx, cdk)
	if len(found) == 0 {
		return nil
	}
	slices.SortStableFunc(found, func(x, y deployedStack) int { return y.last.Began.Compare(x.last.Began) })
	inApp := found[0].last.Basis.AppStacks
	byName := map[string]deployedStack{}
	for _, s := range found {
		_, seen := byName[s.id.Name]
		if slices.Contains(inApp, s.id.Name) && (!seen || s.id.Scope == caller) { // Prefer the caller's account and Region.
			byName[s.id.Name] = s
		}
	}
	return lists.Map(lists.SortedKeys(byName), func(name string) deployedStack { return byName[name] })
}

// deployedFrom returns the stacks that were last deployed from an app's output and with its context.
func (sl *Selector) deployedFrom(ctx context.Context, cdk *assembly.App) (found []deployedStack) {
	given := stackinfo.PrintableContext(cdk.Context, func(string) bool { return false })
	for _, s := range optional.Value(deployedFromFolder(ctx, sl.Workspace, cdk.Settings.OutputDir())) {
		p := optional.Value(sl.Read(ctx, func(v record.View) (*plan.Plan, error) { return plan.Load(v, s.last.Plan) }))
		if p != nil && p.Template.App != nil && slices.Equal(p.Template.App.Context, given) {
			s.path = p.Template.App.Stack
			found = append(found, s)
		}
	}
	return found
}

// deployedFromFolder returns the stacks that were last deployed from an app's output folder, in any checkout. Their
// path field is left empty. It neither creates nor migrates a store, because the app may still fail.
func deployedFromFolder(ctx context.Context, ws *workspace.Workspace, outputDir string) (found []deployedStack, _ error) {
	st, err := ws.StoreWith(workspace.StoreOptions{AsItIs: true})
	if err != nil {
		return nil, workspace.SkipNoStore(err)
	}
	source := SourceOf(ctx, ws, &workspace.Stack{Store: st}, outputDir)
	ids, err := ws.StackIDs(ctx)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		last, err := ws.LastDeploy(ctx, id)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		sameFolder := filepath.ToSlash(assembly.Root(last.Basis.Template)) == source.BesideStore
		repository := last.Basis.Repository.Name // The projects of a team store can have the same folders.
		sameProject := repository == "" || len(source.Names) == 0 || slices.Contains(source.Names, repository)
		if last.Basis.CDK.Stack != "" && sameFolder && sameProject {
			found = append(found, deployedStack{id: id, last: last})
		}
	}
	return found, nil
}
