package tui

import (
	"slices"

	"reclaim/ui/text"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// page shows one row of the screen below it in full.
type page struct {
	view
	over     screen
	content  func(*page) (title string, text widget.Text)
	own      widget.Keys
	unfolded bool // x: equal parts too
	raw      bool // v: as JSON

	title string
	width int
	text  widget.Text // kept until a key or the clock may have changed it, since diffs are costly
}

func (m *model) openPage(content func(*page) (string, widget.Text)) *page {
	p := &page{view: m.newView(m.top().subject()), over: m.top(), content: content}
	p.pager = widget.NewPager()
	p.over.base().list.Pin()
	m.open(p)
	return p
}

// zoom shows a screen's detail alone.
func (m *model) zoom(s screen) {
	m.openPage(func(*page) (string, widget.Text) {
		f := s.frame()
		if v := s.base(); v.err != nil {
			f.List = &widget.List{}
			showError(&f, v.err)
		}
		if d := &f.Detail; m.canvas.Short() { // the choices must not be a page away
			d.Facts, d.Choices = d.Choices, d.Facts
		}
		return f.Detail.Title, f.Detail.All()
	})
}

// frameOver starts the frame of a screen that lies over another, with the same first line.
func frameOver(s screen, title string) widget.Frame {
	below := s.frame()
	return widget.Frame{Place: below.Place, Status: below.Status, Title: title}
}

func (p *page) tick()          { p.text = nil }
func (p *page) copies() []clip { return p.over.copies() }

func (p *page) frame() widget.Frame {
	if p.text == nil || p.width != p.canvas.Width {
		p.width = p.canvas.Width
		p.title, p.text = p.content(p)
	}
	f := frameOver(p.over, p.title)
	f.Text, p.command = p.text, p.over.base().command
	return f
}

// keys include those of the list that choose or act. They go back to the list, where their effect shows.
func (p *page) keys() widget.Keys {
	keys := slices.DeleteFunc(p.over.keys(), func(k widget.Key) bool { return k.Effect == widget.Reads })
	for i, k := range keys {
		keys[i].Word = when(k.Effect == widget.Chooses && k.Names != "B", k.Word)
		keys[i].Do = func() {
			p.back()
			k.Do()
		}
	}
	return slices.Concat(keys, p.own, widget.Keys{{Names: "esc z enter", Word: "list", Help: "back to the list", Do: p.back}})
}

func (p *page) toggle(name, word string, flag *bool) {
	p.own = append(p.own, widget.Key{Names: name, Word: word, Help: word, Do: func() { *flag, p.text = !*flag, nil }})
}

// openPrinted shows what a command would print.
func (m *model) openPrinted(title string, print func(text.Page) string) {
	var out widget.Text
	out.Say(theme.Plain, print(text.Page{Width: m.canvas.Width - 2, Now: m.now(), All: true}))
	m.openPage(func(*page) (string, widget.Text) { return title, out })
}
