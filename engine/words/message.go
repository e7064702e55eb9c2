package words

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Code names something that the engine found out. Programs match it, and JSON carries it; its sentence is for people.
type Code string

// Message is a code with its arguments. The engine passes messages on, so that all sentences stay in this package.
type Message struct {
	Code Code     `json:"code"`
	Args []string `json:"args,omitempty"`

	// These are not stored.
	cause     error  // see With
	refusal   bool   // see AsRefusal
	innerNext string // see Next
}

// Messages are whole sentences that are read together. The first one is the answer.
type Messages []Message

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

// With returns the code's message about args. An error among them stays its cause, so that errors.Is and errors.As still find it.
func (c Code) With(args ...any) Message {
	m := Message{Code: c, Args: slices.Grow([]string(nil), len(args))}
	for _, a := range args {
		m.Args = append(m.Args, textOf(a))
		if inner, isMessage := a.(Message); isMessage && c.endsWithArgument(len(m.Args)) {
			m.innerNext = inner.Next()
		}
		if m.cause == nil {
			m.cause = causeOf(a)
		}
	}
	return m
}

func (c Code) endsWithArgument(n int) bool {
	return strings.HasSuffix(sentences[c], "%"+strconv.Itoa(n))
}

// textOf is fmt.Sprint, without its copy of what is a text already.
func textOf(arg any) string {
	if text, ok := arg.(string); ok {
		return text
	}
	return fmt.Sprint(arg)
}

// causeOf returns the error behind an argument, or nil. A message among the arguments is only a part of the sentence.
func causeOf(arg any) error {
	switch arg := arg.(type) {
	case Message:
		return arg.cause
	case Messages:
		return arg.Unwrap()
	case error:
		return arg
	}
	return nil
}

// Unwrap returns the first error among the arguments, or nil.
func (m Message) Unwrap() error { return m.cause }

// AsRefusal marks the error with which a plan or run is refused for safety. It ends the program with the exit code for "blocked".
func (m Message) AsRefusal() Message {
	m.refusal = true
	return m
}

// IsRefusal reports whether the outermost message of an error is a refusal.
func IsRefusal(err error) bool {
	m, _ := errors.AsType[Message](err)
	return m.refusal
}

// Equal compares what is stored of two messages, and so leaves out their causes.
func (m Message) Equal(other Message) bool {
	return m.Code == other.Code && slices.Equal(m.Args, other.Args)
}

// IsZero reports whether the message is empty.
func (m Message) IsZero() bool { return m.Code == "" }

// String is the sentence. A code that this version does not know is shown with its arguments.
func (m Message) String() string {
	if m.IsZero() {
		return ""
	}
	sentence, ok := sentences[m.Code]
	if !ok {
		return strings.TrimSpace(string(m.Code) + " " + strings.Join(m.Args, " "))
	}
	return m.fill(sentence)
}

// Next returns the command with which the sentence ends, or "". The command may belong to a message that is the last argument.
func (m Message) Next() string {
	if _, line, found := strings.Cut(sentences[m.Code], " Next: "); found {
		return m.fill(line)
	}
	return m.innerNext
}

// Row is the short form for a list, or "" if the code has none.
func (m Message) Row() string { return m.fill(rows[m.Code]) }

// usualArgs is how many bytes a sentence's arguments mostly fit in.
const usualArgs = 64

// fill puts the arguments in place of %1 to %9, in one pass, so that a % in an argument stays as it is.
func (m Message) fill(sentence string) string {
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
		if n := int(sentence[i] - '1'); n >= 0 && n < len(m.Args) {
			b.WriteString(withOneStop(m.Args[n], sentence[i+1:]))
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

// Error makes a message an error, for code that returns one.
func (m Message) Error() string { return m.String() }

// String joins the sentences.
func (list Messages) String() string {
	texts := make([]string, len(list))
	for i, m := range list {
		texts[i] = m.String()
		isFollowed := i < len(list)-1
		if isFollowed && m.endsInCommand(texts[i]) { // The next sentence would read as more of its arguments.
			texts[i] += "."
		}
	}
	return strings.Join(texts, " ")
}

// Lines is String with each message on a line of its own.
func (list Messages) Lines() string {
	texts := make([]string, len(list))
	for i, m := range list {
		texts[i] = m.String()
	}
	return strings.Join(texts, "\n")
}

// endsInCommand reports whether the message's text ends in a suggested command or flag, with no full stop.
func (m Message) endsInCommand(text string) bool {
	isLastCommand := func(arg string) bool {
		isToType := strings.HasPrefix(arg, "reclaim ") || strings.HasPrefix(arg, "--")
		return isToType && strings.HasSuffix(text, arg)
	}
	return !strings.HasSuffix(text, ".") && slices.ContainsFunc(m.Args, isLastCommand)
}

// Error makes messages an error, for code that returns one.
func (list Messages) Error() string { return list.String() }

// Unwrap returns the errors among their arguments, or nil.
func (list Messages) Unwrap() error {
	causes := make([]error, len(list))
	for i, m := range list {
		causes[i] = m.cause
	}
	return errors.Join(causes...)
}

// Row is the first short form in the list, or "".
func (list Messages) Row() string {
	for _, m := range list {
		if row := m.Row(); row != "" {
			return row
		}
	}
	return ""
}

// Has reports whether a message has the code.
func (list Messages) Has(c Code) bool {
	return slices.ContainsFunc(list, func(m Message) bool { return m.Code == c })
}

// Without returns the messages that have none of the codes.
func (list Messages) Without(codes ...Code) Messages {
	return slices.DeleteFunc(slices.Clone(list), func(m Message) bool { return slices.Contains(codes, m.Code) })
}

// Only returns the messages that have one of the codes.
func (list Messages) Only(codes ...Code) Messages {
	var found Messages
	for _, m := range list {
		if slices.Contains(codes, m.Code) {
			found = append(found, m)
		}
	}
	return found
}
