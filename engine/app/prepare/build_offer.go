package prepare

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// This file offers the line "build: sam build" to a user whose plan has stopped for lack of a build.

// unbuiltError is a refusal that a line in reclaim.yaml would end.
type unbuiltError struct {
	words.Message
	line string
}

func (e unbuiltError) Unwrap() error { return e.Message }

// offeringBuild returns the refusal that say makes. hint names the line to add, and is zero if there is none.
func (sl *Selector) offeringBuild(c buildCheck, say func(hint words.Message) words.Message) error {
	line := c.buildLine()
	if line == "" || sl.Getenv("CI") != "" {
		return say(words.Message{}).AsRefusal()
	}
	return unbuiltError{say(words.BuildLineHint.With(line)).AsRefusal(), line}
}

// buildLine returns the line of reclaim.yaml that builds a target of sam build. It returns "" if that command might
// build something else, or would also run for another template.
func (c buildCheck) buildLine() string {
	line := "build: sam build"
	if samconfig.BuildsByEnv(c.samDir) {
		line += ` --config-env "$` + configEnvVariable + `"`
	}
	hasOtherTemplate := func(stack string) bool { return c.project.Stacks[stack].Template != c.file }
	switch {
	case c.samDir != c.projectDir(),
		!c.knowsSource(),
		!c.explainsBuiltCode(),
		slices.ContainsFunc(c.project.Names(), hasOtherTemplate),
		c.project.HasBuild(),
		c.project.CheckAppend(line) != nil:
		return ""
	}
	return line
}

// projectDir returns the folder in which reclaim.yaml is, or would be created.
func (c buildCheck) projectDir() string {
	return filepath.Dir(fileutil.Absolute(cmp.Or(c.project.Path, project.FileName)))
}

// BuildToOffer returns the line of reclaim.yaml that would end a planning error, or "".
func BuildToOffer(err error) string {
	unbuilt, _ := errors.AsType[unbuiltError](err)
	return unbuilt.line
}

// AddBuild saves the line of BuildToOffer in reclaim.yaml, so that the next plan builds.
func (sl *Selector) AddBuild(line string) error {
	sl.ReloadProject() // The file may have been edited while the question was shown.
	defer sl.ReloadProject()
	file, err := sl.Project()
	if err != nil || file.HasBuild() {
		return err
	}
	if err := file.Append(line); err != nil {
		return err
	}
	sl.Tell(words.BuildLineSaved.With(cmp.Or(fileutil.Relative(file.Path), project.FileName)))
	return nil
}
