// Package providertest is the conformance suite for resource.Provider. Describe a type in a [Case] and call [Run].
//
// Checks use the service's state or request log, never the response under test, so they all fail against a service that does nothing.
package providertest

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Case is one type on one backend.
type Case struct {
	Name     string // of the backend and variant: "awssim", "awssim websocket"
	Provider resource.Provider
	Backend  *Backend // nil for a local type

	// Sample returns the params of the n-th object: all that this variant allows, none at its default, and names unique to n.
	// If the type has few possible keys, give all objects of a case the same one, and Absent another: each check removes its own.
	Sample func(n int) value.Map
	// Changed has another value for each mutable param.
	Changed value.Map
	// Stranger has, for each shared collection, one member that somebody else added.
	Stranger value.Map
	// Together lists params that the service takes in one call.
	Together []string
	// GoneBetweenCalls is set if an update takes the object apart before it makes it again.
	GoneBetweenCalls bool
	// FilledIn has what the service fills in for params whose default the schema cannot know, because it depends on others.
	FilledIn value.Map
	// With lists, by param, the others that must change with it. An absent value removes one.
	// Instead does the same for removing a param, and defaults to With.
	With, Instead map[string]value.Map
	// Needs names the params or parts ("Code.ZipFile") that this variant requires, with the reason. The suite never removes them.
	Needs map[string]string
	// Missing names outputs that this variant does not have, with the reason.
	Missing map[string]string
	// Absent is the key of an object that does not exist.
	Absent resource.Key

	CreateOp string            // the operation that creates
	DeleteOp string            // the operation that deletes
	ReadOp   string            // the operation that reads the object itself
	Parts    map[string]string // maps each read of a part to the param that becomes a gap if it is denied
	ListOp   string            // the operation that Find pages through, or "" if the type has no Finder
	Page     int               // objects on one of its pages
	Busy     string            // DeleteOp's code for a concurrent change, if any

	// Disagrees names claims that this backend is known to break, with the reason; they are skipped by name.
	Disagrees map[string]string
	// Respelled names the params that are not sent verbatim, with the reason.
	Respelled map[string]string
	// Unsent names the unreadable params or parts that the service has no member for, with the reason.
	Unsent map[string]string
	// Lacks names params that this backend does not keep, with the reason; they are left out of every sample.
	Lacks map[string]string

	next int     // number of the next object
	left []error // why cleanups failed
}

// tags are the ownership tags of the n-th object.
func tags(n int) resource.Tags {
	id := string(rune('a' + n%26))
	return resource.Tags{
		resource.TagStore:    "store-1",
		resource.TagStack:    "stack-1",
		resource.TagResource: "Thing" + id + strings.Repeat("x", n/26),
		resource.TagNonce:    nonce(n),
	}
}

func nonce(n int) string { return "nonce-" + strings.Repeat("n", n+1) }

// object is one that the suite made.
type object struct {
	n      int
	key    resource.Key
	params value.Map
	made   resource.Created
}

// sample returns params for a new object, without those that the backend lacks.
func (c *Case) sample(t *testing.T) (n int, params value.Map) {
	t.Helper()
	n = c.next
	c.next++
	return n, c.expand(t, c.Sample(n).Without(slices.Collect(maps.Keys(c.Lacks))...))
}

// create sends only the create call, without the updates that complete it.
func (c *Case) create(t *testing.T) object {
	t.Helper()
	return c.createTagged(t, nil)
}

// createTagged is create with ownership tags that differ.
func (c *Case) createTagged(t *testing.T, differ resource.Tags) object {
	t.Helper()
	n, params := c.sample(t)
	owned := c.owned(n)
	maps.Copy(owned, differ)
	key := c.keyOf(params)
	made, err := c.Provider.Create(t.Context(), resource.Create{Key: key, Params: params, Tags: owned})
	if err != nil {
		t.Fatalf("create: %v", err)
	}
	t.Cleanup(func() { c.cleanUp(t, made.Key) })
	c.settle(t, made.Key)
	return object{n: n, key: made.Key, params: params, made: made}
}

// settle waits until the object is ready, if its type takes time. Like the engine, it polls with brief reads.
func (c *Case) settle(t *testing.T, key resource.Key) {
	t.Helper()
	if c.Provider.Schema().Settles {
		Eventually(t, "ready", func() bool {
			o, err := c.Provider.Read(resource.Briefly(t.Context()), key)
			if err != nil {
				t.Fatalf("read %v: %v", key, err)
			}
			return o.Ready
		})
	}
}

// owned returns the ownership tags of a taggable type.
func (c *Case) owned(n int) resource.Tags {
	if !c.Provider.Schema().Taggable() {
		return nil
	}
	return tags(n)
}

func (c *Case) expand(t *testing.T, params value.Map) value.Map {
	t.Helper()
	e, ok := c.Provider.(resource.Expander)
	if !ok {
		return params
	}
	out, err := e.Expand(t.Context(), params)
	if err != nil {
		t.Fatalf("expand params: %v", err)
	}
	return out
}

func (c *Case) keyOf(params value.Map) resource.Key {
	if !c.Provider.Schema().KeyByParams() {
		return resource.Key{}
	}
	key, _ := c.Provider.Schema().KeyOf(params, c.Absent["Machine"])
	return key
}

// make creates and completes a new object.
func (c *Case) make(t *testing.T) object {
	t.Helper()
	o := c.create(t)
	c.sync(t, o.key, o.params, nil, o.made.Unsent...)
	return o
}

