package template

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Problem is one error in a template, with its position. Template text in it is quoted, and secrets are left out.
type Problem struct {
	File  string     `json:"file"`
	Line  int        `json:"line"`            // from 1
	Col   int        `json:"col"`             // from 1, in characters
	Where string     `json:"where,omitempty"` // Resources.OrdersRole.Properties.Path
	Code  words.Code `json:"code,omitempty"`  // what is wrong, for programs
	Text  string     `json:"text"`            // what is wrong
	Hint  string     `json:"hint,omitempty"`  // the next step
	Count int        `json:"count,omitempty"` // the number of places, if the problem stands for several
	// Type is set if a type is unknown or its properties do not fit. AWS may have a newer schema.
	Type string      `json:"-"`
	Kind ProblemKind `json:"-"`
	// Lookup is the one that has found nothing, if that is the problem.
	Lookup resource.Lookup `json:"-"`
	// Awaited is the resource whose value is needed before the deploy, if that is the problem.
	Awaited string `json:"-"`
}

// ProblemKind marks the problems that callers treat differently from the rest.
type ProblemKind uint8

const (
	// Mistake is any other problem.
	Mistake ProblemKind = iota
	// EmptyTemplate is a template without resources, which a CDK app may have.
	EmptyTemplate
	// RepeatedKey is no obstacle by itself. It is only listed beside other problems, which it may have caused.
	RepeatedKey
	// MissingOutsideValue is an export, a parameter or a file of the account that does not exist. Deploying another
	// stack may fix that.
	MissingOutsideValue
	// MissingCustomAttribute is an attribute that a custom resource's handler has not returned.
	MissingCustomAttribute
	// UnsupportedType is a resource's type that is refused, or unknown and no likely typo.
	UnsupportedType
	// InvalidValue is a value that the service is known to refuse, whoever sends it.
	InvalidValue
)

// mark gives a kind to the problems from an index on. There may be none, if the list was full.
func (ps Problems) mark(from int, kind ProblemKind) {
	for i := from; i < len(ps); i++ {
		ps[i].Kind = kind
	}
}

// OfTypes returns the types that the problems are about; nil when a problem has nothing to do with types.
func (ps Problems) OfTypes() []string {
	var out []string
	for _, p := range ps {
		switch {
		case p.Kind == RepeatedKey:
		case p.Type == "":
			return nil
		case !slices.Contains(out, p.Type):
			out = append(out, p.Type)
		}
	}
	return out
}

// about sets the Type of the problems from an index on.
func (ps Problems) about(typ string, from int) {
	for i := range ps[from:] {
		ps[from+i].Type = typ
	}
}

// String is "file:line:col: " and the message.
func (p Problem) String() string {
	return fmt.Sprintf("%s:%d:%d: %s", printable(p.File), p.Line, p.Col, p.Message())
}

// Message is "Where: text. hint".
func (p Problem) Message() string {
	s := p.Text
	if p.Where != "" {
		s = p.Where + ": " + s
	}
	if p.Count > 1 {
		s += fmt.Sprintf(" (%d places)", p.Count)
	}
	if p.Hint != "" {
		s += ". " + p.Hint
	}
	return s
}

// Problems are all the errors that were found, in the order of the file.
type Problems []Problem

// Error prints every problem on a line of its own.
func (ps Problems) Error() string {
	lines := make([]string, len(ps))
	for i, p := range ps {
		lines[i] = p.String()
	}
	return strings.Join(lines, "\n")
}

// OnOneLine returns an error that prints the Problems in err on a single line, which is all that a run's result has. A
// hint that consecutive problems share follows only the last of them. Any other error is returned unchanged.
func OnOneLine(err error) error {
	problems, _ := errors.AsType[Problems](err)
	if len(problems) < 2 {
		return err
	}
	parts := make([]string, len(problems))
	for i, p := range problems {
		if i+1 < len(problems) && problems[i+1].Hint == p.Hint {
			p.Hint = ""
		}
		parts[i] = p.String()
	}
	return rewordedError{strings.Replace(err.Error(), problems.Error(), strings.Join(parts, "; "), 1), err}
}

type rewordedError struct {
	text  string
	cause error
}

func (e rewordedError) Error() string { return e.text }
func (e rewordedError) Unwrap() error { return e.cause }

// maxProblems is how many problems are collected; a broken file can have millions.
const maxProblems = 1000

// full reports whether there is no point in collecting more.
func (ps Problems) full() bool { return len(ps) >= maxProblems }

// sorted returns the problems in the order of the file without repeats, nil when there are none.
func (ps Problems) sorted() error {
	if len(ps) == 0 {
		return nil
	}
	if ps.full() {
		last := ps[len(ps)-1]
		last.Text = words.MoreProblems.With().String()
		last.Hint = words.HintTheseFirst
		ps = append(ps[:maxProblems-1:maxProblems-1], last)
	}
	ps = slices.Clone(ps)
	slices.SortStableFunc(ps, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Col, b.Col))
	})
	seen := map[Problem]bool{}
	ps = slices.DeleteFunc(ps, func(p Problem) bool {
		p.Type = "" // the same problem may be found with and without its type
		isRepeat := seen[p]
		seen[p] = true
		return isRepeat
	})
	return ps.oncePerAwaited()
}

// oncePerAwaited keeps the first problem that each awaited resource causes, and counts the places of the others.
func (ps Problems) oncePerAwaited() (kept Problems) {
	first := map[string]int{}
	for _, p := range ps {
		if i, isRepeat := first[p.Awaited]; isRepeat && p.Awaited != "" {
			kept[i].Count = max(kept[i].Count, 1) + 1
			continue
		}
		first[p.Awaited] = len(kept)
		kept = append(kept, p)
	}
	return kept
}

// longest is how much of a text from outside a message quotes, in characters.
const longest = 80

// quote shows text from outside.
func quote(s string) string {
	if utf8.RuneCountInString(s) > longest {
		return strconv.Quote(string([]rune(s)[:longest])) + "…"
	}
	return strconv.Quote(s)
}

// show is quote for a value: never the text of a sensitive one.
func show(v value.Value) string {
	if v.HasSensitive() {
		return "(sensitive)"
	}
	switch v.Kind() {
	case value.String:
		return quote(v.Reveal())
	case value.Absent:
		return "AWS::NoValue"
	case value.List, value.Object:
		return "a " + strings.Replace(v.Kind().String(), "object", "map", 1)
	default:
		return printable(v.String())
	}
}

// printable escapes what a terminal would act on.
func printable(s string) string {
	q := strconv.Quote(s)
	return strings.ReplaceAll(q[1:len(q)-1], `\"`, `"`)
}
