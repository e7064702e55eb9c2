package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// S94, S97: the release e-1, of the commit "bad", has changed Api, and was rolled back.
func TestTheAdviceOnAHoldNamesWhatIsHeldAndWhatIsMissing(t *testing.T) {
	overwriting := func(id string, lacks Lack, name string) Item {
		return updateOf(id, func(it *Item) {
			it.Overwrites = &Overwrite{User: "bo", Lacks: lacks, Name: name, Git: record.Git{Commit: name}}
		})
	}
	changesAPI := words.HoldChangesAgain.With("Api")
	toEnd := words.HoldAdvice.With("e-1")
	once := words.HoldAdviceBranch.With(RolledBack)
	usual := words.Messages{changesAPI, toEnd, once}
	withCherryPick := words.Messages{changesAPI, words.HoldAdviceCherryPick.With("bo", "Cart", "good"), toEnd, once}
	adding := func(items ...Item) func(*Plan) { return func(p *Plan) { p.Items = append(p.Items, items...) } }
	for name, c := range map[string]struct {
		change func(*Plan)
		want   words.Messages
	}{
		"a restored resource changes": {adding(), usual},
		"nothing held changes":        {func(p *Plan) { p.Items = []Item{updateOf("Cart")} }, nil},
		"its version changes too": {func(p *Plan) {
			adding(createOf("Version", needing(ApprovalRedeploy), withMarks(Marks{ShownUnder: "Api"})))(p)
			p.Holds[0].IDs = []string{"Api", "Version"}
		}, words.Messages{words.HoldChangesAgain.With("Api, Version"), toEnd, once}},
		"an unrestored resource is held too": {func(p *Plan) {
			adding(heldUpdate("Cart"))(p)
			p.Holds = append(p.Holds, Hold{Release: "e-1", IDs: []string{"Cart"}})
		}, usual},
		"no resource was restored": {func(p *Plan) { p.Holds[0].IsRestored = false },
			words.Messages{words.HoldChangesOthers.With("Api"), toEnd, once}},
		"two releases are held": {func(p *Plan) { p.Holds = append(p.Holds, Hold{Release: "e-2"}) },
			words.Messages{changesAPI, words.HoldAdviceSeveral.With(), once}},
		"the checkout lacks the fix": {func(p *Plan) { p.Holds[0].EndedBy = "e-fix" },
			words.Messages{words.HoldAdviceMerge.With(), words.HoldAdviceOverride.With("e-fix")}},
		"the plan is of a part": {func(p *Plan) { p.Selected = []string{"Api"} },
			words.Messages{words.HoldOnlyWhole.With(), changesAPI, toEnd, once}},
		"the plan is of a stored template": {func(p *Plan) { p.Basis.AsOf = "e-0" },
			words.Messages{words.HoldPartChanges.With("Api"), words.HoldAdvicePart.With(RolledBack)}},

		"a colleague's commit is missing": {adding(overwriting("Cart", LacksCommit, "good")), withCherryPick},
		"that commit has two changes": {
			adding(overwriting("Cart", LacksCommit, "good"), overwriting("Shop", LacksCommit, "good")), withCherryPick},
		"the undone commit is missing": {adding(overwriting("Cart", LacksCommit, "bad")), usual},
		"a typed parameter is missing": {adding(overwriting("Cart", LacksParameter, "Size")), usual},
	} {
		hold := Hold{Release: "e-1", IDs: []string{"Api"}, IsRestored: true, UndoneCommits: []string{"bad"}}
		p := &Plan{Verb: VerbDeploy, Items: []Item{heldUpdate("Api")}, Holds: []Hold{hold}}
		c.change(p)
		isSame := func(a, b words.Message) bool { return a.Code == b.Code && slices.Equal(a.Args, b.Args) }
		if got := (Bundle{{Plan: p}}).HoldAdvice(nil); !slices.EqualFunc(got, c.want, isSame) {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}
