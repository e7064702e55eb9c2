package providertest

import (
	"crypto/rand"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/awssim"
)

// createReadsBack checks that a create makes one object, says its key, and every param comes back as it was set.
func createReadsBack(t *testing.T, c *Case) {
	before := c.sent(c.CreateOp)
	o := c.make(t)
	if c.simulated() && c.sent(c.CreateOp) != before+1 {
		t.Errorf("%s was sent %d times, want once", c.CreateOp, c.sent(c.CreateOp)-before)
	}
	got := c.read(t, o.key)
	if !got.Key.Equal(o.key) {
		t.Errorf("read says key %v, create said %v", got.Key, o.key)
	}
	if same, known := got.Identity.Same(o.made.Identity); known && !same {
		t.Errorf("read says identity %v, create said %v", got.Identity, o.made.Identity)
	}
	for name, v := range o.made.Output {
		if out := c.Provider.Schema().Output(name); !value.Equal(v, got.Output[name]) && !out.Once && !out.OfCreate {
			t.Errorf("read says output %s %v, create said %v", name, got.Output[name], v)
		}
	}
	for _, out := range c.Provider.Schema().Outputs {
		if out.Once {
			if !o.made.Output[out.Name].Sensitive() {
				t.Errorf("the create does not return %s as a secret", out.Name)
			}
			continue
		}
		if _, missing := c.Missing[out.Name]; got.Output[out.Name].IsSet() == missing {
			t.Errorf("output %s is %v, and this variant lacks it: %v", out.Name, got.Output[out.Name], missing)
		}
	}
	if !got.Ready || got.ServedAt.IsZero() {
		t.Errorf("ready %v, served at %v: want a ready object and the service's time", got.Ready, got.ServedAt)
	}
	c.check(t, o.key, o.params)
}

// everythingIsSent checks that each value of a full sample reached the service.
func everythingIsSent(t *testing.T, c *Case) {
	if !c.simulated() {
		return
	}
	before := len(c.log())
	o := c.make(t)
	var sent strings.Builder
	for _, r := range c.log()[before:] {
		params, _ := json.Marshal(r.Params) // plain data, as it was decoded
		sent.Write(params)
	}
	for name, v := range o.params {
		if c.Respelled[name] != "" || c.Unsent[name] != "" || c.Provider.Schema().Derived[name] != nil {
			continue
		}
		for _, leaf := range leaves(v) {
			if !strings.Contains(sent.String(), leaf) {
				t.Errorf("%s sets %q, which is in no request", name, leaf)
			}
		}
	}
}

// leaves returns a value's strings, numbers and map keys as JSON.
func leaves(v value.Value) (out []string) {
	switch v.Kind() {
	case value.List:
		for _, e := range v.Items() {
			out = append(out, leaves(e)...)
		}
	case value.Object:
		for _, e := range v.Fields() {
			out = append(out, leaves(e)...)
		}
	case value.String, value.Number:
		text, _ := json.Marshal(v.Reveal())
		out = append(out, strings.Trim(string(text), `"`))
	}
	return out
}

// createTwice checks that a second create of a key is refused, overwrites or makes another object, as the schema says.
func createTwice(t *testing.T, c *Case) {
	o := c.make(t)
	was := c.read(t, o.key)
	again := o.params
	for name, v := range c.Changed {
		if c.Lacks[name] == "" && c.With[name] == nil && !slices.Contains(c.Provider.Schema().Natural, name) {
			again = again.With(name, v)
		}
	}
	owned := c.owned(o.n + 1)
	if c.Provider.Schema().Tags == resource.NonceOnly {
		owned = c.owned(o.n) // the nonce is a part of the key
	}
	made, err := c.Provider.Create(t.Context(), resource.Create{
		Key:    c.keyOf(o.params),
		Params: c.expand(t, again),
		Tags:   owned,
	})
	switch identity := c.Provider.Schema().Identity; {
	case identity == resource.Assigned:
		if err != nil {
			t.Fatalf("create again: %v", err)
		}
		t.Cleanup(func() { c.cleanUp(t, made.Key) })
		if made.Key.Equal(o.key) {
			t.Fatalf("the second create says key %v too", made.Key)
		}
		c.read(t, made.Key)
	case identity == resource.Upsert:
		if err != nil || !made.Key.Equal(o.key) {
			t.Fatalf("create again: %v, %v, want the same key", made.Key, err)
		}
		if got := c.read(t, o.key).Owner[resource.TagNonce]; c.Provider.Schema().Taggable() && got != was.Owner[resource.TagNonce] {
			t.Errorf("the nonce is %q, want the first one's: a put leaves an existing object's tags", got)
		}
		return // the type's own tests cover overwriting
	case !resource.Is(err, resource.AlreadyExists) || !resource.DefinitelyNotExecuted(err):
		t.Fatalf("create again: %v, want already exists, and surely not executed", err)
	}
	if d := cmp.Diff(was.Params, c.read(t, o.key).Params); d != "" {
		t.Errorf("the second create changed the first object (-was +is):\n%s", d)
	}
}

