package prepare

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file takes the profile, Region and parameters from the environment of samconfig.toml that applies to a target.

func (sl *Selector) useSAMConfig(t *Target, c *samconfig.Config) {
	t.sam = c
	if c.Profile != "" && (!t.isConfigKept || sl.mayUseKeptProfile(t)) {
		sl.SetToolProfile(t.Name, c.Profile)
	}
	if len(c.Unused) > 0 {
		t.notes = append(t.notes, words.ConfigIgnored.With(fileutil.Relative(c.Path), strings.Join(c.Unused, ", ")))
	}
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
