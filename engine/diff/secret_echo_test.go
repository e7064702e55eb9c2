package diff

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// An earlier release stored the secret's hash where a read now has the reference.
func TestAReferenceMatchesTheHashInAnEarlierEcho(t *testing.T) {
	reference := value.Of("{{resolve:secretsmanager:token}}")
	aligned := newEchoes(Input{}).align(&resource.Field{}, value.HashOf("0123"), reference)
	if !value.Equal(aligned, reference) {
		t.Errorf("the echo is %s, so the read would be drift", aligned)
	}
}
