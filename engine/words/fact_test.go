package words

import (
	"encoding/json"
	"testing"
)

var full = define("test.full", "%2 is full: %1 of %1, 100%%")

func TestAFactPrintsAsASentenceAndEncodesAsACode(t *testing.T) {
	for want, f := range map[string]Fact{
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
