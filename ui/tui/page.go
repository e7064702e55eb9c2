package tui

import (
	"cmp"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"reclaim/ui/text"
	"reclaim/ui/tui/widget"
)

// An overlay is a screen that opens over another one, such as a confirmation, a menu or a page. A page is a scrolling
// text about the selected row, which enter or z opens when the detail pane is too small for it.

// overlay is what all overlays embed. An overlay keeps the first line of the screen below it.
type overlay struct {
	view
	below screen
}

// newOverlay pins the cursor below, so that what it shows and what its keys act on stay the same row.
func (m *model) newOverlay(pager *widget.Pager) overlay {
	o := overlay{view: m.newView(m.top().subject()), below: m.top()}
	o.pager = pager
	o.below.base().list.Pin()
	return o
}

func (o *overlay) titled(title string) widget.Frame {
	return widget.Frame{Header: o.below.frame().Header, Title: title}
}

// asDialog returns the frame of the screen below, with a dialog over it.
func (o *overlay) asDialog(d *widget.Dialog) widget.Frame {
	f := wholeFrame(o.below)
	f.Message = line()
	f.Dialog = d
	return f
}

// forward returns a function that closes the overlay and presses a key on the screen below. That screen then decides
// whether the key still works.
func (o *overlay) forward(name string) func() {
	return func() {
		o.back()
		o.press(tea.KeyPressMsg{Text: name})
	}
}

// page shows one row of the screen below it in full.
type page struct {
	overlay
	content func(*page) widget.Detail
	own     widget.Keys
	sameAs  string // its command, if not that of the screen below
	live    bool   // the content changes with time
	raw     bool   // v: as JSON

	title string
	text  widget.Text // kept, since diffs are costly
	width int         // that text was made for; 0 if it is out of date
}

func (m *model) openPage(content func(*page) widget.Detail) *page {
	p := &page{overlay: m.newOverlay(widget.NewPager()), content: content}
	m.open(p)
	return p
}

// zoom shows a screen's banner and detail without its list.
func (m *model) zoom() {
	m.openPage(func(p *page) widget.Detail {
		d := p.withBanner(p.below.frame().Detail)
		if m.canvas.Short() { // the choices must not be a page away
			d.Body, d.Choices = d.Choices, d.Body
		}
		return d
	}).live = true
}

// withBanner puts the error and the banner of the screen below above a detail, since z is also the way to read the rest of those.
func (p *page) withBanner(d widget.Detail) widget.Detail {
	d.Lead = slices.Concat(p.below.frame().Banner.Lead, d.Lead)
	below := p.below.base()
	if below.err == nil {
		return d
	}
	failure := p.errorDetail(below.err)
	if len(below.list.Rows()) > 0 || len(p.below.frame().Banner.Lead) > 0 { // What was known must be readable without credentials.
		failure.Body.Section("", slices.Concat(d.Lead, d.Body))
	}
	return failure
}

// openPrinted shows what a command would print.
func (m *model) openPrinted(title string, print func(text.Page) string) {
	m.openPage(func(*page) widget.Detail {
		return widget.Detail{Title: title, Lead: paragraphs(print(text.Page{Width: m.canvas.PageWidth(), Now: m.now(), All: true}))}
	})
}

func (p *page) copies() []clip { return p.below.copies() }

// arrange has the next frame make the text anew.
func (p *page) arrange() { p.width = 0 }

func (p *page) tick() {
	if p.live {
		p.arrange()
	}
}

// crumb is the first part of the title, which names the row.
func (p *page) crumb() string {
	const longest = 24
	name, _, _ := strings.Cut(p.title, "  ")
	return widget.Cut(cmp.Or(name, "detail"), longest)
}

func (p *page) frame() widget.Frame {
	if p.width != p.canvas.Width {
		d := p.content(p)
		p.title = d.Title
		p.text = d.All()
		p.width = p.canvas.Width
	}
	f := p.titled(p.title)
	f.Text = p.text
	p.command = cmp.Or(p.sameAs, p.below.base().command)
	return f
}

// keys include those of the list that choose or act. They go back to the list, where their effect shows.
func (p *page) keys() widget.Keys {
	keys := slices.DeleteFunc(p.below.keys(), func(k widget.Key) bool { return k.Effect == widget.Reads })
	for i, k := range keys {
		keys[i] = k.InFooterIf(k.Effect == widget.Chooses && k.Names != "B")
		keys[i].Do = p.forward(k.Name())
	}
	return slices.Concat(keys, p.own, widget.Keys{{Names: "esc z enter", Word: "list", Help: "back to the list", Do: p.back}})
}
