package prepare

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// templateOfConfig returns the template for a request that has only --config-env, or "" if sam would not find one either.
func (sl *Selector) templateOfConfig(r Request, recorded []stackinfo.Status) (string, error) {
	path := samconfig.In(fileutil.Absolute("."))
	if path == "" {
		return "", nil
	}
	c, err := samconfig.Read(path, r.ConfigEnv)
	if err != nil || c.DefaultTemplate() == "" {
		return "", err
	}
	file := fileutil.Relative(c.DefaultTemplate())
	if kept := sl.keptTemplate(recorded, c, r.Stack); kept != "" && kept != c.DefaultTemplate() {
		sl.Tell(words.UsingKept.With(fileutil.Relative(kept)))
		return fileutil.Relative(kept), nil
	}
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) { // A missing file would be mistaken for a stack name.
		return "", words.ConfigNoTemplate.With(fileutil.Relative(path), file)
	}
	sl.Tell(words.UsingAsSAM.With(file))
	return file, nil
}

// joinSAMConfig applies samconfig.toml to the settings that the request does not specify. Without --config-env, it does
// so only for a new stack that is not named otherwise, because the file must never redirect a previously working
// command to another stack.
func (sl *Selector) joinSAMConfig(ctx context.Context, t *Target, r Request, file project.File) error {
	env := r.ConfigEnv
	named := r.Stack != "" || !t.recorded.IsZero() || file.Stacks[t.Name].Name != ""
	listsTemplate := slices.ContainsFunc(file.Names(), func(name string) bool { return file.Stacks[name].Template == fileutil.Absolute(t.File) })
	path := samconfig.Beside(fileutil.Absolute(t.File))
	if env != "" {
		path = cmp.Or(path, samconfig.In(fileutil.Absolute(".")))
	}
	switch {
	case t.CDK != nil && env != "":
		return words.ConfigEnvOfSeveral.With()
	case path == "" && env != "":
		return words.ConfigMissing.With()
	case path == "" || t.CDK != nil:
		return nil
	case env == "" && (named || listsTemplate):
		t.noteStoreError(sl.findOwnEnvs(ctx, t))
		t.notes = append(t.notes, words.ConfigStackNamed.With(fileutil.Relative(path), t.envToSuggest()))
		return nil
	}
	c, err := samconfig.Read(path, cmp.Or(env, samconfig.DefaultEnv))
	if env == "" {
		known, storeErr := sl.stacksOfTemplate(ctx, t)
		t.noteStoreError(storeErr)
		if len(known) > 0 {
			t.stayWith(known, c)
			t.noteStoreError(sl.findOwnEnvs(ctx, t))
			names := lists.Map(known, func(s stackinfo.Status) string { return s.ID.Name })
			t.notes = append(t.notes, words.ConfigStackKnown.With(fileutil.Relative(path), workspace.ShortList(names), t.envToSuggest()))
			return nil
		}
		if _, lacksEnv := errors.AsType[samconfig.NoEnvError](err); lacksEnv {
			t.notes = append(t.notes, words.ConfigNoDefault.With(fileutil.Relative(path)))
			return nil
		}
	}
	if err != nil {
		return err
	}
	isGuessed := named && r.Target == "" && r.Stack == ""
	if isGuessed && c.Stack != "" && len(t.configsBeside(c)) > 0 {
		return words.ConfigOtherStack.With(c.Env, c.Stack, t.Name, command.Shell(fileutil.Relative(t.File)))
	}
	if !named && c.Stack != "" {
		if err := t.resolveFile(requestFor(t.File, c.Stack), file); err != nil {
			return fmt.Errorf("stack_name in %s: %w", fileutil.Relative(path), err)
		}
		t.namedByFile = env == "" // samconfig.toml may be meant for another template in the same folder.
		t.typed = []string{t.File}
		t.typedStack = ""
		if listed := file.Stacks[t.Name]; listed.Name != "" {
			t.resolveListed(listed)
		}
	}
	sl.Tell(words.UsingConfigEnv.With(c.Env, fileutil.Relative(path)))
	sl.useSAMConfig(t, c)
	if given := sl.givenBySAM(t, file.Entry(t.Name)); len(given) > 0 {
		t.notes = append(t.notes, words.SettingsFollowed.With(fileutil.Relative(path), strings.Join(given, ", ")))
	}
	return nil
}

// givenBySAM lists the stack name, profile and Region from samconfig.toml that take effect because nothing overrides
// them.
func (sl *Selector) givenBySAM(t *Target, listed project.Stack) (given []string) {
	if t.sam.Stack == t.Name {
		given = append(given, "stack_name "+t.Name)
	}
	if t.sam.Profile != "" && sl.Profile+listed.Profile == "" {
		given = append(given, "profile "+t.sam.Profile)
	}
	if t.sam.Region != "" && sl.Region+listed.Region+t.region == "" {
		given = append(given, "region "+t.sam.Region)
	}
	return given
}

