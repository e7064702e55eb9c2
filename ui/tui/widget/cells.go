package widget

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
)

// Width returns the most cells that s can take on a screen.
func Width(s string) int {
	if cells, isPlain := clean.PlainWidth(s); isPlain {
		return cells
	}
	_, _, n := split(clean.Clean(s), 1<<30)
	return n
}

// first returns the first character of a clean text and its width. Terminals disagree about clusters, so the wider reading counts.
func first(text string) (cluster string, width int) {
	if text[0] < utf8.RuneSelf && (len(text) == 1 || text[1] < utf8.RuneSelf) {
		return text[:1], 1
	}
	cluster, width = ansi.FirstGraphemeCluster(text, ansi.GraphemeWidth)
	return cluster, max(width, ansi.StringWidthWc(cluster))
}

// split divides a clean text after at most width cells.
func split(text string, width int) (head, tail string, used int) {
	at := 0
	for at < len(text) {
		cluster, n := first(text[at:])
		if used+n > width {
			break
		}
		used += n
		at += len(cluster)
	}
	return text[:at], text[at:], used
}

// Cut cleans text and shortens it to width cells, with an ellipsis.
func Cut(text string, width int) string {
	if width <= 0 {
		return ""
	}
	text = clean.Clean(text[:min(len(text), 32*width+64)]) // a megabyte costs no more than a line
	if Width(text) <= width {
		return text
	}
	head, _, _ := split(text, width-1)
	return head + "…"
}

// CutMiddle keeps both ends, where generated names and paths differ.
func CutMiddle(text string, width int) string {
	if Width(text) <= width {
		return text
	}
	_, tail, _ := split(clean.Clean(text), Width(text)-width/2+1)
	return Cut(text, width-Width(tail)) + tail
}

// CutPath shortens a path such as Orders/Role/Policy. Its first step says whose it is, so that stays, with as much of the end as fits.
func CutPath(path string, width int) string {
	first, rest, found := strings.Cut(path, "/")
	room := width - Width(first+"/…")
	if Width(path) <= width || !found || room < 0 {
		return CutMiddle(path, width)
	}
	for steps := rest; ; {
		_, steps, found = strings.Cut(steps, "/")
		if !found {
			break
		}
		if Width(steps) < room {
			return first + "/…/" + steps
		}
	}
	last := clean.Clean(rest[strings.LastIndex(rest, "/")+1:])
	if last == rest {
		return first + "/" + Cut(last, room+1)
	}
	_, tail, _ := split(last, Width(last)-room)
	if word := strings.IndexFunc(tail, unicode.IsUpper); word > 0 {
		tail = tail[word:]
	}
	return first + "/…" + tail
}

// Cell makes a span of exactly width cells.
func Cell(r theme.Role, text string, width int) Span {
	text = Cut(text, width)
	return T(r, text+spaces(width-Width(text)))
}

func spaces(n int) string { return strings.Repeat(" ", max(n, 0)) }
