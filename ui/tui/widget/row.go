package widget

import (
	"strings"

	"reclaim/ui/tui/theme"
)

// Row is one line of a list: a heading, or something that the cursor can stand on.
type Row struct {
	Key        string // identifies the thing across refreshes; "" for a heading
	Role       theme.Role
	Mark       string
	Place      string // in a column before the name, such as the stack
	Name, Type string
	Text       string
	Lead       string // begins the text while the list has no room for its headings
	Wraps      bool   // the text may take a second line, as far as all rows still fit
	Note       string // in a column after the text: a heading's hint, or a row's answer
	Aside      Aside  // at the right edge

	// Draw draws the whole line, in place of the columns. It may be nil.
	Draw func(width int, selected bool) Line

	// Depth makes a tree of the rows. A row is a fold if the next one is deeper.
	Depth int
	// Closed hides what a fold contains, until the user opens it.
	Closed bool
	// Within is the number beside the sign of a fold.
	Within int

	Urgent bool          // tab stops here
	Values func() string // what find and filter search beside the visible text; may be nil
	Data   any
}

// Aside is a remark beside a row's text. It gets shorter before the text does.
type Aside struct {
	Role        theme.Role
	Full, Short string
}

// Heading makes a row that titles the rows after it.
func Heading(r theme.Role, title, hint string) Row { return Row{Role: r, Name: title, Note: hint} }

func (r *Row) isHeading() bool { return r.Key == "" }

// Matches reports whether the row contains every word of query.
func (r *Row) Matches(query string) bool {
	for word := range strings.FieldsSeq(query) {
		if !Contains(r.Place+" "+r.Name+" "+r.Type+" "+r.Text+" "+r.Note+" "+r.Aside.Full, word) && (r.Values == nil || !Contains(r.Values(), word)) {
			return false
		}
	}
	return true
}
