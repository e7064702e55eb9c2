package forecast

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/forecast/identity"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// This file finds the changes that CloudFormation would fail to make. For example, the table Orders has the TableName
// "orders", and the user changes its key. CloudFormation creates the replacement before it deletes the old table, so
// the name is still taken.
//
// findFailures runs all checks. This file has those for names, stack policies, and resources that somebody has deleted
// ("gone"). An obstacle is a failing row that is not a resource, such as the stack's status.

// findFailures gives each change the reasons for which CloudFormation would refuse it.
func (f *forecaster) findFailures(ctx context.Context, rows []*row) {
	changing := lists.Filter(rows, func(r *row) bool { return r.Action != action.Noop })
	denied := cfn.Guards(f.deployed.Stacks())
	for _, r := range changing {
		if r.Action == action.Replace && r.Order == plan.CreateFirst && r.keepsName() {
			r.fail(words.FailsFixedName.With(cmp.Or(r.fixedName(), r.Physical)))
		}
		f.checkPolicy(r, denied)
		f.checkGone(r)
		f.checkRefusals(r)
	}
	f.checkSizes()
	f.checkRoom(rows)
	if f.live != nil {
		schedule.Each(ctx, len(changing), f.env.Parallel, func(i int) { f.checkName(ctx, changing[i]) })
	}
	for _, r := range changing {
		f.checkPlace(r, changing)
		f.checkStrayPolicy(r)
	}
	f.findNameClashes(rows)
	f.findRedeclaredObjects(rows)
	f.noteFreed(changing)
	if f.Exists() && f.top.PolicyErr != nil && slices.ContainsFunc(changing, func(r *row) bool { return !r.isNewToStack() }) {
		f.addOwnRow(uncheckedRow(f.Name(), stackType, words.ForecastNoPolicy.With(f.top.PolicyErr)))
	}
	if f.Exists() && !f.acceptsDeploy() {
		f.addOwnRow(obstacle(f.Name(), stackType, words.FailsStatus.With(f.top.Status, f.Name())))
	}
	if f.Exists() && f.top.Status == "UPDATE_FAILED" { // An edit that the failed update never made may look deployed.
		f.markForecastUnchecked(words.ForecastHalfUpdated.With())
	}
}

func (r *row) fail(why words.Message) { r.Outlook.Fails = append(r.Outlook.Fails, why) }

// lacksValue reports whether the new template uses something outside the stack that does not exist, such as an export.
func (f *forecaster) lacksValue() bool {
	for _, problem := range f.next.Refused {
		if problem.Kind == template.MissingOutsideValue {
			return true
		}
	}
	return slices.ContainsFunc(f.next.Notices, template.Notice.IsMissingBootstrap)
}

func (f *forecaster) acceptsDeploy() bool {
	return f.top.Stable() || (f.request.StartsAgain && f.top.Status == "ROLLBACK_COMPLETE")
}

func obstacle(name, typ string, why words.Message) plan.Item {
	outlook := &plan.Outlook{Risks: []plan.Risk{plan.RiskFailure}, Fails: words.Messages{why}}
	return plan.Item{ID: name, Type: typ, Action: action.Noop, Outlook: outlook}
}

// uncheckedRow is the row of something that may be an obstacle.
func uncheckedRow(name, typ string, why words.Message) plan.Item {
	outlook := &plan.Outlook{Risks: []plan.Risk{plan.RiskFailure}, Unchecked: words.Messages{why}}
	return plan.Item{ID: name, Type: typ, Action: action.Noop, Outlook: outlook}
}

// markForecastUnchecked gives the stack's row every risk, since any row may be missing.
func (f *forecaster) markForecastUnchecked(why words.Message) {
	it := uncheckedRow(f.Name(), stackType, why)
	it.Outlook.Risks = plan.Risks()
	f.addOwnRow(it)
}

// checkPolicy fails a change that the stack policy denies. denied has that policy's denials as guards.
func (f *forecaster) checkPolicy(r *row, denied record.Guards) {
	switch {
	case r.Removal && r.isDenied(denied, record.NeverDelete):
		r.fail(words.FailsPolicy.With("Update:Delete"))
	case r.Action == action.Replace && r.isDenied(denied, record.NeverReplace):
		r.fail(words.FailsPolicy.With("Update:Replace"))
	case r.Action == action.Update && r.isDenied(denied, record.NeverUpdate):
		r.fail(words.FailsPolicy.With("Update:Modify"))
	}
}

func (r *row) isDenied(denied record.Guards, key record.GuardKey) bool {
	return slices.Contains(denied, record.Guard{Key: key, Value: r.ID})
}

// checkGone finds a change that needs an object which no longer exists: its own, or one of which it uses an attribute.
func (f *forecaster) checkGone(r *row) {
	if r.next == nil || f.reverts(r) {
		return
	}
	if r.Action == action.Update && !r.editsProperties() {
		return
	}
	if r.Action == action.Update && f.isGone(r.ID) {
		r.fail(f.whyGoneFails(r))
	}
	uses := r.next.Uses()
	isGoneParent := func(use template.Use) bool { // Another service may take the name of what is gone for a mere text.
		return f.isGone(use.ID) && !f.rows[use.ID].BringsNew() && state.Service(f.rows[use.ID].Type) == state.Service(r.Type)
	}
	if why, lacks := f.lackingAttribute(uses); lacks {
		r.fail(why)
	} else if i := slices.IndexFunc(uses, isGoneParent); i >= 0 && r.makesObject() {
		r.fail(words.FailsParentGone.With(uses[i].ID))
	}
}

