package providers

import "testing"

func TestEverySlowTypeIsSupportedAndHasDeadlines(t *testing.T) {
	for _, typ := range Slow() {
		if s, ok := Lookup(typ); !ok || s.Deadlines.Settle == 0 || s.Deadlines.Delete == 0 {
			t.Error(typ)
		}
	}
}
