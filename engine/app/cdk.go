package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// CDKRequest selects stacks of a CDK app.
type CDKRequest struct {
	Dir         string   // has a cdk.json, or is an assembly
	Stacks      []string // patterns; none selects all
	Exclusively bool     // leave out the stacks that these depend on
	Context     []string // KEY=VALUE
	Offline     bool     // run the app without an account
	NamesOnly   bool     // accept an assembly that must not be deployed
}

// CDKStacks runs an app or reads an assembly, and returns the selected stacks in the order of their deploys.
func (a *App) CDKStacks(ctx context.Context, r CDKRequest) (stacks []assembly.Stack, _ error) {
	all, err := a.synthesize(ctx, r)
	if err != nil {
		return nil, err
	}
	all.Repeatable = len(r.Context) == 0 && assembly.IsApp(r.Dir) && isInside(absolute(r.Dir), all.Dir)
	selected, err := all.Select(r.Stacks)
	if !r.Exclusively {
		selected = all.WithDependencies(selected)
	}
	notes := all.Notes
	for _, s := range selected {
		stacks, notes = append(stacks, *s), append(notes, s.Notes...)
	}
	if !r.Offline && (err != nil || len(selected) == len(all.Stacks)) {
		notes = append(notes, a.removedStacks(ctx, all)...)
	}
	for _, note := range notes {
		a.notifyFact(note)
	}
	if err == nil && !r.NamesOnly {
		err = all.Check(selected...)
	}
	return stacks, err
}

// removedStacks names the stacks that were deployed from an assembly and have left it.
func (a *App) removedStacks(ctx context.Context, all *assembly.Assembly) (notes []words.Fact) {
	ids, _ := a.StackIDs(ctx) // the plan reports an unreadable store
	apps := assembly.Cache{all.Dir: all}
	for _, id := range lists.Filter(ids, func(id record.StackID) bool { return !all.Has(id.Name) }) {
		if last, _ := a.lastDeploy(ctx, id); assembly.Root(last.Template) != all.Dir {
			continue
		}
		if s, _ := read(ctx, a, func(v record.View) (Status, error) { return a.status(v, id, apps) }); s.destroyArgs != nil {
			notes = append(notes, words.StackRemoved.With(id.Name, a.Line(s.destroyArgs...)))
		}
	}
	return notes
}

// markRemoved offers a destroy in place of a plan, if the stack has left its CDK app.
func (s *Status) markRemoved(v record.View, runs []record.Execution, apps assembly.Cache) {
	for _, r := range runs {
		if r.Template == s.Template && r.Plan != "" {
			s.Removed = r.Basis.CDK.Stack != "" && apps.Removed(r.Template, r.Basis.CDK.Stack)
		}
	}
	if s.Removed && len(s.Counts) > 0 {
		s.destroyArgs = []string{"destroy", shortName(v, s.ID)} // only a guess, so it never lifts termination protection
	}
}

func (a *App) synthesize(ctx context.Context, r CDKRequest) (*assembly.Assembly, error) {
	if !assembly.IsApp(r.Dir) {
		if len(r.Context) > 0 {
			return nil, errors.New("--context cannot change a finished assembly. Name the folder that has cdk.json")
		}
		return assembly.Read(absolute(r.Dir))
	}
	output := &noteWriter{app: a}
	defer fmt.Fprintln(output) // ends an unfinished line
	cdk := assembly.App{Dir: absolute(r.Dir), Home: a.Getenv("HOME"), Context: r.Context, Profile: a.Profile, Output: output,
		Region: cmp.Or(a.Region, a.Getenv("AWS_REGION"))}
	if !r.Offline {
		cloud, caller, err := a.locate(ctx, "", "", a.Types.anyCloudType())
		if err != nil {
			return nil, err
		}
		cdk.Account, cdk.Region, cdk.Lookup = caller.Scope.Account, caller.Scope.Region, cloud.ContextValue
	}
	a.notify("running the app of %s", filepath.Join(r.Dir, "cdk.json"))
	return cdk.Synthesize(ctx)
}

// noteWriter passes on what a CDK app prints, line by line.
type noteWriter struct {
	app  *App
	rest string
}

func (w *noteWriter) Write(b []byte) (int, error) {
	lines := strings.Split(w.rest+string(b), "\n")
	for _, line := range lines[:len(lines)-1] {
		if strings.TrimSpace(line) != "" {
			w.app.notify("%s", line)
		}
	}
	w.rest = lines[len(lines)-1]
	return len(b), nil
}

// Recorded returns the stack's ID in the store. ok is false if it has none in the caller's account.
func (a *App) Recorded(ctx context.Context, s assembly.Stack) (id record.StackID, ok bool, err error) {
	_, id, err = a.locate(ctx, s.Name, s.Region, a.Types.anyCloudType())
	ids, storeErr := a.StackIDs(ctx)
	return id, slices.Contains(ids, id), cmp.Or(err, s.CheckScope(id.Scope), storeErr)
}

// HasResource reports whether a logical ID is in the stack's template or in its records.
func (a *App) HasResource(ctx context.Context, s assembly.Stack, id string) bool {
	return s.Declares(id) || slices.ContainsFunc(a.named(ctx, s.Name), func(stack record.StackID) bool {
		state, _ := a.Records(ctx, stack) // the plan reports an unreadable stack
		return s.CheckScope(stack.Scope) == nil && slices.ContainsFunc(state.Records, func(r record.Record) bool { return r.ID == id })
	})
}

