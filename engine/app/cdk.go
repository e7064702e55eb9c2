package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// cdkStacks runs an app or reads an assembly, and returns the stacks that match patterns in the order of their deploys.
func (a *App) cdkStacks(ctx context.Context, dir string, patterns []string, in command.Inputs, use Use) ([]*assembly.Stack, error) {
	all, err := a.synthesize(ctx, dir, in, use)
	if err != nil {
		return nil, err
	}
	selected, err := all.Select(patterns)
	if !in.Exclusively && !use.Alone {
		selected = all.WithDependencies(selected)
	}
	notes := slices.Concat(all.Notes, a.strayGuardsOfApp(ctx, all, use))
	for _, s := range selected {
		notes = append(notes, s.Notes...)
		if use.Offline { // no plan follows, which would have them among its notes
			notes = append(notes, s.Annotations...)
		}
	}
	if !use.Offline && (err != nil || len(selected) == len(all.Stacks)) {
		notes = append(notes, a.removedStacks(ctx, all)...)
	}
	for _, note := range notes {
		a.notify(note)
	}
	if err == nil && !use.NamesOnly {
		err = all.Check(selected...)
	}
	return selected, err
}

// removedStacks names the stacks that were deployed from an assembly and have left it.
func (a *App) removedStacks(ctx context.Context, all *assembly.Assembly) (notes []words.Fact) {
	ids, _ := a.StackIDs(ctx) // the plan reports an unreadable store
	for _, id := range ids {
		if a.isDroppedFrom(ctx, all, id) {
			notes = append(notes, words.StackRemoved.With(id.Name, a.Line("destroy", a.ShortName(ctx, id))))
		}
	}
	return notes
}

// isDroppedFrom reports whether a stack has left an assembly with resources that no other stack wants.
func (a *App) isDroppedFrom(ctx context.Context, all *assembly.Assembly, id record.StackID) bool {
	if all.Has(id.Name) {
		return false
	}
	if last, _ := a.lastDeploy(ctx, id); last.Basis.CDK.Stack == "" || assembly.Root(last.Template) != all.Dir {
		return false
	}
	needed, _ := read(ctx, a, func(v record.View) (bool, error) { return stillNeeded(ctx, v, id, all), nil })
	state, _ := a.Records(ctx, id)
	return len(state.Records) > 0 && !needed
}

// markRemoved offers a destroy in place of a plan, if the stack has left its CDK app.
func (s *Status) markRemoved(v record.View, runs []record.Execution, apps assembly.Cache) {
	for _, r := range runs {
		if r.Template == s.Template && r.Plan != "" {
			s.Removed = r.Basis.CDK.Stack != "" && apps.Removed(r.Template, r.Basis.CDK.Stack)
		}
	}
	if dir, plansRewriteIt := assembly.AppAbove(s.Template); s.Removed && plansRewriteIt { // the last one may have been of a branch
		s.Replan = new(command.PlanOf(fileutil.Relative(dir), "")) // A plan that names the stack would not find it.
		s.Removed = deployedWithout(v, s.ID.Name, assembly.Root(s.Template))
	}
	if s.Removed && len(s.Counts) > 0 && !stillNeeded(context.Background(), v, s.ID, apps[assembly.Root(s.Template)]) {
		s.destroy = new(command.Words(command.Destroy, shortName(v, s.ID))) // only a guess, so it never lifts termination protection
	}
}

// deployedWithout reports whether the newest deploy from the assembly in a folder was of an app that lacked a stack.
func deployedWithout(v record.View, stack, dir string) bool {
	newest := &record.Execution{}
	ids, _ := v.Stacks() // "state check" reports what cannot be read
	for _, id := range ids {
		runs, _ := v.Executions(id)
		last := record.LastWithParameters(runs)
		if last != nil && assembly.Root(last.Template) == dir && last.Began.After(newest.Began) {
			newest = last
		}
	}
	return len(newest.Basis.AppStacks) > 0 && !slices.Contains(newest.Basis.AppStacks, stack)
}

