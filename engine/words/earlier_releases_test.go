package words

import "testing"

func TestANoteInAnEarlierReleasesPlanIsStillRecognized(t *testing.T) {
	for _, code := range oldNotes {
		for _, wording := range append([]string{sentences[code]}, formerSentences[code]...) {
			stored := code.With("first", "second").fill(wording)
			if got := CodeOfOldNote(stored); got != code {
				t.Errorf("%q is recognized as %q, want %s", stored, got, code)
			}
		}
	}
	if got := CodeOfOldNote("some other note"); got != "" {
		t.Errorf("an unknown note is recognized as %s", got)
	}
}
