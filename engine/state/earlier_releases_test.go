package state

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestRespellingOnlyRewritesWhatARecordHas(t *testing.T) {
	secret := value.HashOf("a keyed hash")
	rule := func(protocol string) value.Value {
		return value.OfMap(value.Map{"Protocol": value.Of(protocol), "Range": secret})
	}
	recorded := value.Map{"Rule": rule("6"), "Egress": secret, "Ports": value.Of(80)}
	normalize := func(value.Map) value.Map {
		return value.Map{"Rule": rule("tcp"), "Egress": value.Of(false), "Added": value.Of(true)}
	}
	want := value.Map{"Rule": rule("tcp"), "Egress": secret, "Ports": value.Of(80)}
	if got := normalizedParams(recorded, normalize); !value.Equal(value.OfMap(got), value.OfMap(want)) {
		t.Errorf("got %v, want %v", got, want)
	}
	if !value.Equal(recorded["Rule"], rule("6")) {
		t.Error("the record's own map was changed, which others may share")
	}
}
