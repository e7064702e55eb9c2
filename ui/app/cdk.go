package app

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/assembly"
	"reclaim/engine/record"
	"reclaim/engine/words"
)

// CDKRequest selects stacks of a CDK app.
type CDKRequest struct {
	Dir         string   // has a cdk.json, or is an assembly
	Stacks      []string // patterns; none selects all
	Exclusively bool     // leave out the stacks that these depend on
	Context     []string // KEY=VALUE
	Offline     bool     // run the app without an account
}

// CDKStack is one selected stack.
type CDKStack struct {
	*assembly.Stack
	assembly  *assembly.Assembly
	rerun     bool // running the app with no flags gives this stack again
	postponed bool // it has let an importer go first
}

// FindCDK splits command line arguments into a CDK folder and stack patterns. ok is false if they mean a plain template.
func (a *App) FindCDK(args []string) (dir string, stacks []string, ok bool) {
	configured, _ := a.ConfiguredStacks() // whoever reads the file next reports its problems
	if len(args) == 0 {
		return ".", nil, len(configured) == 0 && assembly.IsApp(".")
	}
	first := args[0]
	switch {
	case configured[first] != "":
		return "", nil, false
	case filepath.Base(first) == "cdk.json":
		return filepath.Dir(first), args[1:], true
	case assembly.IsApp(first) || isFile(filepath.Join(first, "manifest.json")):
		return first, args[1:], true
	}
	info, err := os.Stat(first)
	return ".", args, (err != nil || info.IsDir()) && filepath.Ext(first) == "" && assembly.IsApp(".")
}

// CDKStacks runs an app or reads an assembly, and returns the selected stacks in the order of their deploys.
func (a *App) CDKStacks(ctx context.Context, r CDKRequest) ([]CDKStack, error) {
	all, err := a.synthesize(ctx, r)
	if err != nil {
		return nil, err
	}
	for _, note := range all.Notes {
		a.notifyFact(note)
	}
	selected, err := all.Select(r.Stacks)
	if !r.Exclusively {
		selected = all.WithDependencies(selected)
	}
	var out []CDKStack
	for _, s := range selected {
		for _, note := range s.Notes {
			a.notifyFact(note)
		}
		rerun := len(r.Context) == 0 && assembly.IsApp(r.Dir) && isInside(absolute(r.Dir), all.Dir)
		out = append(out, CDKStack{Stack: s, assembly: all, rerun: rerun})
	}
	return out, err
}

