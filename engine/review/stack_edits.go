package review

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file has the edits of the stack itself. outputs.go has those of its outputs.

// These stand in the place of a resource's type.
const (
	stackType     = "Stack"
	exportType    = "Export"
	parameterType = "Parameter"
	templateType  = "Template"
)

// addOwnRow adds a row that is no resource, or adds to the one of that name.
func (f *forecaster) addOwnRow(it plan.Item) {
	for _, other := range f.plan.Forecast.Obstacles {
		if other.ID != it.ID || other.Type != it.Type {
			continue
		}
		o := other.Outlook
		o.Fails = append(o.Fails, it.Outlook.Fails...)
		o.Unchecked = append(o.Unchecked, it.Outlook.Unchecked...)
		o.Risks = lists.Filter(plan.Risks(), func(risk plan.Risk) bool { return o.Has(risk) || it.Outlook.Has(risk) })
		return
	}
	f.plan.Forecast.Obstacles = append(f.plan.Forecast.Obstacles, it)
}

// compareTags names the stack's tags that change. A deploy that gives none keeps them.
func (f *forecaster) compareTags() {
	next := f.request.Given.Tags
	if !f.Exists() || len(next) == 0 {
		return
	}
	all := maps.Clone(next)
	maps.Copy(all, f.top.Tags)
	var edits []string
	for _, key := range lists.SortedKeys(all) {
		before, had := f.top.Tags[key]
		after, has := next[key]
		switch {
		case !had:
			edits = append(edits, "+ "+key+"="+after)
		case !has:
			edits = append(edits, "- "+key+"="+before)
		case before != after:
			edits = append(edits, key+" "+before+" → "+after)
		default:
			continue
		}
		f.plan.Forecast.Tags = append(f.plan.Forecast.Tags, key)
	}
	if len(edits) > 0 {
		f.plan.Note(words.ForecastRetags.With(strings.Join(edits, ", ")))
		f.plan.Forecast.OnlyOutputs = true
	}
}

// findExposedParameters gives a row to each parameter that is no longer NoEcho. Whoever may describe the stack can then read it.
func (f *forecaster) findExposedParameters() {
	for _, p := range f.request.Template.Parameters() {
		if !p.NoEcho && slices.Contains(f.secrets, p.Name) {
			f.addExposed(p.Name, parameterType)
		}
	}
}

// addExposed adds the row of a parameter or an output that begins to show a secret.
func (f *forecaster) addExposed(name, typ string) {
	it := plan.Item{ID: name, Type: typ, Outlook: &plan.Outlook{Risks: []plan.Risk{plan.RiskAccess}}}
	it.Action = action.Update
	it.Access = []exposure.Change{droppedProtection(name, "NoEcho", "on", "off")}
	it.Explain(words.ForecastEchoes.With())
	f.addOwnRow(it)
	f.plan.Forecast.OnlyOutputs = true
}