// settleBefore is settle after a call of an update that has these calls left.
func (c *Case) settleBefore(t *testing.T, key resource.Key, left []resource.Call) {
	t.Helper()
	if len(left) == 0 || !c.GoneBetweenCalls {
		c.settle(t, key)
	}
}

// with returns params with one of them set to v, and with what must change along.
func (c *Case) with(t *testing.T, params value.Map, name string, v value.Value) value.Map {
	t.Helper()
	params = params.With(name, v)
	for along, v := range c.along(name, v) {
		params = params.With(along, v)
	}
	return c.expand(t, params)
}

// along are the params that change when the named one becomes v.
func (c *Case) along(name string, v value.Value) value.Map {
	if !v.IsSet() && c.Instead != nil {
		return c.Instead[name]
	}
	return c.With[name]
}

// sync writes params as desired and returns the names of the calls.
func (c *Case) sync(t *testing.T, key resource.Key, desired, recorded value.Map, write ...string) []string {
	t.Helper()
	return lists.Map(c.send(t, key, desired, recorded, write...), func(call resource.Call) string { return call.Name })
}

// send writes params as desired and returns the calls.
func (c *Case) send(t *testing.T, key resource.Key, desired, recorded value.Map, write ...string) []resource.Call {
	t.Helper()
	if c.simulated() && c.Provider.Schema().Settles { // Work that no status shows must end, because only the engine retries.
		time.Sleep(time.Second)
	}
	calls, err := c.Provider.Sync(resource.Change{
		Key:      key,
		Desired:  desired,
		Recorded: recorded,
		Observed: c.read(t, key),
		Write:    write,
	})
	if err != nil {
		t.Fatalf("sync %v: %v", write, err)
	}
	before := c.changes()
	defer func() {
		if sent := c.changes() - before; c.simulated() && sent != len(calls) {
			t.Errorf("%d calls sent %d changing requests: the engine would have written down another number", len(calls), sent)
		}
	}()
	for i, call := range calls {
		for _, param := range call.Params {
			if !slices.Contains(write, param) && !slices.Contains(c.Together, param) {
				t.Errorf("call %s carries %s, which was not to be written; if it must, list it in Together", call.Name, param)
			}
		}
		if err := call.Run(t.Context()); err != nil {
			t.Fatalf("run %s: %v", call.Name, err)
		}
		c.settleBefore(t, key, calls[i+1:])
	}
	return calls
}

func (c *Case) read(t *testing.T, key resource.Key) *resource.Observation {
	t.Helper()
	return Read(t, c.Provider, key)
}

// delete unmakes and deletes the current object at key.
func (c *Case) delete(t *testing.T, key resource.Key, recorded value.Map) error {
	t.Helper()
	return c.Provider.Delete(t.Context(), c.unmake(t, key, recorded))
}

// unmake sends the calls that precede the delete of the current object at key, and returns that delete.
func (c *Case) unmake(t *testing.T, key resource.Key, recorded value.Map) resource.Delete {
	t.Helper()
	o := c.read(t, key)
	d := resource.Delete{Key: key, Expect: o.Identity, Nonce: o.Owner[resource.TagNonce], Recorded: recorded, Consent: true}
	calls, err := c.Provider.Unmake(d, o)
	if err != nil {
		t.Fatalf("unmake: %v", err)
	}
	for _, call := range calls {
		if err := call.Run(t.Context()); err != nil {
			t.Fatalf("run %s: %v", call.Name, err)
		}
	}
	return d
}

// same compares two params by their schema's rules and no others.
func same(f *resource.Field, a, b value.Value) bool {
	return value.Equal(canonical(f, a), canonical(f, b))
}

// canonical sorts sets and parses documents.
func canonical(f *resource.Field, v value.Value) value.Value {
	if f == nil {
		return v
	}
	switch {
	case f.Type == resource.TJSON && v.Kind() == value.String:
		if doc, err := value.ParseJSON([]byte(v.Reveal())); err == nil {
			return doc
		}
	case f.Type == resource.TObject && v.Kind() == value.Object:
		m := value.Map{}
		for name, e := range v.Fields() {
			if part := f.Lookup(name); part == nil || (!part.WriteOnly && !part.ReadOnly) {
				m[name] = canonical(part, e)
			}
		}
		return value.OfMap(m)
	case f.Type == resource.TList && v.Kind() == value.List:
		items := make([]value.Value, 0, len(v.Items()))
		for _, e := range v.Items() {
			items = append(items, canonical(f.Elem, e))
		}
		if f.ReadInAnyOrder() || f.ItemKey != "" {
			slices.SortFunc(items, func(x, y value.Value) int { return strings.Compare(x.String(), y.String()) })
		}
		return value.ListOf(items...)
	}
	if f.Type == resource.TString && f.Equal == resource.FoldCase && v.Kind() == value.String {
		return value.Of(strings.ToLower(v.Reveal()))
	}
	return v
}

// check compares each readable param with the expected one, and returns what it read.
func (c *Case) check(t *testing.T, key resource.Key, want value.Map) *resource.Observation {
	t.Helper()
	o := c.read(t, key)
	for name, v := range want {
		f := c.Provider.Schema().Param(name)
		if _, gap := o.Gaps[value.Path(name)]; gap || f.WriteOnly {
			continue
		}
		if !same(f, v, o.Params[name]) {
			t.Errorf("%s is %v, want %v", name, o.Params[name], v)
		}
	}
	return o
}
