package widget

import (
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
)

// longestInput is more than any ID in AWS, in bytes.
const longestInput = 4096

// Input is a text field of one line. Make it with NewInput.
type Input struct {
	Masked bool // for a secret
	Exact  bool // spaces at the ends count
	model  textinput.Model
}

// NewInput makes a field that starts with text.
func NewInput(text string) *Input {
	m := textinput.New()
	m.KeyMap.Paste.SetEnabled(false) // ctrl+v would fill a field that must be typed
	m.SetVirtualCursor(false)        // a blinking cursor would redraw an idle screen
	m.Focus()
	m.SetValue(text)
	return &Input{model: m}
}

// Value returns what was typed.
func (in *Input) Value() string {
	if in.Exact {
		return in.model.Value()
	}
	return strings.TrimSpace(in.model.Value())
}

// Update takes a key or pasted text. Text that is too long is refused whole, since the start of an ID is another ID.
func (in *Input) Update(msg tea.Msg) {
	if paste, ok := msg.(tea.PasteMsg); !ok || len(paste.Content)+len(in.model.Value()) <= longestInput {
		in.model, _ = in.model.Update(msg)
	}
}

// Line draws the field so that its cursor is within width cells. textinput's own View would emit bidi overrides.
func (in *Input) Line(prompt string, width int) Line {
	runes := []rune(in.model.Value())
	at := in.model.Position()
	if in.Masked {
		runes = []rune(strings.Repeat("*", len(runes)))
	}
	rest := clean.Clean(string(runes[at:])) + " "
	cursor, _ := first(rest)
	before := CutMiddle(string(runes[:at]), width-Width(prompt)-2)
	return L(T(theme.Key, prompt), T(theme.Plain, before), T(theme.Marked, cursor), T(theme.Plain, rest[len(cursor):]))
}
