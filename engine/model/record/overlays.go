package record

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file works out which stored template describes each resource after a partial deploy (S24). For example, a
// template edits the function Api and the queue Jobs, and is deployed with --only Api. No template now describes the
// whole stack: Api is as in that run's template, and Jobs is as in the previous one. Each such run is an "overlay".

// OutputPrefix precedes an output's name in a list that also has logical IDs. No logical ID has a dot.
const OutputPrefix = "Outputs."

// Overlays says which run's template describes each resource and output of a stack, as one run has left the stack.
type Overlays struct {
	// Sent has the logical IDs that each of the Unsummarized runs has written without a problem, by the run's ID.
	Sent map[string][]string

	runs  []Run  // all runs of the stack
	parts []*Run // the runs that applied only some of their template, the newest first
	base  *Run   // the run before parts, whose template describes all the rest; nil if there is none
}

// OverlaysAfter returns the overlays of a stack after runs[at]. Only a finished part rests on earlier runs. A run that has
// failed stands for its whole template, because nobody wants to return to half of it.
func OverlaysAfter(runs []Run, at int) Overlays {
	if !runs[at].IsFinishedPart() {
		return Overlays{runs: runs, base: &runs[at]}
	}
	return overlaysUpTo(runs, at)
}

// WithoutOverlays returns the overlays in which the template of one run describes everything.
func WithoutOverlays(run *Run) Overlays {
	alone := *run
	alone.Basis.Overlays = nil
	return Overlays{base: &alone}
}

// overlaysUpTo walks back from runs[at] to the last run that left nothing out.
func overlaysUpTo(runs []Run, at int) Overlays {
	l := Overlays{runs: runs}
	undone := map[string]bool{}
	for i := at; i >= 0 && l.base == nil && !runs[i].EndsStack(); i-- {
		run := &runs[i]
		leftNothing := run.IsFinishedPart() && run.Unapplied != nil && len(run.Unapplied) == 0
		switch {
		case undone[run.ID]:
		case run.isWhole(), leftNothing:
			l.base = run
		case run.appliesTemplate():
			l.parts = append(l.parts, run)
		case run.completed(VerbRollback): // It has deleted what its run created.
			undone[run.Of] = true
		}
	}
	return l
}

// Top returns the run after which the stack had these overlays.
func (l Overlays) Top() *Run {
	if len(l.parts) == 0 {
		return l.base
	}
	return l.parts[0]
}

// Unsummarized returns the overlays that did not store what they left out, so that only their journal tells.
func (l Overlays) Unsummarized() []*Run {
	return lists.Filter(l.parts, func(run *Run) bool { return run.Unapplied == nil })
}

// HasUnfollowed reports whether an overlay has left a resource Unfollowed, and each later one has left that resource out. No
// combination of templates describes such a stack.
func (l Overlays) HasUnfollowed() bool {
	for i, part := range l.parts {
		isStillLeft := func(id string) bool {
			return !slices.ContainsFunc(l.parts[:i], func(later *Run) bool { return !slices.Contains(later.Unapplied, id) })
		}
		if slices.ContainsFunc(part.Unfollowed, isStillLeft) {
			return true
		}
	}
	return false
}

// OfResource returns the run whose template describes a resource, or says that it does not exist. It returns nil if no
// run has applied the resource.
func (l Overlays) OfResource(id string) *Run {
	for _, run := range l.parts {
		isApplied := !slices.Contains(run.Unapplied, id)
		if run.Unapplied == nil {
			isApplied = slices.Contains(l.Sent[run.ID], id)
		}
		if isApplied {
			return TemplateOf(l.runs, run, id)
		}
	}
	return TemplateOf(l.runs, l.base, id)
}

// OfOutput returns the run whose template gave an output its value, or nil if the stack lacked that output. A partial
// deploy keeps an output's stored value unless one of its sources changes, so that is the first run with the value.
func (l Overlays) OfOutput(name string) *Run {
	writer := l.Top()
	if len(l.parts) == 0 || writer.Outputs == nil {
		return TemplateOf(l.runs, writer, OutputPrefix+name)
	}
	at := slices.IndexFunc(writer.Outputs, func(o Output) bool { return o.Name == name && !o.Value.HasUnknown() })
	if at < 0 {
		return nil
	}
	stored := writer.Outputs[at]
	isSame := func(o Output) bool {
		return o.Name == name && o.Export == stored.Export && value.Equal(o.Value, stored.Value)
	}
	for _, run := range l.chain()[1:] {
		if run.Outputs == nil { // The run was killed.
			continue
		}
		if !slices.ContainsFunc(run.Outputs, isSame) {
			break
		}
		writer = run
	}
	return TemplateOf(l.runs, writer, OutputPrefix+name)
}

// Runs returns the runs whose templates are needed: Top, and then the others, the newest first.
func (l Overlays) Runs() []*Run {
	const anyOther = "" // stands for the resources that no run lists
	ids := []string{anyOther}
	needed := map[*Run]bool{l.base: true}
	for _, run := range l.chain() {
		ids = append(ids, run.Unapplied...)
		ids = append(ids, l.Sent[run.ID]...)
		ids = slices.AppendSeq(ids, maps.Keys(run.Basis.Overlays))
	}
	for _, id := range lists.Unique(ids) {
		needed[l.OfResource(id)] = true
	}
	top := l.Top()
	for _, o := range top.Outputs {
		needed[l.OfOutput(o.Name)] = true
	}
	found := []*Run{top}
	delete(needed, top)
	delete(needed, nil)
	for i := len(l.runs) - 1; i >= 0 && len(found) <= len(needed); i-- {
		if needed[&l.runs[i]] {
			found = append(found, &l.runs[i])
		}
	}
	return found
}

// chain returns the parts, followed by the base if there is one.
func (l Overlays) chain() []*Run {
	return lists.Without(append(slices.Clone(l.parts), l.base), nil)
}

// TemplateOf returns the run from whose template a run, which may be nil, has taken a resource or an output. That is
// the run itself, unless it restored several overlays. The result is nil if those lacked the resource.
func TemplateOf(runs []Run, run *Run, id string) *Run {
	if run == nil {
		return nil
	}
	overlay, hasOverlays := run.Basis.Overlays[id]
	if !hasOverlays {
		return run
	}
	return cmp.Or(lists.Where(runs, func(run *Run) bool { return run.ID == overlay })...)
}
