package app

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strconv"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Project returns the nearest reclaim.yaml. It reads the file each time, since the user may edit it while a UI is open.
func (a *App) Project() (project.File, error) {
	wd, err := a.Getwd()
	if err != nil {
		return project.File{}, err
	}
	return project.Find(wd)
}

// listed returns what reclaim.yaml says about a stack, with the profile of its samconfig.toml if it names none.
func (a *App) listed(stack string) (project.Stack, error) {
	file, err := a.Project()
	entry := file.Entry(stack)
	if profile, ok := a.samProfiles.Load(stack); ok && entry.Profile == "" {
		entry.Profile = profile.(string)
	}
	return entry, err
}

// setSAMProfile notes the profile in a stack's samconfig.toml.
func (a *App) setSAMProfile(stack, profile string) { a.samProfiles.Store(stack, profile) }

// Templates lists what can be planned in the current folder. It needs no store.
func (a *App) Templates(ctx context.Context) ([]project.Template, error) {
	file, err := a.Project()
	wd, wdErr := a.Getwd()
	if err := cmp.Or(err, wdErr); err != nil {
		return nil, err
	}
	return file.Templates(ctx, wd, a.Types.allLocal)
}

// A target is a resolved request: one template, one stack name, and parameters.
type target struct {
	file, name  string
	region      string         // used unless a flag or reclaim.yaml names one
	namedByFile bool           // the name comes from the file's name alone
	typed       []string       // the arguments that name it on a command line
	typedStack  string         // the value of --stack beside them
	recorded    record.StackID // set if the request named a stack in the store

	template    *template.Template // nil until it is loaded
	params      params.Set
	planned     value.Map              // the parameters that an earlier plan set, with secrets sealed
	lastOrigins map[string]plan.Origin // of the parameters that it inherits from that plan
	basis       *record.Basis          // set when a saved plan is applied

	parameterFiles []params.File
	plannedFor     record.StackID // set if it is the target of an earlier plan

	appTags    map[string]string // of cdk.json
	givenTags  map[string]string // of --tags; nil without that flag
	tagArgs    []string          // the same, as typed
	listedTags map[string]string // of reclaim.yaml
	keptTags   map[string]string // of the last deploy

	sam      *samconfig.Config // nil unless one is used
	usedEnvs []string          // of that file, by the stack's runs; set only if it is not used now
	notes    words.Facts       // for the plan

	cdk         *assembly.Stack    // nil for a plain template
	cdkSettings *assembly.Settings // nil without a cdk.json
	appDir      string             // the folder that an earlier plan named for its app
	earlier     plan.Earlier
	expansions  map[string][]byte
}

// resolveTarget finds a request's template and stack, and the settings that come with them.
func (a *App) resolveTarget(ctx context.Context, r request) (*target, error) {
	file, err := a.Project()
	if err != nil {
		return nil, err
	}
	namesTemplate := r.target != "" || len(file.Stacks) > 0
	if r.ConfigEnv != "" && !namesTemplate {
		r.target, err = a.templateOfConfig(ctx, r)
	}
	if err != nil {
		return nil, err
	}
	t, err := a.findTarget(ctx, r, file)
	if err == nil {
		err = a.joinSAMConfig(ctx, t, r, file)
	}
	if err == nil {
		err = t.giveFiles(r.Tags)
	}
	return t, err
}

// findTarget decides whether a request means a template file, a stack in reclaim.yaml or the store, or a stack of a CDK app.
func (a *App) findTarget(ctx context.Context, r request, file project.File) (*target, error) {
	values, files, err := params.Read(r.Parameters)
	if err != nil {
		return nil, err
	}
	t := &target{params: params.Set{Values: values, Given: r.Parameters, Reset: r.Reset, KeepLast: true}, earlier: r.earlier}
	t.parameterFiles = files
	if err := a.resolveCDK(ctx, t, r, file); err != nil || t.cdk != nil {
		return t, err
	}
	r, err = a.withTarget(ctx, r, file)
	if err != nil {
		return nil, err
	}
	listed, err := file.Pick(r.target, r.Stack)
	if err == nil && listed.Name == "" {
		if stack, ok := a.recordedTarget(ctx, r.target); ok {
			return t, a.resolveRecorded(ctx, t, r, stack)
		}
		err = t.resolveFile(r, file)
		listed = file.Stacks[t.name]
	}
	if err != nil || listed.Name == "" {
		return t, err
	}
	if !r.inApp {
		a.notify(words.UsingListed.With(listed.Name, file.Path))
	}
	t.resolveListed(listed)
	return t, nil
}

// withTarget completes a request that names no template, where only one can be meant.
func (a *App) withTarget(ctx context.Context, r request, file project.File) (_ request, err error) {
	switch {
	case r.target != "":
	case r.Stack == "":
		r.target, r.Stack, err = a.soleTarget(ctx, file.Names())
	case len(file.Stacks) == 0:
		sole, stack, soleErr := a.soleTarget(ctx, nil)
		if soleErr == nil && (stack == "" || stack == r.Stack) { // a typo must not make a second stack
			r.target = sole
		} else if _, ok := a.recordedTarget(ctx, r.Stack); ok {
			r.target = r.Stack
		}
	}
	return r, err
}

