package app

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
)

// relocatedPlan returns a saved plan with the paths of this checkout, if its template is no longer where it was planned.
// The template is recognized by its content. The copy keeps the fingerprint, so it is for one run and must not be saved.
func (a *App) relocatedPlan(ctx context.Context, p *plan.Plan) (*plan.Plan, error) {
	if hasPlannedTemplate(p) {
		return p, nil
	}
	places := candidates(p)
	if i := slices.IndexFunc(places, hasPlannedTemplate); i >= 0 {
		return places[i], nil
	}
	for _, here := range places {
		if _, err := os.Stat(here.Template.Path); err == nil {
			return here, nil // and stale
		}
		// A checkout has the CDK app, but usually not its output. Only the user's own app is run, wherever the plan was made.
		if ref := here.Template.App; ref != nil && assembly.IsApp(ref.Dir) && fileutil.IsInside(project.Root(fileutil.Absolute(".")), ref.Dir) {
			_, err := a.synthesize(ctx, fileutil.Relative(ref.Dir), command.Inputs{Context: ref.Context}, Use{only: p.Stack})
			return here, err
		}
	}
	return p, nil
}

func hasPlannedTemplate(p *plan.Plan) bool {
	text, err := os.ReadFile(p.Template.Path)
	return err == nil && fileutil.Digest(text) == p.Template.SHA256
}

// candidates moves a plan into the current folder and into the project's root, from each folder above its template, outermost first.
func candidates(p *plan.Plan) (moved []*plan.Plan) {
	wd := fileutil.Absolute(".")
	innermost := filepath.Dir(p.Template.Path)
	if ref := p.Template.App; ref != nil && fileutil.IsInside(ref.Dir, innermost) && ref.Dir != innermost {
		innermost = ref.Dir
	}
	for theirs := innermost; theirs != filepath.Dir(theirs); theirs = filepath.Dir(theirs) {
		for _, ours := range slices.Compact([]string{project.Root(wd), wd}) {
			moved = append(moved, movedPlan(p, theirs, ours))
		}
	}
	slices.Reverse(moved)
	return moved
}

// movedPlan returns a copy of a plan in which the paths inside one folder are inside another.
func movedPlan(p *plan.Plan, from, to string) *plan.Plan {
	move := func(path string) string {
		if rel, err := filepath.Rel(from, path); err == nil && filepath.IsLocal(rel) {
			return filepath.Join(to, rel)
		}
		return path
	}
	moved := *p
	moved.Template.Path = move(p.Template.Path)
	moved.Template.Given = slices.Clone(p.Template.Given)
	for i, arg := range p.Template.Given {
		if file, ok := strings.CutPrefix(arg, params.FilePrefix); ok {
			moved.Template.Given[i] = params.FilePrefix + move(file)
		}
	}
	if p.Template.App != nil {
		ref := *p.Template.App
		ref.Dir = move(ref.Dir)
		moved.Template.App = &ref
	}
	return &moved
}

// asItRan returns a stored plan with the paths of the checkout in which a run used it as template. It is nil for nil.
func asItRan(p *plan.Plan, template string) *plan.Plan {
	if p == nil || p.Template.Path == template || filepath.Base(p.Template.Path) != filepath.Base(template) {
		return p
	}
	from := p.Template.Path
	to := template
	for from != to && filepath.Base(from) == filepath.Base(to) {
		from = filepath.Dir(from)
		to = filepath.Dir(to)
	}
	return movedPlan(p, from, to)
}

// withItsApp makes a plan of an app's finished output name the app, for a command that is run later, when that output is old.
func withItsApp(p *plan.Plan) *plan.Plan {
	ref := p.Template.App
	if ref == nil || assembly.IsApp(ref.Dir) || !assembly.IsApp(filepath.Dir(ref.Dir)) {
		return p
	}
	later := *p
	later.Template.App = &plan.AppRef{Dir: filepath.Dir(ref.Dir), Stack: ref.Stack, HasNeeds: ref.HasNeeds}
	return &later
}
