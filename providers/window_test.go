package providers_test

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/crash"
	"reclaim/providers"
	"reclaim/providers/providertest"
)

// windowed opens every type with a minimum window.
func windowed(t *testing.T, least time.Duration) *providers.Cloud {
	t.Helper()
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1", MinWindow: least}, providers.Native())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func provider(t *testing.T, c *providers.Cloud, typ string) resource.Provider {
	t.Helper()
	p, ok := c.Provider(typ)
	if !ok {
		t.Fatalf("%s has no provider", typ)
	}
	return p
}

// abilities are the optional interfaces that the engine asks for.
func abilities(p resource.Provider) [3]bool {
	_, finds := p.(resource.Finder)
	_, expands := p.(resource.Expander)
	_, requests := p.(resource.Requester)
	return [3]bool{finds, expands, requests}
}

// S12: --visibility-delay can raise the schema's window.
func TestAWindowIsRaisedAndNeverLowered(t *testing.T) {
	providertest.Sim(t).Listen(t)
	for _, least := range []time.Duration{-time.Hour, 0, time.Second, 15 * time.Second, time.Hour} {
		c := windowed(t, least)
		for _, s := range providertest.Native(t) {
			own := s.Window
			want := max(own, least)
			if s.Local {
				want = own
			}
			p := provider(t, c, s.Type)
			if got := p.Schema().Window; got != want {
				t.Errorf("at least %v: %s has a window of %v, want %v of its own %v", least, s.Type, got, want, own)
			}
			if now, _ := providers.Lookup(s.Type); now.Window != own {
				t.Errorf("at least %v: the shared schema of %s changed from %v to %v", least, s.Type, own, now.Window)
			}
			if got, want := abilities(p), abilities(provider(t, windowed(t, 0), s.Type)); got != want {
				t.Errorf("at least %v: %s can %v, want %v", least, s.Type, got, want)
			}
			if again := provider(t, c, s.Type); again.Schema() != p.Schema() || again.Schema().Type != s.Type {
				t.Errorf("%s has another schema each time", s.Type)
			}
		}
	}
}

// S12, row 10: a longer window makes recovery wait longer.
func TestARaisedWindowIsWaitedFor(t *testing.T) {
	providertest.Sim(t).Listen(t)
	sent := time.Date(2026, 3, 1, 14, 1, 7, 0, time.UTC)
	judge := func(least time.Duration) recovery.Finding {
		s := provider(t, windowed(t, least), "AWS::IAM::Role").Schema()
		now := sent.Add(crash.Scale(time.Minute)) // the type's own window, 30 s, has passed
		return recovery.Judge(recovery.Evidence{Schema: s, Looked: true, Now: now, Looks: []record.Look{{Call: "GetRole", At: now, Result: "absent"}},
			Record: record.Record{ID: "Role", Type: s.Type, Gen: 1, Status: record.Creating, Intent: &record.Intent{Nonce: "n", At: sent,
				Key: resource.Key{"RoleName": "orders"}, Params: value.Map{"RoleName": value.Of("orders")},
				Preflight: record.Preflight{At: sent, Absent: true}, Attempts: []record.Attempt{{N: 1, SentAt: sent, Outcome: verdict.Sent}}}}})
	}
	if f := judge(0); f.Verdict != verdict.NotCreated || !f.Until.IsZero() {
		t.Errorf("in the type's own window: %s until %v, want not created", f.Verdict, f.Until)
	}
	f := judge(5 * time.Minute)
	if want := sent.Add(crash.Scale(5 * time.Minute)); f.Verdict != verdict.NotVisible || !f.Until.Equal(want) {
		t.Errorf("in a raised one: %s until %v, want not visible yet until %v", f.Verdict, f.Until, want)
	}
}
