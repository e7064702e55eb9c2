package record

import "testing"

// A create is certain to have failed only if every attempt was refused and there is no former intent.
func TestACreateIsRefusedWhenEveryAttemptWas(t *testing.T) {
	tried := func(list ...Outcome) *Intent {
		i := &Intent{}
		for _, o := range list {
			i.Attempts = append(i.Attempts, Attempt{Outcome: o})
		}
		return i
	}
	for why, c := range map[string]struct {
		r    Record
		want bool
	}{
		"once":                              {Record{Status: Creating, Intent: tried(Refused)}, true},
		"twice":                             {Record{Status: Creating, Intent: tried(Refused, Refused)}, true},
		"and not answered before":           {Record{Status: Creating, Intent: tried(Unsure, Refused)}, false},
		"and answered that it exists":       {Record{Status: Creating, Intent: tried(Refused, Exists)}, false},
		"and on its way":                    {Record{Status: Creating, Intent: tried(Refused, Sent)}, false},
		"a former intent was not answered":  {Record{Status: Creating, Intent: tried(Refused), Former: []Intent{*tried(Unsure)}}, false},
		"a former intent was refused too":   {Record{Status: Creating, Intent: tried(Refused), Former: []Intent{*tried(Refused)}}, true},
		"it was never sent, as far as told": {Record{Status: Creating, Intent: tried()}, false},
		"there is no intent":                {Record{Status: Creating}, false},
		"it is an adoption":                 {Record{Status: Adopting, Intent: tried(Refused)}, false},
		"it was made since":                 {Record{Status: Created, Intent: tried(Refused)}, false},
	} {
		if got := c.r.Refused(); got != c.want {
			t.Errorf("%s: %v", why, got)
		}
	}
}
