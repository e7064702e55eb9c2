package widget

import (
	"strings"
	"testing"
)

func sampleTree() *List {
	l := new(List)
	l.Set([]Row{
		Heading(0, "HEADING", ""),
		{Key: "net", Name: "net", Closed: true},
		{Key: "public", Name: "public", Depth: 1, Closed: true},
		{Key: "subnet", Name: "subnet", Depth: 2},
		{Key: "gateway", Name: "gateway", Depth: 1},
		{Key: "table", Name: "table"},
		{Key: "follow", Name: "follow", Closed: true, Attached: true},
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
		{func() {}, "> ▸ net table └ ▸ follow"},
		{l.Open, "> ▾ net ▸ public gateway table └ ▸ follow"},
		{l.Open, "▾ net > ▸ public gateway table └ ▸ follow"},
		{l.Close, "> ▾ net ▸ public gateway table └ ▸ follow"},
		{l.MoveOn, "▾ net ▸ public gateway > table └ ▸ follow"},
		{l.Open, "▾ net ▸ public gateway > table └ ▾ follow reader"},
		{func() { l.Set(l.all) }, "▾ net ▸ public gateway > table └ ▾ follow reader"},
		{l.Close, "▾ net ▸ public gateway > table └ ▸ follow"},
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
	if got, want := shown(found), "▾ net ▾ public > subnet gateway table └ ▸ follow"; got != want {
		t.Errorf("found: %q, want %q", got, want)
	}
	filtered.SetFilter("subnet")
	if got, want := shown(filtered), "> ▾ net ▾ public subnet"; got != want {
		t.Errorf("filtered: %q, want %q", got, want)
	}
}

func TestAClickSelectsARowBeforeItCounts(t *testing.T) {
	l := sampleTree()
	shown(l)
	const heading, table = linesAboveList, linesAboveList + 2
	if l.Click(5, heading) || l.Click(40, table) || l.Current().Key != "net" {
		t.Error("a click beside the rows did something")
	}
	if l.Click(5, table) || l.Current().Key != "table" || !l.Click(5, table) {
		t.Errorf("after two clicks on table, the cursor is on %s", l.Current().Key)
	}
}
