package prepare

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides whether the SAM CLI's samconfig.toml applies to a command, and takes the stack's name from it.
// For example, its [default] environment has stack_name = "notes-dev":
//
//	plan, and no stack is deployed yet           uses the file, as sam does
//	plan --stack other                           ignores the file, and says so
//	plan template.yaml, once notes-dev exists    still means notes-dev (stayWith), which keeps its environment
//	plan --config-env default                    always uses the file
//
// Start at joinSAMConfig. target_samconfig_settings.go takes the Region, profile and parameters from the file. Its
// safeguards apply even if the rest is ignored; see target_samconfig_guards.go.

// joinSAMConfig applies samconfig.toml to the settings that the request does not specify.
func (sl *Selector) joinSAMConfig(ctx context.Context, t *Target, r Request, file project.File) error {
	switch {
	case r.ConfigEnv != "":
		return sl.joinRequestedEnv(ctx, t, r, file)
	case t.CDK != nil:
		return nil
	}
	return sl.joinDefaultEnv(ctx, t, r, file)
}

// joinRequestedEnv applies the environment that --config-env names.
func (sl *Selector) joinRequestedEnv(ctx context.Context, t *Target, r Request, file project.File) error {
	if t.CDK != nil {
		return words.ConfigEnvOfSeveral.With()
	}
	path := configFor(t.File)
	if path == "" {
		return words.ConfigMissing.With()
	}
	c, err := samconfig.Read(path, r.ConfigEnv)
	if err != nil {
		return err
	}
	// The user has named no stack, and the only one in reclaim.yaml or the store belongs to another environment.
	isGuessed := t.hasStackName(r, file) && r.Target == "" && r.Stack == ""
	if isGuessed && c.Stack != "" && len(t.configsBeside(c)) > 0 {
		return words.ConfigOtherStack.With(c.Env, c.Stack, t.Name, command.Shell(fileutil.Relative(t.File)))
	}
	return sl.joinEnv(ctx, t, r, file, c)
}

// joinDefaultEnv applies the environment [default] only if the stack is new and not named otherwise, because the file
// must never redirect a previously working command to another stack.
func (sl *Selector) joinDefaultEnv(ctx context.Context, t *Target, r Request, file project.File) error {
	path := samconfig.Beside(fileutil.Absolute(t.File))
	if path == "" {
		_, err := sl.keepConfigEnv(ctx, t, r)
		return err
	}
	if t.hasStackName(r, file) || t.isTemplateListedIn(file) {
		return sl.skipForNamedStack(ctx, t, r, path)
	}
	c, readErr := samconfig.Read(path, samconfig.DefaultEnv)
	deployed, storeErr := sl.stacksOfTemplate(ctx, t)
	t.noteStoreError(storeErr)
	if len(deployed) > 0 {
		t.stayWith(deployed, c)
		return sl.skipForDeployedStacks(ctx, t, r, path, deployed)
	}
	if _, lacksEnv := errors.AsType[samconfig.NoEnvError](readErr); lacksEnv {
		t.notes = append(t.notes, words.ConfigNoDefault.With(fileutil.Relative(path)))
		return nil
	}
	if readErr != nil {
		return readErr
	}
	return sl.joinEnv(ctx, t, r, file, c)
}

// hasStackName reports whether the command, the store or reclaim.yaml has named the target's stack.
func (t *Target) hasStackName(r Request, file project.File) bool {
	return r.Stack != "" || !t.recorded.IsZero() || file.Stacks[t.Name].Name != ""
}

func (t *Target) isTemplateListedIn(file project.File) bool {
	return slices.ContainsFunc(file.Names(), func(name string) bool { return file.Stacks[name].Template == fileutil.Absolute(t.File) })
}

// skipForNamedStack applies the environment of the stack's last deploy, or else notes that the file at path is unused.
func (sl *Selector) skipForNamedStack(ctx context.Context, t *Target, r Request, path string) error {
	isKept, err := sl.keepConfigEnv(ctx, t, r)
	if !isKept {
		t.notes = append(t.notes, words.ConfigStackNamed.With(fileutil.Relative(path), t.envToSuggest()))
	}
	return err
}

// skipForDeployedStacks is like skipForNamedStack, for a template that already has stacks.
func (sl *Selector) skipForDeployedStacks(ctx context.Context, t *Target, r Request, path string, deployed []stackinfo.Status) error {
	isKept, err := sl.keepConfigEnv(ctx, t, r)
	if !isKept {
		names := lists.Map(deployed, func(s stackinfo.Status) string { return s.ID.Name })
		t.notes = append(t.notes, words.ConfigStackKnown.With(fileutil.Relative(path), workspace.ShortList(names), t.envToSuggest()))
	}
	return err
}

// joinEnv applies an environment. Its stack_name names the stack, unless something else has.
func (sl *Selector) joinEnv(ctx context.Context, t *Target, r Request, file project.File, c *samconfig.Config) error {
	path := fileutil.Relative(c.Path)
	if c.Stack != "" && !t.hasStackName(r, file) {
		if err := t.takeStackName(c.Stack, r, file); err != nil {
			return fmt.Errorf("stack_name in %s: %w", path, err)
		}
	}
	sl.Tell(words.UsingConfigEnv.With(c.Env, path))
	sl.useSAMConfig(t, c)
	t.noteStoreError(sl.guessStack(ctx, t, r, c.Region))
	t.noteStoreError(sl.findOverrides(ctx, t))
	if given := sl.givenBySAM(t, file.Entry(t.Name)); len(given) > 0 {
		t.notes = append(t.notes, words.SettingsFollowed.With(path, strings.Join(given, ", ")))
	}
	return nil
}

func (t *Target) takeStackName(name string, r Request, file project.File) error {
	if err := t.resolveFile(requestFor(t.File, name), file); err != nil {
		return err
	}
	t.namedByFile = r.ConfigEnv == "" // samconfig.toml may be meant for another template in the same folder.
	t.typed = []string{t.File}
	t.typedStack = ""
	if listed := file.Stacks[t.Name]; listed.Name != "" {
		t.resolveListed(listed)
	}
	return nil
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
func (t *Target) stayWith(deployed []stackinfo.Status, c *samconfig.Config) {
	if c == nil {
		return
	}
	names := lists.Map(deployed, func(s stackinfo.Status) string { return s.ID.Name })
	i := slices.Index(names, c.Stack)
	isAmbiguous := len(names) > 1 && slices.Contains(names, t.Name)
	if i < 0 || isAmbiguous {
		return
	}
	t.recorded = deployed[i].ID
	t.Name = t.recorded.Name
	t.region = t.recorded.Scope.Region
	t.typed = []string{t.File}
	t.typedStack = ""
}

// envToSuggest returns the --config-env value to suggest, or the placeholder "ENV". It never guesses, because another
// stack's environment has different parameters.
func (t *Target) envToSuggest() string {
	envs := lists.Map(t.ownConfigs(t.unusedConfigs()), func(c *samconfig.Config) string { return command.Shell(c.Env) })
	return cmp.Or(strings.Join(envs, " or "), "ENV")
}

// templateOfConfig returns the template for a request that has only --config-env, or "" if sam would not find one either.
func (sl *Selector) templateOfConfig(r Request, recorded []stackinfo.Status) (string, error) {
	path := samconfig.In(fileutil.WorkingDir())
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
