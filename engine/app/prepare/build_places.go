package prepare

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// The user has a typo in line 12 of template.yaml. The planned file is .aws-sam/build/template.yaml, where it is in line
// 31, and where the next build would erase a fix. So this file moves each problem and each label to the user's own line.

// placeInSource returns where the user has written what a built template has at a place. ok is false if the target is
// no output of sam build, or if its source is not known.
func (c buildCheck) placeInSource(at template.Place) (_ template.Place, ok bool) {
	if !c.isOfSAM() || !c.knowsSource() || c.source() == nil {
		return at, false
	}
	return c.source().PlaceOf(c.planned(), at)
}

// moveProblems changes the places of the problems in err, which may be nil.
func (c buildCheck) moveProblems(err error) {
	problems, _ := errors.AsType[template.Problems](err)
	for i, p := range problems {
		at, ok := c.placeInSource(template.Place{File: fileutil.Absolute(p.File), Line: p.Line, Col: p.Col})
		if ok {
			problems[i].File = fileutil.Relative(at.File)
			problems[i].Line = at.Line
			problems[i].Col = at.Col
		}
	}
}

// labelInSource implements planner.Options.Unbuilt.
func (c buildCheck) labelInSource(file string, line int) (_ plan.Source, ok bool) {
	at, ok := c.placeInSource(template.Place{File: file, Line: line})
	if !ok {
		return plan.Source{}, false
	}
	relative := optional.Value(filepath.Rel(filepath.Dir(c.sourceFile), at.File))
	return plan.Source{File: relative, Line: at.Line, BeforeBuild: true}, true
}

// samOutput passes on what a build prints, and keeps the errors of the SAM CLI. It hides the Python stack and the request
// for a bug report with which sam build follows the error about a typo.
type samOutput struct {
	workspace.AppWatcher
	errorLines []string
	isHiding   bool
}

func (o *samOutput) Printed(line string) {
	plain := strings.TrimSpace(line)
	o.isHiding = o.isHiding || (plain == "Traceback:" && len(o.errorLines) > 0)
	if o.isHiding {
		return
	}
	if strings.HasPrefix(plain, "Error: ") {
		o.errorLines = append(o.errorLines, plain)
	}
	o.AppWatcher.Printed(line)
}

// problemsOfBuild returns the problems in the source template that have made sam build fail, or nil.
func problemsOfBuild(file project.File, b stackBuild, errorLines []string) template.Problems {
	built := b.template
	if built == "" {
		built = samconfig.BuildPath(filepath.Dir(file.Path))
	}
	source := file.SourceOf(built, b.env)
	problems := slices.Concat(lists.Map(errorLines, func(line string) template.Problems { return template.ProblemsOfBuild(source, line) })...)
	for i := range problems {
		problems[i].File = fileutil.Relative(problems[i].File)
	}
	return problems
}
