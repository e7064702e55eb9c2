package recovery

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestEvidenceIsListedForAgainstAndMissing(t *testing.T) {
	f := Judge(evidence(t, classes["Named taggable"], one(ourTags, ourNonce)))
	want := []string{
		"for: same-tag [ListThingTags]",
		"for: tagged-for [ListThingTags]",
		"for: absent-before [GetThing seq 118]",
		"for: unclaimed [store]",
		"neutral: same-time [GetThing]",
		"for: equal [GetThing]",
		"neutral: unanswered [journal]",
	}
	if d := cmp.Diff(want, formatLines(f.Lines)); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
	f = Judge(evidence(t, classes["Assigned taggable"]))
	want = []string{
		"against: read [GetThing]",
		"neutral: unanswered [journal]",
	}
	if d := cmp.Diff(want, formatLines(f.Lines)); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

func formatLines(lines []Line) []string {
	var out []string
	for _, l := range lines {
		s := string(l.Side) + ": " + strings.TrimPrefix(string(l.Code), "evidence.sign-") + " [" + l.Source
		if l.Seq > 0 {
			s += " seq 118"
		}
		out = append(out, s+"]")
	}
	return out
}

func TestTimeline(t *testing.T) {
	e := evidence(t, classes["Named taggable"])
	e.Record.Intent.Name = "orders-1a2b3c4d"
	e.Steps = []record.Step{{Seq: 40, ID: "Orders", Gen: 2, Name: record.StepCreating("Orders", 2), At: t0}}
	want := []Moment{{At: t0, Text: words.TimelineNamed.With("orders-1a2b3c4d").String()},
		{Seq: 40, At: t0, Text: words.TimelineFree.With("5f0e…a1").String()},
		{At: t0, Text: words.TimelineUnanswered.With(1).String()}}
	if d := cmp.Diff(want, Judge(e).Timeline); d != "" {
		t.Errorf("-want +got\n%s", d)
	}
}

// Without ownership tags, tags that the create did not send are evidence.
func TestTagsThatWereNotSentCountAgainstACandidate(t *testing.T) {
	for style, labels := range map[resource.TagStyle]value.Value{
		resource.TagList: value.Of([]any{map[string]any{"Key": "team", "Value": "search"}, map[string]any{"Key": "env", "Value": "prod"}}),
		resource.TagMap:  value.Of(map[string]any{"team": "search", "env": "prod"}),
	} {
		labelled := func(c *resource.Candidate) { c.Params = c.Params.With("Tags", labels) }
		e := evidence(t, class(resource.Named, style, "Name"), one(labelled))
		const against = "against: extra-tags [ListThingTags]"
		if why := Judge(e).Why; !why.Has(words.ProbablyNotYours) || why[1].Args[0] != "env=prod, team=search" {
			t.Errorf("%s: %s", style, why)
		}
		if got := formatLines(Judge(e).Lines); !slices.Contains(got, against) {
			t.Errorf("%s: %q", style, got)
		}
		e.Record.Intent.Params = e.Record.Intent.Params.With("Tags", labels)
		if got := formatLines(Judge(e).Lines); slices.Contains(got, against) || !Judge(e).Why.Has(words.MaybeYours) {
			t.Errorf("%s: tags that were sent count against it: %q", style, got)
		}
	}
}

func TestADifferenceIsToldFromWhatCannotBeCompared(t *testing.T) {
	for found, want := range map[diff.Verdict]words.Code{diff.Differs: words.SignUnequal, diff.Blocked: words.SignUncompared} {
		o := &object{unequal: []value.Path{"Size"}, fields: []diff.Field{{Path: "Size", Verdict: found}}}
		if got := equalityLine(o, Line{}).Code; got != want {
			t.Errorf("%s: %s", found, got)
		}
	}
}
