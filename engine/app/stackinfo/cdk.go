package stackinfo

import (
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
)

// MovedPlan returns a copy of a plan in which the paths inside one folder are inside another.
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

// AsItRan returns a stored plan with the paths of the checkout in which a run used it as template. It is nil for nil.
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

// AppOf returns the CDK app that a plan's template came from, or nil. A plan of an earlier release says only whether Reclaim ran it.
func AppOf(p *plan.Plan) *plan.AppRef {
	if p.Template.App != nil || !p.Basis.CDK.Rerun {
		return p.Template.App
	}
	if dir, ok := assembly.AppAbove(p.Template.Path); ok {
		return &plan.AppRef{Dir: dir, Stack: p.Basis.CDK.Stack, HasNeeds: true}
	}
	return nil
}

// secretContextKey matches the context keys that may have a secret. Nothing in a CDK app declares them.
var secretContextKey = lazy.Regexp(`(?i)passw|secret|token|credential|key$`)

// shortestSecret keeps values such as "2" or "prod" from counting as secrets because one happens to contain them.
const shortestSecret = 8

// PrintableContext returns context of the form KEY=VALUE so that it is safe to print or store (S32).
// isSecret knows further secrets by their values.
func PrintableContext(context []string, isSecret func(text string) bool) (safe []string) {
	for _, pair := range context {
		key, text, _ := strings.Cut(pair, "=")
		if secretContextKey().MatchString(key) || (len(text) >= shortestSecret && isSecret(text)) {
			pair = command.Secret(key)
		}
		safe = append(safe, pair)
	}
	return safe
}
