package plan

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// basis returns the graph's stack ID and sealed lookup answers.
func basis(env Env, g *template.Graph) record.Basis {
	out := record.Basis{StackID: g.StackID}
	for _, a := range g.Answers {
		a.Value = env.Sealer.Seal(a.Value)
		out.Answers = append(out.Answers, a)
	}
	return out
}

// Refusals are the codes of plans that are refused to protect other stacks.
var Refusals = []words.Code{words.ExportTaken, words.ExportInUse, words.ExportMoves, words.StackImported, words.ImportStale,
	words.PlanIsAPreview, words.StackProtected, words.MacroNotPlanned,
	words.ImportDiffers, words.ImportExportUsed, words.ImportNameTaken, words.ImportNotFound, words.ImportOutput, words.ImportOwned,
	words.ImportProtected, words.ImportUnmatched, words.ImportUnstable}

// exports refuses a plan that would take an export from the stacks that import it, or make one that another stack has.
func (m *maker) exports(ctx context.Context, p *Plan) error {
	if m.stack.Scope.IsLocal() {
		return nil
	}
	var was map[string]record.Exported
	var users map[string][]record.StackID
	err := m.env.Store.Read(ctx, func(v record.View) error {
		had, err := record.HasExports(v, m.stack)
		if err != nil || !had && !slices.ContainsFunc(p.Outputs, func(o Output) bool { return o.Export != "" }) {
			return err
		}
		if was, err = record.Exports(v, m.stack.Scope); err == nil && had {
			users, err = record.Importers(v, m.stack.Scope)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("read the exports of other stacks: %w", err)
	}
	next := map[string]value.Value{}
	var fresh []resource.Lookup
	for _, o := range p.Outputs {
		if o.Export == "" {
			continue
		}
		next[o.Export] = o.Value
		had, ok := was[o.Export]
		if ok && had.Stack != m.stack {
			return words.ExportTaken.With(o.Export, had.Stack.Name)
		}
		if !ok {
			fresh = append(fresh, resource.Lookup{Kind: resource.LookupExport, Name: o.Export})
		}
	}
	for name, had := range was {
		if had.Stack != m.stack {
			continue
		}
		for _, user := range users[name] {
			now, stays := next[name]
			switch {
			case user == m.stack || m.env.Earlier.releases(user, name):
			case p.Verb == VerbDestroy:
				return words.StackImported.With(name, user.Name)
			case !stays:
				return words.ExportInUse.With(name, user.Name)
			case !value.Equal(now, had.Value):
				return words.ExportMoves.With(name, user.Name)
			}
		}
	}
	return m.exportedElsewhere(ctx, fresh)
}

// exportsUndone refuses a rollback if another stack imports an export that this run or a later one added or changed.
func (m *maker) exportsUndone(ctx context.Context, execution string) error {
	return m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(m.stack)
		if err != nil {
			return err
		}
		var before, now []record.Output
		for _, e := range runs {
			if e.ID == execution {
				before = now
			}
			if e.Outputs != nil {
				now = e.Outputs
			}
		}
		users, err := record.Importers(v, m.stack.Scope)
		for _, o := range now {
			older := slices.ContainsFunc(before, func(b record.Output) bool { return b.Export == o.Export && value.Equal(b.Value, o.Value) })
			if !older && len(users[o.Export]) > 0 {
				return words.StackImported.With(o.Export, users[o.Export][0].Name)
			}
		}
		return err
	})
}

// exportsHold checks a saved plan again: other stacks may have imported or changed exports since it was made.
func exportsHold(ctx context.Context, env Env, p *Plan) error {
	var imports []resource.Lookup
	for _, a := range p.Basis.Answers {
		if a.Kind == resource.LookupExport {
			imports = append(imports, a.Lookup)
		}
	}
	now, err := answer(ctx, env, p.Stack.Scope, imports)
	if err != nil {
		return err
	}
	for _, a := range p.Basis.Answers {
		if a.Kind == resource.LookupExport && !value.Equal(a.Value, now[a.Lookup].Value) {
			return words.ImportStale.With(a.Lookup)
		}
	}
	return (&maker{env: env, stack: p.Stack}).exports(ctx, p)
}

// exportedElsewhere refuses names that a CloudFormation stack exports.
func (m *maker) exportedElsewhere(ctx context.Context, names []resource.Lookup) error {
	cloud, ok := m.env.Cloud.(resource.Answerer)
	if !ok || len(names) == 0 || m.opts.importing {
		return nil
	}
	found, err := cloud.Answer(ctx, names)
	if err != nil {
		return err
	}
	for _, q := range names {
		if a := found[q]; a.Value.IsSet() {
			return words.ExportTaken.With(q.Name, a.From)
		}
	}
	return nil
}
