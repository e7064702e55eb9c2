package tui

import (
	"context"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/runevents"
	"reclaim/ui/text/describe"
)

// openPast shows a run that is over.
func (m *model) openPast(e *record.Run) {
	read := func(ctx context.Context) (stackinfo.Past, error) { return m.app.StackInfo.Past(ctx, *e) }
	loadOver(m.top().base(), read, func(past stackinfo.Past) { m.showPast(e, past) })
}

func (m *model) showPast(e *record.Run, past stackinfo.Past) *runScreen {
	st := m.home.lookup(e.Stack)
	r := m.newRun(e.Stack, e.Verb, m.app.Line("history", st.word, e.ID))
	r.outcome.Outcome = deploy.Outcome{RunID: e.ID, Exit: e.Exit, Summary: e.Result, Outputs: e.Outputs}
	r.superseded = st.Last == nil || st.Last.ID != e.ID
	if e.Ended.IsZero() {
		r.failure = &runevents.DiedError{RunID: e.ID}
	}
	m.open(r)
	r.plan = describe.ReviewOfRun(past.Plan)
	r.gaps = describe.Gaps(e, &past)
	r.timeline = past.Timeline()
	r.arrange()
	return r
}
