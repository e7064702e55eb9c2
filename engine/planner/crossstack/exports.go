package crossstack

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file checks a plan's exports and imports against other stacks. It refuses a plan if, for
// example:
//   - the stack declares the export "jobs", and another stack or CloudFormation already exports that name
//     (CheckExports);
//   - a saved plan imported "jobs", and the exporter has given it a new value since (RecheckImports);
//   - a rollback would take back an export that another stack has begun to import (CheckRollbackExports).
//
// dependent_stacks.go has the effects of a changed export on its importers.

// CheckExports refuses a plan that declares an export name which another stack already exports.
func CheckExports(ctx context.Context, d *pass.Draft) error {
	exports := lists.Filter(d.Plan.Outputs, func(o plan.Output) bool { return o.Export != "" })
	if d.Stack.Scope.IsLocal() || len(exports) == 0 {
		return nil
	}
	var current map[string]record.Exported
	err := d.Env.Store.Read(ctx, func(v record.View) (err error) {
		current, err = record.Exports(v, d.Stack.Scope)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the exports of other stacks: %w", err)
	}
	var added []resource.Lookup
	for _, o := range exports {
		had, ok := current[o.Export]
		if ok && had.Stack != d.Stack {
			return words.ExportTaken.With(o.Export, had.Stack.Name).AsRefusal()
		}
		if !ok {
			added = append(added, resource.Lookup{Kind: resource.LookupExport, Name: o.Export})
		}
	}
	return checkCloudFormationExports(ctx, d, added)
}

// CheckRollbackExports refuses a rollback if an export that the undone run or a later one added or changed is imported
// by a stack that is not rolled back too.
func CheckRollbackExports(ctx context.Context, d *pass.Draft) error {
	if len(d.Plan.Items) == 0 {
		return nil
	}
	runs, err := d.State.Runs()
	if err != nil {
		return err
	}
	now, changed := outputsSince(runs, d.Rollback.Run)
	uses, err := state.ReadUses(ctx, d.Env.Store, d.Stack)
	uses = lists.Filter(uses, func(u state.Use) bool { return !slices.Contains(d.Request.Others, u.By.Name) })
	for _, o := range lists.Filter(now, changed) {
		if importers := uses.Importers(d.Stack, o); len(importers) > 0 {
			return refuseRollback(ctx, d, "", o, importers[0])
		}
	}
	return err
}

// outputsSince returns the stack's current outputs, and a function that reports whether the given run or a later one
// added or changed an output.
func outputsSince(runs []record.Run, runID string) (now []plan.Output, changed func(plan.Output) bool) {
	var before []plan.Output
	for _, run := range runs {
		if run.ID == runID {
			before = now
		}
		if run.Outputs != nil {
			now = run.Outputs
		}
	}
	return now, func(o plan.Output) bool {
		return !slices.ContainsFunc(before, func(b plan.Output) bool { return b.Export == o.Export && value.Equal(b.Value, o.Value) })
	}
}

// RecheckExports checks a saved plan again: other stacks may have imported or changed exports since it was made.
func RecheckExports(ctx context.Context, env decide.Env, p *plan.Plan) error {
	if err := RecheckImports(ctx, env, p); err != nil {
		return err
	}
	return CheckExports(ctx, &pass.Draft{Env: env, Stack: p.Stack, Plan: p})
}

// RecheckImports refuses a plan if an export or output that it reads has changed or been removed since planning, or if a
// predicted SSM value is wrong. It also makes the check of checkAwaited.
func RecheckImports(ctx context.Context, env decide.Env, p *plan.Plan) error {
	if err := checkAwaited(ctx, env, p); err != nil {
		return err
	}
	return CheckImportedValues(ctx, env, p)
}

// CheckRestoredImports is RecheckImports for a restored template, which has the answers of its earlier deploy.
func CheckRestoredImports(ctx context.Context, d *pass.Draft) error {
	env := d.Env
	env.Store = d.Unmoved
	return RecheckImports(ctx, env, d.Plan)
}

// StaleImportError means that an imported value has changed since the plan was made.
type StaleImportError struct {
	words.Message
	Import resource.Answered
}

// Unwrap returns the underlying message.
func (e StaleImportError) Unwrap() error { return e.Message }

// CheckImportedValues returns a StaleImportError if an imported or predicted value that was known at planning time has
// changed. The results of Fn::GetStackOutput count as imported.
func CheckImportedValues(ctx context.Context, env decide.Env, p *plan.Plan) error {
	if err := checkPredictedParameters(ctx, env, p); err != nil {
		return err
	}
	imports := lists.Filter(p.Basis.Answers, func(a resource.Answered) bool {
		// A stored template may keep an output's old value on purpose, and a secret name cannot be looked up from the plan.
		isPresentOutput := a.Kind == resource.LookupOutput && p.Basis.AsOf == "" && a.Name != resource.SecretName
		return (a.Kind == resource.LookupExport || isPresentOutput) && !a.Value.HasUnknown()
	})
	if len(imports) == 0 {
		return nil
	}
	now, err := answer(ctx, env, p.Stack, lookupsOf(imports))
	if err != nil {
		return err
	}
	if err := decryptAnswers(ctx, env, p.Stack.Scope, now); err != nil { // The plan may be from before the value was sealed.
		return err
	}
	var kept state.Uses
	if p.Basis.AsOf != "" { // An earlier template may use outdated values that the stack still imports.
		kept, err = keptImports(ctx, env, p.Stack)
	}
	for _, a := range imports {
		isSame := value.Equal(a.Value, now[a.Lookup].Value) || value.Equal(a.Value, now[a.Lookup].Usable())
		if err == nil && !kept.Has(a) && !isSame {
			return StaleImportError{words.ImportStale.With(a.Lookup).AsRefusal(), a}
		}
	}
	return err
}

// checkCloudFormationExports refuses names that a CloudFormation stack exports.
func checkCloudFormationExports(ctx context.Context, d *pass.Draft, names []resource.Lookup) error {
	cloud, ok := d.Env.Cloud.(resource.Answerer)
	if !ok || len(names) == 0 || d.Request.Importing {
		return nil
	}
	found, err := cloud.Answer(ctx, names)
	if err != nil {
		return err
	}
	for _, q := range names {
		a := found[q]
		isOwnOnTrial := a.From == d.Stack.Name && d.State.InCloudFormation()
		if a.Value.IsSet() && !isOwnOnTrial {
			return words.ExportTaken.With(q.Name, a.From).AsRefusal()
		}
	}
	return nil
}

// CheckRepairedExports adds a note for each imported export whose resource was deleted and is being recreated. Such a
// repair does not require deploying the importers. It is refused if the template also edits the export, unless the
// importer is part of this deploy.
func CheckRepairedExports(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	repaired := lists.Filter(p.Outputs, func(o plan.Output) bool { return o.Export != "" && isRecreated(p, o.Value) })
	if len(repaired) == 0 {
		return nil
	}
	uses, err := state.ReadUses(ctx, d.Env.Store, d.Stack)
	for _, u := range uses {
		o, isRepaired := u.In(repaired)
		importsOurs := u.Of == d.Stack && !u.IsWeak() && u.OutputStatus != state.Ended
		isInDeploy := slices.Contains(d.Request.Others, u.By.Name)
		if !isRepaired || !importsOurs || isInDeploy {
			continue
		}
		if isEdited(d, o, u.Value) {
			return words.ExportMoves.With(o.Export, u.By.Name).AsRefusal()
		}
		pass.NoteOnce(p, words.ExportRecreated.With(o.Export))
	}
	return err
}

// isEdited reports whether an export would differ from its old value even if its deleted objects still existed.
func isEdited(d *pass.Draft, export plan.Output, was value.Value) bool {
	before := plan.NewKnown()
	for _, id := range plan.Awaited(export.Value) {
		if r := d.State.Current(id); r != nil {
			before.SetRecorded(id, d.Graph.Resource(id).Schema, r)
		}
	}
	outputs, err := d.Graph.ResolveOutputs(func(id, attr string) (value.Value, bool) {
		if before.Has(id) {
			return before.Attribute(id, attr)
		}
		return d.Known.Attribute(id, attr)
	})
	edited := func(o template.ResolvedOutput) bool {
		return o.Export == export.Export && !o.Value.HasUnknown() && !value.Equal(o.Value, was)
	}
	return err != nil || slices.ContainsFunc(outputs, edited)
}
