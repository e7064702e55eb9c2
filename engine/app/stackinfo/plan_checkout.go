package stackinfo

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path"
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
// unchanged if this checkout has no matching template, and no build command or CDK app that writes the template.
func (si *Reader) InThisCheckout(p *plan.Plan) *plan.Plan {
	theirs, inProject := strings.CutSuffix(p.Template.Path, "/"+p.Basis.Template)
	if si.TeamStore() == nil || !inProject {
		return p
	}
	root := project.Root(fileutil.WorkingDir())
	if root == theirs {
		return p
	}
	here := MovedPlan(p, theirs, root)
	if si.templateMatches(here, root) || si.buildMatches(here, root) {
		return here
	}
	here = withItsApp(here)
	if si.appMatches(here) {
		return here
	}
	return p
}

// OfOwnApp returns the plan of a CDK stack, relocated from another work tree to the same app in this one. It returns nil
// if this work tree has no app in that place, or is of another project.
func (si *Reader) OfOwnApp(ctx context.Context, p *plan.Plan) *plan.Plan {
	theirs := p.Basis.Checkout
	here := withItsApp(MovedPlan(p, theirs.WorkTree, si.WorkTree()))
	app := AppOf(here)
	if app == nil || !fileutil.IsInside(si.WorkTree(), app.Dir) || !assembly.IsApp(app.Dir) {
		return nil
	}
	checkout := si.checkoutOf(app.Dir)
	sharesOnlyStore := theirs.Base == "" && si.TeamStore() == nil
	if sharesOnlyStore || slices.Contains(checkout.Names, p.Basis.Repository.Name) || checkout.HasCommit(ctx, theirs.Base) {
		return here
	}
	return nil
}

// appMatches reports whether the CDK app that a plan names is that stack's app. The app's output may be missing or
// outdated, so the repository decides. If the plan names no repository, only an app that has no output yet matches.
func (si *Reader) appMatches(p *plan.Plan) bool {
	app := AppOf(p)
	if app == nil || !assembly.IsApp(app.Dir) {
		return false
	}
	if name := p.Basis.Repository.Name; name != "" {
		return slices.Contains(si.checkoutOf(app.Dir).Names, name)
	}
	_, err := os.Stat(assembly.Root(p.Template.Path))
	return errors.Is(err, os.ErrNotExist)
}

// buildMatches is appMatches for a template that the build command of the project in root writes.
func (si *Reader) buildMatches(p *plan.Plan, root string) bool {
	file := optional.Value(si.Project())
	isListed := file.Stacks[p.Stack.Name].Template != "" // Then templateMatches decides.
	if file.BuildOf(p.Stack.Name) == "" || isListed || p.Template.App != nil {
		return false
	}
	if p.Basis.Repository.Name != "" {
		return si.isOfThisRepository(p, root)
	}
	_, err := os.Stat(p.Template.Path)
	return si.hasSamePath(p, root) && errors.Is(err, os.ErrNotExist)
}

// isOfThisRepository reports whether a plan's template was deployed from its place in the repository around root.
func (si *Reader) isOfThisRepository(p *plan.Plan, root string) bool {
	return slices.Contains(si.checkoutOf(root).Names, p.Basis.Repository.Name) && si.hasSamePath(p, root)
}

// hasSamePath tells the project in root from another service of the same repository.
func (si *Reader) hasSamePath(p *plan.Plan, root string) bool {
	return p.Basis.Repository.Path == path.Join(path.Dir(si.checkoutOf(root).Path), p.Basis.Template)
}

// checkoutOf returns the checkout around a file in dir. It asks git once, because a UI polls every stack.
func (si *Reader) checkoutOf(dir string) project.Checkout {
	si.mu.Lock()
	defer si.mu.Unlock()
	checkout, known := si.checkouts[dir]
	if !known {
		checkout = project.CheckoutOf(context.Background(), filepath.Join(dir, project.FileName))
		si.checkouts[dir] = checkout
	}
	return checkout
}

// isOfOtherCheckout reports whether a plan of a team store names a project that does not contain the current folder.
func (si *Reader) isOfOtherCheckout(p *plan.Plan) bool {
	theirs, inProject := strings.CutSuffix(p.Template.Path, "/"+p.Basis.Template)
	return si.TeamStore() != nil && inProject && !fileutil.IsInside(theirs, optional.Value(si.Getwd()))
}

// templateMatches reports whether the file that a plan names is that stack's template, even if it has been edited since.
// A SAM template declares only a few of its stack's logical IDs, so only its repository can show that.
func (si *Reader) templateMatches(p *plan.Plan, root string) bool {
	if listed := optional.Value(si.Listed(p.Stack.Name)); listed.Template != "" {
		return listed.Template == p.Template.Path
	}
	text, err := os.ReadFile(p.Template.Path)
	declared := func(it *plan.Item) bool {
		return bytes.Contains(text, []byte(" "+it.ID+":")) || bytes.Contains(text, []byte(`"`+it.ID+`"`))
	}
	return err == nil && (fileutil.Digest(text) == p.Template.SHA256 || lists.Most(p.Items, declared) || si.isOfThisRepository(p, root))
}
