package review

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

func (r *row) fail(why words.Fact) { r.Outlook.Fails = append(r.Outlook.Fails, why) }

// LacksValue reports whether a forecast fails for want of something outside the stack, such as an export.
func LacksValue(p *plan.Plan) bool {
	return slices.ContainsFunc(p.Items, func(it plan.Item) bool { return it.Outlook.Fails.Has(words.FailsLacksValue) })
}

// findFailures gives each change the reasons for which CloudFormation would refuse it.
func (f *forecaster) findFailures(ctx context.Context, rows []*row) {
	changing := lists.Filter(rows, func(r *row) bool { return r.Action != action.Noop })
	denied := cfn.Guards(f.deployed.Stacks())
	for _, r := range changing {
		if r.Action == action.Replace && r.Order == plan.CreateFirst && r.keepsName() {
			r.fail(words.FailsFixedName.With(r.Physical))
		}
		f.checkPolicy(r, denied)
		f.checkGone(r)
	}
	if f.live != nil {
		schedule.Each(ctx, len(changing), f.env.Parallel, func(i int) { f.checkName(ctx, changing[i]) })
	}
	for _, r := range changing {
		f.checkPlace(r, changing)
	}
	if f.Exists() && !f.top.Stable() {
		f.addObstacle(f.Name(), cfn.NestedType, words.FailsStatus.With(f.top.Status, f.Name()))
	}
}

func (f *forecaster) addObstacle(name, typ string, why words.Fact) {
	outlook := &plan.Outlook{Risks: []plan.Risk{plan.RiskFailure}, Fails: words.Facts{why}}
	f.plan.Forecast.Obstacles = append(f.plan.Forecast.Obstacles, plan.Item{ID: name, Type: typ, Action: action.Noop, Outlook: outlook})
}

// checkPolicy goes by the guards that the stack policy stands for.
func (f *forecaster) checkPolicy(r *row, denied record.Guards) {
	denies := func(key record.GuardKey) bool { return slices.Contains(denied, record.Guard{Key: key, Value: r.ID}) }
	switch {
	case r.Removal && denies(record.NeverDelete):
		r.fail(words.FailsPolicy.With("Update:Delete"))
	case r.Action == action.Replace && denies(record.NeverReplace):
		r.fail(words.FailsPolicy.With("Update:Replace"))
	case r.Action == action.Update && denies(record.NeverUpdate):
		r.fail(words.FailsPolicy.With("Update:Modify"))
	case r.MayBeReplaced() && denies(record.NeverReplace):
		r.Also(words.ForecastMayBeDenied.With())
	}
}

// checkGone finds a change that needs an object which no longer exists: its own, or one of which it uses an attribute.
func (f *forecaster) checkGone(r *row) {
	if r.next == nil || f.request.RevertDrift {
		return
	}
	editsProperties := slices.ContainsFunc(r.edits, func(e edit) bool { return e.isProperty })
	if r.Action == action.Update && !editsProperties {
		return
	}
	if r.Action == action.Update && f.isGone(r.ID) {
		r.fail(words.FailsGone.With(r.Physical))
	}
	isLacking := func(use template.Use) bool { return use.Attr != "" && f.isGone(use.ID) && !f.rows[use.ID].BringsNew() }
	if uses := lists.Filter(r.next.Uses(), isLacking); len(uses) > 0 {
		r.fail(words.FailsUsesGone.With(uses[0].ID, uses[0].Attr))
	}
}

// checkName reads whether the name of a new object is free. CloudFormation creates before it deletes, so a removal frees none.
func (f *forecaster) checkName(ctx context.Context, r *row) {
	takesName := r.Action == action.Create || (r.Action == action.Replace && !r.keepsName())
	if !takesName || r.fixedName() == "" {
		return
	}
	occupant, err := f.deployed.Occupant(ctx, r.Type, r.next.Sketch(f.factsAfter))
	switch {
	case err != nil:
		r.Outlook.Unchecked = append(r.Outlook.Unchecked, words.ForecastNameUnread.With(err))
	case occupant == "":
	case r.Order == plan.DeleteFirst && f.goesBy(r.ID, occupant):
	default:
		why := words.FailsNameTaken.With(r.fixedName())
		for id, other := range f.rows {
			if other.Type == r.Type && f.goesBy(id, occupant) {
				why = words.FailsNameHeld.With(r.fixedName(), id)
			}
		}
		r.fail(why)
	}
}

