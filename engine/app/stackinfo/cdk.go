package stackinfo

import (
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// MovedPlan returns a copy of p in which the paths under the folder from are relocated to the folder to.
func MovedPlan(p *plan.Plan, from, to string) *plan.Plan {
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

// AsItRan relocates a stored plan's paths to the checkout where it ran. template is the template path that the run
// recorded. It returns nil if p is nil.
func AsItRan(p *plan.Plan, template string) *plan.Plan {
	if p == nil || p.Template.Path == template || filepath.Base(p.Template.Path) != filepath.Base(template) {
		return p
	}
	from := p.Template.Path
	to := template
	for from != to && filepath.Base(from) == filepath.Base(to) {
		from = filepath.Dir(from)
		to = filepath.Dir(to)
	}
	return MovedPlan(p, from, to)
}

// withItsApp makes a plan of a synthesized assembly refer to the CDK app in the parent folder. A suggested command then
// synthesizes again instead of using outdated output.
func withItsApp(p *plan.Plan) *plan.Plan {
	ref := p.Template.App
	if ref == nil || assembly.IsApp(ref.Dir) || !assembly.IsApp(filepath.Dir(ref.Dir)) {
		return p
	}
	later := *p
	later.Template.App = &plan.AppRef{Dir: filepath.Dir(ref.Dir), Stack: ref.Stack, HasNeeds: ref.HasNeeds}
	return &later
}

// AppOf returns the CDK app that a plan's template came from, or nil. Plans from older Reclaim versions record only
// whether Reclaim ran the app, so the app is searched for above the template.
func AppOf(p *plan.Plan) *plan.AppRef {
	if p.Template.App != nil || !p.Basis.CDK.Rerun {
		return p.Template.App
	}
	if dir, ok := assembly.AppAbove(p.Template.Path); ok {
		return &plan.AppRef{Dir: dir, Stack: p.Basis.CDK.Stack, HasNeeds: true}
	}
	return nil
}

// shortestSecret is the minimum length at which a context value is compared with known secrets. Short values such as "2"
// or "prod" would match by accident.
const shortestSecret = 8

// PrintableContext replaces the secrets in KEY=VALUE context pairs with placeholders, so that the pairs are safe to print
// or store (S32). A secret is recognized by its key, or by calling isSecret on its value.
func PrintableContext(context []string, isSecret func(text string) bool) (safe []string) {
	for _, pair := range context {
		key, text, _ := strings.Cut(pair, "=")
		if command.SuggestsSecret(key) || (len(text) >= shortestSecret && isSecret(text)) {
			pair = command.Secret(key)
		}
		safe = append(safe, pair)
	}
	return safe
}
