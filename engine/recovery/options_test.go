package recovery

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

func TestAReclaimNamesTheUpdateThatFollowsIt(t *testing.T) {
	q := &inquiry{schema: &resource.Schema{}}
	for verdict, want := range map[diff.Verdict]string{diff.Match: "none", diff.Invalid: "none", diff.Differs: "an update",
		diff.Changed: "an update"} {
		if got := q.reclaimOption(&object{fields: []diff.Field{{Verdict: verdict}}}).Call; got != want {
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
		if effect := q.adoptOption(&o, "").Effect; effect.Has(words.ThenLoses) != want {
			t.Errorf("from %d days: %s", days, effect)
		}
	}
}

func TestAdoptionNamesTheOwner(t *testing.T) {
	f := Judge(evidence(t, classes["Named taggable"], one(otherStore)))
	o, _ := f.Option(action.Adopt, "orders")
	if o.Typed != "store store-9" {
		t.Errorf("typed %q", o.Typed)
	}
}

func TestDeletingDataIsTyped(t *testing.T) {
	s := *classes["Named taggable"]
	s.DataBearing, s.Data = true, "log events"
	o, _ := (func() *Finding { f := Judge(evidence(t, &s, one(ourNonce))); return &f }()).Option(action.Delete, "")
	if o.Typed != "orders" || o.Data != "log events" || !strings.Contains(o.Loss, "log events") {
		t.Errorf("delete: %+v", o)
	}
}

// S16: an option shows its consequences before it is chosen.
func TestAReclaimShowsItsEffect(t *testing.T) {
	s := *classes["Named taggable"]
	s.Params = slices.Clone(s.Params)
	s.Params[1].Ints = []int64{3, 9}
	impossible := func(c *resource.Candidate) { c.Params = c.Params.With("Size", value.Of(4)) }
	for follows, moved := range map[words.Code][]func(*resource.Candidate){
		words.ThenNothing:  nil,
		words.ThenUpdated:  {resized},
		words.ReplacedNext: {resized, reshaped},
		words.ThenBlocked:  {impossible},
	} {
		f := Judge(evidence(t, &s, one(append(moved, ourNonce)...)))
		if o, ok := f.Option(action.Reclaim, "orders"); !ok || !o.Effect.Has(words.KeepsAs) || !o.Effect.Has(follows) {
			t.Errorf("offered %v, follows %q, want %q", ok, o.Follows, follows)
		}
	}
}

// S16
func TestAReclaimOfAnAcceptedCreateAnnouncesNoReplacement(t *testing.T) {
	e := evidence(t, classes["Named taggable"], one(reshaped, ourNonce))
	e.Record.Intent.Attempts[0].Outcome = verdict.Acknowledged
	f := Judge(e)
	if o, ok := f.Option(action.Reclaim, "orders"); !ok || !o.Effect.Has(words.ThenStays) {
		t.Errorf("offered %v, follows %q", ok, o.Follows)
	}
}

func TestARetrySaysThatItNeedsSecrets(t *testing.T) {
	e := evidence(t, classes["Named taggable"])
	e.Record.Intent.Params = e.Sealer.SealMap(value.Map{"Name": value.Of("orders"), "Size": value.Of(1).AsSensitive()})
	f := Judge(e)
	o, _ := f.Option(action.Retry, "")
	if !o.Effect.Has(words.NeedsSecrets) {
		t.Errorf("follows: %s", o.Follows)
	}
}

func TestReplaceAsksForWhatADeleteDoes(t *testing.T) {
	s := *classes["Named taggable"]
	s.DataBearing = true
	s.Data = "items"
	f := Judge(evidence(t, &s, one(ourNonce)))
	if o, ok := f.Option(action.Replace, "orders"); !ok || o.Data != "items" || o.Typed != "orders" || f.NoReplace != "" {
		t.Errorf("offered %v: %+v", ok, o)
	}
	f = Judge(evidence(t, &s, one(otherStore)))
	if _, ok := f.Option(action.Replace, ""); ok {
		t.Error("it offers to replace a stranger's object")
	}
}

func TestReplaceIsNotOfferedForARequestWithSecrets(t *testing.T) {
	e := evidence(t, classes["Named taggable"], one(ourNonce))
	e.Record.Intent.Params = e.Sealer.SealMap(value.Map{"Name": value.Of("orders"), "Size": value.Of(1).AsSensitive()})
	f := Judge(e)
	if _, ok := f.Option(action.Replace, ""); ok || f.NoReplace != words.NoReplaceSecrets.With().String() {
		t.Errorf("offered %v, and says %q", ok, f.NoReplace)
	}
}

func TestLettingGoNeedsAnotherNameOnlyIfTheTemplateHasOne(t *testing.T) {
	for generated, want := range map[string]bool{"": true, "orders": false} {
		e := evidence(t, classes["Named taggable"], one(ourNonce))
		e.Record.Intent.Name = generated
		f := Judge(e)
		if o, _ := f.Option(action.Abandon, ""); o.Effect.Has(words.NeedsOtherName) != want {
			t.Errorf("with the generated name %q: %s", generated, o.Follows)
		}
	}
}
