package widget

// A feed is a pager whose text grows at the end, as a log does. It stays at the end until the user scrolls up or jumps
// to a line. Its owner wraps each line once, because wrapping the whole text at every change would slow down the keys.

// NewFeed makes an empty feed. A feed ignores the text of the frame.
func NewFeed() *Pager { return &Pager{isFeed: true} }

// Feed sets the lines of a feed, which must fit the width of a page. If the feed is held, top is the first line in view.
func (p *Pager) Feed(lines Text, top int) {
	p.lines = lines
	p.top = top
	p.found = top
}

// IsScrolledBack reports whether the user has taken a feed away from its end.
func (p *Pager) IsScrolledBack() bool { return p.isHeld }

// Release returns a feed to its end.
func (p *Pager) Release() { p.isHeld = false }

// Top is the first line in view.
func (p *Pager) Top() int { return p.top }

// PreviousStop scrolls to the previous line that is marked as a stop. In a feed that is not held, that is the last one.
func (p *Pager) PreviousStop() bool { return p.seek(-1, func(i int) bool { return p.lines[i].Stop }) }
