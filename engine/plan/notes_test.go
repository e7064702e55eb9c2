package plan

import (
	"testing"

	"reclaim/engine/words"
)

func TestASavedPlanIsKnownByItsNotesCodesWhateverTheirText(t *testing.T) {
	p := &Plan{Schema: FormatVersion}
	p.Note(words.TrialEnds.With("reclaim import"))
	p.Notes[0] = "the wording of a later release"
	if !saveAndOpen(t, p).HasNote(words.TrialEnds) {
		t.Error("the note's code was lost")
	}
}

func TestAPlanWithoutNoteCodesGetsThemAndKeepsItsFingerprint(t *testing.T) {
	p := &Plan{Schema: 4}
	p.Note(words.TrialEnds.With("reclaim import"))
	withCodes := saveAndOpen(t, p)
	p.NoteCodes = nil
	older := saveAndOpen(t, p)
	if !older.EndsTrial {
		t.Errorf("the codes are %q", older.NoteCodes)
	}
	if older.Fingerprint != withCodes.Fingerprint {
		t.Error("the codes change the fingerprint, so a stored plan would seem damaged")
	}
}

func saveAndOpen(t *testing.T, p *Plan) *Plan {
	t.Helper()
	fingerprint, err := Fingerprint(p)
	if err != nil {
		t.Fatal(err)
	}
	p.Fingerprint = fingerprint
	encoded, err := Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	opened, err := Decode(encoded)
	if err != nil {
		t.Fatal(err)
	}
	return opened
}
