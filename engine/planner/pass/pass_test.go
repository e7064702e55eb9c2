package pass

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
)

func draftWithDelete() *Draft {
	queue := plan.Item{ID: "Jobs", Removal: true, Action: action.Delete, Needs: []plan.Approval{plan.ApprovalDelete}}
	return &Draft{Verb: Deploy, Plan: &plan.Plan{Items: []plan.Item{queue}}}
}

// complaintAbout runs a pass, and returns the text of its panic, or "".
func complaintAbout(t *testing.T, p Pass) (complaint string) {
	defer func() {
		if r := recover(); r != nil {
			complaint = fmt.Sprint(r)
		}
	}()
	if err := (List{p}).Run(t.Context(), draftWithDelete()); err != nil {
		t.Fatal(err)
	}
	return ""
}

func TestAPassMayDoOnlyWhatItsPhaseAllows(t *testing.T) {
	phases := []Phase{PhaseBlock, PhaseOrder, PhaseMark, PhaseRequire, PhaseImply, PhaseCheck, PhaseNote}
	for name, c := range map[string]struct {
		change  func(*plan.Plan, *plan.Item)
		allowed []Phase
	}{
		"blocks":                {func(_ *plan.Plan, it *plan.Item) { it.Block(verdict.StillUsed) }, []Phase{PhaseBlock}},
		"drops the item":        {func(p *plan.Plan, _ *plan.Item) { p.Items = nil }, []Phase{PhaseBlock}},
		"adds an edge":          {func(_ *plan.Plan, it *plan.Item) { it.After = []string{"Api"} }, []Phase{PhaseBlock, PhaseOrder}},
		"groups":                {func(_ *plan.Plan, it *plan.Item) { it.Group = "Api" }, []Phase{PhaseBlock, PhaseOrder}},
		"adds an approval":      {func(_ *plan.Plan, it *plan.Item) { it.Need(plan.ApprovalDataLoss) }, []Phase{PhaseBlock, PhaseRequire}},
		"lets --yes approve":    {func(_ *plan.Plan, it *plan.Item) { it.Marks.ImpliedByYes = true }, []Phase{PhaseImply}},
		"makes a name required": {func(_ *plan.Plan, it *plan.Item) { it.Marks.LosesMembers = true }, approvingPhases},
		"describes":             {func(_ *plan.Plan, it *plan.Item) { it.Construct = "App/Jobs" }, phases},
	} {
		for _, phase := range phases {
			p := Note(Deploy, func(d *Draft) { c.change(d.Plan, &d.Plan.Items[0]) })
			p.Phase = phase
			if got := complaintAbout(t, p); (got == "") != slices.Contains(c.allowed, phase) {
				t.Errorf("a pass of the phase %s that %s: got %q", phase, name, got)
			}
		}
	}
}

func readApprovals(d *Draft) { d.NeedsOnlyYes(&d.Plan.Items[0]) }

func TestAPassMustDeclareThatItReadsApprovals(t *testing.T) {
	if got := complaintAbout(t, Order(Deploy, readApprovals)); !strings.Contains(got, "pass.readApprovals asks what --yes approves") {
		t.Errorf("undeclared: got %q", got)
	}
	if got := complaintAbout(t, Order(Deploy, readApprovals).ReadingApprovals()); got != "" {
		t.Errorf("declared: got %q", got)
	}
}

func TestAListRunsThePassesOfItsVerbUntilOneFails(t *testing.T) {
	var ran []string
	refusal := errors.New("refused")
	err := List{
		Note(Deploy|Destroy, func(*Draft) { ran = append(ran, "shared") }),
		Note(Destroy, func(*Draft) { ran = append(ran, "of a destroy") }),
		Note(Deploy, func(context.Context, *Draft) { ran = append(ran, "of a deploy") }),
		Check(Deploy, func(context.Context, *Draft) error { return refusal }),
		Note(Deploy, func(*Draft) { ran = append(ran, "too late") }),
	}.Run(t.Context(), draftWithDelete())
	if !errors.Is(err, refusal) || !slices.Equal(ran, []string{"shared", "of a deploy"}) {
		t.Errorf("ran %q, and got %v", ran, err)
	}
}
