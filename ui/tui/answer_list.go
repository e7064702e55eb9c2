package tui

import (
	"slices"

	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file lets the user choose one of a row's answers. No answer has a key of its own: enter moves the cursor into the
// list in the detail pane, the arrows move it there, and enter chooses. The evidence above the answers stays in view.

var digitKeys = widget.Key{Names: "0 1 2 3 4 5 6 7 8 9", Effect: widget.Chooses, Off: "Answers have no numbers. Press enter to choose one."}

// answerKeys returns the keys of a row that has answers, or nil. off is why nothing can be chosen now. details opens the row
// in full.
func (m *model) answerKeys(choices []choice, off string, details func()) widget.Keys {
	if len(choices) == 0 {
		return nil
	}
	return widget.Keys{
		{Names: "enter", Word: "answer…", Help: "choose an answer", Effect: widget.Chooses, Off: off, Do: func() { m.openAnswers(choices) }},
		{Names: "z", Word: "details", Help: "all details of the row", Do: details},
		digitKeys,
	}
}

// answerList has the keys while the user chooses.
type answerList struct {
	overlay
	choices []choice
	at      int
}

func (m *model) openAnswers(choices []choice) {
	s := &answerList{overlay: m.newOverlay(nil), choices: choices, at: firstChoice(choices)}
	s.modal = true
	s.command = s.below.base().command
	m.open(s)
}

// firstChoice returns the index of the row's answer. Without one, it takes an answer that loses nothing, so that pressing
// enter twice never chooses a loss. Every row has such an answer.
func firstChoice(choices []choice) int {
	if at := slices.IndexFunc(choices, func(c choice) bool { return c.chosen }); at >= 0 {
		return at
	}
	return max(slices.IndexFunc(choices, func(c choice) bool { return c.purpose.LosesNothing() }), 0)
}

func (s *answerList) crumb() string { return "answer" }

func (s *answerList) frame() widget.Frame {
	f := wholeFrame(s.below)
	f.Choosing = true
	f.Detail.BriefChoices = nil
	f.Detail.Choices = choiceText(s.choices)
	f.Detail.Choices[s.at] = f.Detail.Choices[s.at].Selected()
	if s.canvas.Short() {
		s.showAlone(&f)
	}
	return f
}

// showAlone puts the answers in place of the list, on a terminal without room for a detail pane. Each gets one line, and
// only the selected one its effect.
func (s *answerList) showAlone(f *widget.Frame) {
	const markAndName = 2
	names := f.Detail.Choices
	for i := range names {
		names[i].Spans = names[i].Spans[:markAndName]
	}
	names.Say(theme.Plain, s.choices[s.at].effect)
	f.Title = f.Detail.Title
	f.List = &widget.List{}
	f.Banner = widget.Detail{}
	f.Detail = widget.Detail{Choices: names}
}

func (s *answerList) keys() widget.Keys {
	return widget.Keys{
		{Names: "down j", Show: "↑↓", Word: "move", Do: func() { s.move(1) }},
		{Names: "up k", Do: func() { s.move(-1) }},
		{Names: "enter", Word: "choose", Do: s.choose},
		{Names: "z", Word: "details", Do: s.forward("z")},
		{Names: "esc q", Word: "back", Do: s.back},
		digitKeys,
	}
}

// move goes round from either end of the list.
func (s *answerList) move(by int) { s.at = (s.at + by + len(s.choices)) % len(s.choices) }

func (s *answerList) choose() {
	s.back()
	s.choices[s.at].do()
}

// candidateInView returns the ID of the candidate whose answer has the cursor, or "".
func (m *model) candidateInView() string {
	if s, isChoosing := m.top().(*answerList); isChoosing {
		return s.choices[s.at].candidate
	}
	return ""
}
