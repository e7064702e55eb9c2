package text

import (
	"fmt"
	"html"
	"strings"
	"testing"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

func TestMarkdownListsLossesFirst(t *testing.T) {
	p := &plan.Plan{Fingerprint: strings.Repeat("ab", 32), Stack: stack, Verb: plan.VerbDeploy, MadeAt: time.Unix(0, 0).UTC(), Items: []plan.Item{
		{ID: "Made", Type: "T::A", Action: action.Create, Desired: value.Map{"Name": value.Of("x")}, Needs: []plan.Approval{plan.ApprovalChange}},
		{ID: "Stuck", Type: "T::A", Action: action.Blocked, Reason: verdict.Foreign, Detail: "--take-over Stuck=s-1"},
		{ID: "Gone", Type: "T::Log", Action: action.Delete, Physical: "gone-1", Loss: "log events",
			Needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
		{ID: "Swap", Type: "T::B", Action: action.Replace, Physical: "swap-1", Order: plan.DeleteFirst, Cause: []value.Path{"Name"},
			OldFate: "fate of swap-1", Needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}},
		{ID: "Same", Type: "T::A", Action: action.Noop, Fields: []diff.Field{{Path: "Secret", Verdict: diff.Unverified, Reason: "write-only"}}},
		{ID: "Edit", Type: "T::A", Action: action.Update,
			Fields: []diff.Field{{Path: "Size", Verdict: diff.Differs, Desired: value.Of(2), Observed: value.Of(1)}}},
	}}
	got := new(Page).Markdown(alone(p), command.Advice{Next: []string{"reclaim deploy --plan ci.plan"}}, "")
	at := 0
	for _, want := range []string{"**1 loses data**", "**1 blocked**", "**1 replace**", "**1 delete**", "1 unchanged", "1 unverified",
		"#### LOSES DATA (1)", "loses log events", "#### " + describe.ClassOf(&p.Items[3], "").Title() + " (1)", "name</code>",
		"#### BLOCKED (1)", "Stuck=s-1", "#### ORDINARY (2)", "Made", "1 → 2",
		"<details>", "<code>--allow-delete Gone --allow-data-loss Gone</code>", "<code>fate of swap-1</code>",
		"<code>--allow-replace Swap=delete-first</code>", "</details>",
		"<summary>Unverified properties of 1 resource", "<code>Secret</code>: <code>write-only</code>",
		"next: <code>reclaim deploy --plan ci.plan</code>", "<code>abababababab</code>"} {
		i := strings.Index(got[at:], want)
		if i < 0 {
			t.Fatalf("no %q after byte %d of\n%s", want, at, got)
		}
		at += i
	}
}

func TestMarkdownAndTextShowTheSameWarnings(t *testing.T) {
	p := &plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{
		{ID: "Role", Action: action.Update, MaybeReplace: []value.Path{"Name"}, Calls: []string{"CreateRole", "later Policies"}},
	}}
	for _, page := range []string{new(Page).Markdown(alone(p), command.Advice{}, ""), Page{}.Plan(alone(p), command.Advice{})} {
		if !strings.Contains(page, "--allow-replace Role") || !strings.Contains(page, describe.Calls(&p.Items[0])) {
			t.Errorf("the flag or the calls are missing from\n%s", page)
		}
	}
}