// checkPlace finds a new object that cannot exist beside one which only the clean-up deletes, such as a second policy of a bucket.
func (f *forecaster) checkPlace(r *row, changing []*row) {
	makesObject := r.Action == action.Create || r.Action == action.Replace
	isKnown := r.schema != nil && r.next != nil
	if !makesObject || !isKnown || r.Outlook.WouldFail() {
		return
	}
	for _, other := range changing {
		leavesLater := other.Removal || (other.Action == action.Replace && other.Order == plan.CreateFirst)
		isRival := leavesLater && other.Type == r.Type && other.old != nil && !f.isGone(other.ID)
		if isRival && excludes(r.schema, f.paramsBefore(other), f.paramsAfter(r)) {
			r.fail(words.FailsPlaceHeld.With(other.ID))
			return
		}
	}
}

// excludes reports whether two declarations have one key, or share something else that only one object can have.
func excludes(schema *resource.Schema, old, next value.Map) bool {
	old = inspect.AsTexts(value.OfMap(old)).Fields()
	next = inspect.AsTexts(value.OfMap(next)).Fields()
	isNamed := schema.Name == nil || next[schema.Name.Param].IsSet()
	differs := func(param string) bool { return next[param].HasUnknown() || !value.Equal(old[param], next[param]) }
	hasSameKey := schema.KeyByParams() && isNamed && !slices.ContainsFunc(schema.Key, differs) &&
		slices.ContainsFunc(schema.Key, func(param string) bool { return next[param].IsSet() })
	return hasSameKey || schema.Contested(old, next) != ""
}

// goesBy reports whether the object of one of the stack's resources has a physical ID, as Reclaim writes it.
func (f *forecaster) goesBy(id, physical string) bool {
	live := f.live[id]
	return live != nil && live.Object != nil && f.rows[id].schema.Physical(live.Object.Key) == physical
}

// compareOutputs gives the plan the outputs that change, and finds the exports that may not.
func (f *forecaster) compareOutputs(ctx context.Context) {
	none := func(template.Facts) map[string]template.Written { return nil }
	outputsBefore, exportsBefore := side(none), side(none)
	if f.old != nil {
		outputsBefore, exportsBefore = f.old.WrittenOutputs, f.old.WrittenExports
	}
	exportNames := f.next.ExportNames()
	for _, e := range lists.Filter(f.compare(outputsBefore, f.next.WrittenOutputs), edit.isChange) {
		f.plan.Forecast.OnlyOutputs = true
		if e.after.IsSet() {
			f.plan.Outputs = append(f.plan.Outputs, plan.Output{Name: e.name, Value: f.sealer.Seal(e.after.WithoutParts()), Export: exportNames[e.name]})
		}
	}
	edits := lists.Filter(f.compare(exportsBefore, f.next.WrittenExports), edit.isChange)
	for _, e := range edits {
		f.plan.Forecast.OnlyOutputs = true
		if !e.before.IsSet() { // An output that stays may have got a new export.
			f.addExport(e)
		}
	}
	f.checkExports(ctx, lists.Filter(edits, func(e edit) bool { return e.before.IsSet() && (e.after.IsSet() || len(f.next.Unread) == 0) }))
}

// addExport lets the app's later stacks find a new export.
func (f *forecaster) addExport(e edit) {
	if slices.ContainsFunc(f.plan.Outputs, func(o plan.Output) bool { return o.Export == e.name }) {
		return
	}
	for output, export := range f.next.ExportNames() {
		if export == e.name {
			f.plan.Outputs = append(f.plan.Outputs, plan.Output{Name: output, Value: f.sealer.Seal(e.after.WithoutParts()), Export: export})
		}
	}
}

// exportType stands in the place of a resource's type.
const exportType = "Export"

// checkExports asks who imports the exports that change or go.
func (f *forecaster) checkExports(ctx context.Context, edits []edit) {
	importers := make([][]string, len(edits))
	errs := make([]error, len(edits))
	schedule.Each(ctx, len(edits), exportsAtOnce, func(i int) {
		known, wasAsked := f.importers[edits[i].name]
		importers[i] = known
		if !wasAsked {
			importers[i], errs[i] = f.env.Stacks.Importers(ctx, edits[i].name)
		}
	})
	for i, e := range edits {
		if errs[i] != nil {
			f.plan.Note(words.ForecastImportersUnread.With(e.name, errs[i]))
			continue
		}
		f.importers[e.name] = importers[i]
		switch users := strings.Join(importers[i], ", "); {
		case users == "":
		case !e.after.IsSet():
			f.addObstacle(e.name, exportType, words.FailsExportGoes.With(users))
		case e.sure:
			f.addObstacle(e.name, exportType, words.FailsExportChanges.With(users))
		default:
			f.plan.Note(words.ForecastExportMayChange.With(e.name, users))
		}
	}
}

// exportsAtOnce is low because CloudFormation throttles its reads early.
const exportsAtOnce = 4
