package params

import (
	"strings"
	"testing"
)

func TestAStackBeforeTheNameIsExplained(t *testing.T) {
	_, err := Parse([]string{"api:Token=hunter2"})
	if err == nil || !strings.Contains(err.Error(), "STACK:") || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("got %v, want a word on STACK: and no value", err)
	}
}
