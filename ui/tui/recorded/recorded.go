// Package recorded keeps what the program's backend told the screens: the questions with their answers, in the order of a story.
// ui/cli/e2e lets a story happen and writes them down, ui/tui/app draws the screens from them. It is for tests.
//
// Its one rule: what is read is what was told.
package recorded

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/ui/text"
)

// Line is one question and what was answered, a line of a file.
type Line struct {
	Moment string            `json:"moment"` // of the story
	At     time.Time         `json:"at"`     // when it was asked, local clock
	Ask    string            `json:"ask"`    // the backend's method
	With   []json.RawMessage `json:"with,omitempty"`
	Events []event.Envelope  `json:"events,omitempty"` // that were emitted until the answer came
	Answer json.RawMessage   `json:"answer"`
	Error  string            `json:"error,omitempty"`
	Died   *text.DiedError   `json:"died,omitempty"` // the error, where it is this one
}

// orphan is all of a text.Orphan. Its own JSON is for programs that list orphans, and leaves out what a decision is bound to.
type orphan struct {
	recovery.Orphan
	Record    *record.Record     `json:"record,omitempty"`
	Tombstone *record.Tombstone  `json:"tombstone,omitempty"`
	Seen      *recovery.Sighting `json:"seen,omitempty"`
	Finding   *recovery.Finding  `json:"finding,omitempty"`
	Next      []string           `json:"next,omitempty"`
}

// Ask asks a backend by the name of one of its methods and keeps the answer. A context and a sink are given to it where it takes them; ctx ends
// what would not end by itself.
func Ask(ctx context.Context, backend any, method string, with ...any) (Line, error) {
	l := Line{Ask: method}
	f := reflect.ValueOf(backend).MethodByName(method)
	var args []reflect.Value
	for i, rest := 0, with; i < f.Type().NumIn(); i++ {
		switch f.Type().In(i) {
		case reflect.TypeFor[context.Context]():
			args = append(args, reflect.ValueOf(ctx))
		case reflect.TypeFor[event.Sink]():
			args = append(args, reflect.ValueOf(event.SinkFunc(func(e event.Envelope) { l.Events = append(l.Events, e) })))
		default:
			args, rest = append(args, reflect.ValueOf(rest[0])), rest[1:]
		}
	}
	var err error
	if l.With, err = asked(with); err != nil {
		return l, err
	}
	for _, out := range f.Call(args) {
		failed, isError := out.Interface().(error)
		switch {
		case isError:
			l.Error = failed.Error()
			l.Died, _ = errors.AsType[*text.DiedError](failed)
		case out.Type() != reflect.TypeFor[error]():
			if l.Answer, err = encode(out.Interface()); err != nil {
				return l, fmt.Errorf("write down what %s answers: %w", method, err)
			}
			read := reflect.New(out.Type())
			if err := decode(l.Answer, read.Interface()); err != nil {
				return l, fmt.Errorf("read back what %s answers: %w", method, err)
			}
			if d := cmp.Diff(out.Interface(), read.Elem().Interface(), alike...); d != "" {
				return l, fmt.Errorf("what %s answers is read back as something else (-told +read):\n%s", method, d)
			}
		}
	}
	return l, nil
}

// alike is what makes no difference to a screen: an empty list is none, no value is null, and what stays with the engine has no JSON. What is not known yet
// equals nothing, and is the same where it waits for the same.
var alike = cmp.Options{
	cmpopts.EquateEmpty(),
	cmp.Comparer(func(a, b value.Value) bool { return value.Digest(a) == value.Digest(b) }),
	cmpopts.IgnoreFields(resource.Schema{}, "Unsent", "Check", "Replaces", "Losses", "Serial"),
	cmpopts.IgnoreFields(recovery.Candidate{}, "Observation"),
	cmpopts.IgnoreFields(recovery.Sighting{}, "Object"),
}

// asked are the arguments as a line has them: enough to tell one question from another.
func asked(with []any) ([]json.RawMessage, error) {
	var out []json.RawMessage
	for _, a := range with {
		switch of := a.(type) {
		case *plan.Plan:
			if of != nil {
				a = of.Fingerprint
			}
		case []recovery.Orphan:
			a = len(of)
		}
		b, err := json.Marshal(a)
		if err != nil {
			return nil, err
		}
		out = append(out, b)
	}
	return out, nil
}

// Is reports whether a line is about this question.
func (l *Line) Is(method string, with ...any) bool {
	args, err := asked(with)
	return err == nil && l.Ask == method && len(args) == len(l.With) && reflect.DeepEqual(args, l.With)
}

// Answer reads what was answered, anew each time.
func Answer[T any](l *Line) (T, error) {
	var out T
	err := decode(l.Answer, &out)
	switch {
	case err != nil:
		return out, fmt.Errorf("read what %s answered: %w", l.Ask, err)
	case l.Died != nil:
		return out, l.Died
	case l.Error != "":
		return out, errors.New(l.Error)
	}
	return out, nil
}

func encode(v any) ([]byte, error) {
	if list, ok := v.([]text.Orphan); ok {
		all := make([]orphan, len(list))
		for i, o := range list {
			all[i] = orphan{o.Orphan, o.Record, o.Tombstone, o.Seen, nil, o.Next}
			if o.Seen != nil {
				all[i].Finding = o.Seen.Finding
			}
		}
		v = all
	}
	return json.Marshal(v)
}

func decode(b []byte, into any) error {
	list, ok := into.(*[]text.Orphan)
	if !ok {
		return json.Unmarshal(b, into)
	}
	var all []orphan
	if err := json.Unmarshal(b, &all); err != nil {
		return err
	}
	*list = nil
	for _, o := range all {
		o.Orphan.Record, o.Orphan.Tombstone = o.Record, o.Tombstone
		if o.Seen != nil {
			o.Seen.Finding = o.Finding
		}
		*list = append(*list, text.Orphan{Orphan: o.Orphan, Seen: o.Seen, Next: o.Next})
	}
	return nil
}

// Write returns the text of a file.
func Write(lines []Line) ([]byte, error) {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	for i := range lines {
		if err := enc.Encode(&lines[i]); err != nil {
			return nil, fmt.Errorf("write %s: %w", lines[i].Ask, err)
		}
	}
	return b.Bytes(), nil
}

// Read reads a file.
func Read(path string) ([]Line, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	var out []Line
	for dec := json.NewDecoder(bufio.NewReader(f)); dec.More(); {
		var l Line
		if err := dec.Decode(&l); err != nil {
			return nil, fmt.Errorf("read %s, line %d: %w", path, len(out)+1, err)
		}
		out = append(out, l)
	}
	return out, nil
}
