package describe

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// edited is an update with a value of its own, which follows from the given causes.
func edited(id string, follows ...string) plan.Item {
	it := update("Size", value.Of(1), value.Of(id))
	it.ID = id
	it.CausedBy = follows
	return it
}

// outline has one word for each heading and row of a review, and the followers in brackets.
func outline(items ...plan.Item) string {
	var out []string
	for _, s := range NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: items})).Sections {
		out = append(out, s.Class.Title()+":")
		for _, e := range s.Entries {
			out = append(out, e.Name)
			for _, follower := range e.Followers {
				out = append(out, "("+follower.Name+")")
			}
		}
	}
	return strings.Join(out, " ")
}

func TestAConsequenceIsFoldedUnlessItNeedsAttention(t *testing.T) {
	losing := func(it plan.Item) plan.Item {
		it.Action = action.Replace
		it.Needs = []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}
		return it
	}
	opening := func(it plan.Item, c exposure.Change) plan.Item {
		c.Effect = exposure.Wider
		it.Access = []exposure.Change{c}
		return it
	}
	for want, items := range map[string][]plan.Item{
		"ORDINARY: A (B) (C)":               {edited("A"), edited("B", "A"), edited("C", "B")},
		"LOSES DATA: B (C) ORDINARY: A":     {edited("A"), losing(edited("B")), edited("C", "A", "B")},
		"LOSES DATA: B ORDINARY: A":         {edited("A"), losing(edited("B", "A"))},
		"ORDINARY: A (B)":                   {edited("A"), opening(edited("B", "A"), exposure.Change{})},
		"OPENS ACCESS: B ORDINARY: A":       {edited("A"), opening(edited("B", "A"), exposure.Change{Broad: true})},
		"DROPS A PROTECTION: B ORDINARY: A": {edited("A"), opening(edited("B", "A"), exposure.Change{Area: exposure.Protection})},
		"ORDINARY: B":                       {edited("B", "NotSelected")},
	} {
		if got := outline(items...); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestTheRowOfARetainedResourceSaysThatItStays(t *testing.T) {
	for want, why := range map[string]words.Messages{
		"stays, unmanaged; New takes its place": {words.Retained.With("DeletionPolicy")},
		"stays, unmanaged; renamed to New?":     {words.Retained.With("DeletionPolicy"), words.MaybeRenamedTo.With("New", "--move Old=New")},
	} {
		old := plan.Item{ID: "Old", Removal: true, Action: action.Retain, Why: why}
		successor := plan.Item{ID: "New", Action: action.Create, CausedBy: []string{"Old"}}
		review := NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{successor, old}}))
		if got := review.Sections[0].Entries[0].Change; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestARowNamesAGrantWithoutAConditionFirst(t *testing.T) {
	always := exposure.Change{Kind: exposure.Statement, Effect: exposure.Wider, Actions: []string{"kms:Decrypt"}}
	limited := exposure.Change{Kind: exposure.Statement, Effect: exposure.Wider, Actions: []string{"kms:Encrypt"}, Condition: "from one bucket"}
	it := plan.Item{Access: []exposure.Change{limited, always}}
	if got, want := AccessRow(&it, "", strings.Clone), "+ kms:Decrypt, + kms:Encrypt under a condition"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestConstructsMakeNoFoldOfASinglePart(t *testing.T) {
	var got []string
	var walk func(nodes []Construct[string], indent string)
	walk = func(nodes []Construct[string], indent string) {
		for _, n := range nodes {
			got = append(got, indent+n.Label)
			walk(n.Parts, indent+"  ")
		}
	}
	paths := []string{"Fn/Role", "Fn", "Fn/Role/Policy", "Api/v1/GET", "Api/v1/PUT", "Logs/Group", "Twice", "Twice"}
	walk(Constructs(paths, func(path string) string { return path }), "")
	want := []string{"Fn", "  Fn", "  Role", "    Role", "    Policy", "Api/v1", "  GET", "  PUT", "Logs/Group", "Twice", "Twice"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestARowUnderAnotherHeadingStillOpensAccess(t *testing.T) {
	lifted := []exposure.Change{{Kind: exposure.Statement, Effect: exposure.Wider, Deny: true, Actions: []string{"s3:*"}}}
	for name, it := range map[string]plan.Item{
		"a delete":             {Action: action.Delete, Needs: []plan.Approval{plan.ApprovalDelete}},
		"a delete with a loss": {Action: action.Delete, Needs: []plan.Approval{plan.ApprovalDataLoss}, Loss: "items"},
		"a replacement":        {Action: action.Replace},
	} {
		it.ID = "Policy"
		it.Access = lifted
		if row := itemRow(&it); !strings.Contains(row, "denies s3:*") {
			t.Errorf("%s: the row is %q", name, row)
		}
		if said := strings.Join(Sentences(&it), " "); it.Action == action.Delete && !strings.Contains(said, "denies s3:*") {
			t.Errorf("%s: the detail is %q", name, said)
		}
		r := NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{it}}))
		if !slices.Contains(r.VerdictCounts(), "1 opens access") {
			t.Errorf("%s: the verdict is %q", name, r.Verdict())
		}
	}
}

