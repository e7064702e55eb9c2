package describe

import (
	"strings"
	"testing"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
)

// quoted parses JSON with single quotes.
func quoted(t *testing.T, text string) value.Value {
	t.Helper()
	v, err := value.ParseJSON([]byte(strings.ReplaceAll(text, "'", `"`)))
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v
}

func TestTheDiffOfAList(t *testing.T) {
	for name, c := range map[string]struct{ old, new, row, diff string }{
		"a moved value": {`['a','b','c']`, `['c','a','b']`, "steps: c moved", `
~ Steps  c moved from position 3 to 1`},
		"a moved and edited item": {`[{'Name':'a'},{'Name':'b'},{'Name':'c','Size':1}]`, `[{'Name':'c','Size':2},{'Name':'a'},{'Name':'b'}]`,
			"steps c size 1 → 2, steps c moved", `
  Steps[c]
~   Size  1 → 2
~ Steps[c]  moved from position 3 to 1`},
		"records that share a name": {`[{'Name':'www','Type':'A','TTL':1},{'Name':'www','Type':'AAAA'}]`,
			`[{'Name':'help','Type':'A'},{'Name':'www','Type':'A','TTL':2},{'Name':'www','Type':'AAAA'}]`, "+ steps help A, steps www A ttl 1 → 2", `
+ Steps[help A].Type  A
  Steps[www A]
~   TTL  1 → 2`},
		"a new item before an edited one": {`[{'Port':80,'Size':1}]`, `[{'Port':22},{'Port':80,'Size':2}]`, "+ steps (port 22), steps size 1 → 2", `
+ Steps[0].Port  22
  Steps[1]
~   Size  1 → 2`},
		"user data in an item": {`[{'UserData':'YQpiCg=='}]`, `[{'UserData':'YQpjCg=='}]`, "steps user data: 1 line", `
  Steps[0]
    UserData
        1  a
-       2  b
+       2  c`},
	} {
		it := update("Steps", quoted(t, c.old), quoted(t, c.new))
		if row, diff := itemRow(&it), diffOf(&it, false); row != c.row || diff != c.diff {
			t.Errorf("%s: got %q%s\nwant %q%s", name, row, diff, c.row, c.diff)
		}
	}
}

func TestTheDefaultsAndOrderOfAReadAreNoEdits(t *testing.T) {
	it := update("Steps", quoted(t, `[{'Name':'b'},{'Name':'a'}]`), quoted(t, `[{'Name':'b'},{'Name':'a'},{'Name':'c'}]`))
	f := &it.Fields[0]
	f.Normalized = f.Recorded
	f.Observed = quoted(t, `[{'Name':'a','Cpu':0},{'Name':'b','Cpu':0}]`)
	if edits := ChangeOf(f).edits(false); len(edits) != 1 {
		t.Errorf("want only the new item, got %s", diffOf(&it, false))
	}
}

func TestAPrivateValueIsMaskedInANormalizedReadAndInExistingData(t *testing.T) {
	const private = "private-value"
	it := update("Steps", value.Of([]any{"a", private}), value.Of([]any{"a"}))
	it.Fields[0].Normalized = it.Fields[0].Recorded
	it.Access = []exposure.Change{{Kind: exposure.Statement, Effect: exposure.Wider, ExistingData: []string{private}}}
	p := &plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{it}}
	p.Template.FormerPrivate = value.Map{"Key": value.Of(private)}
	row := NewReview(Alone(p)).ForPublic(redact.New(nil)).Edits()[0].Change
	if strings.Contains(row, private) || strings.Count(row, "previous Key") != 2 {
		t.Errorf("the row is %q", row)
	}
}
