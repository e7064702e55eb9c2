package describe

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

func TestANarrowRowDropsValuesAndThenCountsNames(t *testing.T) {
	it := update("MemorySize", value.Of(128), value.Of(256))
	variables := update("Environment.Variables", quoted(t, `{'DEBUG':1,'MODE':'slow'}`), quoted(t, `{'MODE':'fast'}`))
	it.Fields = append(it.Fields, variables.Fields...)
	e := NewReview(Alone(&plan.Plan{Items: []plan.Item{it}})).Edits()[0]
	for width, want := range map[int]string{
		51: "memory 128 → 256, - env DEBUG, env MODE slow → fast",
		50: "memory 128 → 256, - env DEBUG; also env MODE",
		29: "memory, - env DEBUG, env MODE",
		28: "memory, env (2 edits)",
		-1: "memory, env (2 edits)",
	} {
		if got := e.Fit(e.Change, width); got != want {
			t.Errorf("in %d columns: got %q, want %q", width, got, want)
		}
	}
}

func TestARowAccountsForEveryEdit(t *testing.T) {
	for _, c := range []struct{ typ, path, old, new, row string }{
		{"", "Origins", `['a','b']`, `['*']`, "origins + *, 2 removed"},
		{"", "Origins", `['a']`, `['a','b','c','d','e','*']`, "origins + *, + b, + c, 2 more added"},
		{"", "Rules", `[{'Port':1,'Size':1},{'Port':2,'Size':1}]`, `[{'Port':1,'Size':2},{'Port':2,'Size':2}]`,
			"rules size 1 → 2 (2 times)"},
		{"", "Environment.Variables", `{}`, `{'A':1,'B':1,'C':1,'D':1,'E':1,'F':1,'G':1,'H':1,'I':1,'J':1,'K':1,'L':1,'M':1}`,
			"+ env A=1, + env B=1, + env C=1, + env D=1, + env E=1, + env F=1; also env (7 edits)"},
		{"", "Policy", `{'Statement':[{'Effect':'Allow','Action':'a:1','Condition':{'Bool':{'mfa':true}}}]}`,
			`{'Statement':[{'Effect':'Allow','Action':'a:1'}]}`, "policy - if Bool mfa true"},
		{"AWS::WAFv2::WebACL", "Rules", `[{'Name':'geo','Action':{'Block':{}},'Priority':1}]`,
			`[{'Name':'geo','Action':{'Count':{}},'Priority':2}]`, "rule geo stops blocking, rules geo priority 1 → 2"},
	} {
		it := update(value.Path(c.path), quoted(t, c.old), quoted(t, c.new))
		it.Type = c.typ
		if got := itemRow(&it); got != c.row {
			t.Errorf("got %q, want %q", got, c.row)
		}
	}
}

func TestASwitchIsJudgedByAllItsReadableValues(t *testing.T) {
	const rule, function, limit = "AWS::Events::Rule", "AWS::Lambda::Function", "ReservedConcurrentExecutions"
	target := quoted(t, `{'Arn':'jobs'}`)
	removed := diff.Field{Path: "Targets[Id=a]", Verdict: diff.Removed, Observed: target}
	staying := diff.Field{Path: "Targets[Id=b]", Verdict: diff.Match, Observed: target, Desired: target}
	added := diff.Field{Path: "Targets[Id=b]", Verdict: diff.Differs, Desired: target}
	to := func(path value.Path, v value.Value) []diff.Field { return update(path, value.Of(5), v).Fields }
	for name, c := range map[string]struct {
		typ    string
		fields []diff.Field
		want   Class
	}{
		"the last target":  {rule, []diff.Field{removed}, NeedsAttention},
		"one of two":       {rule, []diff.Field{removed, staying}, NeedsAttention},
		"a renamed target": {rule, []diff.Field{removed, added}, Ordinary},
		"an empty list":    {rule, to("Targets", value.ListOf()), NeedsAttention},
		"an empty string":  {function, to("DeadLetterConfig.TargetArn", value.Of("")), NeedsAttention},
		"an unknown value": {function, to("DeadLetterConfig", value.Wait("Queue")), Ordinary},
		"another zero":     {function, to(limit, value.Num("0.0")), NeedsAttention},
		"a secret zero":    {function, to(limit, value.Of(0).AsSensitive()), Ordinary},
	} {
		it := update("", value.Value{}, value.Value{})
		it.Type = c.typ
		it.Fields = c.fields
		if got := ClassOf(&it, ""); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got.Title(), c.want.Title())
		}
	}
}
