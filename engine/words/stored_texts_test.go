package words

import "testing"

func TestTheTextsThatARunStoresAreRecognized(t *testing.T) {
	for text, recognizes := range map[string]func(string) bool{
		RunInSync.With().String():                         SaysInSync,
		CustomAnswered.With("Delete", "SUCCESS").String(): SaysHandlerDeleted,
		DeleteIgnored.With().String():                     SaysDeleteIgnored,
	} {
		if !recognizes(text) {
			t.Errorf("stored_texts.go does not accept %q; add it beside the former wording", text)
		}
	}
	if id, _ := FinalSnapshotIn(SnapshotTaken.With("last").String()); id != "last" {
		t.Errorf("stored_texts.go finds the snapshot %q; accept the new wording beside the former one", id)
	}
}
