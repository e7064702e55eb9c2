package words

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Code names something that the engine found out. Programs match it, and JSON carries it; its sentence is for people.
type Code string

// Fact is a code with its arguments. The engine passes facts on, so that all sentences stay in this package.
type Fact struct {
	Code Code     `json:"code"`
	Args []string `json:"args,omitempty"`

	// These two are not stored.
	cause   error // see With
	refusal bool  // see AsRefusal
}

// Facts are whole sentences that are read together. The first one is the answer.
type Facts []Fact

var (
	sentences = make(map[Code]string, 2048) // sized, because it is filled at each start
	rows      = map[Code]string{}           // the short forms
)

// define gives a code its sentence, in which %1 to %9 stand for the arguments.
func define(c Code, sentence string) Code {
	if _, twice := sentences[c]; twice {
		panic("two sentences for " + string(c))
	}
	sentences[c] = sentence
	return c
}

// defineRow is define for a code that also has a short form for a list.
func defineRow(c Code, row, sentence string) Code {
	rows[c] = row
	return define(c, sentence)
}

// With returns the code's fact about args. An error among them stays its cause, so that errors.Is and errors.As still find it.
func (c Code) With(args ...any) Fact {
	f := Fact{Code: c, Args: slices.Grow([]string(nil), len(args))}
	for _, a := range args {
		f.Args = append(f.Args, textOf(a))
		if f.cause == nil {
			f.cause = causeOf(a)
		}
	}
	return f
}

// textOf is fmt.Sprint, without its copy of what is a text already.
func textOf(arg any) string {
	if text, ok := arg.(string); ok {
		return text
	}
	return fmt.Sprint(arg)
}

// causeOf returns the error behind an argument, or nil. A fact among the arguments is only a part of the sentence.
func causeOf(arg any) error {
	switch arg := arg.(type) {
	case Fact:
		return arg.cause
	case Facts:
		return arg.Unwrap()
	case error:
		return arg
	}
	return nil
}

// Unwrap returns the first error among the arguments, or nil.
func (f Fact) Unwrap() error { return f.cause }

// AsRefusal marks the error with which a plan or run is refused for safety. It ends the program with the exit code for "blocked".
func (f Fact) AsRefusal() Fact {
	f.refusal = true
	return f
}

// IsRefusal reports whether the outermost fact of an error is a refusal.
func IsRefusal(err error) bool {
	f, _ := errors.AsType[Fact](err)
	return f.refusal
}

// Equal compares what is stored of two facts, and so leaves out their causes.
func (f Fact) Equal(other Fact) bool { return f.Code == other.Code && slices.Equal(f.Args, other.Args) }

// IsZero reports whether the fact is empty.
func (f Fact) IsZero() bool { return f.Code == "" }

// String is the sentence. A code that this version does not know is shown with its arguments.
func (f Fact) String() string {
	if f.IsZero() {
		return ""
	}
	sentence, ok := sentences[f.Code]
	if !ok {
		return strings.TrimSpace(string(f.Code) + " " + strings.Join(f.Args, " "))
	}
	return f.fill(sentence)
}

// Next returns the command with which the sentence ends, or "".
func (f Fact) Next() string {
	_, line, _ := strings.Cut(sentences[f.Code], " Next: ")
	return f.fill(line)
}

// Row is the short form for a list, or "" if the code has none.
func (f Fact) Row() string { return f.fill(rows[f.Code]) }

// usualArgs is how many bytes a sentence's arguments mostly fit in.
const usualArgs = 64

// fill puts the arguments in place of %1 to %9, in one pass, so that a % in an argument stays as it is.
func (f Fact) fill(sentence string) string {
	if !strings.Contains(sentence, "%") {
		return sentence
	}
	var b strings.Builder
	b.Grow(len(sentence) + usualArgs)
	for i := 0; i < len(sentence); i++ {
		if sentence[i] != '%' || i+1 == len(sentence) {
			b.WriteByte(sentence[i])
			continue
		}
		i++
		if n := int(sentence[i] - '1'); n >= 0 && n < len(f.Args) {
			b.WriteString(withOneStop(f.Args[n], sentence[i+1:]))
		} else if sentence[i] == '%' {
			b.WriteByte('%')
		}
	}
	return b.String()
}

// withOneStop drops the full stop of an argument that is a sentence, if the text behind it brings one. A name keeps its dot, as a
// DNS name must.
func withOneStop(arg, behind string) string {
	if strings.HasPrefix(behind, ".") && strings.Contains(arg, " ") && !strings.HasSuffix(arg, "..") {
		return strings.TrimSuffix(arg, ".")
	}
	return arg
}

// Error makes a fact an error, for code that returns one.
func (f Fact) Error() string { return f.String() }

// String joins the sentences.
func (list Facts) String() string {
	texts := make([]string, len(list))
	for i, f := range list {
		texts[i] = f.String()
		isFollowed := i < len(list)-1
		if isFollowed && f.endsInCommand(texts[i]) { // The next sentence would read as more of its arguments.
			texts[i] += "."
		}
	}
	return strings.Join(texts, " ")
}

// endsInCommand reports whether the fact's text ends in a suggested command or flag, with no full stop.
func (f Fact) endsInCommand(text string) bool {
	isLastCommand := func(arg string) bool {
		isToType := strings.HasPrefix(arg, "reclaim ") || strings.HasPrefix(arg, "--")
		return isToType && strings.HasSuffix(text, arg)
	}
	return !strings.HasSuffix(text, ".") && slices.ContainsFunc(f.Args, isLastCommand)
}

// Error makes facts an error, for code that returns one.
func (list Facts) Error() string { return list.String() }

// Unwrap returns the errors among their arguments, or nil.
func (list Facts) Unwrap() error {
	causes := make([]error, len(list))
	for i, f := range list {
		causes[i] = f.cause
	}
	return errors.Join(causes...)
}

// Row is the first short form in the list, or "".
func (list Facts) Row() string {
	for _, f := range list {
		if row := f.Row(); row != "" {
			return row
		}
	}
	return ""
}

// Has reports whether a fact has the code.
func (list Facts) Has(c Code) bool {
	return slices.ContainsFunc(list, func(f Fact) bool { return f.Code == c })
}

// Without returns the facts that have none of the codes.
func (list Facts) Without(codes ...Code) Facts {
	return slices.DeleteFunc(slices.Clone(list), func(f Fact) bool { return slices.Contains(codes, f.Code) })
}