func TestMarkdownEscapesOutsideText(t *testing.T) {
	evil := "|`` ` </details></code> <img src=x onerror=y> @team #12 **b** [l](http://x) ![i](y) ~~s~~ :tada: " +
		"www.x.org a@b.c &lt; \\| <!-- \x1b[2J\r\n# h\n\n- x\n---\u202e $$"
	p := &plan.Plan{Fingerprint: evil, Verb: plan.Verb(evil), Stack: record.StackID{Name: evil}}
	p.Note(words.Code(evil).With())
	for _, a := range plan.Actions() {
		p.Items = append(p.Items, plan.Item{ID: evil, Type: evil, Action: a, Physical: evil, Detail: evil + " why", Reason: verdict.Kind(evil),
			Loss: evil, OldFate: evil,
			Order: plan.Order(evil), Cause: []value.Path{value.Path(evil)}, Calls: []string{evil}, Needs: []plan.Approval{plan.ApprovalDelete},
			Fields: []diff.Field{{Path: value.Path(evil), Verdict: diff.Verdict(evil), Desired: value.Of(evil), Observed: value.Of(evil)},
				{Path: value.Path(evil), Verdict: diff.Unverified, Reason: evil},
				{Path: value.Path(evil), Verdict: diff.Differs, Desired: value.Of(evil + "</pre>"), Observed: value.Of(evil)}}})
	}
	got := new(Page).Markdown(alone(p), command.Advice{Next: []string{evil}}, "")
	ours := strings.NewReplacer("<pre>", "", "</pre>", "", "<details>", "", "</details>", "", "<summary>", "", "</summary>", "", "<code>", "",
		"</code>", "").Replace(got)
	for i, line := range strings.Split(ours, "\n") {
		line = strings.TrimLeft(line, " ")
		for _, head := range []string{"#### ", "### ", "- ", "> "} {
			line = strings.TrimPrefix(line, head)
		}
		rest := strings.ReplaceAll(strings.NewReplacer("**", "", "&#", "").Replace(line), ";", "")
		if bad := strings.IndexAny(rest, "|`<>@#*[]!~&\\\x1b\r$"); bad >= 0 || strings.Contains(rest, "www.") || strings.Contains(rest, "http:") {
			t.Errorf("line %d has %q raw: %s", i+1, rest[max(bad, 0):max(bad, 0)+1], line)
		}
	}
	if strings.Count(got, "<details>") != strings.Count(got, "</details>") || strings.Count(got, "<code>") != strings.Count(got, "</code>") {
		t.Error("a tag is not closed, or closed twice")
	}
	if !strings.Contains(html.UnescapeString(got), "</details></code> <img src=x onerror=y> @team") {
		t.Error("the text itself is not shown")
	}
}

func TestAPageAsMarkdownHasASizeLimit(t *testing.T) {
	testtool.Long(t) // It formats a plan with 100,000 items.
	p := &plan.Plan{Fingerprint: strings.Repeat("ab", 32), Stack: stack}
	long := strings.Repeat("|", 5_000)
	for i := range 10_000 {
		for _, a := range plan.Actions() {
			p.Items = append(p.Items, plan.Item{ID: fmt.Sprint("R", i), Type: "T::A", Action: a, Detail: long})
		}
	}
	got := new(Page).Markdown(alone(p), command.Advice{}, "reclaim show ab12 --all --store '/a b'")
	if len(got) > 65_536 || len(got) < markdownBytes/2 {
		t.Errorf("%d bytes", len(got))
	}
	for _, want := range []string{"10000 unchanged", "#### BLOCKED (10000)", "reclaim show ab12 --all --store",
		"#### ORDINARY (70000)"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q", want)
		}
	}
	if strings.Count(got, "<details>") != strings.Count(got, "</details>") {
		t.Error("a fold is not closed")
	}
}

func TestTheGateListsWholeNames(t *testing.T) {
	var rows []string
	for i := range 500 {
		rows = append(rows, fmt.Sprintf("Reminders/Queue%d", i))
	}
	got := MarkdownGate(rows, rows)
	if strings.Count(got, "</code> and ") != 2 || !strings.Contains(got, code(rows[30])) {
		t.Errorf("both lists should have whole names, and count the rest:\n%s", got)
	}
	if markdownBytes+len(got) > 65_536 {
		t.Errorf("%d bytes do not fit after a full comment", len(got))
	}
}

func TestOnlyAnUnderscoreInsideAWordStaysUnescaped(t *testing.T) {
	const want = "&#95;a&#95; sk_live_7 b&#95;&#95;c d&#42;e f&#95;"
	if got := inert("_a_ sk_live_7 b__c d*e f_"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
