package prepare

import (
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
)

// A buildCheck relates a target's template to its source or its build, before the template is loaded. It reads each
// template only when that is needed.
type buildCheck struct {
	target  *Target
	project project.File
	output  *buildOutput // nil unless the stack's build command has run
	file    string       // the target's template, absolute
	planned func() *template.Draft

	// These are empty unless the template is the output of sam build.
	samDir     string // the folder in which sam build runs
	sourceFile string // the template that sam build reads by default, which need not be the one that it has read
	source     func() *template.Draft
}

func (sl *Selector) newBuildCheck(t *Target, output *buildOutput) buildCheck {
	c := buildCheck{target: t, output: output, file: fileutil.Absolute(serverless.StateIn(t.File))}
	c.project = optional.Value(sl.Project()) // Resolving the target has reported any error.
	if t.CDK == nil {
		c.samDir = samconfig.ProjectOfBuild(c.file)
		c.sourceFile = c.project.SourceOf(c.file, t.configEnv())
	}
	c.planned = draftOnce(c.file)
	c.source = draftOnce(c.sourceFile)
	return c
}

func draftOnce(file string) func() *template.Draft {
	return sync.OnceValue(func() *template.Draft { return template.ReadDraft(file) })
}

func (c buildCheck) isOfSAM() bool { return c.samDir != "" }

// contains reports whether some code is in the folder of the target's template.
func (c buildCheck) contains(code template.DraftCode) bool {
	return fileutil.IsInside(filepath.Dir(c.file), code.Path)
}

// knowsSource reports whether the target was built from sourceFile, and not by "sam build -t other.yaml". A source
// whose syntax is broken cannot tell, and is assumed to be the right one.
func (c buildCheck) knowsSource() bool {
	switch {
	case c.sourceFile == "" || c.planned() == nil:
		return false
	case c.source() == nil:
		return stampOf(c.sourceFile) != stamp{}
	}
	return sharesID(c.source(), c.planned()) || c.explainsBuiltCode()
}

// explainsBuiltCode reports whether the source template names all the folders that the last sam build has read.
func (c buildCheck) explainsBuiltCode() bool {
	unexplained := samconfig.BuiltCode(c.samDir, c.file)
	for _, code := range c.source().Code() {
		maps.DeleteFunc(unexplained, func(_, folder string) bool { return folder == code.Path })
	}
	return len(unexplained) == 0
}

// sharesID reports whether two templates have a logical ID in common. Either may be nil.
func sharesID(a, b *template.Draft) bool {
	sorted := b.IDs()
	return slices.ContainsFunc(a.IDs(), func(id string) bool {
		_, found := slices.BinarySearch(sorted, id)
		return found
	})
}

// deepestBuild is how far below reclaim.yaml a build's template is looked for, as in services/shop/.aws-sam/build.
const deepestBuild = 4

// writtenTemplates returns the other templates, named as sam build names them, that the build command has just written.
func (c buildCheck) writtenTemplates() (written []string) {
	if c.output == nil {
		return nil
	}
	top := filepath.Dir(c.project.Path)
	optional.Step(filepath.WalkDir(top, func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || dir == top {
			return nil
		}
		file := filepath.Join(dir, samconfig.BuiltName)
		if file != c.file && c.output.wrote(file) {
			written = append(written, file)
			return fs.SkipDir
		}
		isDeepest := strings.Count(strings.TrimPrefix(dir, top), "/") >= deepestBuild
		if isDeepest || (isHiddenOrInstalled(entry.Name()) && entry.Name() != samconfig.WorkFolder) {
			return fs.SkipDir
		}
		return nil
	}))
	return written
}