// synthesize runs the CDK app in a folder, or reads the folder as a finished assembly.
func (a *App) synthesize(ctx context.Context, dir string, in command.Inputs, use Use) (*assembly.Assembly, error) {
	if !assembly.IsApp(dir) {
		return a.readAssembly(ctx, fileutil.Absolute(dir), in, use)
	}
	if i := slices.IndexFunc(in.Context, command.IsSecret); i >= 0 {
		return nil, words.AppContextHidden.With(command.NameOf(in.Context[i]))
	}
	settings, err := a.settingsOf(fileutil.Absolute(dir))
	if err := cmp.Or(err, a.readsApp(dir, settings, in.Parameters)); err != nil {
		return nil, err
	}
	output := &noteWriter{app: a}
	defer fmt.Fprintln(output) // ends an unfinished line
	cdk := assembly.App{Dir: fileutil.Absolute(dir), Settings: settings, Context: in.Context, Profile: a.Profile, Output: output}
	if use.Offline {
		cdk.Region = a.offlineRegion(ctx, settings)
		return a.runApp(ctx, dir, &cdk, resource.Scope{}, nil)
	}
	routes, err := a.newCrossroads(settings, use.only)
	if err != nil {
		return nil, err
	}
	return routes.travel(ctx, func(caller *destination) (*assembly.Assembly, error) { // The app is told its account.
		cdk.Profile = cmp.Or(a.Profile, caller.profile)
		cdk.Account = caller.scope.Account
		cdk.Region = caller.scope.Region
		cdk.Lookup = caller.cloud.ContextValue
		return a.runApp(ctx, dir, &cdk, caller.scope, use.early)
	})
}

// readAssembly reads a finished assembly. As for cdk --app, the settings of the app that it lies in apply.
func (a *App) readAssembly(ctx context.Context, dir string, in command.Inputs, use Use) (*assembly.Assembly, error) {
	if len(in.Context) > 0 {
		return nil, words.ContextOfAssembly.With()
	}
	all, err := assembly.Read(dir)
	if err != nil || use.Offline {
		return all, err
	}
	settings, err := a.settingsOf(dir)
	if err == nil && settings != nil {
		err = a.routeAssembly(ctx, settings, all, use.only)
	}
	if err != nil {
		return nil, err
	}
	return all, nil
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
			w.app.passOn(line)
		}
	}
	w.rest = lines[len(lines)-1]
	return len(b), nil
}

// resolveCDK points t at one stack of a CDK app, if the request means one.
func (a *App) resolveCDK(ctx context.Context, t *target, r request, file project.File) error {
	t.cdk = r.cdk
	if t.cdk == nil {
		dir, patterns, ok := file.FindCDK(slices.DeleteFunc([]string{r.target, r.Stack}, func(s string) bool { return s == "" }))
		if !ok {
			return nil
		}
		stacks, err := a.cdkStacks(ctx, dir, patterns, command.Inputs{}, Use{Alone: true, NamesOnly: true})
		if err != nil {
			return err
		}
		if len(stacks) > 1 {
			return words.SeveralStacks.With(ShortList(assembly.Paths(stacks[0].Assembly.Stacks)))
		}
		t.cdk = stacks[0]
	}
	t.file = fileutil.Relative(t.cdk.Template)
	t.name = t.cdk.Name
	if !project.ValidStackName(t.name) {
		return words.AssemblyName.With(t.name)
	}
	return nil
}

// joinAssembly checks the assembly that a template belongs to, if any. Saved plans and the store know only the template's path.
func (t *target) joinAssembly() (err error) {
	if t.cdk == nil {
		_, t.cdk, err = assembly.Owning(fileutil.Absolute(t.file))
		if t.cdk == nil {
			return err
		}
	}
	listed := map[string]string{}
	maps.Copy(listed, t.cdk.Parameters)
	maps.Copy(listed, t.params.Listed)
	t.params.Listed = listed
	t.region = cmp.Or(t.cdk.Region, t.region)
	return t.cdk.Assembly.Check(t.cdk)
}

// appRef says how to get a CDK stack's template again. It is nil for a plain template.
func (t *target) appRef(g *template.Graph) *plan.AppRef {
	if t.cdk == nil {
		return nil
	}
	all := t.cdk.Assembly
	return &plan.AppRef{Dir: cmp.Or(all.AppDir, all.Dir), Stack: t.cdk.Path, HasNeeds: len(t.cdk.Needs) > 0,
		Context: printableContext(all.Context, g.Conceals), Tags: t.appTags}
}

// appOf returns the CDK app that a plan's template came from, or nil. A plan of an earlier release says only whether Reclaim ran it.
func appOf(p *plan.Plan) *plan.AppRef {
	if p.Template.App != nil || !p.Basis.CDK.Rerun {
		return p.Template.App
	}
	if dir, ok := assembly.AppAbove(p.Template.Path); ok {
		return &plan.AppRef{Dir: dir, Stack: p.Basis.CDK.Stack, HasNeeds: true}
	}
	return nil
}

