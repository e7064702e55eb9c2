// Package theme gives each role of text its style.
//
// A colour never says anything alone, so the theme without colours loses nothing. Text keeps WCAG AA contrast (4.5 to 1)
// in true colour, with 256 colours and with 16.
package theme

import (
	"errors"
	"fmt"
	"image/color"
	"io/fs"
	"os"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
)

// Role is the meaning of a text, which the theme maps to a style.
type Role uint8

const (
	Plain    Role = iota
	Dim           // can be skipped
	Strong        // titles and headings
	Rule          // lines between panes
	Bad           // lost or failed
	Warn          // needs a person
	Change        // the changed part of a line in a diff
	Good          // done, yours, added
	Info          // runs now
	Key           // a key in a hint
	Selected      // the row under the cursor; one style for all its parts keeps their contrast
	roles
)

// Name is one of the names that --theme takes.
type Name string

const (
	Auto  Name = "auto" // asks the terminal for its background; legible on any until it answers
	Dark  Name = "dark"
	Light Name = "light"
	None  Name = "none" // no colour: bold, underline and reverse only
)

// Theme is a set of styles, for each number of colours that a terminal may have.
type Theme struct {
	styles [depths]*[roles]lipgloss.Style
	depth  depth
}

// depth is how many colours a terminal has.
type depth uint8

const (
	depthAll depth = iota
	depth256
	depth16
	depths
)

// errNames is the error for an unknown theme.
const errNames = "theme %q: want auto, dark, light, none or the name of a file"

// Parse returns the theme of a name; auto starts as one whose colours can be read on black and on white.
func Parse(name string) (Theme, error) {
	switch Name(name) {
	case Auto, "":
		return coloured(either), nil
	case Dark:
		return coloured(dark), nil
	case Light:
		return coloured(light), nil
	case None:
		return coloured(palette{}), nil
	}
	return Theme{}, fmt.Errorf(errNames, name)
}

// Load returns the theme of a name, or the one in a file.
func Load(name string) (Theme, error) {
	th, unknown := Parse(name)
	if unknown == nil {
		return th, nil
	}
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return Theme{}, unknown
	}
	if err != nil {
		return Theme{}, fmt.Errorf("open theme: %w", err)
	}
	defer f.Close()
	return Read(name, f)
}

// For returns the theme for a background that turned out to be dark or light.
func For(isDark bool) Theme {
	if isDark {
		return coloured(dark)
	}
	return coloured(light)
}

// At adapts the theme to a colour depth.
func (t Theme) At(p colorprofile.Profile) Theme {
	switch p {
	case colorprofile.ANSI256:
		t.depth = depth256
	case colorprofile.ANSI:
		t.depth = depth16
	default:
		t.depth = depthAll
	}
	return t
}

// colours are a theme at one depth. nil is the terminal's default; a selection without a background is reversed.
type colours struct {
	text, dim, rule, bad, warn, change, good, info color.Color
	selectedText, selectedBack                     color.Color
}

// palette is the colours of a theme on each kind of terminal.
type palette [depths]colours

func rgb(hex uint32) color.Color {
	return color.RGBA{R: uint8(hex >> 16), G: uint8(hex >> 8), B: uint8(hex), A: 0xff}
}

func of256(i uint8) color.Color { return ansi.IndexedColor(i) }

func of16(i uint8) color.Color { return ansi.BasicColor(i) }

// Terminals vary the 16 colours. Only bright ones and light grey are safe on dark, and red, magenta and blue on light. The last palette is
// for an unknown background, where none of the 16 is safe.
var (
	dark = palette{
		{dim: rgb(0x949ba6), rule: rgb(0x8a93a0), bad: rgb(0xff7a6e), warn: rgb(0xeab54a),
			change: rgb(0xe6cc66), good: rgb(0x6fd08c), info: rgb(0x74b9ff),
			selectedText: rgb(0xffffff), selectedBack: rgb(0x1c324d)},
		{dim: of256(248), rule: of256(246), bad: of256(210), warn: of256(215), change: of256(185), good: of256(114), info: of256(117),
			selectedText: of256(231), selectedBack: of256(24)},
		{dim: of16(7), rule: of16(7), bad: of16(9), warn: of16(11), change: of16(11), good: of16(10), info: of16(14),
			selectedText: of16(15), selectedBack: of16(4)},
	}
	light = palette{
		{dim: rgb(0x5f6672), rule: rgb(0x636c76), bad: rgb(0xb3261e), warn: rgb(0x8a5a00),
			change: rgb(0x6f5600), good: rgb(0x1b7a3d), info: rgb(0x0b5cad),
			selectedText: rgb(0xffffff), selectedBack: rgb(0x0b5cad)},
		{dim: of256(241), rule: of256(241), bad: of256(124), warn: of256(94), change: of256(58), good: of256(22), info: of256(25),
			selectedText: of256(231), selectedBack: of256(25)},
		{bad: of16(1), warn: of16(5), change: of16(5), good: of16(4), info: of16(4), selectedText: of16(15), selectedBack: of16(4)},
	}
	either = palette{
		{dim: rgb(0x757575), rule: rgb(0x757575), bad: rgb(0xe0322d), warn: rgb(0xb45f06),
			change: rgb(0x8b7200), good: rgb(0x28862e), info: rgb(0x1077cb),
			selectedText: rgb(0xffffff), selectedBack: rgb(0x0a58a6)},
		{dim: of256(243), rule: of256(243), bad: of256(131), warn: of256(163), change: of256(98), good: of256(29), info: of256(63),
			selectedText: of256(231), selectedBack: of256(25)},
		{},
	}
)

func coloured(p palette) Theme {
	var t Theme
	for d, c := range p {
		t.styles[d] = c.styles()
	}
	return t
}

// Of returns the style of a role.
func (t Theme) Of(r Role) lipgloss.Style { return t.styles[t.depth][r] }

// Style returns text in the style of a role.
func (t Theme) Style(r Role, text string) string {
	if text == "" {
		return ""
	}
	return t.Of(r).Render(text)
}

func (c colours) styles() *[roles]lipgloss.Style {
	fg := func(c color.Color) lipgloss.Style {
		if c == nil {
			return lipgloss.NewStyle()
		}
		return lipgloss.NewStyle().Foreground(c)
	}
	selected := lipgloss.NewStyle().Reverse(true)
	if c.selectedBack != nil {
		selected = fg(c.selectedText).Background(c.selectedBack).Bold(true)
	}
	return &[roles]lipgloss.Style{
		Plain: fg(c.text), Dim: fg(c.dim), Strong: fg(c.text).Bold(true), Rule: fg(c.rule), Bad: fg(c.bad).Bold(true),
		Warn: fg(c.warn).Bold(c.warn == nil), Change: fg(c.change).Bold(true), Good: fg(c.good), Info: fg(c.info),
		Key: fg(c.info).Bold(true).Underline(c.info == nil), Selected: selected,
	}
}
