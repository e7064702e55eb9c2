package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file assumes the worst of a new value that is not known. For example, a log group's RetentionInDays is !GetAtt
// Days.Value, and the user edits the SSM parameter Days. The forecast cannot tell whether the retention shrinks, so the
// row gets the risk of a loss.
//
// Likewise, a table that gets a condition on a NoEcho parameter may be deleted. leaveOpen records each such question,
// and the parameters that would answer it.

// markPossibleLosses is for a property whose new value is not known.
func (r *row) markPossibleLosses(property string, after value.Value) {
	for _, loss := range r.schema.Losses {
		if loss.Param == property {
			r.risksLoss = true
			r.leaveOpen(words.ForecastUnknownMayLose.With(property, loss.What), after)
		}
	}
}

// markPossibleAccess finds the edits that the rules of access cannot see, because one text stands for an unknown value on both sides.
func (f *forecaster) markPossibleAccess(r *row) {
	for _, e := range lists.Filter(r.edits, func(e edit) bool { return e.isProperty }) {
		read := r.readByAccessRules(e.name, e.after)
		mayEditHidden := e.unseen && len(template.WithheldIn(read)) > 0
		if mayEditHidden || slices.ContainsFunc(read.Waits(), f.isChangingSetting) {
			r.risksAccess = true
			r.leaveOpen(words.ForecastUnknownMayOpen.With(e.name), read)
		}
	}
}

// readByAccessRules lists the parts of a property's value that decide about access.
func (r *row) readByAccessRules(property string, v value.Value) value.Value {
	var parts []value.Value
	for _, rule := range r.schema.Exposure {
		for _, path := range rule.Paths() {
			if steps := strings.Split(path, "."); steps[0] == property {
				parts = append(parts, valuesAt(v, steps[1:]))
			}
		}
	}
	return value.ListOf(parts...)
}

// isChangingSetting reports whether an awaited attribute, such as "Range.Value", repeats an edited property or is a handler's answer.
// One that only names its resource means the same resource afterwards.
func (f *forecaster) isChangingSetting(ref string) bool {
	id, attr, _ := strings.Cut(ref, ".")
	source := f.rows[id]
	if source == nil || namesResource(attr) {
		return false
	}
	answersAgain := resource.IsCustom(source.Type) && source.Action == action.Update
	return source.editsProperty(attr) || answersAgain
}

func namesResource(attr string) bool { return identifies(attr) || strings.HasSuffix(attr, "Name") }

// markPossibleRemoval marks an existing resource that gets a new condition which cannot be evaluated. Its unedited
// conditions need no check, because the resource exists.
func (f *forecaster) markPossibleRemoval(r *row) {
	if r.old == nil || r.isNewToStack() || f.isCovered(r.ID) {
		return
	}
	added := conditionsOnlyOf(r.next, r.old)
	if len(added) == 0 {
		return
	}
	if r.Action == action.Noop {
		r.Act(action.Update, plan.ApprovalChange)
	}
	why := words.ForecastMayLeave
	if !state.Keeps(r.old.WrittenDeletionPolicy()) {
		why = words.ForecastMayBeDeleted
		r.risksDelete = true
		r.risksLoss = r.risksLoss || r.schema == nil || r.containsData()
	}
	r.risksAccess = r.risksDelete && f.opensByLeaving(r)
	r.leaveOpen(why.With(), value.ListOf(added...))
}

// opensByLeaving reports whether a resource's delete would open access, as that of a policy which denies something does.
func (f *forecaster) opensByLeaving(r *row) bool {
	removal := exposure.Resource{ID: r.ID, Aliases: exposure.Aliases{}, Old: f.mentioning(r.old)}
	return r.schema == nil || slices.ContainsFunc(exposure.Compare(r.schema.Exposure, removal), exposure.Change.Opens)
}

// conditionsOnlyOf returns the values of the undecided conditions that one declaration has and the other lacks.
func conditionsOnlyOf(one, other *template.Resource) (values []value.Value) {
	for _, c := range one.OpenConditions() {
		if !slices.ContainsFunc(other.OpenConditions(), func(o template.Written) bool { return cfn.Mangle(o.Form) == cfn.Mangle(c.Form) }) {
			values = append(values, c.Value)
		}
	}
	return values
}

// leaveOpen notes what an unknown value keeps from being checked, and names the parameters that would settle it.
func (r *row) leaveOpen(why words.Message, unknown value.Value) {
	r.openQuestions = append(r.openQuestions, why)
	for _, secret := range template.WithheldIn(unknown) {
		r.wantedParameters = append(r.wantedParameters, secret.Parameter)
	}
}

// explainOpenQuestions must follow assignRisks, which gives every risk to a row that is marked as not checked.
func (r *row) explainOpenQuestions() {
	r.Outlook.Unchecked = append(r.Outlook.Unchecked, r.openQuestions...)
	for _, name := range slices.Compact(slices.Sorted(slices.Values(r.wantedParameters))) {
		r.Outlook.Unchecked = append(r.Outlook.Unchecked, words.ForecastGiveHidden.With(name))
	}
}
