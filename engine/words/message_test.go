package words

import (
	"encoding/json"
	"errors"
	"io/fs"
	"testing"
)

var full = define("test.full", "%2 is full: %1 of %1, 100%%")

func TestAFactPrintsAsASentenceAndEncodesAsACode(t *testing.T) {
	for want, f := range map[string]Message{
		"The queue is full: 3 of 3, 100%":    full.With(3, "The queue"),
		"The queue %1 is full: 3 of 3, 100%": full.With(3, "The queue %1"),
		"future.code a b":                    {Code: "future.code", Args: []string{"a", "b"}},
	} {
		if f.String() != want || f.Error() != want {
			t.Errorf("got %q, want %q", f, want)
		}
	}
	text, err := json.Marshal(full.With(3, "The queue"))
	if err != nil || string(text) != `{"code":"test.full","args":["3","The queue"]}` {
		t.Errorf("as JSON it is %s, %v", text, err)
	}
}

func TestAFactKeepsTheErrorThatCausedIt(t *testing.T) {
	cause := &fs.PathError{Op: "open", Path: "queue", Err: fs.ErrPermission}
	f := full.With(3, cause)
	if found, _ := errors.AsType[*fs.PathError](f); found != cause || !errors.Is(f, fs.ErrPermission) {
		t.Errorf("%v has lost its cause", f)
	}

	var stored Message
	text, err := json.Marshal(f)
	if err := errors.Join(err, json.Unmarshal(text, &stored)); err != nil || !stored.Equal(f) {
		t.Errorf("stored as %s, and read back as %v: %v", text, stored, err)
	}
}

func TestAMessageThatEndsWithAnotherHasItsNextCommand(t *testing.T) {
	inner := WholeOvertaken.With("Table", "reclaim plan")
	if got := NothingSent.With(inner).Next(); got != "reclaim plan" {
		t.Errorf("the next command is %q", got)
	}
	if got := RunNotRolledBack.With(inner).Next(); got != "" {
		t.Errorf("a message that does not end with the command has %q", got)
	}
}
