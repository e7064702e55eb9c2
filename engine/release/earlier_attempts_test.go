package release

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

func TestAStoppedDeployOfTheSameTemplatesIsAnEarlierTry(t *testing.T) {
	t.Parallel()
	of := func(source, size string) func(*record.Run) {
		return func(run *record.Run) {
			run.Basis.Source = source
			run.Basis.Parameters = value.Map{"Size": value.Of(size)}
		}
	}
	same := of("v2", "1")
	run := func(id string, exit int, edit func(*record.Run)) record.Run {
		return deployed(id, "shop-db", exit, nil, edit)
	}
	for want, earlier := range map[string][]record.Run{
		"":    {run("a", 1, of("v2", "2"))},
		"a":   {run("done", 0, same), run("a", 130, same)},
		"b":   {run("a", 1, same), run("other", 1, of("v3", "1")), run("b", 1, same)},
		"b a": {run("a", 1, same), {ID: "recovery", Stack: stack("shop-db"), Verb: record.VerbRecover}, run("b", 4, same)},
	} {
		runs := inOrder(append(earlier, run("now", 1, same), run("later", 1, same))...).runs
		if got := ids(repeatedBy(runs, &runs[len(earlier)])); got != want {
			t.Errorf("after %s: got %q, want %q", ids(earlier), got, want)
		}
	}
}

func TestADoubtLastsUntilACompleteDeploy(t *testing.T) {
	t.Parallel()
	withholding := func(run *record.Run) { run.Withheld = []record.Address{{Stack: "shop-db", ID: "Events"}} }
	good := deployed("good", "shop-db", 0, nil)
	own := deployed("own", "shop-db", 4, nil, withholding)
	other := deployed("other", "shop-web", 0, nil, withholding)
	for _, c := range []struct {
		runs []record.Run
		want string
	}{
		{[]record.Run{good, own, deployed("failed", "shop-db", 1, nil)}, "own"},
		{[]record.Run{good, other, deployed("next", "shop-web", 0, nil)}, "other"},
		{[]record.Run{own, other, good}, ""},
	} {
		withheld, err := Withheld(inOrder(c.runs...), stack("shop-db"), appStacks)
		if withheld["Events"] != c.want || err != nil {
			t.Errorf("after %s: got %v, %v, want %q", ids(c.runs), withheld, err, c.want)
		}
	}
}
