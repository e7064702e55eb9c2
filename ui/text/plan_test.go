package text

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

func TestDeletesAreNeverFolded(t *testing.T) {
	p := samplePlan()
	for i := range foldAbove + 30 {
		p.Items = append(p.Items, plan.Item{ID: "F", Type: "Std::FS::File", Action: action.Create, Desired: value.Map{"Content": value.Of(i)}},
			plan.Item{ID: "D", Type: "Std::FS::File", Action: action.Delete, Needs: []plan.Approval{plan.ApprovalDelete}})
	}
	got := Page{}.Plan(alone(p), command.Advice{})
	if n := strings.Count(got, "-  delete   D"); n != foldAbove+30 {
		t.Errorf("%d of %d deletions are listed", n, foldAbove+30)
	}
	// A create and an update come before the 230.
	if !strings.Contains(got, " 32 ") {
		t.Errorf("the creates beyond %d are not counted:\n%s", foldAbove, got[len(got)-500:])
	}
	if blocked, replace := strings.Index(got, "BLOCKED"), strings.Index(got, "-+ replace"); replace < 0 || blocked < replace {
		t.Errorf("blocked is at %d, replace at %d: want the loss first", blocked, replace)
	}
}

func TestASensitiveValueIsNeverShown(t *testing.T) { // S32
	got := Page{All: true}.Plan(alone(samplePlan()), command.Advice{})
	if strings.Contains(got, "hunter2") || !strings.Contains(got, "(sensitive)") {
		t.Errorf("want (sensitive) in the place of the password:\n%s", got)
	}
}

// The parts of an ID are joined by "|", which a shell takes for a pipe.
func TestFlagsCanBePasted(t *testing.T) {
	for approval, want := range map[plan.Approval]string{plan.ApprovalAdopt: "--take-over 'Web=a1|b2'", plan.ApprovalReclaim: "--decide 'Web=reclaim:a1|b2'"} {
		p := &plan.Plan{Items: []plan.Item{{ID: "Web", Action: action.Adopt, Physical: "a1|b2", Needs: []plan.Approval{approval}}}}
		if got := (Page{}).Plan(alone(p), command.Advice{}); !strings.Contains(got, want+"\n") {
			t.Errorf("%s: %q, want %q", approval, got, want)
		}
	}
}

func TestAPipedPlanKeepsNotesWholeAndOmitsWhatIsEqual(t *testing.T) {
	note := words.SecondOne.With("Jobs")
	p := &plan.Plan{Items: []plan.Item{{ID: "Fn", Action: action.Update, Fields: []diff.Field{
		{Path: "Timeout", Verdict: diff.Changed, Code: words.FieldChanged, Recorded: value.Of(3), Desired: value.Of(9)},
		{Path: "Handler", Verdict: diff.Match},
	}}}}
	p.Note(note)
	for _, piped := range []bool{true, false} {
		got := Page{Piped: piped}.Plan(alone(p), command.Advice{})
		isPadded := strings.Contains(got, "equal") || strings.Contains(got, words.FieldFromRecord.With().String())
		if strings.Contains(got, note.String()) != piped || isPadded {
			t.Errorf("piped is %t:\n%s", piped, got)
		}
	}
}
