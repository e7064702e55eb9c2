package tui

import (
	"fmt"
	"html"
	"image/color"
	"maps"
	"slices"
	"strings"

	"charm.land/cvt"
	uv "github.com/charmbracelet/ultraviolet"
)

// The size of one character in a picture.
const (
	cellWidth  = 8.43
	cellHeight = 18
)

// svg draws a frame as a still picture.
func svg(frame string, columns, rows int) string {
	return svgWindow(drawCells(frame, columns, rows), columns, rows)
}

// svgWindow puts drawings on a dark background with a margin.
func svgWindow(drawings string, columns, rows int) string {
	const window = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-12 -12 %.0f %d" fill="#e6edf3" font-size="14" ` +
		`font-family="ui-monospace,Menlo,Consolas,'DejaVu Sans Mono',monospace">` + "\n" +
		`<style>text{white-space:pre}</style><rect x="-12" y="-12" width="100%%" height="100%%" rx="8" fill="#0d1117"/>` + "\n%s</svg>\n"
	return fmt.Sprintf(window, float64(columns)*cellWidth+24, rows*cellHeight+24, drawings)
}

// strokes draw the pieces of borders as paths, because fonts leave gaps between them.
var strokes = map[rune]string{
	'─': "m0 9h8.5", '━': "m0 8h8.5m-8.5 1h8.5m-8.5 1h8.5", '│': "m4.2 0v18", '┃': "m3.2 0v18m1-18v18m1-18v18",
	'├': "m4.2 0v18m0-9h4.3", '┤': "m4.2 0v18m0-9h-4.2",
	'╭': "m8.5 9q-4.3 0-4.3 4v5", '╮': "m0 9q4.2 0 4.2 4v5", '╰': "m8.5 9q-4.3 0-4.3-4v-5", '╯': "m0 9q4.2 0 4.2-4v-5",
}

// drawCells draws what a terminal emulator makes of a frame, one run of equally styled cells at a time.
func drawCells(frame string, columns, rows int) string {
	term := cvt.NewEmulator(columns, rows)
	defer term.Close()
	term.WriteString(strings.ReplaceAll(frame, "\n", "\r\n")) //nolint:errcheck // it fails only after Close
	var out strings.Builder
	borders := map[string]string{} // the path of each colour
	for y := range rows {
		top := y * cellHeight
		for x, end := 0, 0; x < columns; x = end {
			style := term.CellAt(x, y).Style
			text := ""
			for ; end < columns && term.CellAt(end, y).Style.Equal(&style); end++ {
				text += term.CellAt(end, y).Content
			}
			left := float64(x) * cellWidth
			width := float64(end-x) * cellWidth
			if style.Bg != nil {
				fmt.Fprintf(&out, `<rect x="%.1f" y="%d" width="%.1f" height="%d" fill="%s"/>`+"\n", left, top, width, cellHeight, hexColour(style.Bg))
			}
			attributes := ""
			if style.Attrs&uv.AttrBold != 0 {
				attributes += ` font-weight="bold"`
			}
			colour := "#e6edf3"
			if style.Fg != nil {
				colour = hexColour(style.Fg)
			}
			if style.Attrs&uv.AttrFaint != 0 {
				colour += "80"
			}
			letters := []rune(text)
			for i, r := range letters {
				if strokes[r] != "" {
					borders[colour] += fmt.Sprintf("M%.2f %d%s", left+float64(i)*cellWidth, top, strokes[r])
					letters[i] = ' '
				}
			}
			if text = string(letters); strings.TrimSpace(text) != "" {
				fmt.Fprintf(&out, `<text x="%.1f" y="%d" textLength="%.1f" xml:space="preserve" fill="%s"%s>%s</text>`+"\n",
					left, top+14, width, colour, attributes, html.EscapeString(text))
			}
		}
	}
	for _, colour := range slices.Sorted(maps.Keys(borders)) {
		fmt.Fprintf(&out, `<path fill="none" stroke="%s" d="%s"/>`+"\n", colour, borders[colour])
	}
	return out.String()
}

func hexColour(c color.Color) string {
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
}
