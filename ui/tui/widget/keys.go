package widget

import (
	"cmp"
	"slices"
	"strings"

	"charm.land/bubbles/v2/help"
	"charm.land/bubbles/v2/key"
	"charm.land/lipgloss/v2"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/clean"
	"reclaim/ui/tui/theme"
)

// Effect says how far a key can go.
type Effect uint8

const (
	Reads   Effect = iota
	Chooses        // changes ticks or answers, and sends nothing
	Acts           // leads to a question, or answers one
)

// Place says where the last line names a key.
type Place uint8

const (
	Left     Place = iota // if it fits after the keys before it
	Reserved              // beside the help key, and other keys give way
)

// Key is one row of a key table. Handling, the last line, the help and the command palette all read the same table.
type Key struct {
	Names  string // separated by spaces; those after the first are aliases
	Show   string // replaces the first name on the screen
	Word   string // for the last line; "" leaves it out
	Help   string // for help and palette; "" hides it
	Effect Effect
	Place  Place
	Off    string // why it does nothing now
	Do     func()
}

// Name is the first of its names.
func (k Key) Name() string {
	name, _, _ := strings.Cut(k.Names, " ")
	return name
}

// Label is the key as the screen names it.
func (k Key) Label() string { return cmp.Or(k.Show, k.Name()) }

// OffIf switches the key off for a reason, if the condition holds. A reason that it has already comes first.
func (k Key) OffIf(condition bool, why string) Key {
	if condition && k.Off == "" {
		k.Off = why
	}
	return k
}

// InFooterIf names the key in the last line only if the condition holds. The key works, and help lists it, either way.
func (k Key) InFooterIf(condition bool) Key {
	if !condition {
		k.Word = ""
	}
	return k
}

// Keys is a key table. The first row with a name wins.
type Keys []Key

// Find returns the row for a key's name.
func (keys Keys) Find(name string) (Key, bool) {
	for _, k := range keys {
		if slices.Contains(strings.Fields(k.Names), name) {
			return k, true
		}
	}
	return Key{}, false
}

// Has reports whether a key does something now.
func (keys Keys) Has(name string) bool {
	k, found := keys.Find(name)
	return found && k.Off == ""
}

// Listed returns the rows that help shows.
func (keys Keys) Listed() Keys {
	return slices.DeleteFunc(keys.distinct(), func(k Key) bool { return k.Help == "" })
}

// distinct returns the rows that no earlier row overrides.
func (keys Keys) distinct() Keys {
	var out Keys
	taken := map[string]bool{}
	for _, k := range keys {
		if !taken[k.Name()] {
			out = append(out, k)
		}
		taken[k.Name()] = true
	}
	return out
}

// footer draws as many keys as fit, and the help key at the right.
func (c Canvas) footer(keys Keys) string {
	h := help.Model{ShortSeparator: "   ", Styles: help.Styles{ShortKey: c.Theme.Of(theme.Key)}}
	var left, right []key.Binding
	room := c.Width - len(" ? help ")
	var helpKey []key.Binding
	distinct := keys.distinct()
	isReserved := func(k Key) bool { return k.Place == Reserved }
	for _, k := range slices.Concat(lists.Filter(distinct, isReserved), slices.DeleteFunc(slices.Clone(distinct), isReserved)) {
		b := key.NewBinding(key.WithKeys(k.Names), key.WithHelp(k.Label(), clean.Clean(k.Word)))
		need := Width(k.Label()+k.Word) + 4
		switch {
		case k.Names == "?":
			helpKey = append(helpKey, b)
		case k.Word == "" || k.Off != "" || need > room:
		case k.Place == Left:
			left = append(left, b)
			room -= need
		default:
			right = append(right, b)
			room -= need
		}
	}
	right = append(right, helpKey...)
	line := " " + h.ShortHelpView(left)
	return line + lipgloss.PlaceHorizontal(c.Width-1-lipgloss.Width(line), lipgloss.Right, h.ShortHelpView(right))
}