func (a *App) synthesize(ctx context.Context, r CDKRequest) (*assembly.Assembly, error) {
	if !assembly.IsApp(r.Dir) {
		if len(r.Context) > 0 {
			return nil, errors.New("--context cannot change a finished assembly. Name the folder that has cdk.json")
		}
		return assembly.Read(absolute(r.Dir))
	}
	output := &noteWriter{app: a}
	defer output.flush()
	cdk := assembly.App{Dir: absolute(r.Dir), Home: a.Getenv("HOME"), Context: r.Context, Profile: a.Profile, Output: output,
		Region: cmp.Or(a.Region, a.Getenv("AWS_REGION"))}
	if !r.Offline {
		cloud, err := a.openCloud(ctx, nil, "", a.Types.anyCloudType())
		if err != nil {
			return nil, err
		}
		scope, err := verify(ctx, cloud)
		if err != nil {
			return nil, err
		}
		cdk.Account, cdk.Region = scope.Account, scope.Region
		if resolver, ok := cloud.(assembly.Resolver); ok {
			cdk.Lookup = resolver.ContextValue
		}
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
	for _, w.rest = range lines[:len(lines)-1] {
		w.flush()
	}
	w.rest = lines[len(lines)-1]
	return len(b), nil
}

func (w *noteWriter) flush() {
	if strings.TrimSpace(w.rest) != "" {
		w.app.notify("%s", w.rest)
	}
}

// CheckCDK returns every reason why the assembly of these stacks must not be deployed.
func CheckCDK(stacks []CDKStack) error {
	var selected []*assembly.Stack
	for _, s := range stacks {
		selected = append(selected, s.Stack)
	}
	return stacks[0].assembly.Check(selected...)
}

// Recorded returns the stack's ID in the store. ok is false if it has none in the caller's account.
func (a *App) Recorded(ctx context.Context, s CDKStack) (id record.StackID, ok bool, err error) {
	w := &workspace{stack: record.StackID{Name: s.Name}}
	if err := a.locateCDK(ctx, w, s); err != nil {
		return id, false, err
	}
	ids, err := a.StackIDs(ctx)
	return w.stack, slices.Contains(ids, w.stack), err
}

func (a *App) locateCDK(ctx context.Context, w *workspace, s CDKStack) error {
	config, err := a.stackConfig(s.Name)
	if err == nil {
		w.cloud, err = a.openCloud(ctx, config, s.Region, a.Types.anyCloudType())
	}
	if err == nil {
		w.stack.Scope, err = verify(ctx, w.cloud)
	}
	return cmp.Or(err, s.CheckScope(w.stack.Scope))
}

// resolveCDK points t at one stack of a CDK app, if the request means one.
func (a *App) resolveCDK(ctx context.Context, t *target, r PlanRequest) error {
	if t.cdk = r.CDK; t.cdk == nil {
		dir, patterns, ok := a.FindCDK(slices.DeleteFunc([]string{r.Target, r.Stack}, func(s string) bool { return s == "" }))
		if !ok {
			return nil
		}
		stacks, err := a.CDKStacks(ctx, CDKRequest{Dir: dir, Stacks: patterns, Exclusively: true})
		if err != nil {
			return err
		}
		if len(stacks) > 1 {
			return words.SeveralStacks.With(ShortList(assembly.Paths(stacks[0].assembly.Stacks)))
		}
		t.cdk = &stacks[0]
	}
	t.file, t.name, t.args = relative(t.cdk.Template), t.cdk.Name, []string{relative(t.cdk.assembly.Dir), t.cdk.Path}
	if len(t.cdk.Needs) > 0 && len(r.Parameters)+len(r.Reset)+len(r.TakeOver) > 0 { // these are for this stack alone
		t.args = append(t.args, "--exclusively")
	}
	if !validStackName(t.name) {
		return words.AssemblyName.With(t.name)
	}
	return nil
}

// relative shortens a path below the current folder.
func relative(path string) string {
	if rel, err := filepath.Rel(absolute("."), path); err == nil && filepath.IsLocal(rel) {
		return rel
	}
	return path
}

// joinAssembly checks the assembly that a template belongs to, if any. Saved plans and the store know only the template's path.
func (a *App) joinAssembly(t *target) error {
	if t.cdk == nil {
		all, s, err := assembly.Owning(absolute(t.file))
		if s == nil {
			return err
		}
		t.cdk = &CDKStack{Stack: s, assembly: all, rerun: t.rerun}
	}
	t.region = cmp.Or(t.cdk.Region, t.region)
	listed := map[string]string{}
	maps.Copy(listed, t.cdk.Parameters)
	maps.Copy(listed, t.listed)
	t.listed = listed
	return t.cdk.assembly.Check(t.cdk.Stack)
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

// checkCDKStack refuses the wrong account, and a template file that another run of the app has given to another stack.
func (a *App) checkCDKStack(ctx context.Context, w *workspace, t *target) error {
	if w.stack.Scope.IsLocal() {
		return nil
	}
	last, err := a.lastDeploy(ctx, w.stack)
	if was := last.Basis.CDK.Stack; was != "" && last.Template == absolute(t.file) && was != t.cdk.basis().Stack {
		return words.AssemblyMoved.With(t.file, was)
	}
	if err != nil || t.cdk == nil {
		return err
	}
	return t.cdk.CheckScope(w.stack.Scope)
}

func (s *CDKStack) basis() record.CDK {
	if s == nil {
		return record.CDK{}
	}
	return record.CDK{Stack: s.Name, Rerun: s.rerun, Protected: s.Protected}
}

// lastDeploy returns an empty run for a stack that has none.
func (a *App) lastDeploy(ctx context.Context, id record.StackID) (record.Execution, error) {
	return read(ctx, a, func(v record.View) (record.Execution, error) {
		runs, err := v.Executions(id)
		return *cmp.Or(record.LastDeploy(runs), &record.Execution{}), err
	})
}

// CheckUnprotected refuses a stack whose last deploy had termination protection.
func (a *App) CheckUnprotected(ctx context.Context, id record.StackID) error {
	last, err := a.lastDeploy(ctx, id)
	if last.Basis.CDK.Protected && !a.IgnoreProtection {
		return words.StackProtected.With(id.Name)
	}
	return err
}

// cdkTemplates lists the stacks of the current folder's app as of its last run, or else the app itself.
func cdkTemplates(wd string) []TemplateFile {
	source := "cdk.out"
	all, err := assembly.Read(filepath.Join(wd, source))
	if assembly.IsApp(wd) {
		if source = "cdk.json"; err != nil {
			return []TemplateFile{{Path: source}}
		}
	}
	if err != nil {
		return nil
	}
	return stacksOf(all, source)
}

// AssemblyStacks lists the stacks of a synthesized CDK app. It returns nil for any other path.
func AssemblyStacks(dir string) []TemplateFile {
	all, err := assembly.Read(dir)
	if err != nil {
		return nil
	}
	return stacksOf(all, dir)
}

func stacksOf(all *assembly.Assembly, source string) (found []TemplateFile) {
	for _, s := range all.Stacks {
		name := s.Name // as the store lists it
		if namesakes, _ := all.Select([]string{name}); len(namesakes) > 1 {
			name = s.Path
		}
		found = append(found, TemplateFile{Path: source, Stack: name, Resources: len(resourceTypes(s.Template))})
	}
	return found
}