// halfMadeIsCompleted checks that a half-made object is completed, and then needs no call.
func halfMadeIsCompleted(t *testing.T, c *Case) {
	o := c.create(t)
	half := c.read(t, o.key)
	for _, name := range o.made.Unsent {
		if same(c.Provider.Schema().Param(name), o.params[name], half.Params[name]) {
			t.Errorf("the create says it did not carry %s, but it is there", name)
		}
	}
	c.sync(t, o.key, o.params, nil, o.made.Unsent...)
	c.check(t, o.key, o.params)
	var shared []string
	for _, f := range c.Provider.Schema().Params {
		if f.Shared {
			shared = append(shared, f.Name)
		}
	}
	if calls := c.sync(t, o.key, o.params, o.params, shared...); len(calls) > 0 {
		t.Errorf("nothing differs, but %v was called", calls)
	}
}

// unansweredCreate checks that a create that got no answer is uncertain and was sent once (S10).
func unansweredCreate(t *testing.T, c *Case) {
	if !c.simulated() {
		return
	}
	for _, kind := range []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.Refused} {
		c.run(t, string(kind), func(t *testing.T) {
			n, params := c.sample(t)
			before := c.sent(c.CreateOp)
			c.arm(c.CreateOp, kind)
			_, err := c.Provider.Create(t.Context(), resource.Create{
				Key:    c.keyOf(params),
				Params: params,
				Tags:   c.owned(n),
			})
			if !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) {
				t.Errorf("create: %v, want uncertain", err)
			}
			if got := c.sent(c.CreateOp) - before; got != 1 {
				t.Errorf("%s was sent %d times, want once", c.CreateOp, got)
			}
			if key := c.keyOf(params); len(key) > 0 {
				c.cleanUp(t, key)
			}
		})
	}
}

// refusedCreate checks that a create that was refused was not executed (S10).
func refusedCreate(t *testing.T, c *Case) {
	if !c.simulated() {
		return
	}
	for kind, want := range map[awssim.FaultKind]resource.Kind{
		awssim.Denied:    resource.AccessDenied,
		awssim.Throttled: resource.Throttled,
		awssim.Expired:   resource.Expired,
	} {
		c.run(t, string(kind), func(t *testing.T) {
			n, params := c.sample(t)
			before := c.sent(c.CreateOp)
			c.arm(c.CreateOp, kind)
			_, err := c.Provider.Create(t.Context(), resource.Create{
				Key:    c.keyOf(params),
				Params: params,
				Tags:   c.owned(n),
			})
			if !resource.Is(err, want) || !resource.DefinitelyNotExecuted(err) {
				t.Errorf("create: %v, want %s, and surely not executed", err, want)
			}
			if got := c.sent(c.CreateOp) - before; got != 1 {
				t.Errorf("%s was sent %d times, want once", c.CreateOp, got)
			}
		})
	}
}

// notVisibleYet checks that a new object that reads do not show yet is not found, and still cannot be created again (S12).
func notVisibleYet(t *testing.T, c *Case) {
	schema := c.Provider.Schema()
	isMember := schema.Identity == resource.Upsert && !schema.Taggable()
	if !c.simulated() || schema.Window == 0 || isMember {
		return // a member is visible as soon as its parent is
	}
	n, params := c.sample(t)
	owned := c.owned(n)
	if owned != nil {
		owned[resource.TagNonce] += "-" + rand.Text() // it is invisible, so it cannot be cleaned up
	}
	c.arm(c.CreateOp, awssim.Lag)
	made, err := c.Provider.Create(t.Context(), resource.Create{Key: c.keyOf(params), Params: params, Tags: owned})
	if err != nil {
		t.Fatalf("create: %v", err)
	}
	if _, err := c.Provider.Read(t.Context(), made.Key); !resource.Is(err, resource.NotFound) {
		t.Errorf("read: %v, want not found", err)
	}
	if schema.Identity != resource.Named || schema.Tags == resource.NonceOnly {
		return // a second create overwrites, or makes another
	}
	_, err = c.Provider.Create(t.Context(), resource.Create{Key: c.keyOf(params), Params: params, Tags: c.owned(n + 1)})
	if err == nil || !resource.DefinitelyNotExecuted(err) {
		t.Errorf("create again: %v, want a refusal, and surely not executed", err)
	}
}