// lackingAttribute finds the use of an attribute that its resource will not have.
func (f *forecaster) lackingAttribute(uses []template.Use) (why words.Message, lacks bool) {
	for _, use := range uses {
		used := f.rows[use.ID]
		if use.Attr == "" || used == nil {
			continue
		}
		if f.isGone(use.ID) && !used.BringsNew() {
			return words.FailsUsesGone.With(use.ID, use.Attr), true
		}
		if param := used.paramNeededFor(use.Attr); param != "" && resource.IsOff(f.paramsAfter(used)[param]) {
			return words.FailsNoAttribute.With(use.ID, use.Attr, param), true
		}
	}
	return words.Message{}, false
}

func (r *row) paramNeededFor(attr string) string {
	if r.schema == nil || r.next == nil || r.schema.Output(attr) == nil {
		return ""
	}
	return r.schema.Output(attr).Needs
}

// whyGoneFails returns the reason for the failed update of a deleted resource. A new logical ID is the usual fix. If
// the new resource would get the old physical ID, the clean-up would delete it, so the message also names the params to
// change.
func (f *forecaster) whyGoneFails(r *row) words.Message {
	params := textsOf(f.paramsAfter(r))
	if key := r.sharedAddress(params, params); key != "" {
		return words.FailsGoneNamed.With(r.Physical, key)
	}
	return words.FailsGone.With(r.Physical)
}

// checkName reads whether the name of a new object is free. CloudFormation creates before it deletes, so a removal frees none.
func (f *forecaster) checkName(ctx context.Context, r *row) {
	if !r.takesName() || r.uniqueName() == "" {
		return
	}
	if r.Order == plan.CreateFirst && r.changesOnlyCase() && !f.isGone(r.ID) {
		r.fail(words.FailsOnlyCase.With(r.uniqueName()))
		return
	}
	occupant, err := f.deployed.Occupant(ctx, r.Type, identity.WithOwnKey(r.schema, r.next.Sketch(f.attributesForNames)))
	switch {
	case err != nil:
		r.Outlook.Unchecked = append(r.Outlook.Unchecked, words.ForecastNameUnread.With(err))
	case occupant == "", f.isFreed(r, occupant):
	case r.Order == plan.DeleteFirst && f.hasPhysicalID(r.ID, occupant):
	case r.schema.Name == nil && f.hasPhysicalID(r.ID, occupant): // checkPlace says what must change.
	default:
		r.fail(f.whyNameIsTaken(r, occupant))
	}
}

// changesOnlyCase reports whether a replacement's new name is the old one to a service that ignores case, as IAM does.
func (r *row) changesOnlyCase() bool {
	isKeyedByName := len(r.schema.Key) == 1 // A further part, such as a table's database, may make it another object.
	if r.Action != action.Replace || !r.schema.FoldKey || !isKeyedByName {
		return false
	}
	name := r.uniqueName()
	return name != r.Physical && strings.EqualFold(name, r.Physical)
}

// whyNameIsTaken returns the reason for a taken name, with the stack's resource that has the name, if there is one.
// occupant is the physical ID found under the name. A resource that could not be read is matched by its declaration.
func (f *forecaster) whyNameIsTaken(r *row, occupant string) words.Message {
	for _, id := range lists.SortedKeys(f.rows) {
		other := f.rows[id]
		if other.Type != r.Type || other.isNewToStack() || f.isGone(id) {
			continue
		}
		declaresIt := other != r && other.old != nil && other.sharedAddress(textsOf(f.paramsBefore(other)), textsOf(f.paramsAfter(r))) != ""
		switch {
		case !declaresIt && !f.hasPhysicalID(id, occupant):
		case other == r && !r.editsProperty(r.schema.Name.Param):
			return words.FailsFixedName.With(r.uniqueName())
		case other == r:
			return words.FailsOwnName.With(r.uniqueName())
		case other.Removal:
			return words.FailsNameOccupied.With(r.uniqueName(), id)
		default:
			return words.FailsNameInUse.With(r.uniqueName(), id)
		}
	}
	if param := r.keyParam(); param != "" {
		return words.FailsKeyTaken.With(r.uniqueName(), param)
	}
	if r.Action == action.Replace { // An import adds a resource to the stack, and this logical ID has its object already.
		return words.FailsNewNameTaken.With(r.uniqueName())
	}
	return words.FailsNameTaken.With(r.uniqueName())
}

// hasPhysicalID reports whether a read of one of the stack's resources has found this physical ID, in Reclaim's
// spelling.
func (f *forecaster) hasPhysicalID(id, physical string) bool {
	live := f.live[id]
	return live != nil && live.Object != nil && f.rows[id].schema.Physical(live.Object.Key) == physical
}
