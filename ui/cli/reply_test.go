package cli

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
)

func TestJSONEscapesControlCharacters(t *testing.T) {
	r := reply{result: map[string]string{"text": "a\x1b[2J\u009b1m\u202e\U000E0001\x7f<&"}}
	var out strings.Builder
	if err := r.printJSON(&out, "show"); err != nil {
		t.Fatal(err)
	}
	if strings.ContainsFunc(strings.TrimSuffix(out.String(), "\n"), isControl) {
		t.Errorf("raw text in %q", out.String())
	}
	var a struct{ Result map[string]string }
	if err := json.Unmarshal([]byte(out.String()), &a); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(r.result, any(a.Result)); d != "" {
		t.Errorf("the value changed: %s", d)
	}
}

func TestARunHasNoExitCodeBeforeItHasEnded(t *testing.T) {
	began := time.Date(2026, 3, 1, 14, 0, 0, 0, time.UTC)
	for want, run := range map[string]record.Run{
		`"exit":null`: {ID: "e-1", Began: began},
		`"exit":0`:    {ID: "e-1", Began: began, Ended: began.Add(time.Second)},
		`"exit":3`:    {ID: "e-1", Began: began, Ended: began.Add(time.Second), Exit: 3},
	} {
		b, err := json.Marshal(historyEntryJSON{runToJSON(&run), false})
		if err != nil || strings.Count(string(b), `"exit"`) != 1 || !strings.Contains(string(b), want) || !strings.Contains(string(b), `"id":"e-1"`) {
			t.Errorf("got %s, %v; want %s", b, err, want)
		}
	}
}

func TestAnUnreportedProblemOutlivesItsStep(t *testing.T) {
	s, _ := testSession("", 80)
	s.rep.shown(deploy.ExitUncertain, "Api", "")
	s.fail(os.ErrPermission)
	if s.nextStep(); s.rep.exitCode() != deploy.ExitError {
		t.Errorf("left: %+v", s.rep.problems)
	}
}
