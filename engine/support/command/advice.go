package command

import (
	"cmp"
	"strconv"
	"strings"

	"reclaim/engine/support/lists"
)

// Advice is what to do next. Text, JSON, events and screens all show the same one.
type Advice struct {
	Next []string `json:"next,omitempty"` // commands, the best first
	// Loses says, by the command, which data or guards it would give up. Most commands lose none.
	Loses map[string]string `json:"loses,omitempty"`
	// RunToRollBack is the run whose rollback is among the commands, or "". A screen offers that as a key.
	RunToRollBack string `json:"runToRollBack,omitempty"`
	// Moved has the entries under moved: in reclaim.yaml that can replace the suggested --move flags.
	Moved []string `json:"-"`
	// OnlyPrinted has written commands that only a person may choose, such as the delete of what was probably renamed.
	// JSON omits them, because a script may run any command in Next.
	OnlyPrinted Suggestions `json:"-"`
}

// Printed returns the advice for a page, in which the OnlyPrinted commands follow the others.
func (a *Advice) Printed() (printed Advice) {
	printed.Join(*a)
	printed.OnlyPrinted = nil
	for _, s := range a.OnlyPrinted {
		printed.add(s.Verbatim, s.Loses)
	}
	return printed
}

// MovedList returns Moved as a YAML list on one line.
func (a *Advice) MovedList() string {
	return "[" + strings.Join(lists.Map(lists.Unique(a.Moved), strconv.Quote), ", ") + "]"
}

// Join appends the commands of another advice.
func (a *Advice) Join(other Advice) {
	for _, line := range other.Next {
		a.add(line, other.Loses[line])
	}
	a.Moved = append(a.Moved, other.Moved...)
	a.OnlyPrinted = append(a.OnlyPrinted, other.OnlyPrinted...)
	a.RunToRollBack = cmp.Or(a.RunToRollBack, other.RunToRollBack)
}

// add appends a command, with the data that it loses. That may be "".
func (a *Advice) add(line, data string) {
	a.Next = append(a.Next, line)
	if data == "" {
		return
	}
	if a.Loses == nil {
		a.Loses = map[string]string{}
	}
	a.Loses[line] = data
}
