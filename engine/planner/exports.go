package planner

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// basis returns the graph's stack ID and sealed lookup answers.
func basis(env decide.Env, g *template.Graph) record.Basis {
	out := record.Basis{StackID: g.StackID}
	for _, a := range g.Answers {
		a.Value = env.Sealer.Seal(a.Value)
		out.Answers = append(out.Answers, a)
	}
	return out
}

// checkExports refuses a plan that would take an export from the stacks that import it, or make one that another stack has.
func (m *maker) checkExports(ctx context.Context, p *plan.Plan) error {
	if m.stack.Scope.IsLocal() {
		return nil
	}
	var current map[string]record.Exported
	var users map[string][]record.StackID
	willExport := slices.ContainsFunc(p.Outputs, func(o plan.Output) bool { return o.Export != "" })
	err := m.env.Store.Read(ctx, func(v record.View) error {
		exportsNow, err := record.HasExports(v, m.stack)
		if err != nil {
			return err
		}
		if !exportsNow && !willExport {
			return nil
		}
		current, err = record.Exports(v, m.stack.Scope)
		if err != nil || !exportsNow {
			return err
		}
		users, err = record.Importers(v, m.stack.Scope)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the exports of other stacks: %w", err)
	}
	planned := map[string]value.Value{}
	var added []resource.Lookup
	for _, o := range p.Outputs {
		if o.Export == "" {
			continue
		}
		planned[o.Export] = o.Value
		had, ok := current[o.Export]
		if ok && had.Stack != m.stack {
			return words.ExportTaken.With(o.Export, had.Stack.Name).AsRefusal()
		}
		if !ok {
			added = append(added, resource.Lookup{Kind: resource.LookupExport, Name: o.Export})
		}
	}
	if err := m.checkImporters(p, current, planned, users); err != nil {
		return err
	}
	return m.checkCloudFormationExports(ctx, added)
}

// checkImporters refuses to remove or change an export that another stack imports.
func (m *maker) checkImporters(p *plan.Plan, current map[string]record.Exported, planned value.Map, users map[string][]record.StackID) error {
	for _, name := range slices.Sorted(maps.Keys(current)) {
		export := current[name]
		if export.Stack != m.stack {
			continue
		}
		for _, user := range users[name] {
			now, stays := planned[name]
			switch {
			case user == m.stack || m.env.Earlier.Releases(user, name):
				continue
			case p.Verb == plan.VerbDestroy:
				return words.StackImported.With(name, user.Name).AsRefusal()
			case !stays:
				return ExportInUseError{words.ExportInUse.With(name, user.Name).AsRefusal(), user.Name}
			case !value.Equal(now, export.LastKnown) && !m.repairsExport(p, export, now):
				return explainNewExport(p, name, user.Name, now).AsRefusal()
			}
		}
	}
	return nil
}

// explainNewExport says what to do about an imported export that would get another value. If a rename is the cause, a move avoids it.
func explainNewExport(p *plan.Plan, name, importer string, planned value.Value) words.Fact {
	for _, s := range p.Suggestions() {
		isCause := s.To.Stack == p.Stack.Name && slices.Contains(plan.Awaited(planned), s.To.ID)
		if isCause && s.Certain {
			return words.ExportMovesByRename.With(name, importer, s.Typed.From.In(p.Stack.Name), command.Shell("--move", s.Typed.String()))
		}
	}
	return words.ExportMoves.With(name, importer)
}

// checkRollbackExports refuses a rollback if another stack imports an export that this run or a later one added or changed.
func (m *maker) checkRollbackExports(ctx context.Context, execution string) error {
	return m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(m.stack)
		if err != nil {
			return err
		}
		now, changed := outputsSince(runs, execution)
		users, err := record.Importers(v, m.stack.Scope)
		for _, o := range now {
			if changed(o) && len(users[o.Export]) > 0 {
				return words.StackImported.With(o.Export, users[o.Export][0].Name).AsRefusal()
			}
		}
		return err
	})
}

// outputsSince returns the stored outputs, and a test for those that a run or a later one added or changed.
func outputsSince(runs []record.Execution, execution string) (now []plan.Output, changed func(plan.Output) bool) {
	var before []plan.Output
	for _, e := range runs {
		if e.ID == execution {
			before = now
		}
		if e.Outputs != nil {
			now = e.Outputs
		}
	}
	return now, func(o plan.Output) bool {
		return !slices.ContainsFunc(before, func(b plan.Output) bool { return b.Export == o.Export && value.Equal(b.Value, o.Value) })
	}
}

