package resource_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S32
func TestASecretOfTheCreateComesBackOnlyUnderItsKey(t *testing.T) {
	const secret = "only-the-create-says-this"
	s := &resource.Schema{Outputs: []resource.Output{{Name: "Id"}, {Name: "Secret", Once: true}}}
	ours, _ := value.NewSealer(bytes.Repeat([]byte("a"), 32))
	other, _ := value.NewSealer(bytes.Repeat([]byte("b"), 32))
	read := value.Map{"Id": value.Of("7")}

	recorded := ours.SealMap(s.KeepOnce(read.With("Secret", value.Of(secret).AsSensitive()), ours))
	if stored, _ := json.Marshal(recorded); bytes.Contains(stored, []byte(secret)) {
		t.Errorf("the record has the secret: %s", stored)
	}
	for name, wrong := range map[string]value.Sealer{"another key": other, "no key": {}} {
		passedOn := s.Recall(read, recorded, wrong)
		if passedOn["Secret"].IsSet() {
			t.Errorf("%s gives %v", name, passedOn["Secret"])
		}
		if got := s.Recall(read, passedOn, ours)["Secret"]; got.Reveal() != secret || !got.Sensitive() {
			t.Errorf("after a run with %s, the right key gives %v", name, got)
		}
	}
}
