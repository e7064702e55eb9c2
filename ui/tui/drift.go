package tui

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/ui/text"
	"reclaim/ui/tui/widget"
)

// openDrift needs no template, unlike a plan.
func (m *model) openDrift(id record.StackID) {
	var found *plan.Drift
	p := m.openPage(func(p *page) widget.Detail {
		d := widget.Detail{Title: "Drift of " + id.Name}
		if p.err != nil {
			return errorDetail(p.err)
		}
		if found != nil {
			d.Lead = paragraphs(text.Page{Width: m.canvas.Width - 2, Now: m.now(), All: p.unfolded}.Drift(found, nil))
		}
		return d
	})
	check := func() {
		load(&p.view, "checking AWS", func(ctx context.Context) (*plan.Drift, error) {
			d, _, err := m.app.Drift(ctx, id)
			return d, err
		}, func(d *plan.Drift) {
			found = d
			p.arrange()
		})
	}
	p.live, p.sameAs, p.own = true, m.app.Line("drift", m.home.lookup(id).word), widget.Keys{p.refreshKey(check), p.foldKey("show all")}
	check()
}