// resolveListed points t at a stack of reclaim.yaml.
func (t *target) resolveListed(listed project.Stack) {
	t.file = listed.Template
	t.name = listed.Name
	t.typed = []string{listed.Name}
	t.typedStack = ""
	t.namedByFile = false
	t.params.Listed = listed.Parameters
	t.params.KeepLast = len(listed.Parameters) == 0
}

// resolveFile points t at a template file.
func (t *target) resolveFile(r request, file project.File) error {
	t.file = r.target
	t.name = cmp.Or(r.Stack, fileutil.Stem(r.target))
	t.namedByFile = r.Stack == ""
	t.typed = []string{r.target}
	t.typedStack = r.Stack
	info, err := os.Stat(t.file)
	switch listed := file.Stacks[t.name].Template; {
	case err == nil && info.IsDir():
		return words.NameFileInFolder.With(t.file)
	case !project.ValidStackName(t.name):
		return words.BadStackName.With(strconv.Quote(t.name))
	case listed != "" && listed != fileutil.Absolute(t.file):
		return words.ListedOtherwise.With(file.Path, t.name, listed, t.file)
	}
	return nil
}

// soleTarget finds the stack for a request that names none: the only one in reclaim.yaml, the store or the current folder.
func (a *App) soleTarget(ctx context.Context, listed []string) (file, stack string, err error) {
	if len(listed) > 1 {
		return "", "", words.NameListed.With(project.FileName, ShortList(listed))
	}
	if len(listed) == 1 {
		return "", listed[0], nil
	}
	stacks, err := a.Stacks(ctx)
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		return "", "", err
	}
	stacks = slices.DeleteFunc(stacks, func(s Status) bool { return s.Template == "" })
	stacks = slices.CompactFunc(stacks, func(x, y Status) bool { return x.ID.Name == y.ID.Name && x.Template == y.Template })
	if len(stacks) == 1 && fileutil.IsInside(fileutil.Absolute("."), stacks[0].Template) { // never a colleague's checkout
		return a.recordedTemplate(stacks[0]), stacks[0].ID.Name, nil
	}
	if len(stacks) > 1 {
		return "", "", words.NameFileOrStack.With(ShortList(lists.Map(stacks, func(s Status) string { return s.ID.Name })))
	}
	if built := samconfig.BuiltByDefault(fileutil.Absolute(".")); built != "" && len(stacks) == 0 {
		a.notify(words.UsingAsSAM.With(fileutil.Relative(built)))
		return fileutil.Relative(built), "", nil
	}
	templates, err := a.Templates(ctx)
	paths := lists.Map(templates, func(t project.Template) string { return t.Path })
	switch {
	case err != nil:
		return "", "", err
	case len(paths) == 0:
		return "", "", words.NameFileNoneHere.With()
	case len(paths) == 1 && len(stacks) > 0:
		return "", "", words.NameFileLike.With(a.Line("plan", builtAlike(paths[0], stacks[0])))
	case len(paths) > 1:
		return "", "", words.NameFileAmong.With(ShortList(paths))
	}
	a.notify(words.UsingOnlyTemplate.With(paths[0]))
	return paths[0], "", nil
}

// recordedTarget returns the stack that an argument names, if it names no file and the stack's template is known.
func (a *App) recordedTarget(ctx context.Context, arg string) (stack Status, ok bool) {
	if _, err := os.Stat(arg); err == nil || !project.ValidStackName(arg) {
		return stack, false
	}
	id, err := a.FindStack(ctx, arg)
	if err == nil {
		stack, err = a.Status(ctx, id)
	}
	return stack, err == nil && stack.Replan != nil
}

// resolveRecorded points t at the template of a stack's last deploy.
// It never picks one in a colleague's checkout, or in an assembly that may be stale (S52).
func (a *App) resolveRecorded(ctx context.Context, t *target, r request, stack Status) error {
	last, err := a.lastDeploy(ctx, stack.ID)
	switch name := stack.ID.Name; {
	case err != nil:
		return err
	case r.Stack != "" && r.Stack != name:
		return words.CannotRenameStack.With(name)
	case !fileutil.IsInside(fileutil.Absolute("."), stack.Template) || last.Basis.CDK.Stack != "":
		return words.NameFileOfStack.With(name, command.Shell(stack.Replan.Operands()...))
	}
	t.file = a.recordedTemplate(stack)
	t.name = stack.ID.Name
	t.typed = []string{r.target}
	t.typedStack = ""
	t.recorded = stack.ID
	t.region = stack.ID.Scope.Region
	return nil
}

// recordedTemplate returns the template for a stack of the store, and tells the user which it is.
func (a *App) recordedTemplate(stack Status) string {
	if built := builtInstead(stack); built != "" {
		a.notify(words.UsingAsSAM.With(fileutil.Relative(built)))
		return fileutil.Relative(built)
	}
	a.notify(words.UsingRecorded.With(fileutil.Relative(stack.Template), stack.ID.Name))
	return fileutil.Relative(stack.Template)
}

// waits returns what reclaim.yaml says about waiting, or its mistakes.
func (a *App) waits() (project.Waits, error) {
	file, err := a.Project()
	if err != nil {
		return nil, err
	}
	isType := func(typ string) bool {
		_, ok := a.Types.Lookup(typ)
		return ok
	}
	return file.Waits, file.Waits.Check(isType, a.Types.Names)
}

// ignores returns what reclaim.yaml tells a stack to leave alone.
func (a *App) ignores(stack string) (project.Ignores, error) {
	file, err := a.Project()
	return file.Ignores(stack), err
}