// rerunApp runs the app that wrote a change's template again, if there is one, and points t at its new output.
func (a *App) rerunApp(ctx context.Context, t *target, c *Change, early *earlyReading) error {
	ref := appOf(c.Plan)
	if ref == nil || !assembly.IsApp(ref.Dir) {
		return nil
	}
	in := command.Inputs{Context: ref.Context}
	if c.target != nil && c.target.cdk.Assembly.AppDir != "" { // it has the secrets
		in.Context = c.target.cdk.Assembly.Context
	}
	all, err := a.synthesize(ctx, fileutil.Relative(ref.Dir), in, Use{early: early, only: c.Plan.Stack})
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all.Stacks, func(s *assembly.Stack) bool { return s.Template == t.file }); i >= 0 {
		t.cdk = all.Stacks[i] // otherwise the plan reports that the stack has left the app
	}
	return nil
}

// blameUndeployed explains a missing export by the stacks that a CDK stack needs and that are not deployed from this store.
func (a *App) blameUndeployed(ctx context.Context, t *target, err error) error {
	problems, _ := errors.AsType[template.Problems](err)
	for i := range problems {
		if t.cdk == nil || problems[i].Kind != template.MissingOutsideValue {
			continue
		}
		undeployed := lists.Filter(t.cdk.Needs, func(s *assembly.Stack) bool {
			return !slices.ContainsFunc(a.named(ctx, s.Name), func(id record.StackID) bool {
				last, _ := a.lastDeploy(ctx, id) // the plan reports an unreadable store
				return last.ID != ""
			})
		})
		left := lists.Filter(undeployed, func(s *assembly.Stack) bool { return a.isLeftToCloudFormation(ctx, s.Name) })
		undeployed = lists.Filter(undeployed, func(s *assembly.Stack) bool { return !slices.Contains(left, s) })
		switch {
		case len(undeployed) > 0:
			problems[i].Hint = words.DeployFirst.With(ShortList(assembly.Paths(undeployed))).String()
		case len(left) > 0:
			problems[i].Hint = words.LeaveHasExporter.With(ShortList(assembly.Paths(left))).String()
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
	if was := last.Basis.CDK.Stack; was != "" && last.Template == fileutil.Absolute(t.file) && was != t.cdkBasis().Stack {
		return words.AssemblyMoved.With(t.file, was)
	}
	if err != nil || t.cdk == nil {
		return err
	}
	return t.cdk.CheckScope(w.stack.Scope)
}

func (t *target) cdkAnnotations() []words.Fact {
	if t.cdk == nil {
		return nil
	}
	return t.cdk.Annotations
}

func (t *target) cdkBasis() record.CDK {
	if t.cdk == nil {
		return record.CDK{}
	}
	return record.CDK{Stack: t.cdk.Name, Rerun: t.cdk.Assembly.Repeatable()}
}

// appStacks returns record.Basis.AppStacks.
func (t *target) appStacks() []string {
	if t.cdk == nil {
		return nil
	}
	return lists.Map(t.cdk.Assembly.Stacks, func(s *assembly.Stack) string { return s.Name })
}

// hasBootstrapAssets goes by the names that cdk bootstrap gives its bucket and repository: cdk-QUALIFIER-….
func (t *target) hasBootstrapAssets() bool {
	return t.cdk != nil && slices.ContainsFunc(t.cdk.Assets, func(a asset.Asset) bool { return strings.HasPrefix(a.Store, "cdk-") })
}

// warnOfCleanUp warns of cdk gc until a stack has been deployed with assets. That command takes an asset for unused if no template
// of a CloudFormation stack names it: https://docs.aws.amazon.com/cdk/v2/guide/ref-cli-cmd-gc.html
func (a *App) warnOfCleanUp(ctx context.Context, id record.StackID, planned record.CDK) words.Facts {
	if !planned.HasAssets {
		return nil
	}
	if last, _ := a.lastDeploy(ctx, id); last.Basis.CDK.HasAssets { // the plan reports an unreadable store
		return nil
	}
	return words.Facts{words.AssetsCollectable.With()}
}

// secretContextKey matches the context keys that may have a secret. Nothing in a CDK app declares them.
var secretContextKey = lazy.Regexp(`(?i)passw|secret|token|credential|key$`)

// shortestSecret keeps values such as "2" or "prod" from counting as secrets because one happens to contain them.
const shortestSecret = 8

// printableContext returns context of the form KEY=VALUE so that it is safe to print or store (S32).
// isSecret knows further secrets by their values.
func printableContext(context []string, isSecret func(text string) bool) (safe []string) {
	for _, pair := range context {
		key, text, _ := strings.Cut(pair, "=")
		if secretContextKey().MatchString(key) || (len(text) >= shortestSecret && isSecret(text)) {
			pair = command.Secret(key)
		}
		safe = append(safe, pair)
	}
	return safe
}
