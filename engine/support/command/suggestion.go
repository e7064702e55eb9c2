package command

import (
	"cmp"
	"slices"
)

// A Suggestion is a command to offer. It stays a value until Flags.Advice writes it, so nothing has to read or edit a finished line.
type Suggestion struct {
	// Exactly one of these three is set.
	Invocation *Invocation
	Words      []string // of a command that no Invocation describes
	Verbatim   string   // a line that is written already, such as one of another program

	Approvals string // the flags that its plan needs, as a shell reads them
	// Remark adds a comment to the written line. It may be nil.
	Remark func(line string) string
	// Caution is a comment that follows any remark. It may be "".
	Caution string
	Loses   string   // the data or guards that it gives up
	Moved   []string // see Advice.Moved
	// OnlyPrinted puts the command into Advice.OnlyPrinted.
	OnlyPrinted bool
}

// Suggest offers the invocation, without approvals.
func (i Invocation) Suggest() Suggestion { return Suggestion{Invocation: &i} }

// Words offers a command of this program.
func Words(words ...string) Suggestion { return Suggestion{Words: words} }

// Verbatim offers a line as it is.
func Verbatim(line string) Suggestion { return Suggestion{Verbatim: line} }

// Losing returns the suggestion with what it gives up. That may be "".
func (s Suggestion) Losing(what string) Suggestion {
	s.Loses = what
	return s
}

func (s Suggestion) args() []string {
	if s.Invocation != nil {
		return s.Invocation.Args()
	}
	return s.Words
}

// Suggestions are in the order in which to run them, or else the best first.
type Suggestions []Suggestion

// Add appends some.
func (s *Suggestions) Add(more ...Suggestion) { *s = append(*s, more...) }

// Write returns the line of one suggestion.
func (f Flags) Write(s Suggestion) string {
	line := s.Verbatim
	if line == "" {
		line = f.Line(s.args()...)
	}
	if s.Approvals != "" {
		line += " " + s.Approvals
	}
	if s.Remark != nil {
		line = s.Remark(line)
	}
	if s.Caution != "" {
		line += "  # " + s.Caution
	}
	return line
}

// Advice writes suggestions for the user. Several stacks may call for the same command, which then comes once.
func (f Flags) Advice(suggestions Suggestions) (advice Advice) {
	for _, s := range suggestions {
		line := f.Write(s)
		if slices.Contains(advice.Next, line) {
			continue
		}
		if s.OnlyPrinted {
			advice.OnlyPrinted = append(advice.OnlyPrinted, Verbatim(line).Losing(s.Loses))
			continue
		}
		advice.add(line, s.Loses)
		advice.Moved = append(advice.Moved, s.Moved...)
		if args := s.args(); len(args) > 1 && args[0] == Rollback {
			advice.RunToRollBack = cmp.Or(advice.RunToRollBack, args[1])
		}
	}
	return advice
}
