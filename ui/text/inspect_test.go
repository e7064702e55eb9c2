package text

import (
	"strings"
	"testing"

	"reclaim/engine/inspect"
	"reclaim/ui/text/describe"
)

func TestWhatCloudFormationSaysNeverReachesATerminalRaw(t *testing.T) {
	const hostile = "a\x1b[2Jb\r"
	subject := inspect.Subject{ID: hostile, Name: hostile, Type: hostile, Physical: hostile}
	d := &inspect.Diagnosis{Causes: []inspect.Cause{{Kind: inspect.Failed, Subject: subject, Reason: hostile}}, Steps: []inspect.Step{{Command: hostile}}}
	f := &inspect.Findings{Forgotten: []inspect.Orphan{{Subject: subject, Reason: hostile}},
		Resources: []inspect.Resource{{Subject: subject, State: inspect.Differs, Fields: []inspect.Field{{Path: hostile}}, Log: []string{hostile}}}}
	printed := Page{}.Chapters(append(describe.Diagnosis(d), describe.Findings(d, f, "")...))
	if strings.ContainsAny(printed, "\x1b\r") || !strings.Contains(printed, "[2Jb") {
		t.Errorf("%q", printed)
	}
}