// recheckExports checks a saved plan again: other stacks may have imported or changed exports since it was made.
func recheckExports(ctx context.Context, env decide.Env, p *plan.Plan) error {
	if err := RecheckImports(ctx, env, p); err != nil {
		return err
	}
	return (&maker{env: env, stack: p.Stack}).checkExports(ctx, p)
}

// RecheckImports refuses a plan if an export that it imports has changed or ended since.
func RecheckImports(ctx context.Context, env decide.Env, p *plan.Plan) error {
	if err := checkAwaited(ctx, env, p); err != nil {
		return err
	}
	return CheckImportedValues(ctx, env, p)
}

// StaleImportError means that an imported value has changed since the plan was made.
type StaleImportError struct{ words.Fact }

// Unwrap returns the sentence.
func (e StaleImportError) Unwrap() error { return e.Fact }

// CheckImportedValues is the part of RecheckImports that concerns the values which the plan knew. It refuses with a StaleImportError.
func CheckImportedValues(ctx context.Context, env decide.Env, p *plan.Plan) error {
	imports := lists.Filter(p.Basis.Answers, func(a resource.Answered) bool { return a.Kind == resource.LookupExport && !a.Value.HasUnknown() })
	if len(imports) == 0 {
		return nil
	}
	now, err := answer(ctx, env, p.Stack.Scope, lists.Map(imports, func(a resource.Answered) resource.Lookup { return a.Lookup }))
	if err != nil {
		return err
	}
	for _, a := range imports {
		if !value.Equal(a.Value, now[a.Lookup].Value) {
			return StaleImportError{words.ImportStale.With(a.Lookup).AsRefusal()}
		}
	}
	return nil
}

// checkCloudFormationExports refuses names that a CloudFormation stack exports.
func (m *maker) checkCloudFormationExports(ctx context.Context, names []resource.Lookup) error {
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
			return words.ExportTaken.With(q.Name, a.From).AsRefusal()
		}
	}
	return nil
}

// repairsExport reports whether an export is unknown only because a deleted resource is created again, and notes that in the plan.
// A refusal would protect nobody: what the importers use is gone.
func (m *maker) repairsExport(p *plan.Plan, export record.Exported, planned value.Value) bool {
	ids := plan.Awaited(planned)
	recreated := func(id string) bool {
		return p.Any(func(it *plan.Item) bool {
			// Without a record (Rev), nothing says that the earlier object is gone.
			hadObject := it.Gen > 1 && it.Rev > 0
			creates := it.Action == action.Create || it.Finding != nil
			return it.ID == id && hadObject && creates
		})
	}
	if len(ids) == 0 || slices.ContainsFunc(ids, func(id string) bool { return !recreated(id) }) {
		return false
	}
	if m.graph == nil { // This is a saved plan, which passed the rest of the check when it was made.
		return true
	}
	// With the old objects' values, the export must be what it was. Otherwise the template has edited it too.
	before := plan.NewKnown()
	for _, id := range ids {
		if r := m.state.Current(id); r != nil {
			before.Set(id, m.graph.Resource(id).Schema, plan.Readable(r.Params), plan.Readable(r.Output))
		}
	}
	outputs, err := m.graph.ResolveOutputs(func(id, attr string) (value.Value, bool) {
		if before.Has(id) {
			return before.Facts(id, attr)
		}
		return m.known.Facts(id, attr)
	})
	edited := func(o template.ResolvedOutput) bool {
		return o.Export == export.Export && !o.Value.HasUnknown() && !value.Equal(o.Value, export.LastKnown)
	}
	if err != nil || slices.ContainsFunc(outputs, edited) {
		return false
	}
	if note := words.ExportRecreated.With(export.Export); !slices.Contains(p.Notes, note.String()) {
		p.Note(note)
	}
	return true
}

// ExportInUseError means that a plan would remove an export which another stack imports.
type ExportInUseError struct {
	words.Fact
	Importer string // that stack's name
}

// Unwrap returns the sentence.
func (e ExportInUseError) Unwrap() error { return e.Fact }
