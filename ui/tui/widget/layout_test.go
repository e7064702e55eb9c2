package widget

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/tui/theme"
)

var dark = theme.For(true)

// drawn returns the lines of a frame that has these rows.
func drawn(l *List, width, height int) []string {
	f := Frame{Title: "Plan", List: l, Detail: Detail{Title: "Detail"}, Split: Review}
	return strings.Split(Canvas{Theme: &dark, Width: width, Height: height}.Draw(f), "\n")
}

// plainText draws a frame without styles.
func plainText(f Frame, width, height int) string {
	return ansi.Strip(Canvas{Theme: &dark, Width: width, Height: height}.Draw(f))
}

// cornersOf returns the column and the line of each corner on a screen.
func cornersOf(screen string) (at [][2]int) {
	for y, line := range strings.Split(screen, "\n") {
		for x, r := range []rune(line) {
			if strings.ContainsRune("╭╮├┤╰╯", r) {
				at = append(at, [2]int{x, y})
			}
		}
	}
	return at
}

func listOf(rows ...Row) *List {
	l := new(List)
	l.Set(rows)
	return l
}

func TestNothingIsCutWhileTheScreenHasRoom(t *testing.T) {
	for _, width := range []int{80, 100, 119, 160, 200} { // From 120 on, the diff takes a part of the width.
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

func TestNeitherTheCursorNorADetailMovesABorderOrHidesADanger(t *testing.T) {
	rows := []Row{Heading(theme.Bad, "LOSES DATA", "")}
	for i := range 60 {
		row := Row{Key: strconv.Itoa(i), Mark: "[x] ~", Name: strings.Repeat("N", 1+i%35), Lead: "LOSES DATA",
			Text: strings.Repeat("word ", i*7%45) + fmt.Sprintf("end%d.", i)}
		if i%3 == 0 {
			row.Role = theme.Bad
		}
		rows = append(rows, row)
	}
	for _, size := range [][2]int{{60, 20}, {80, 24}, {100, 30}, {120, 35}, {160, 24}, {200, 50}} {
		for _, split := range []Split{Even, Review, LongList} {
			want := cornersOf(plainText(Frame{Split: split, List: listOf(rows...)}, size[0], size[1]))
			f := Frame{Split: split, List: listOf(rows...)}
			for i := range 60 {
				f.Detail.Body.Say(theme.Plain, strings.Repeat("fact ", i))
				screen := plainText(f, size[0], size[1])
				if got := cornersOf(screen); len(got) < 6 || !slices.Equal(got, want) {
					t.Fatalf("corners at %v, want %v:\n%s", got, want, screen)
				}
				if f.List.Current().Role == theme.Bad && !strings.Contains(screen, fmt.Sprintf("end%d.", i)) {
					t.Fatalf("the end of row %d is hidden:\n%s", i, screen)
				}
				f.List.Move(1)
			}
		}
	}
}

func TestAListThatScrollsShowsAWarningWholeOrNotAtAll(t *testing.T) {
	var rows []Row
	for i := range 20 {
		rows = append(rows, Row{Key: strconv.Itoa(i), Role: theme.Warn, Wraps: true, Name: "Firewall",
			Text: "opens " + strings.Repeat("port ", 3*i%25) + "from EVERYONE"})
	}
	l := listOf(rows...)
	for range rows {
		screen := plainText(Frame{List: l}, 80, 24)
		if begun := strings.Count(screen, "opens"); begun < 3 || begun != strings.Count(screen, "EVERYONE") {
			t.Fatalf("a warning is cut:\n%s", screen)
		}
		l.Move(1)
	}
}

func numberedRows(n int) (rows []Row) {
	for i := range n {
		rows = append(rows, Row{Key: strconv.Itoa(i), Name: "row " + strconv.Itoa(i)})
	}
	return rows
}

func TestAShortListLeavesItsRoomToTheDetailBelowIt(t *testing.T) {
	f := Frame{List: listOf(numberedRows(2)...)}
	f.Detail.Body.Say(theme.Plain, strings.Repeat("fact\n", 16))
	if screen := plainText(f, 80, 24); strings.Count(screen, "fact") != 16 || strings.Count(screen, "row") != 2 {
		t.Errorf("the list or the detail is cut:\n%s", screen)
	}
}

func TestAQuestionPushesTheDividerUpAndItStaysThere(t *testing.T) {
	short := Frame{Split: Question, List: listOf(numberedRows(20)...)}
	long := short
	long.Detail.Body.Say(theme.Plain, strings.Repeat("fact\n", 11))
	long.Detail.Choices.Say(theme.Plain, "1 reclaim\n0 later")
	before, asked, after := plainText(short, 80, 24), plainText(long, 80, 24), plainText(short, 80, 24)
	if strings.Count(asked, "fact") != 11 || slices.Equal(cornersOf(before), cornersOf(asked)) || !slices.Equal(cornersOf(asked), cornersOf(after)) {
		t.Errorf("before, with and after the question:\n%s\n%s\n%s", before, asked, after)
	}
}

func TestAClickFindsTheRowBelowABanner(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 35}, {200, 50}} {
		f := Frame{List: listOf(Row{Key: "a", Name: "first"}, Row{Key: "b", Name: "second"})}
		f.Banner.Lead.Say(theme.Bad, "one\ntwo")
		lines := strings.Split(plainText(f, size[0], size[1]), "\n")
		f.List.Click(5, slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "second") }))
		if f.List.Current().Key != "b" {
			t.Errorf("at %v the click selects %q", size, f.List.Current().Key)
		}
	}
}

