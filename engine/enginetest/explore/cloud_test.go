//go:build long

package explore_test

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// cloud is the fake service. It keeps old versions for lagging reads.
type cloud struct {
	clock    *clock
	objects  []*object // in creation order, including deleted ones
	requests []*request
	n        int // numbers objects and changes
}

// object is one resource, with facts about its history that only the checks may use.
type object struct {
	typ, id  string
	made     time.Time
	stranger bool   // made by somebody else
	nonce    string // that its create carried
	forID    string // the logical ID that its create carried
	maker    string // the run whose create made it
	late     bool   // made by a request that got no answer in time
	outlived bool   // that request arrived after its token had expired
	raced    bool   // changed by a process that had just lost its lock
	over     string // nonce of our put that overwrote this stranger's object
	adopted  bool   // a stranger's object that the user took over
	tampered bool   // a stranger deleted or retagged it
	failed   bool   // in state Failed
	blocked  int    // the change that added a stranger's member; 0 without one
	survived bool   // its delete was acknowledged and not executed
	goneLate bool   // deleted by a request that got no answer in time
	cameBack bool   // the service created it after we deleted its namesake
	versions []version
}

// version is one state of an object.
type version struct {
	n        int
	params   map[string]string
	tags     map[string]string
	gone     bool
	shown    time.Time // since when reads show it
	stranger bool      // somebody else's change
}

func (o *object) last() *version { return &o.versions[len(o.versions)-1] }

func (o *object) live() bool { return !o.last().gone }

// seen returns the version that reads show, or nil.
func (o *object) seen(now time.Time) *version {
	for i := len(o.versions) - 1; i >= 0; i-- {
		if v := &o.versions[i]; !v.shown.After(now) {
			if v.gone {
				return nil
			}
			return v
		}
	}
	return nil
}

// tagsHidden reports whether reads show a new object of ours, but not yet its tags.
func (o *object) tagsHidden(now time.Time) bool {
	first := &o.versions[0]
	return !o.stranger && o.seen(now) == first && len(first.tags) == 0 && len(o.last().tags) > 0
}

func (o *object) key() resource.Key { return keyOf(o.typ, o.id, o.versions[0].params) }

func keyOf(typ, id string, params map[string]string) resource.Key {
	if k := schemas[typ].Key[0]; k != "Id" {
		return resource.Key{k: params[k]}
	}
	return resource.Key{"Id": id}
}

// clone is an independent copy, on another clock.
func (c *cloud) clone(on *clock) *cloud {
	out := &cloud{clock: on, n: c.n}
	same := map[*object]*object{}
	for _, o := range c.objects {
		copied := *o
		copied.versions = slices.Clone(o.versions)
		same[o] = &copied
		out.objects = append(out.objects, &copied)
	}
	for _, r := range c.requests {
		copied := *r
		copied.object = same[r.object]
		out.requests = append(out.requests, &copied)
	}
	return out
}

// at returns the live object at a key, or nil.
func (c *cloud) at(typ string, key resource.Key) *object {
	for _, o := range c.objects {
		if o.typ == typ && o.live() && o.key().Equal(key) {
			return o
		}
	}
	return nil
}

func (c *cloud) withPath(path string) *object {
	for _, o := range c.objects {
		if o.typ == typeNatural && o.live() && o.last().params["Path"] == path {
			return o
		}
	}
	return nil
}

// put adds a version. With lag, reads show it only just before the window ends.
func (c *cloud) put(o *object, v version, lag bool) {
	c.n++
	v.n, v.shown = c.n, c.clock.now
	if lag {
		v.shown = c.clock.now.Add(window - time.Second)
	}
	o.versions = append(o.versions, v)
}

func (c *cloud) make(typ string, params, tags map[string]string, lag bool) *object {
	c.n++
	o := &object{typ: typ, id: fmt.Sprintf("%s-%d", typ[len("Fake::"):], c.n), made: c.clock.now,
		nonce: tags[resource.TagNonce], forID: tags[resource.TagResource]}
	c.objects = append(c.objects, o)
	c.put(o, version{params: params, tags: tags}, lag)
	return o
}

// change writes params into an object and leaves its tags.
func (c *cloud) change(o *object, params map[string]string, lag bool) {
	v := *o.last()
	v.params = maps.Clone(v.params)
	maps.Copy(v.params, params)
	v.stranger = false
	c.put(o, v, lag)
}

// remove ends an object, and its children with it.
func (c *cloud) remove(o *object, lag bool) []*object {
	v := *o.last()
	v.gone = true
	gone := []*object{o}
	for _, child := range c.children(o) {
		gone = append(gone, c.remove(child, lag)...)
	}
	c.put(o, v, lag)
	return gone
}

func (c *cloud) children(o *object) []*object {
	var out []*object
	for _, child := range c.objects {
		if child.typ == typeChild && child.live() && child.last().params["Parent"] == o.id {
			out = append(out, child)
		}
	}
	return out
}

// plain turns params into what the service stores.
func plain(m value.Map) map[string]string {
	out := map[string]string{}
	for k, v := range m {
		if v.IsSet() && v.Kind() != value.Null {
			out[k] = v.Reveal()
		}
	}
	return out
}

// observe returns the answer to a read.
func (c *cloud) observe(o *object, v *version) resource.Observation {
	obs := resource.Observation{Key: o.key(), Params: value.Map{}, Output: value.Map{}, Owner: resource.Tags{},
		CreatedAt: o.made, ServedAt: c.clock.now, Ready: true}
	for k, text := range v.params {
		obs.Params[k] = value.Of(text)
	}
	if schema := schemas[o.typ]; schema.HasOutput("Id") {
		obs.Output["Id"] = value.Of(o.id)
	}
	if o.typ != typeUpsert && o.typ != typeGroup { // these have no ID and no creation time
		obs.Identity = resource.Identity{UniqueID: o.id}
	} else {
		obs.CreatedAt = time.Time{}
	}
	if schemas[o.typ].Taggable() { // other types keep tags only for the checks
		maps.Copy(obs.Owner, v.tags)
	}
	if o.typ == typeToken && c.clock.now.Before(o.made.Add(3*time.Second)) {
		obs.Ready, obs.NotReady = false, "being made"
	}
	if o.failed {
		obs.Ready, obs.Failed, obs.NotReady = false, true, "out of addresses"
	}
	if o.blocked > 0 {
		obs.Params["Members"] = value.ListOf(value.Of("theirs"))
	}
	return obs
}