// findOwnEnvs sets t.usedEnvs to the samconfig.toml environments that the stack's past runs used. It is called for a
// target that does not use samconfig.toml now.
func (sl *Selector) findOwnEnvs(ctx context.Context, t *Target) error {
	if samconfig.Beside(fileutil.Absolute(t.File)) == "" {
		return nil
	}
	ids, err := sl.StacksNamed(ctx, t.Name)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if !t.recorded.IsZero() && id != t.recorded {
			continue
		}
		runs, err := sl.Runs(ctx, id)
		if err := record.SkipDamaged(err); err != nil { // This may be a stack of the same name in another account.
			return err
		}
		for i := range runs {
			if asked := runs[i].Request; asked != nil && asked.ConfigEnv != "" {
				t.usedEnvs = append(t.usedEnvs, asked.ConfigEnv)
			}
		}
	}
	return nil
}

// unusedConfigs returns all environments of the samconfig.toml next to the target's template.
func (t *Target) unusedConfigs() []*samconfig.Config {
	if t.CDK != nil || t.File == "" {
		return nil
	}
	path := samconfig.Beside(fileutil.Absolute(t.File))
	if path == "" {
		return nil
	}
	return samconfig.ReadAll(path)
}

// ownConfigs returns the samconfig.toml environments that belong to the target's stack: those with its stack_name, or
// else those that it was deployed with. If environments for several accounts have that stack_name, it prefers those
// that past deploys used.
func (t *Target) ownConfigs(all []*samconfig.Config) []*samconfig.Config {
	wasUsed := func(c *samconfig.Config) bool { return slices.Contains(t.usedEnvs, c.Env) }
	naming := lists.Filter(all, func(c *samconfig.Config) bool { return c.Stack == t.Name })
	switch {
	case len(naming) == 0:
		return lists.Filter(all, wasUsed)
	case slices.ContainsFunc(naming, wasUsed):
		return lists.Filter(naming, wasUsed)
	}
	return naming
}

// configsBeside returns the other samconfig.toml environments whose stack_name is the target's stack. It returns nil if
// used, the environment in use, has that stack_name itself.
func (t *Target) configsBeside(used *samconfig.Config) []*samconfig.Config {
	if used.Stack == t.Name {
		return nil
	}
	return lists.Filter(samconfig.ReadAll(used.Path), func(c *samconfig.Config) bool { return c.Stack == t.Name })
}

// envToSuggest returns the --config-env value to suggest, or the placeholder "ENV". It never guesses, because another
// stack's environment has different parameters.
func (t *Target) envToSuggest() string {
	envs := lists.Map(t.ownConfigs(t.unusedConfigs()), func(c *samconfig.Config) string { return command.Shell(c.Env) })
	return cmp.Or(strings.Join(envs, " or "), "ENV")
}

// samGuards returns the merged samconfig.toml safeguards that apply to the target, or nil. Even if the file is not in
// use, the safeguards of the stack's own environments apply, as do those of [default] if it names the stack. Otherwise
// they would stop applying after the first deploy.
func (t *Target) samGuards() *samconfig.Config {
	if t.sam != nil {
		return joinedGuards(append(t.configsBeside(t.sam), t.sam))
	}
	all := t.unusedConfigs()
	isDefault := func(c *samconfig.Config) bool { return c.Env == samconfig.DefaultEnv && c.Stack == t.Name }
	return joinedGuards(slices.Concat(t.ownConfigs(all), lists.Filter(all, isDefault)))
}

// joinedGuards merges the safeguards of several samconfig.toml environments. It returns nil if there are no
// environments.
func joinedGuards(holding []*samconfig.Config) *samconfig.Config {
	if len(holding) == 0 {
		return nil
	}
	guards := &samconfig.Config{Path: holding[0].Path}
	for _, c := range holding {
		guards.OnlyPlans = guards.OnlyPlans || c.OnlyPlans
		guards.Code.Encrypts = guards.Code.Encrypts || c.Code.Encrypts
		guards.Code.Signed = append(guards.Code.Signed, c.Code.Signed...)
	}
	return guards
}

// deploysOnlySaved reports whether samconfig.toml requires planning and deploying as separate commands. A saved plan
// then corresponds to sam's unexecuted change set.
func (t *Target) deploysOnlySaved() bool {
	c := t.samGuards()
	return c != nil && c.OnlyPlans
}

// checkMayDeployUnsaved rejects a direct deploy if samconfig.toml allows only saved plans. same is the invocation from
// which the suggested plan command is built.
func (sl *Selector) checkMayDeployUnsaved(t *Target, r Request, same command.Invocation) error {
	if !deploys(r.Invocation) || !t.deploysOnlySaved() {
		return nil
	}
	inv := same.As(command.Plan)
	inv.Only = r.Only
	inv.Moves = r.Moves
	return workspace.BlockedBy(words.ConfigOnlyPlans.With(fileutil.Relative(t.samGuards().Path), sl.Command(inv)))
}

