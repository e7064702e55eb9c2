package widget

// An AnswerArea remembers where the last frame has drawn the answers of its detail, so that a click can find them.
type AnswerArea struct {
	left, top int  // the first cell inside the detail's pane
	lines     Text // of that pane
}

// place records a pane whose last line is the last of the body. a may be nil.
func (a *AnswerArea) place(p pane, left int, body []string) {
	const header = 1
	if a != nil {
		*a = AnswerArea{left: left, top: header + len(body) - p.height, lines: p.text}
	}
}

// At returns the index of the answer at a cell of the screen.
func (a *AnswerArea) At(x, y int) (index int, found bool) {
	line := y - a.top
	if x < a.left || line < 0 || line >= len(a.lines) {
		return 0, false
	}
	return a.lines[line].Answer - 1, a.lines[line].Answer > 0
}
