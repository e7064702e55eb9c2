package params

import (
	"strings"
	"testing"
)

func TestAnEndlessParameterFileIsRefused(t *testing.T) {
	if _, err := Parse([]string{FilePrefix + "/dev/zero"}); err == nil || !strings.Contains(err.Error(), "16 MiB") {
		t.Errorf("got %v", err)
	}
}
