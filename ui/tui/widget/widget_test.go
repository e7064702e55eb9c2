package widget

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"reclaim/engine/enginetest/seeded"
	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
)

// When this fails, Line.Render and Input.Line can give way to the libraries.
func TestLipglossAloneEmitsHostileText(t *testing.T) {
	const title, override = "\x1b]0;title\a", "\u202e"
	if !strings.Contains(lipgloss.NewStyle().Bold(true).Render(title), title) || !strings.Contains(NewInput(override).model.View(), override) {
		t.Error("the libraries escape it now")
	}
}

func TestAnyTextFitsAndWrappingLosesNothing(t *testing.T) {
	th := theme.For(true)
	pieces := rapid.SampledFrom([]string{"a", "word", " ", "漢", "e\u0301", "👩‍👧", "🇩🇪", "\x1b[2J", "\n", "\xff", "\u202e", "→"})
	seeded.Check(t, func(t *rapid.T) {
		text, width := strings.Join(rapid.SliceOfN(pieces, 0, 80).Draw(t, "text"), ""), rapid.IntRange(8, 60).Draw(t, "width")
		whole, joined := Line{Spans: []Span{T(theme.Bad, text)}, Hang: rapid.IntRange(0, 20).Draw(t, "hang")}, ""
		for _, l := range whole.wrap(width) {
			joined += ansi.Strip(l.highlight("E").Render(&th, width))
		}
		if strings.ReplaceAll(joined, " ", "") != strings.ReplaceAll(clean.Clean(text), " ", "") {
			t.Fatalf("wrapped to %q", joined)
		}
		for _, cut := range []string{Cut(text, width), CutMiddle(text, width)} {
			if Width(cut) > width || strings.Contains(cut, "…") != (Width(text) > width) {
				t.Fatalf("cut to %q", cut)
			}
		}
	})
}

func TestTheCursorStaysOnItsRowAndInView(t *testing.T) {
	seeded.Check(t, func(t *rapid.T) {
		rows := []Row{{}, {}, {}, {}}
		for name := range strings.SplitSeq("abcdefgh", "") {
			rows = append(rows, Row{Key: name, Name: name})
		}
		var l List
		l.Set(rows)
		for range 10 {
			l.Move(rapid.IntRange(-12, 12).Draw(t, "move"))
			was := l.Current().Key
			l.Set(rapid.Permutation(rows).Draw(t, "rows"))
			height := rapid.IntRange(1, 20).Draw(t, "height")
			if text, _ := l.view(40, height, true); was == "" || l.Current().Key != was || l.at < l.top || l.at >= l.top+height ||
				len(text) > height {
				t.Fatalf("was on %q; now at %d, with %d lines from %d", was, l.at, len(text), l.top)
			}
		}
	})
}

func TestADetailCutsTextBeforeChoices(t *testing.T) {
	var d Detail
	d.Lead.Say(theme.Plain, "lead")
	d.Body.Say(theme.Plain, strings.Repeat("fact\n", 50))
	d.Choices.Say(theme.Plain, "1\n2")
	if got := d.fit(40, 4); len(got) != 4 || got[0].String() != "lead" || !strings.HasPrefix(got[1].String(), "…") || got[3].String() != "2" {
		t.Errorf("got %v", got)
	}
}

func TestAnInputTakesAPasteWholeOrNotAtAll(t *testing.T) {
	in := NewInput("")
	in.Update(tea.PasteMsg{Content: " id\n"})
	if in.Update(tea.PasteMsg{Content: strings.Repeat("x", longestInput)}); in.Value() != "id" {
		t.Errorf("got %.20q", in.Value())
	}
}

func TestAChoiceKeepsItsColumnInANarrowPane(t *testing.T) {
	var text Text
	text.Pair(T(theme.Key, "2 other name"), 18, T(theme.Plain, strings.Repeat("word ", 9)))
	for _, l := range text.Wrap(42) {
		if strings.Index(l.String(), "word") != 18 {
			t.Errorf("got %q", l)
		}
	}
}
