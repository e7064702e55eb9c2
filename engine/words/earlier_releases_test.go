package words

import "testing"

func TestANoteInAnEarlierReleasesPlanIsStillRecognized(t *testing.T) {
	stored := "shop has been handed to CloudFormation already"
	if !LeaveAlready.IsSentence(stored) || TrialEnds.IsSentence(stored) {
		t.Errorf("%q is not recognized as exactly its own message", stored)
	}
	for code, wordings := range formerSentences {
		message := code.With("first", "second")
		if !code.IsSentence(message.String()) {
			t.Errorf("%s is not recognized in its current wording", code)
		}
		for _, former := range wordings {
			if !code.IsSentence(message.fill(former)) {
				t.Errorf("%s is not recognized as %q", code, former)
			}
			if former == sentences[code] {
				t.Errorf("%s was not reworded", code)
			}
		}
	}
}
