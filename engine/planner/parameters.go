package planner

import (
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// noteParameters records which are set, and notes those that are kept and those that go back to their defaults.
func (m *maker) noteParameters(p *plan.Plan, previous value.Map) {
	now := p.Template.Parameters
	if len(now) == 0 {
		return
	}
	p.Basis.Parameters = value.Map{}
	var reset []string
	for _, name := range now.Keys() {
		if slices.Contains(m.opts.Set, name) {
			p.Basis.Parameters[name] = now[name]
		} else if previous[name].IsSet() && !value.Equal(previous[name], now[name]) {
			if now[name].HasSensitive() { // it may have become NoEcho since
				previous = previous.With(name, now[name])
			}
			reset = append(reset, name)
		}
	}
	if len(p.Template.Kept) > 0 {
		p.Note(words.ParametersKept.With(plan.Assignments(now, p.Template.Kept)))
	}
	if len(reset) > 0 {
		p.Note(words.ParametersLeft.With(plan.Assignments(previous, reset)))
	}
}
