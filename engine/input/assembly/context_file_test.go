package assembly

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestTheContextFileIsReadLikeTheSettings(t *testing.T) {
	for text, want := range map[string]string{
		"\ufeff{\r\n'old': 1}": "map[new:2 old:1]",
		"\n":                   "map[new:2]",
		"null":                 "map[new:2]",
		"{\n'old': 1,\n}":      contextFile + ": line 3, column 1",
		"[]":                   contextFile + ": expected an object",
	} {
		app := App{Dir: folder(t, map[string]string{contextFile: text})}
		var saved map[string]int
		err := app.save(map[string]json.RawMessage{"new": []byte("2")})
		if err == nil {
			err = readJSON(app.path(contextFile), &saved)
		}
		if got := fmt.Sprint(saved, err); !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
