package widget

import (
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/tui/theme"
)

var dark = theme.For(true)

// drawn returns the lines of a frame that has these rows.
func drawn(l *List, width, height int) []string {
	f := Frame{Title: "Plan", List: l, Detail: Detail{Title: "Detail"}, Diff: true}
	return strings.Split(Canvas{Theme: &dark, Width: width, Height: height}.Draw(f), "\n")
}

func listOf(rows ...Row) *List {
	l := new(List)
	l.Set(rows)
	return l
}

func TestNothingIsCutWhileTheScreenHasRoom(t *testing.T) {
	for _, width := range []int{80, 100, 120, 160, 200} {
		for words := 1; words <= 12; words++ {
			l := listOf(
				Row{Key: "a", Mark: "[x] ~", Place: "ParcelApi", Name: "CancelParcel/LogGroup", Text: strings.Repeat("word ", words) + "end"},
				Row{Key: "b", Mark: "    =", Text: "51 resources do not change; no changes in ParcelData"})
			if screen := strings.Join(drawn(l, width, 35), "\n"); strings.Contains(screen, "…") {
				t.Errorf("%d words at %d columns:\n%s", words, width, screen)
			}
		}
	}
}

func TestTheDetailStandsBesideShortRowsAndBelowLongOnes(t *testing.T) {
	for length, wantBeside := range map[int]bool{10: true, 60: true, 90: false} {
		l := listOf(Row{Key: "a", Name: "a", Text: strings.Repeat("x", length)})
		if title := drawn(l, 120, 35)[1]; strings.Contains(title, "Detail") != wantBeside {
			t.Errorf("with a text of %d cells: %s", length, title)
		}
	}
}

func TestFoldsAndFiltersDoNotMoveTheDetail(t *testing.T) {
	long := strings.Repeat("x", 90)
	l := listOf(Row{Key: "a", Name: "a", Closed: true, Within: 1}, Row{Key: "b", Name: "b", Depth: 1, Text: long})
	l.Open()
	if title := drawn(l, 120, 35)[1]; !strings.Contains(title, "Detail") {
		t.Errorf("after opening a fold: %s", title)
	}
	l = listOf(Row{Key: "a", Name: "short"}, Row{Key: "b", Name: "b", Text: long})
	drawn(l, 120, 35)
	l.SetFilter("short")
	if title := drawn(l, 120, 35)[1]; strings.Contains(title, "Detail") {
		t.Errorf("under a filter: %s", title)
	}
}

func TestAWrappedRowIsAlignedAndSelectedToTheEdge(t *testing.T) {
	l := listOf(Row{Key: "a", Mark: "[x] -", Change: theme.Deleted, Place: "ParcelApi", Name: "CreateParcel's own policy",
		Text: strings.Repeat("word ", 12) + "end"})
	lines := drawn(l, 80, 24)[2:4]
	first, second := ansi.Strip(lines[0]), ansi.Strip(lines[1])
	if Width(first[:strings.Index(first, "word")]) != strings.Index(second, "word") {
		t.Errorf("not aligned:\n%s\n%s", first, second)
	}
	for _, line := range []string{first, second} {
		if Width(line) != 80 || !strings.HasSuffix(line, BarEnd) {
			t.Errorf("the bar does not reach the edge: %q", line)
		}
	}
	if !strings.Contains(lines[0], dark.OnBar(theme.Deleted, "-")) {
		t.Errorf("the selected sign has lost its colour: %q", lines[0])
	}
}

func TestRiskyRowsGetSpareLinesFirst(t *testing.T) {
	text := strings.Repeat("word ", 8) + "end"
	lines, _ := listOf(Row{Key: "a", Name: "a", Text: text}, Row{Key: "b", Name: "b", Text: text, Wraps: true}).view(40, 3, false)
	if len(lines) != 3 || !strings.Contains(lines[0].String(), "…") || !strings.Contains(lines[2].String(), "end") {
		t.Errorf("got %v", lines)
	}
}

func TestATallRowIsCutOnlyIfTheListHasNoRoom(t *testing.T) {
	l := listOf(Row{Key: "a", Name: "a", Text: strings.Repeat("word ", 40) + "end", Wraps: true, Tall: true}, Row{Key: "b", Name: "b"})
	if lines, _ := l.view(40, 20, false); !strings.HasSuffix(lines[len(lines)-2].String(), "end") {
		t.Errorf("with room, got %v", lines)
	}
	if lines, _ := l.view(40, 5, false); len(lines) != 5 || !strings.HasSuffix(lines[3].String(), "…") {
		t.Errorf("without room, got %v", lines)
	}
}

func TestATallRowGetsSpareLinesBeforeOtherRows(t *testing.T) {
	l := listOf(Row{Key: "a", Name: "a", Text: strings.Repeat("loss ", 40), Wraps: true},
		Row{Key: "b", Name: "b", Text: strings.Repeat("warning ", 40), Wraps: true, Tall: true})
	if lines, _ := l.view(40, 4, false); len(lines) != 4 || !strings.Contains(lines[1].String(), "warning") {
		t.Errorf("got %v", lines)
	}
}

func TestALongListUsesTheLinesThatItsDetailLeavesEmpty(t *testing.T) {
	var rows []Row
	for i := range 30 {
		rows = append(rows, Row{Key: strconv.Itoa(i), Name: "row"})
	}
	l := listOf(rows...)
	rowsShown := func(detailLines int) int {
		f := Frame{List: l, Diff: true}
		f.Detail.Body.Say(theme.Plain, strings.Repeat("fact\n", detailLines))
		return strings.Count(Canvas{Theme: &dark, Width: 80, Height: 24}.Draw(f), "row")
	}
	short, long, shortAgain := rowsShown(1), rowsShown(20), rowsShown(1)
	if short != 15 || long != 10 || shortAgain != long {
		t.Errorf("rows above a short, a long and again a short detail: %d, %d, %d", short, long, shortAgain)
	}
}
