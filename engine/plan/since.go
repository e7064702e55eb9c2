package plan

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/record"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// SetParameters are the parameters that were not left to their defaults, sealed.
func (p *Plan) SetParameters() value.Map {
	if p.Basis.Parameters != nil {
		return p.Basis.Parameters
	}
	out := value.Map{} // an older version's plan has only the words of the command line
	for _, word := range slices.Concat(p.Template.Given, p.Template.Listed) {
		if strings.HasPrefix(word, "file://") {
			return p.Template.Parameters
		}
		name, _, _ := strings.Cut(word, "=")
		out[name] = p.Template.Parameters[name]
	}
	return out
}

// LastParameters are the SetParameters of a stack's last deploy.
func LastParameters(v record.View, stack record.StackID) (value.Map, error) {
	runs, err := v.Executions(stack)
	last := record.LastDeploy(runs)
	if err != nil || last == nil {
		return nil, err
	}
	if last.Basis.Parameters != nil {
		return last.Basis.Parameters, nil
	}
	text, found, err := v.Plan(last.Plan)
	if err != nil || !found {
		return nil, err
	}
	p, err := Decode(text)
	if err != nil {
		return nil, fmt.Errorf("read the parameters of the last deploy of %s: %w", stack, err)
	}
	return p.SetParameters(), nil
}

// Assignments lists parameters as NAME=VALUE, without the values of secrets.
func Assignments(params value.Map, names []string) string {
	var out []string
	for _, name := range names {
		text, scalar := params[name].Str()
		if params[name].HasSensitive() {
			text = command.Placeholder
		} else if !scalar {
			text = params[name].String()
		}
		out = append(out, name+"="+text)
	}
	return strings.Join(out, ", ")
}

// sinceLast compares the plan's template file and parameters with those of the last deploy.
func (m *maker) sinceLast(ctx context.Context, p *Plan) error {
	var last *record.Execution
	var was value.Map
	var halfImported bool
	err := m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(m.stack)
		halfImported = record.HalfImported(runs) && !m.opts.importing
		if last = record.LastDeploy(runs); err == nil && len(p.Template.Parameters) > 0 {
			was, err = LastParameters(v, m.stack)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("read the last deploy of %s: %w", m.stack, err)
	}
	if halfImported {
		p.Notes = append(p.Notes, words.ImportUnfinished.With(m.env.Flags.Line("import", "--from-cloudformation", m.stack.Name)).String())
	}
	p.Basis.Template = besideStore(m.opts.StoreDir, p.Template.Path)
	changes := slices.ContainsFunc(p.Items, func(it Item) bool { return it.Action != action.Noop })
	if changes && len(m.state.Records) > 0 && last != nil && last.Template != "" && !sameTemplate(last, p.Template.Path, m.opts.StoreDir) {
		p.Notes = append(p.Notes, words.OtherTemplate.With(m.stack.Name, last.Template).String())
		if m.opts.NamedByFile {
			p.Template.Displaces = last.Template
		}
	}
	m.parameters(p, was)
	return nil
}

// parameters records which are set, and notes those that are kept and those that go back to their defaults.
func (m *maker) parameters(p *Plan, was value.Map) {
	now := p.Template.Parameters
	if len(now) == 0 {
		return
	}
	p.Basis.Parameters = value.Map{}
	var left []string
	for _, name := range now.Keys() {
		if slices.Contains(m.opts.Set, name) {
			p.Basis.Parameters[name] = now[name]
		} else if was[name].IsSet() && !value.Equal(was[name], now[name]) {
			if now[name].HasSensitive() { // it may have become NoEcho since
				was = was.With(name, now[name])
			}
			left = append(left, name)
		}
	}
	if len(p.Template.Kept) > 0 {
		p.Notes = append(p.Notes, words.ParametersKept.With(Assignments(now, p.Template.Kept)).String())
	}
	if len(left) > 0 {
		p.Notes = append(p.Notes, words.ParametersLeft.With(Assignments(was, left)).String())
	}
}

// sameTemplate reports whether path is the template of the last deploy, which may have moved together with the store.
func sameTemplate(last *record.Execution, path, storeDir string) bool {
	if sameFile(last.Template, path) {
		return true
	}
	now := besideStore(storeDir, path)
	if last.Basis.Template != "" {
		return last.Basis.Template == now
	}
	// Older versions recorded only the absolute path, so take the same ending outside this checkout.
	return !filepath.IsLocal(besideStore(storeDir, last.Template)) && strings.HasSuffix(filepath.ToSlash(last.Template), "/"+now)
}

// besideStore is path relative to the parent of the store's folder; "" where there is no such path.
func besideStore(storeDir, path string) string {
	dir, err := filepath.Abs(storeDir)
	if err != nil || storeDir == "" {
		return ""
	}
	rel, _ := filepath.Rel(filepath.Dir(dir), path) // empty on another volume
	return filepath.ToSlash(rel)
}

// sameFile follows links: one file may have several paths.
func sameFile(a, b string) bool {
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return a == b || errX == nil && errY == nil && os.SameFile(x, y)
}