func TestARowThatOnlyFollowsAnEditIsNotCountedAsOne(t *testing.T) {
	replaced := edited("B", "A")
	replaced.Action = action.Replace
	replaced.Needs = []plan.Approval{plan.ApprovalReplace}
	r := NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{edited("A"), replaced, edited("C", "NotSelected")}}))
	if got, want := r.Size.String(), "2 edits, 3 resources"; got != want || len(r.Edits()) != 3 {
		t.Errorf("%q in %d rows, want %q in 3", got, len(r.Edits()), want)
	}
	if got, want := r.Part(func(e *Entry) bool { return e.Name != "C" }), "1 of 2 edits, 2 of 3 resources"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestAChangeOfDependenciesAloneIsFoldedUnderWhatComesOrGoes(t *testing.T) {
	function := plan.Item{ID: "Fn", DependsOn: []string{"Policy"}}
	function.Act(action.Update, plan.ApprovalChange, words.NotedOnly.With(words.ItsDependencies.With()))
	for want, policy := range map[string]plan.Item{
		"ORDINARY: Policy (Fn)": {ID: "Policy", Action: action.Create},
		"DELETES OR REPLACES: Policy (Fn)": {ID: "Policy", Action: action.Delete, Removal: true, DependsOn: []string{"Fn"},
			Needs: []plan.Approval{plan.ApprovalDelete}},
	} {
		if got := outline(policy, function); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestARowThatSendsNothingHidesNoRequest(t *testing.T) {
	alias := edited("Alias", "Fn")
	alias.Type = "AWS::Lambda::Alias"
	function := plan.Item{ID: "Fn"}
	function.Act(action.Update, plan.ApprovalChange, words.FinishesOnly.With())
	rows := NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{function, alias}})).Edits()
	if got, want := rows[0].Change, "still to do: 1 alias"; got != want {
		t.Errorf("%q, want %q", got, want)
	}

	function.Act(action.Update, plan.ApprovalChange, words.NotedOnly.With("DeletionPolicy from none to Retain"))
	if got := outline(function, alias); strings.Contains(got, "(Alias)") {
		t.Errorf("the alias is folded: %s", got)
	}
}

func TestARowWithNothingToDeleteClaimsNoDelete(t *testing.T) {
	for _, why := range []words.Message{words.NothingToDelete.With(), words.NeverCreated.With()} {
		absent := plan.Item{ID: "Pay", Type: "AWS::IAM::Role", Removal: true, Action: action.Delete}
		absent.Explain(why)
		row := NewReview(Alone(&plan.Plan{Verb: plan.VerbRollback, Items: []plan.Item{absent}})).Sections[0].Entries[0]
		got := []string{row.Says(), row.SaysWithNoun(), row.SaysOnceDone()}
		if want := slices.Repeat([]string{"nothing to delete"}, len(got)); !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
