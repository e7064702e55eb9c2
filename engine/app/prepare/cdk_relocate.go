package prepare

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
)

// A saved plan has the absolute path of its template, but a pipeline may deploy it from another checkout. For example,
// one job plans a CDK app in the folder first. The next job has that app in the folder second, without a cdk.out. This
// file finds the template's place in the current checkout, and runs the app to produce the template again.

// relocatedPlan returns a copy of a saved plan with the paths of this checkout, if the planned template is not at the
// plan's path. It prefers a template with the planned content, and may run the CDK app to produce the template. The
// copy keeps the fingerprint, so it is for one run and must not be saved.
func (sl *Selector) relocatedPlan(ctx context.Context, p *plan.Plan) (*plan.Plan, error) {
	if hasPlannedTemplate(p) {
		return p, nil
	}
	places := candidates(p)
	if i := slices.IndexFunc(places, hasPlannedTemplate); i >= 0 {
		return places[i], nil
	}
	for _, here := range places {
		if _, err := os.Stat(here.Template.Path); err == nil {
			return here, nil // The template has changed, so the plan will be reported as stale.
		}
		// A fresh checkout usually has no cdk.out, so synthesize it. Only run an app inside the current project, whatever
		// path the plan has.
		if ref := here.Template.App; ref != nil && assembly.IsApp(ref.Dir) && fileutil.IsInside(project.Root(fileutil.WorkingDir()), ref.Dir) {
			_, err := sl.Synthesize(ctx, fileutil.Relative(ref.Dir), command.Inputs{Context: ref.Context}, Use{only: p.Stack})
			return here, err
		}
	}
	return p, nil
}

func hasPlannedTemplate(p *plan.Plan) bool {
	text, err := os.ReadFile(p.Template.Path)
	return err == nil && fileutil.Digest(text) == p.Template.SHA256
}

// candidates returns copies of a plan with its paths rebased onto this checkout. Each ancestor folder of the template,
// outermost first, is mapped to the current folder and to the project root.
func candidates(p *plan.Plan) (moved []*plan.Plan) {
	wd := fileutil.WorkingDir()
	innermost := filepath.Dir(p.Template.Path)
	if ref := p.Template.App; ref != nil && fileutil.IsInside(ref.Dir, innermost) && ref.Dir != innermost {
		innermost = ref.Dir
	}
	for theirs := innermost; theirs != filepath.Dir(theirs); theirs = filepath.Dir(theirs) {
		for _, ours := range slices.Compact([]string{project.Root(wd), wd}) {
			moved = append(moved, stackinfo.MovedPlan(p, theirs, ours))
		}
	}
	slices.Reverse(moved)
	return moved
}
