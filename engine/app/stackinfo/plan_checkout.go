package stackinfo

import (
	"bytes"
	"os"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// A team store identifies a template by its path within the project, because every machine has its own checkout. Two
// projects can have the same path, so the template must also match the stack.

// InThisCheckout returns a teammate's plan with its paths relocated to this checkout, for planning again. It returns p
// unchanged if this checkout has no matching template.
func (si *Reader) InThisCheckout(p *plan.Plan) *plan.Plan {
	theirs, inProject := strings.CutSuffix(p.Template.Path, "/"+p.Basis.Template)
	if si.TeamStore() == nil || !inProject {
		return p
	}
	root := project.Root(fileutil.Absolute("."))
	if here := MovedPlan(p, theirs, root); root != theirs && si.templateMatches(here) {
		return here
	}
	return p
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
