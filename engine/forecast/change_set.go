package forecast

import (
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file applies an existing change set to a forecast. A change set is CloudFormation's own statement of what it
// will do, so it decides each row's action. The values still come from the templates, because a change set may truncate
// them.
//
// For example, the table Carts gets another key. The forecast expects a replacement, but the change set says
// "Conditional". The row becomes a possible replacement, with a note that the two disagree. Start at overrule.

func (f *forecaster) indexChangeSet() {
	f.changes = map[string]cfn.Change{}
	var index func(path string, set *cfn.ChangeSet)
	index = func(path string, set *cfn.ChangeSet) {
		for _, c := range set.Changes {
			f.changes[path+c.ID] = c
			if c.Nested != nil {
				index(path+c.ID+"/", c.Nested)
			}
		}
	}
	if f.proposal != nil {
		index("", &f.proposal.ChangeSet)
	}
}

// isCovered reports whether the change set decides about a resource. It includes the resources of a nested stack only
// if it was created with nested change sets.
func (f *forecaster) isCovered(id string) bool {
	for end := range id {
		if id[end] != '/' {
			continue
		}
		if stack, listed := f.changes[id[:end]]; listed && stack.Nested == nil {
			return false
		}
	}
	return f.proposal != nil
}

// overrule gives a row the change set's action, and says so where the forecast had another.
func (f *forecaster) overrule(r *row) {
	if !f.isCovered(r.ID) {
		return
	}
	forecast := r.verdict()
	c, listed := f.changes[r.ID]
	switch {
	case !listed && r.Action != action.Noop:
		f.plan.Note(words.ChangeSetLacks.With(r.ID, forecast))
		r.Item = plan.Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Action: action.Noop, Physical: r.Physical, Construct: r.Construct, Outlook: r.Outlook}
		r.edits = nil
		return
	case c.Action == "Modify" && r.Action != action.Create && !r.Removal:
		f.modify(r, c)
	case c.Action == "Import" && r.Action == action.Create:
		r.Act(action.Adopt, plan.ApprovalChange, words.ChangeSetImports.With())
		return
	case c.Action == "Add" && r.Action == action.Create, c.Action == "Remove" && r.Removal:
	case c.Action == "Add" && f.reverts(r) && f.isGone(r.ID): // addDrift makes a create of it.
	case c.Action == "SyncWithActual" && r.Action == action.Update: // The object has the edit already.
		f.modify(r, c)
	case listed:
		r.Outlook.Unchecked = append(r.Outlook.Unchecked, words.ChangeSetOtherAction.With(c.Action))
		if r.Action == action.Noop {
			r.Action = action.Update
		}
		return
	}
	r.obeyPolicy(c.PolicyAction)
	switch {
	case r.verdict() == forecast:
	case len(r.edits) == 0 && c.Replacement == "Conditional":
		r.Also(words.ChangeSetUnsure.With())
	default:
		r.Also(words.ChangeSetOverrules.With(r.verdict(), forecast))
	}
}

// verdict says in a word or two what would happen to the resource.
func (r *row) verdict() string {
	switch {
	case r.Action == action.Noop:
		return "no change"
	case r.MayBeReplaced():
		return "a possible replacement"
	case r.Action == action.Update:
		return "an update"
	case r.Action == action.Replace:
		return "a replacement"
	}
	return "a " + string(r.Action)
}

// modify applies a change set's "Modify" to a row, whose Replacement is "True", "False" or "Conditional".
func (f *forecaster) modify(r *row, c cfn.Change) {
	if c.Replacement == "True" {
		r.Cause = recreating(c, r.Cause)
		r.replace(f.env.Stacks.Replacing(r.Type).DeleteFirst)
		return
	}
	unsure := slices.Concat(r.Cause, r.MaybeReplace)
	switch r.Action {
	case action.Replace:
		r.Act(action.Update, plan.ApprovalChange, words.ChangesSettings.With(words.Plural(len(r.edits), "property", "properties")))
	case action.Noop:
		r.Act(action.Update, plan.ApprovalChange, words.ChangeSetLists.With(strings.Join(slices.Compact(slices.Clone(c.Scope)), ", ")))
	}
	r.Cause = nil
	r.Order = ""
	r.Old = ""
	r.Superseded = false
	r.MaybeReplace = nil
	if c.Replacement == "Conditional" {
		inPlace := f.env.Stacks.Replacing(r.Type).InPlace
		r.MaybeReplace = lists.Filter(recreating(c, unsure), func(path value.Path) bool { return !slices.Contains(inPlace, path.Top()) })
		if len(r.MaybeReplace) == 0 {
			r.Also(words.ChangeSetInPlace.With())
		}
	}
}

// recreating returns the properties for which a change set would make a new object. If it does not say, the forecast's stand.
func recreating(c cfn.Change, forecast []value.Path) (paths []value.Path) {
	for _, d := range c.Details {
		path := value.Path("").Child(d.Name)
		if d.Name != "" && d.Recreation != "Never" && !slices.Contains(paths, path) {
			paths = append(paths, path)
		}
	}
	switch {
	case len(paths) > 0:
		return paths
	case len(forecast) > 0:
		return forecast
	}
	return []value.Path{"Properties"}
}

// obeyPolicy takes what becomes of the old object from a PolicyAction, such as "ReplaceAndRetain".
func (r *row) obeyPolicy(policyAction string) {
	policy, ofReplacement := strings.CutPrefix(policyAction, "ReplaceAnd")
	switch {
	case !slices.Contains([]string{record.PolicyDelete, record.PolicyRetain, record.PolicySnapshot}, policy):
	case ofReplacement:
		r.PolicyReplace = policy
	default:
		r.PolicyDelete = policy
	}
}
