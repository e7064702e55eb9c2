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
	f.findTwins(rows)
	f.noteFreed(changing)
	if f.Exists() && !f.top.Stable() {
		f.addOwnRow(obstacle(f.Name(), stackType, words.FailsStatus.With(f.top.Status, f.Name())))
	}
}

func obstacle(name, typ string, why words.Fact) plan.Item {
	outlook := &plan.Outlook{Risks: []plan.Risk{plan.RiskFailure}, Fails: words.Facts{why}}
	return plan.Item{ID: name, Type: typ, Action: action.Noop, Outlook: outlook}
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
	case occupant == "", f.isFreed(r, occupant):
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
	isKnown := r.schema != nil && r.next != nil
	if !r.makesObject() || !isKnown || r.Outlook.WouldFail() {
		return
	}
	for _, other := range changing {
		leavesLater := other.Removal || (other.Action == action.Replace && other.Order == plan.CreateFirst)
		isRival := leavesLater && other.Type == r.Type && other.old != nil && !f.isGone(other.ID)
		if !isRival {
			continue
		}
		switch param := contested(r.schema, textsOf(f.paramsBefore(other)), textsOf(f.paramsAfter(r))); {
		case param == "":
			continue
		case other == r:
			r.fail(words.FailsFixedValue.With(param))
		default:
			r.fail(words.FailsPlaceHeld.With(other.ID))
		}
		return
	}
}

func textsOf(params value.Map) value.Map { return inspect.AsTexts(value.OfMap(params)).Fields() }

// contested returns the params in which two declarations have one key, or share something else that only one object can have. It is ""
// if both can exist. Scalars must be texts.
func contested(schema *resource.Schema, old, next value.Map) string {
	isNamed := schema.Name == nil || next[schema.Name.Param].IsSet()
	differs := func(param string) bool { return next[param].HasUnknown() || !value.Equal(old[param], next[param]) }
	given := lists.Filter(schema.Key, func(param string) bool { return next[param].IsSet() })
	hasSameKey := schema.KeyByParams() && isNamed && len(given) > 0 && !slices.ContainsFunc(schema.Key, differs)
	if hasSameKey {
		return strings.Join(given, " and ")
	}
	return schema.Contested(old, next)
}

// goesBy reports whether the object of one of the stack's resources has a physical ID, as Reclaim writes it.
func (f *forecaster) goesBy(id, physical string) bool {
	live := f.live[id]
	return live != nil && live.Object != nil && f.rows[id].schema.Physical(live.Object.Key) == physical
}
