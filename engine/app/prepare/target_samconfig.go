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
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides whether the SAM CLI's samconfig.toml applies to a command, and takes the stack's name, Region,
// profile and parameters from it. For example, its [default] environment has stack_name = "notes-dev":
//
//	plan, and no stack is deployed yet           uses the file, as sam does
//	plan --stack other                           ignores the file, and says so
//	plan template.yaml, once notes-dev exists    still means notes-dev (stayWith), which keeps its environment
//	plan --config-env default                    always uses the file
//
// Start at joinSAMConfig. The file's safeguards apply even if the rest is ignored; see target_samconfig_guards.go.

// joinSAMConfig applies samconfig.toml to the settings that the request does not specify. Without --config-env, the
// file chooses the stack only if that is new and not named otherwise, because the file must never redirect a previously
// working command to another stack.
func (sl *Selector) joinSAMConfig(ctx context.Context, t *Target, r Request, file project.File) error {
	env := r.ConfigEnv
	named := r.Stack != "" || !t.recorded.IsZero() || file.Stacks[t.Name].Name != ""
	listsTemplate := slices.ContainsFunc(file.Names(), func(name string) bool { return file.Stacks[name].Template == fileutil.Absolute(t.File) })
	path := samconfig.Beside(fileutil.Absolute(t.File))
	if env != "" {
		path = configFor(t.File)
	}
	switch {
	case t.CDK != nil && env != "":
		return words.ConfigEnvOfSeveral.With()
	case path == "" && env != "":
		return words.ConfigMissing.With()
	case t.CDK != nil:
		return nil
	case path == "":
		_, err := sl.keepConfigEnv(ctx, t, r)
		return err
	case env == "" && (named || listsTemplate):
		isKept, err := sl.keepConfigEnv(ctx, t, r)
		if !isKept {
			t.notes = append(t.notes, words.ConfigStackNamed.With(fileutil.Relative(path), t.envToSuggest()))
		}
		return err
	}
	c, err := samconfig.Read(path, cmp.Or(env, samconfig.DefaultEnv))
	if env == "" {
		known, storeErr := sl.stacksOfTemplate(ctx, t)
		t.noteStoreError(storeErr)
		if len(known) > 0 {
			t.stayWith(known, c)
			isKept, err := sl.keepConfigEnv(ctx, t, r)
			if !isKept {
				names := lists.Map(known, func(s stackinfo.Status) string { return s.ID.Name })
				t.notes = append(t.notes, words.ConfigStackKnown.With(fileutil.Relative(path), workspace.ShortList(names), t.envToSuggest()))
			}
			return err
		}
		if _, lacksEnv := errors.AsType[samconfig.NoEnvError](err); lacksEnv {
			t.notes = append(t.notes, words.ConfigNoDefault.With(fileutil.Relative(path)))
			return nil
		}
	}
	if err != nil {
		return err
	}
	// The user has named no stack, and the only one in reclaim.yaml or the store belongs to another environment.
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
	t.noteStoreError(sl.guessStack(ctx, t, r, c.Region))
	t.noteStoreError(sl.findOverrides(ctx, t))
	if given := sl.givenBySAM(t, file.Entry(t.Name)); len(given) > 0 {
		t.notes = append(t.notes, words.SettingsFollowed.With(fileutil.Relative(path), strings.Join(given, ", ")))
	}
	return nil
}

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

// envToSuggest returns the --config-env value to suggest, or the placeholder "ENV". It never guesses, because another
// stack's environment has different parameters.
func (t *Target) envToSuggest() string {
	envs := lists.Map(t.ownConfigs(t.unusedConfigs()), func(c *samconfig.Config) string { return command.Shell(c.Env) })
	return cmp.Or(strings.Join(envs, " or "), "ENV")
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
	if c.Profile != "" && (!t.isConfigKept || sl.mayUseKeptProfile(t)) {
		sl.SetToolProfile(t.Name, c.Profile)
	}
	if len(c.Unused) > 0 {
		t.notes = append(t.notes, words.ConfigIgnored.With(fileutil.Relative(c.Path), strings.Join(c.Unused, ", ")))
	}
}

// rejoinSAMConfig reloads the samconfig.toml environment that an earlier plan used, for its secret parameters and
// Region. A missing file is not an error, because the plan has the other settings.
func (sl *Selector) rejoinSAMConfig(ctx context.Context, t *Target, ref plan.TemplateRef) error {
	t.isConfigKept = ref.ConfigKept
	if ref.ConfigEnv == "" || ref.ConfigKept {
		if err := sl.findOwnEnvs(ctx, t); err != nil || ref.ConfigEnv == "" {
			return err
		}
	}
	path := configFor(t.File)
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
		case slices.Contains(t.overridden, name):
			t.Params.AlsoKeep = append(slices.Clip(t.Params.AlsoKeep), name)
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

// configEnv returns the name of the samconfig.toml environment in use, or "".
func (t *Target) configEnv() string {
	if t.sam == nil {
		return ""
	}
	return t.sam.Env
}

// typedConfigEnv returns the value of --config-env for a command that repeats the request, or "".
func (t *Target) typedConfigEnv() string {
	if t.isConfigKept {
		return ""
	}
	return t.configEnv()
}

// FallbackRegion returns the Region to use if neither a flag nor reclaim.yaml specifies one.
func (t *Target) FallbackRegion() string {
	if t.sam == nil || t.isConfigKept {
		return t.region
	}
	return cmp.Or(t.region, t.sam.Region)
}

// DefaultToRegion makes a target that has no Region of its own use this Region, instead of the shell's.
func (t *Target) DefaultToRegion(region string) { t.region = cmp.Or(t.FallbackRegion(), region) }
