package recovery

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

func TestAReclaimNamesTheUpdateThatFollowsIt(t *testing.T) {
	q := &inquiry{schema: &resource.Schema{}}
	for verdict, want := range map[diff.Verdict]string{diff.Match: "none", diff.Invalid: "none", diff.Differs: "an update", diff.Changed: "an update"} {
		if got := q.keepOptions(&object{fields: []diff.Field{{Verdict: verdict}}})[0].Call; got != want {
			t.Errorf("a field that is %s: call %q, want %q", verdict, got, want)
		}
	}
}

func TestATakeOverNamesTheDataThatItsSettingsDelete(t *testing.T) {
	q := &inquiry{schema: &resource.Schema{Losses: []resource.Loss{{Param: "Days", What: "older events", When: resource.Shorter}}}}
	q.intent.Params = value.Map{"Days": value.Of(14)}
	for days, want := range map[int]bool{7: false, 30: true} {
		var o object
		o.Params = value.Map{"Days": value.Of(days)}
		if effect := q.adopt(&o, "").Effect; effect.Has(words.ThenLoses) != want {
			t.Errorf("from %d days: %s", days, effect)
		}
	}
}
