package app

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

	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// templateOfConfig returns the template for a request that has only --config-env, or "" if sam would not find one either.
func (a *App) templateOfConfig(env string) (string, error) {
	path := samconfig.In(absolute("."))
	if path == "" {
		return "", nil
	}
	c, err := samconfig.Read(path, env)
	if err != nil || c.DefaultTemplate() == "" {
		return "", err
	}
	file := relative(c.DefaultTemplate())
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) { // it would be taken for the name of a stack
		return "", words.ConfigNoTemplate.With(relative(path), file)
	}
	a.notify(words.UsingAsSAM.With(file))
	return file, nil
}

// joinSAMConfig lets a samconfig.toml fill in what a request leaves open. Without --config-env it does so only for a stack that is new
// and has no other name, since the file must never send a command that worked before to another stack.
func (a *App) joinSAMConfig(ctx context.Context, t *target, r request, file project.File) error {
	env := r.ConfigEnv
	named := r.Stack != "" || !t.recorded.IsZero() || file.Stacks[t.name].Name != ""
	listsTemplate := slices.ContainsFunc(file.Names(), func(name string) bool { return file.Stacks[name].Template == absolute(t.file) })
	path := samconfig.Beside(absolute(t.file))
	if env != "" {
		path = cmp.Or(path, samconfig.In(absolute(".")))
	}
	switch {
	case t.cdk != nil && env != "":
		return words.ConfigEnvOfSeveral.With()
	case path == "" && env != "":
		return words.ConfigMissing.With()
	case path == "" || t.cdk != nil:
		return nil
	case env == "" && (named || listsTemplate):
		t.notes = append(t.notes, words.ConfigStackNamed.With(relative(path)))
		return nil
	}
	c, err := samconfig.Read(path, cmp.Or(env, samconfig.DefaultEnv))
	if env == "" {
		if known := a.stacksOfTemplate(ctx, t); len(known) > 0 {
			t.stayWith(known, c, path)
			return nil
		}
		if _, lacksEnv := errors.AsType[samconfig.NoEnvError](err); lacksEnv {
			t.notes = append(t.notes, words.ConfigNoDefault.With(relative(path)))
			return nil
		}
	}
	if err != nil {
		return err
	}
	if !named && c.Stack != "" {
		if err := t.resolveFile(requestFor(t.file, c.Stack), file); err != nil {
			return fmt.Errorf("stack_name in %s: %w", relative(path), err)
		}
		t.namedByFile = env == "" // the file may be meant for another template of its folder
		t.typed = []string{t.file}
		t.typedStack = ""
		if listed := file.Stacks[t.name]; listed.Name != "" {
			t.resolveListed(listed)
		}
	}
	a.notify(words.UsingConfigEnv.With(c.Env, relative(path)))
	a.useSAMConfig(t, c)
	if given := a.givenBySAM(t, file.Entry(t.name)); len(given) > 0 {
		t.notes = append(t.notes, words.SettingsFollowed.With(relative(path), strings.Join(given, ", ")))
	}
	return nil
}

// givenBySAM names the settings that decide where a stack goes, since nothing overrides them.
func (a *App) givenBySAM(t *target, listed project.Stack) (given []string) {
	if t.sam.Stack == t.name {
		given = append(given, "stack_name "+t.name)
	}
	if t.sam.Profile != "" && a.Profile+listed.Profile == "" {
		given = append(given, "profile "+t.sam.Profile)
	}
	if t.sam.Region != "" && a.Region+listed.Region+t.region == "" {
		given = append(given, "region "+t.sam.Region)
	}
	return given
}

// samGuards returns the settings whose guards hold for a target, or nil. Those of [default] hold for the stack that it names even if
// the file is not used, or they would lapse with the second deploy.
func (t *target) samGuards() *samconfig.Config {
	if t.sam != nil || t.cdk != nil || t.file == "" {
		return t.sam
	}
	path := samconfig.Beside(absolute(t.file))
	if path == "" {
		return nil
	}
	c, err := samconfig.Read(path, samconfig.DefaultEnv)
	if err != nil || c.Stack != t.name { // A file that is not used may be broken.
		return nil
	}
	return c
}

// deploysOnlySaved reports whether samconfig.toml keeps a review apart from its deploy. A saved plan is the change set that sam would leave.
func (t *target) deploysOnlySaved() bool {
	if t == nil {
		return false
	}
	c := t.samGuards()
	return c != nil && c.OnlyPlans
}

// stacksOfTemplate returns the stacks with resources that were deployed from a target's file, or have the name that it would get.
func (a *App) stacksOfTemplate(ctx context.Context, t *target) []Status {
	stacks, _ := a.Stacks(ctx) // the plan reports an unreadable store
	return lists.Filter(stacks, func(s Status) bool {
		return len(s.Counts) > 0 && (s.Template == absolute(t.file) || s.ID.Name == t.name)
	})
}

// stayWith notes that a samconfig.toml is not used. If the file once named the template's only stack, t goes on meaning that stack.
// c is nil if the file cannot be read.
func (t *target) stayWith(known []Status, c *samconfig.Config, path string) {
	names := lists.Map(known, func(s Status) string { return s.ID.Name })
	t.notes = append(t.notes, words.ConfigStackKnown.With(relative(path), ShortList(names)))
	isNamed := func(s Status) bool { return c != nil && s.ID.Name == c.Stack }
	if i := slices.IndexFunc(known, isNamed); i >= 0 && (len(known) == 1 || !slices.Contains(names, t.name)) {
		t.recorded = known[i].ID
		t.name = t.recorded.Name
		t.region = t.recorded.Scope.Region
		t.typed = []string{t.file}
		t.typedStack = ""
	}
}

func (a *App) useSAMConfig(t *target, c *samconfig.Config) {
	t.sam = c
	if c.Profile != "" {
		a.samProfiles.Store(t.name, c.Profile)
	}
	if len(c.Unused) > 0 {
		t.notes = append(t.notes, words.ConfigIgnored.With(relative(c.Path), strings.Join(c.Unused, ", ")))
	}
}

// rejoinSAMConfig reads the file that an earlier plan used, which has its secrets and its region. The plan has the rest if the file is gone.
func (a *App) rejoinSAMConfig(t *target, ref plan.TemplateRef) error {
	path := cmp.Or(samconfig.Beside(t.file), samconfig.In(absolute(".")))
	if ref.ConfigEnv == "" || path == "" {
		return nil
	}
	c, err := samconfig.Read(path, ref.ConfigEnv)
	if err == nil {
		a.useSAMConfig(t, c)
	}
	return err
}

// listSAMParameters adds those that reclaim.yaml does not list. Like sam, it passes over names that the template does not declare.
func (t *target) listSAMParameters() {
	if t.sam == nil {
		return
	}
	listed := map[string]string{}
	for name, v := range t.sam.Parameters {
		declared := slices.ContainsFunc(t.template.Parameters(), func(p template.Parameter) bool { return p.Name == name })
		if declared && !slices.Contains(t.params.Reset, name) {
			listed[name] = v
		}
	}
	maps.Copy(listed, t.params.Listed)
	t.params.Listed = listed
}

// configEnv is "" unless a samconfig.toml is used.
func (t *target) configEnv() string {
	if t.sam == nil {
		return ""
	}
	return t.sam.Env
}

// fallbackRegion applies unless a flag or reclaim.yaml names one.
func (t *target) fallbackRegion() string {
	if t.sam == nil {
		return t.region
	}
	return cmp.Or(t.region, t.sam.Region)
}