func TestTheFirstLineMakesRoomWithoutLosingTheAccount(t *testing.T) {
	f := Frame{List: listOf(), Header: Header{Steps: []string{"reclaim", "shop history", "shop plan"},
		Facts: []Span{T(theme.Dim, "templates/shop.yaml")}, Status: T(theme.Dim, "planned just now"), Scope: "123456789012 eu-west-1"}}
	for width, want := range map[int][2]string{
		120: {"reclaim › shop history › shop plan templates/shop.yaml planned just now 123456789012 eu-west-1", ""},
		90:  {"reclaim › shop history › shop plan planned just now 123456789012 eu-west-1", ""},
		70:  {"… › shop plan planned just now 123456789012 eu-west-1", ""},
		50:  {"… › shop plan 123456789012 eu-west-1", "planned just now"},
		40:  {"reclaim › shop history › shop plan", "123456789012 eu-west-1"},
	} {
		lines := strings.Split(plainText(f, width, 24), "\n")
		if got := [2]string{strings.Join(strings.Fields(lines[0]), " "), strings.Trim(lines[22], "╰─╯ ")}; got != want {
			t.Errorf("at %d columns: %q, want %q", width, got, want)
		}
	}
}

func TestADialogKeepsItsColumnsOverWideCharacters(t *testing.T) {
	wide := strings.Repeat("漢", 70)
	f := Frame{List: listOf(Row{Key: "a", Text: wide}, Row{Key: "b", Text: "x" + wide}), Dialog: &Dialog{Pager: NewPager()}}
	f.Dialog.Text.Say(theme.Plain, strings.Repeat("text\n", 30))
	for _, line := range strings.Split(plainText(f, 130, 24), "\n")[1:23] {
		before, _, hasText := strings.Cut(line, "text")
		if Width(line) != 130 || (hasText && Width(before) != 15) {
			t.Errorf("got %q", line)
		}
	}
}

func TestAWrappedRowIsAlignedAndSelectedToTheEdge(t *testing.T) {
	l := listOf(Row{Key: "a", Mark: "[x] -", Change: theme.Deleted, Place: "ParcelApi", Name: "CreateParcel's own policy",
		Text: strings.Repeat("word ", 12) + "end"})
	lines := drawn(l, 80, 24)[2:4]
	first, second := ansi.Strip(lines[0]), ansi.Strip(lines[1])
	if Width(first[:strings.Index(first, "word")]) != Width(second[:strings.Index(second, "word")]) {
		t.Errorf("not aligned:\n%s\n%s", first, second)
	}
	barEnd := strings.SplitAfter(dark.OnBar(theme.Plain, " "), " ")[1] + dark.Style(theme.Info, "│")
	for _, line := range lines {
		if Width(ansi.Strip(line)) != 80 || !strings.HasSuffix(line, barEnd) {
			t.Errorf("the bar does not reach the border: %q", line)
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
