package words

import "testing"

func TestANoteInAnEarlierReleasesPlanIsStillRecognized(t *testing.T) {
	stored := "shop has been handed to CloudFormation already"
	if !LeaveAlready.IsSentence(stored) || TrialEnds.IsSentence(stored) {
		t.Errorf("%q is not recognized as exactly its own message", stored)
	}
	for code, former := range formerSentences {
		message := code.With("first", "second")
		if !code.IsSentence(message.fill(former)) || !code.IsSentence(message.String()) {
			t.Errorf("%s is not recognized in both wordings", code)
		}
		if former == sentences[code] {
			t.Errorf("%s was not reworded", code)
		}
	}
}
