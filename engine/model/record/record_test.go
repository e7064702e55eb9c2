package record

import (
	"testing"

	"reclaim/engine/model/verdict"
)

// S24: only the attempts say which run created an object.
func TestWhichRunCreatedAnObject(t *testing.T) {
	by := func(runID string, o verdict.Outcome) Attempt { return Attempt{RunID: runID, Outcome: o} }
	for why, c := range map[string]struct {
		attempts []Attempt
		want     string
	}{
		"the acknowledged attempt wins":          {[]Attempt{by("e-1", verdict.MaybeRun), by("e-2", verdict.Acknowledged)}, "e-2"},
		"one unanswered attempt":                 {[]Attempt{by("e-2", verdict.Sent)}, "e-2"},
		"several attempts of one run":            {[]Attempt{by("e-2", verdict.MaybeRun), by("e-2", verdict.Sent)}, "e-2"},
		"a refused attempt does not count":       {[]Attempt{by("e-1", verdict.Rejected), by("e-2", verdict.MaybeRun)}, "e-2"},
		"an already-exists error does not count": {[]Attempt{by("e-1", verdict.Exists), by("e-2", verdict.MaybeRun)}, "e-2"},
		"uncertain attempts of two runs":         {[]Attempt{by("e-1", verdict.MaybeRun), by("e-2", verdict.MaybeRun)}, ""},
		"only refusals: the intent's run":        {[]Attempt{by("e-2", verdict.Rejected)}, "e-1"},
		"no attempts: the intent's run":          {nil, "e-1"},
	} {
		if got := (&Intent{RunID: "e-1", Attempts: c.attempts}).Maker(); got != c.want {
			t.Errorf("%s: %q, want %q", why, got, c.want)
		}
	}
}

// S4, S15: an adopted object has no intent. A former nonce points to its own intent.
func TestWhichIntentMadeAnObject(t *testing.T) {
	now, before := &Intent{Nonce: "n2"}, Intent{Nonce: "n1"}
	for why, c := range map[string]struct {
		r    Record
		want string
	}{
		"the record's own":           {Record{Nonce: "n2", Intent: now, Former: []Intent{before}}, "n2"},
		"a former one":               {Record{Nonce: "n1", Intent: now, Former: []Intent{before}}, "n1"},
		"before anything was proven": {Record{Intent: now, Former: []Intent{before}}, "n2"},
		"none: it was adopted":       {Record{Origin: ByAdopt, Intent: now}, ""},
		"none: found by its tags":    {Record{Nonce: "n1"}, ""},
	} {
		got := ""
		if in := c.r.Made(); in != nil {
			got = in.Nonce
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", why, got, c.want)
		}
	}
}
