package stackinfo

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// A team store identifies a template by its path within the project, because every machine has its own checkout. Two
// projects can have the same path, so the template must also match the stack.

// InThisCheckout returns a teammate's plan with its paths relocated to this checkout, for planning again. It returns p
// unchanged if this checkout has no matching template, and no CDK app that writes the template.
func (si *Reader) InThisCheckout(p *plan.Plan) *plan.Plan {
	theirs, inProject := strings.CutSuffix(p.Template.Path, "/"+p.Basis.Template)
	if si.TeamStore() == nil || !inProject {
		return p
	}
	root := project.Root(fileutil.Absolute("."))
	if root == theirs {
		return p
	}
	here := MovedPlan(p, theirs, root)
	if si.templateMatches(here) {
		return here
	}
	here = withItsApp(here)
	if si.appMatches(here) {
		return here
	}
	return p
}

// appMatches reports whether the CDK app that a plan names is that stack's app. The app's output may be missing or
// outdated, so the repository decides. If the plan names no repository, only an app that has no output yet matches.
func (si *Reader) appMatches(p *plan.Plan) bool {
	app := AppOf(p)
	if app == nil || !assembly.IsApp(app.Dir) {
		return false
	}
	if name := p.Basis.Repository.Name; name != "" {
		return slices.Contains(si.repositoryNames(app.Dir), name)
	}
	_, err := os.Stat(assembly.Root(p.Template.Path))
	return errors.Is(err, os.ErrNotExist)
}

// repositoryNames returns the names of the repository around a CDK app. It asks git once, because a UI polls every stack.
func (si *Reader) repositoryNames(appDir string) []string {
	si.mu.Lock()
	defer si.mu.Unlock()
	names, known := si.repositories[appDir]
	if !known {
		names = project.CheckoutOf(context.Background(), filepath.Join(appDir, project.CDKFile)).Names
		si.repositories[appDir] = names
	}
	return names
}

// isOfOtherCheckout reports whether a plan of a team store names a project that does not contain the current folder.
func (si *Reader) isOfOtherCheckout(p *plan.Plan) bool {
	theirs, inProject := strings.CutSuffix(p.Template.Path, "/"+p.Basis.Template)
	return si.TeamStore() != nil && inProject && !fileutil.IsInside(theirs, fileutil.Absolute("."))
}

// templateMatches reports whether the file that a plan names is that stack's template, even if it has been edited since.
func (si *Reader) templateMatches(p *plan.Plan) bool {
	if listed := optional.Value(si.Listed(p.Stack.Name)); listed.Template != "" {
		return listed.Template == p.Template.Path
	}
	text, err := os.ReadFile(p.Template.Path)
	declared := func(it *plan.Item) bool {
		return bytes.Contains(text, []byte(" "+it.ID+":")) || bytes.Contains(text, []byte(`"`+it.ID+`"`))
	}
	return err == nil && (fileutil.Digest(text) == p.Template.SHA256 || lists.Most(p.Items, declared))
}
