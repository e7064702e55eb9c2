package providertest

import (
	"maps"
	"slices"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

// deleteTwice checks that a delete with the caller's read removes the object, and the next one says not found.
func deleteTwice(t *testing.T, c *Case) {
	o := c.make(t)
	was := c.read(t, o.key)
	d := c.unmake(t, o.key, o.params)
	d.JustRead = was
	if err := c.Provider.Delete(t.Context(), d); err != nil {
		t.Fatalf("delete: %v", err)
	}
	if c.Provider.Schema().Settles {
		AwaitGone(t, c.Provider, o.key)
	} else if _, err := c.Provider.Read(t.Context(), o.key); !session.Gone(err) {
		t.Errorf("read after the delete: %v, want not found", err)
	}
	err := c.Provider.Delete(t.Context(), resource.Delete{
		Key:      o.key,
		Expect:   was.Identity,
		Nonce:    c.owned(o.n)[resource.TagNonce],
		Recorded: o.params,
		Consent:  true,
	})
	if !resource.Is(err, resource.NotFound) {
		t.Errorf("delete again: %v, want not found", err)
	}
}

// deleteOther checks that a delete that expects another object is refused and sends nothing (S20).
func deleteOther(t *testing.T, c *Case) {
	o := c.make(t)
	read := c.read(t, o.key)
	found := read.Identity
	wrong := map[string]resource.Delete{
		"the unique ID of another object":     {Expect: resource.Identity{UniqueID: "another"}},
		"the creation time of another object": {Expect: resource.Identity{CreatedAt: found.CreatedAt.Add(-time.Hour)}},
		"the nonce of another object":         {Nonce: "another"},
		"nothing to tell it by":               {},
	}
	for _, why := range slices.Sorted(maps.Keys(wrong)) {
		d := wrong[why]
		_, known := d.Expect.Same(found)
		lacksIdentity := !d.Expect.IsZero() && !known
		lacksNonce := d.Nonce != "" && !c.Provider.Schema().Taggable()
		if lacksIdentity || lacksNonce {
			continue // this type has no such thing
		}
		d.Key = o.key
		d.Recorded = value.Map{}
		d.Consent = true
		before := c.changes()
		for _, justRead := range []*resource.Observation{nil, read} {
			d.JustRead = justRead
			err := c.Provider.Delete(t.Context(), d)
			if !resource.Is(err, resource.IdentityMismatch) || !resource.DefinitelyNotExecuted(err) {
				t.Errorf("delete with %s (just read: %t): %v, want another object, and surely not executed", why, justRead != nil, err)
			}
		}
		if c.changes() != before {
			t.Error("a changing request was sent")
		}
		c.check(t, o.key, o.params)
	}
}

// deleteWithoutConsent checks that a delete of data without consent is refused and sends nothing (S25).
func deleteWithoutConsent(t *testing.T, c *Case) {
	if !c.Provider.Schema().DataBearing {
		return
	}
	o := c.make(t)
	before := c.changes()
	err := c.Provider.Delete(t.Context(), resource.Delete{
		Key:      o.key,
		Expect:   c.read(t, o.key).Identity,
		Recorded: o.params,
	})
	if err == nil || !resource.DefinitelyNotExecuted(err) {
		t.Errorf("delete: %v, want a refusal", err)
	}
	if c.changes() != before {
		t.Error("a changing request was sent")
	}
	c.check(t, o.key, o.params)
}

// unansweredDelete checks that a delete without an answer is uncertain and not retried, since only a read may confirm it (S20).
func unansweredDelete(t *testing.T, c *Case) {
	if !c.simulated() {
		return
	}
	for _, kind := range []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.Refused} {
		c.run(t, string(kind), func(t *testing.T) {
			o := c.make(t)
			before := c.sent(c.DeleteOp)
			c.arm(c.DeleteOp, kind)
			if err := c.delete(t, o.key, o.params); !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) {
				t.Errorf("delete: %v, want uncertain", err)
			}
			if got := c.sent(c.DeleteOp) - before; got != 1 {
				t.Errorf("%s was sent %d times, want once", c.DeleteOp, got)
			}
		})
	}
}

// busyDelete checks that a delete while another change is under way is busy, and was not executed.
func busyDelete(t *testing.T, c *Case) {
	if !c.simulated() || c.Busy == "" {
		return
	}
	o := c.make(t)
	c.Backend.Sim.AddFault(awssim.Fault{Operation: c.DeleteOp, Kind: awssim.Refused, Code: c.Busy})
	if err := c.delete(t, o.key, o.params); !resource.Is(err, resource.Busy) || !resource.DefinitelyNotExecuted(err) {
		t.Errorf("delete: %v, want busy, and surely not executed", err)
	}
	if err := c.delete(t, o.key, o.params); err != nil {
		t.Errorf("delete again: %v", err)
	}
}
