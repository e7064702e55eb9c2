package widget

import (
	"strings"
	"testing"
)

func sampleTree() *List {
	l := new(List)
	l.Set([]Row{
		Heading(0, "HEADING", ""),
		{Key: "net", Name: "net", Closed: true, Within: "2 more"},
		{Key: "public", Name: "public", Depth: 1, Closed: true, Within: "1 more"},
		{Key: "subnet", Name: "subnet", Depth: 2},
		{Key: "gateway", Name: "gateway", Depth: 1},
		{Key: "table", Name: "table", Closed: true, Within: "1 more"},
		{Key: "reader", Name: "reader", Depth: 1},
	})
	return l
}

// shown returns the words of the rows in view, without the heading.
func shown(l *List) string {
	text, _ := l.view(40, 20, false)
	var words []string
	for _, line := range text[1:] {
		words = append(words, strings.Fields(line.String())...)
	}
	return strings.Join(words, " ")
}

func TestFoldsOpenAndClose(t *testing.T) {
	l := sampleTree()
	for i, step := range []struct {
		do   func()
		want string
	}{
		{func() {}, "> net ▸ 2 more table ▸ 1 more"},
		{l.Open, "> net ▾ 2 more public ▸ 1 more gateway table ▸ 1 more"},
		{l.Open, "net ▾ 2 more > public ▸ 1 more gateway table ▸ 1 more"},
		{l.Close, "> net ▾ 2 more public ▸ 1 more gateway table ▸ 1 more"},
		{l.MoveOn, "net ▾ 2 more public ▸ 1 more gateway > table ▸ 1 more"},
		{l.Open, "net ▾ 2 more public ▸ 1 more gateway > table ▾ 1 more reader"},
		{func() { l.Set(l.all) }, "net ▾ 2 more public ▸ 1 more gateway > table ▾ 1 more reader"},
		{l.Close, "net ▾ 2 more public ▸ 1 more gateway > table ▸ 1 more"},
	} {
		step.do()
		if got := shown(l); got != step.want {
			t.Fatalf("step %d: %q, want %q", i, got, step.want)
		}
	}
}

func TestFindAndFilterLookIntoClosedFolds(t *testing.T) {
	found, filtered := sampleTree(), sampleTree()
	found.Find("subnet", 1)
	if got, want := shown(found), "net ▾ 2 more public ▾ 1 more > subnet gateway table ▸ 1 more"; got != want {
		t.Errorf("found: %q, want %q", got, want)
	}
	filtered.SetFilter("subnet")
	if got, want := shown(filtered), "> net ▾ 2 more public ▾ 1 more subnet"; got != want {
		t.Errorf("filtered: %q, want %q", got, want)
	}
}

func TestAClickSelectsARowBeforeItCounts(t *testing.T) {
	l := sampleTree()
	shown(l)
	const heading, table = 0, 2
	if l.Click(5, heading) || l.Click(41, table) || l.Current().Key != "net" {
		t.Error("a click beside the rows did something")
	}
	if l.Click(5, table) || l.Current().Key != "table" || !l.Click(5, table) {
		t.Errorf("after two clicks on table, the cursor is on %s", l.Current().Key)
	}
}

func TestAListThatScrollsSaysSoAndLeavesNoHeadingAlone(t *testing.T) {
	l := new(List)
	l.Set([]Row{Heading(0, "FIRST 2", ""), {Key: "a", Name: "a"}, {Key: "b", Name: "b"}, Heading(0, "SECOND 1", ""), {Key: "c", Name: "c"}})
	text, shown := l.view(40, 4, false)
	if last := text[3].String(); shown.position != "↓ 1 more" || last != " ↓ SECOND 1" {
		t.Errorf("position %q, last line %q", shown.position, last)
	}
	l.Move(3)
	if _, shown := l.view(40, 3, false); shown.position != "↑ 1 more" {
		t.Errorf("position %q at the end", shown.position)
	}
}

func TestColumnsLineUpWhateverTheLongestName(t *testing.T) {
	l := new(List)
	l.Set([]Row{
		{Key: "a", Mark: "~", Place: "Api", Name: "Carts", Type: "table", Text: "@ is short"},
		{Key: "b", Mark: "+-", Place: "Workers", Name: "Mailer/" + strings.Repeat("Long", 20), Type: "event source", Text: "@ is not"},
	})
	for _, width := range []int{50, 80, 120, 200} {
		text, _ := l.view(width, 5, false)
		first, _, _ := strings.Cut(text[0].String(), "@")
		second, _, found := strings.Cut(text[1].String(), "@")
		if !found || Width(first) != Width(second) {
			t.Errorf("at %d columns:\n%s\n%s", width, text[0], text[1])
		}
	}
}

func TestATextTakesASecondLineOnlyWhileAllRowsFit(t *testing.T) {
	l := &List{}
	l.Set([]Row{{Key: "a", Name: "a", Wraps: true, Text: strings.Repeat("word ", 8) + "end"}, {Key: "b", Name: "b"}})
	if text, _ := l.view(40, 3, false); len(text) != 3 || !strings.Contains(text[1].String(), "end") {
		t.Errorf("with room: %v", text)
	}
	l.Click(5, 2)
	if l.Current().Key != "b" {
		t.Error("a click below the long row has missed the next one")
	}
	if text, _ := l.view(40, 2, false); len(text) != 2 || !strings.Contains(text[0].String(), "…") {
		t.Errorf("without room: %v", text)
	}
}

func TestHeadingsThatDoNotFitBeginTheTextsOfTheirRows(t *testing.T) {
	l := &List{}
	l.Set([]Row{{Name: "RISKY"}, {Key: "a", Name: "a", Lead: "RISKY", Text: "goes"}, {Name: "PLAIN"}, {Key: "b", Name: "b"}})
	l.Move(1)
	for room, want := range map[int]int{3: 2, 4: 4} {
		l.dropHeadings(true, 40, room)
		text, _ := l.view(40, room, false)
		if len(text) != want || strings.Contains(text[0].String(), "RISKY: goes") != (want == 2) || l.Current().Key != "b" {
			t.Errorf("in %d lines, on %s: %v", room, l.Current().Key, text)
		}
	}
}

func TestAPathKeepsItsFirstStep(t *testing.T) {
	for width, want := range map[int]string{40: "Account/ServiceRole/DefaultPolicy", 24: "Account/…/DefaultPolicy", 20: "Account/…Policy"} {
		if got := CutPath("Account/ServiceRole/DefaultPolicy", width); got != want {
			t.Errorf("in %d cells: %q, want %q", width, got, want)
		}
	}
}
