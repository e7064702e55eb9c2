package describe

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
)

func TestEachAnswerOfAPlanHasItsOwnWord(t *testing.T) {
	overwrite := purposeAsPlanned(&plan.Item{Action: action.Update})
	got := RowAnswerWords([]RowAnswer{
		{Kind: AnswerMove}, {Kind: AnswerMove}, {Kind: AnswerTakeOver, Purpose: ToKeep}, {Kind: AnswerAsPlanned, Purpose: ToDelete},
		{Kind: AnswerAsPlanned, Purpose: overwrite}, {Kind: AnswerTakeOver, Purpose: ToTakeOver}, {Purpose: ToPostpone},
	})
	if want := []string{"rename-1", "rename-2", "reclaim", "delete", "as-planned", "take-over", "later"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, word := range purposeWords {
		if slices.Contains([]string{"", "e", "r", "q", "b", "yes", "no", "keep"}, word) {
			t.Errorf("%q means something else at a prompt", word)
		}
	}
}

func TestTheWordOfACandidateHasItsNumber(t *testing.T) {
	f := &recovery.Finding{
		Candidates: []recovery.Candidate{{N: 1, Physical: "a", RuledOutBy: "older"}, {N: 2, Physical: "b"}, {N: 3, Physical: "c"}},
		Offered: []recovery.Option{
			{Choice: action.Later}, {Choice: action.Abandon}, {Choice: action.Reclaim, Physical: "b"}, {Choice: action.Adopt, Physical: "c"},
			{Choice: action.EnterID}, {Choice: action.Retry},
		},
	}
	if got, want := AnswerWords(f, Answers(f)), []string{"reclaim-2", "retry", "let-go", "take-over-3", "enter-id", "later"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
