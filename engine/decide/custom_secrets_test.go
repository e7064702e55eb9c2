package decide

import (
	"testing"

	"reclaim/engine/model/value"
)

// S49
func TestMaskHidesASecretThatContainsAnother(t *testing.T) {
	s := Secrets{byHash: value.Map{"a": value.Of("admin").AsSensitive(), "b": value.Of("admin-7Qx").AsSensitive()}}
	if got, want := s.Mask("admin with admin-7Qx"), "**** with ****"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