// Preflight finds what would stop the deploy of a CDK stack before any stack is changed: problems of its template, the wrong account,
// a missing bootstrap or docker. It returns the stack's scope.
func (a *App) Preflight(ctx context.Context, r PlanRequest) (resource.Scope, error) {
	t, err := a.resolveTarget(ctx, r)
	if err != nil {
		return resource.Scope{}, err
	}
	w := &workspace{}
	if err = a.loadTemplate(t); err == nil {
		w.graph, err = a.checkTemplate(ctx, t)
	}
	if err == nil {
		w.cloud, w.stack, err = a.locate(ctx, t.name, t.region, a.Types.anyCloudType())
	}
	if err = cmp.Or(err, t.cdk.CheckScope(w.stack.Scope)); err == nil {
		_, err = w.missingAssets(ctx)
	}
	return w.stack.Scope, a.askable(t, t.relabel(err))
}

// resolveCDK points t at one stack of a CDK app, if the request means one.
func (a *App) resolveCDK(ctx context.Context, t *target, r PlanRequest, file project.File) error {
	if t.cdk = r.CDK; t.cdk == nil {
		dir, patterns, ok := file.FindCDK(slices.DeleteFunc([]string{r.Target, r.Stack}, func(s string) bool { return s == "" }))
		if !ok {
			return nil
		}
		stacks, err := a.CDKStacks(ctx, CDKRequest{Dir: dir, Stacks: patterns, Exclusively: true, NamesOnly: true})
		if err != nil {
			return err
		}
		if len(stacks) > 1 {
			return words.SeveralStacks.With(ShortList(assembly.Paths(stacks[0].Assembly.Stacks)))
		}
		t.cdk = &stacks[0]
	}
	t.file, t.name, t.args = relative(t.cdk.Template), t.cdk.Name, []string{relative(t.cdk.Assembly.Dir), t.cdk.Path}
	if len(t.cdk.Needs) > 0 && len(r.Parameters)+len(r.Reset)+len(r.TakeOver) > 0 { // these are for this stack alone
		t.args = append(t.args, "--exclusively")
	}
	if !project.ValidStackName(t.name) {
		return words.AssemblyName.With(t.name)
	}
	return nil
}

// joinAssembly checks the assembly that a template belongs to, if any. Saved plans and the store know only the template's path.
func (t *target) joinAssembly() (err error) {
	if t.cdk == nil {
		if _, t.cdk, err = assembly.Owning(absolute(t.file)); t.cdk == nil {
			return err
		}
	}
	listed := map[string]string{}
	maps.Copy(listed, t.cdk.Parameters)
	maps.Copy(listed, t.params.Listed)
	t.region, t.params.Listed = cmp.Or(t.cdk.Region, t.region), listed
	return t.cdk.Assembly.Check(t.cdk)
}

// rerunApp runs the app that wrote a template again.
func (a *App) rerunApp(ctx context.Context, t *target) error {
	for dir := filepath.Dir(t.file); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if assembly.IsApp(dir) {
			t.rerun = true
			_, err := a.synthesize(ctx, CDKRequest{Dir: relative(dir)})
			return err
		}
	}
	return nil
}

// blameUndeployed explains a missing export by the stacks that a CDK stack needs and that were never deployed.
func (a *App) blameUndeployed(ctx context.Context, t *target, err error) error {
	problems, _ := errors.AsType[template.Problems](err)
	for i := range problems {
		if t.cdk == nil || problems[i].Code != words.NothingThere {
			continue
		}
		undeployed := lists.Filter(t.cdk.Needs, func(s *assembly.Stack) bool {
			return !slices.ContainsFunc(a.named(ctx, s.Name), func(id record.StackID) bool {
				last, _ := a.lastDeploy(ctx, id) // the plan reports an unreadable store
				return last.ID != ""
			})
		})
		if undeployed != nil {
			problems[i].Hint = words.DeployFirst.With(ShortList(assembly.Paths(undeployed))).String()
		}
	}
	return err
}

// checkCDKStack refuses the wrong account, and a template file that another run of the app has given to another stack.
func (a *App) checkCDKStack(ctx context.Context, w *workspace, t *target) error {
	if w.stack.Scope.IsLocal() {
		return nil
	}
	last, err := a.lastDeploy(ctx, w.stack)
	if was := last.Basis.CDK.Stack; was != "" && last.Template == absolute(t.file) && was != t.cdkBasis().Stack {
		return words.AssemblyMoved.With(t.file, was)
	}
	if err != nil || t.cdk == nil {
		return err
	}
	return t.cdk.CheckScope(w.stack.Scope)
}

func (t *target) cdkBasis() record.CDK {
	if t.cdk == nil {
		return record.CDK{}
	}
	return record.CDK{Stack: t.cdk.Name, Rerun: t.rerun || t.cdk.Assembly.Repeatable, Protected: t.cdk.Protected}
}

// lastDeploy returns an empty run for a stack that has none.
func (a *App) lastDeploy(ctx context.Context, id record.StackID) (record.Execution, error) {
	runs, err := a.runs(ctx, id)
	return *cmp.Or(record.LastDeploy(runs), &record.Execution{}), err
}

// CheckUnprotected refuses a stack with termination protection.
func (a *App) CheckUnprotected(ctx context.Context, id record.StackID) error {
	runs, err := a.runs(ctx, id)
	if record.Protected(runs) && !a.IgnoreProtection {
		return words.StackProtected.With(id.Name, a.Line("destroy", a.ShortName(ctx, id), "--ignore-protection"))
	}
	return err
}