// stacksOfTemplate returns the stacks that have resources, and either were deployed from the target's template or have
// the target's stack name.
func (sl *Selector) stacksOfTemplate(ctx context.Context, t *Target) ([]stackinfo.Status, error) {
	stacks, err := sl.recordedStacks(ctx)
	return lists.Filter(stacks, func(s stackinfo.Status) bool {
		return len(s.Counts) > 0 && (s.Template == fileutil.Absolute(t.File) || s.ID.Name == t.Name)
	}), err
}

// stayWith points t at the deployed stack that samconfig.toml names, although the file is otherwise unused. So a
// repeated command reaches the stack that its first run created. It does nothing if another deployed stack has the
// target's own name. c is nil if the file cannot be read.
func (t *Target) stayWith(known []stackinfo.Status, c *samconfig.Config) {
	names := lists.Map(known, func(s stackinfo.Status) string { return s.ID.Name })
	isNamed := func(s stackinfo.Status) bool { return c != nil && s.ID.Name == c.Stack }
	if i := slices.IndexFunc(known, isNamed); i >= 0 && (len(known) == 1 || !slices.Contains(names, t.Name)) {
		t.recorded = known[i].ID
		t.Name = t.recorded.Name
		t.region = t.recorded.Scope.Region
		t.typed = []string{t.File}
		t.typedStack = ""
	}
}

func (sl *Selector) useSAMConfig(t *Target, c *samconfig.Config) {
	t.sam = c
	if c.Profile != "" {
		sl.SetToolProfile(t.Name, c.Profile)
	}
	if len(c.Unused) > 0 {
		t.notes = append(t.notes, words.ConfigIgnored.With(fileutil.Relative(c.Path), strings.Join(c.Unused, ", ")))
	}
}

// rejoinSAMConfig reloads the samconfig.toml environment that an earlier plan used, for its secret parameters and
// Region. A missing file is not an error, because the plan has the other settings.
func (sl *Selector) rejoinSAMConfig(ctx context.Context, t *Target, ref plan.TemplateRef) error {
	if ref.ConfigEnv == "" {
		return sl.findOwnEnvs(ctx, t)
	}
	path := cmp.Or(samconfig.Beside(t.File), samconfig.In(fileutil.Absolute(".")))
	if path == "" {
		return nil
	}
	c, err := samconfig.Read(path, ref.ConfigEnv)
	if err == nil {
		sl.useSAMConfig(t, c)
	}
	return err
}

// listSAMParameters adds the parameters from samconfig.toml that reclaim.yaml does not set. As with sam, a parameter
// that the template does not declare is not an error.
func (t *Target) listSAMParameters() {
	if t.sam == nil {
		return
	}
	listed := map[string]string{}
	var undeclared []string
	declared := lists.Map(t.Template.Parameters(), func(p template.Parameter) string { return p.Name })
	for _, name := range lists.SortedKeys(t.sam.Parameters) {
		switch {
		case !slices.Contains(declared, name):
			undeclared = append(undeclared, name)
		case !slices.Contains(t.Params.Reset, name):
			listed[name] = t.sam.Parameters[name]
		}
	}
	maps.Copy(listed, t.Params.Listed)
	t.Params.Listed = listed
	t.noteUndeclared(undeclared, declared)
}

// noteUndeclared adds plan notes about samconfig.toml parameters that the template does not declare. It shows only
// names that resemble a declared parameter, and counts the others, because they may be fragments of an unquoted secret
// (S32).
func (t *Target) noteUndeclared(undeclared, declared []string) {
	hidden := 0
	for _, name := range undeclared {
		if hint := template.DidYouMean(name, declared); hint != "" {
			t.notes = append(t.notes, words.ConfigUndeclared.With(fileutil.Relative(t.sam.Path), name, hint))
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		t.notes = append(t.notes, words.ConfigUnusedValues.With(fileutil.Relative(t.sam.Path), hidden))
	}
}

// warnOfIdleSigning warns about signing_profiles names that match no resource, because a typo there would silently
// deploy unsigned code.
func (sl *Selector) warnOfIdleSigning(t *Target, g *template.Graph) {
	c := t.samGuards()
	if c == nil {
		return
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(c.Code.Signed))) {
		fits := slices.ContainsFunc(g.Resources, func(r *template.Resource) bool { return r.SignedAs(name) })
		isDeclared := t.Template.Line(name) > 0 // A condition may leave it out of this stack.
		if !fits && !isDeclared {
			sl.Tell(words.ConfigSignsNothing.With(fileutil.Relative(c.Path), name))
		}
	}
}

// configEnv returns the name of the samconfig.toml environment in use, or "".
func (t *Target) configEnv() string {
	if t.sam == nil {
		return ""
	}
	return t.sam.Env
}

// FallbackRegion returns the Region to use if neither a flag nor reclaim.yaml specifies one.
func (t *Target) FallbackRegion() string {
	if t.sam == nil {
		return t.region
	}
	return cmp.Or(t.region, t.sam.Region)
}

// DefaultToRegion makes a target that has no Region of its own use this Region, instead of the shell's.
func (t *Target) DefaultToRegion(region string) { t.region = cmp.Or(t.FallbackRegion(), region) }
