package planner

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
)

func TestAnItemOfASecretListIsHiddenInARead(t *testing.T) { // S32
	m := &maker{graph: &template.Graph{Parameters: value.Map{"Keys": value.Of([]string{"a", "hunter2"}).AsSensitive()}}}
	fields := []diff.Field{{Observed: value.Of("key=hunter2")}, {Observed: value.Of("a plain one")}}
	if m.hideSecrets(fields); !fields[0].Observed.Sensitive() || fields[1].Observed.Sensitive() {
		t.Errorf("shown: %+v", fields)
	}
}
