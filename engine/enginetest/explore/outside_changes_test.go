//go:build long

package explore_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

// What a stranger may do just before one of our calls. Acting earlier has the same effect.
const (
	actMakes    = "somebody else makes one"
	actCopies   = "somebody else copies it with its tags"
	actChanges  = "somebody else changes it"
	actDeletes  = "somebody else deletes it"
	actReplace  = "somebody else deletes it and makes one in its place"
	actUntags   = "somebody else takes its tags away"
	actRetags   = "somebody else tags it as another store's"
	actMoves    = "somebody else changes his own"
	actAttaches = "somebody else adds a member that blocks its delete"
	actOther    = "somebody else makes one that is not equal"
)

// acts returns a stranger's possible actions on a type.
func (x *run) acts(typ string) []string {
	if x.budget == 0 || x.quiet {
		return nil
	}
	var out []string
	ours := x.newest(typ)
	if r := x.wanted(typ); r != nil && x.keyKnown(r) && (schemas[typ].Identity == resource.Assigned || x.atTemplateKey(r) == nil) &&
		typ != typeToken {
		if out = append(out, actMakes); typ == typeChild {
			out = append(out, actOther)
		}
	}
	if ours == nil {
		if x.theirs(typ) != nil {
			out = append(out, actMoves)
		}
		return out
	}
	out = append(out, actChanges, actDeletes)
	if schemas[typ].Taggable() {
		out = append(out, actUntags, actRetags)
	}
	if typ == typeNamed || typ == typeQueue && !x.unpublished(ours) || typ == typeUpsert {
		out = append(out, actReplace)
	}
	if typ == typeNamed {
		out = append(out, actAttaches)
	}
	if typ == typeAssigned || typ == typeKey {
		out = append(out, actCopies)
	}
	return out
}

// newest returns our newest live object of a type, or nil.
func (x *run) newest(typ string) *object {
	for _, o := range slices.Backward(x.cloud.objects) {
		if o.typ == typ && o.live() && !o.stranger {
			return o
		}
	}
	return nil
}

// theirs returns a stranger's live object of a type, or nil.
func (x *run) theirs(typ string) *object {
	for _, o := range x.cloud.objects {
		if o.typ == typ && o.live() && o.stranger {
			return o
		}
	}
	return nil
}

// wanted is the first resource of a type in the stack file, nil for none.
func (x *run) wanted(typ string) *res {
	for i := range x.text {
		if x.text[i].typ == typ {
			return &x.text[i]
		}
	}
	return nil
}

// keyKnown reports whether a stranger can know where the resource's object will be.
func (x *run) keyKnown(r *res) bool {
	switch r.typ {
	case typeNamed, typeQueue, typeUpsert:
		return r.params["Name"] != ""
	case typeChild:
		return x.newest(typeAssigned) != nil
	}
	return true
}

// atTemplateKey returns the object at the template's key, or nil.
func (x *run) atTemplateKey(r *res) *object {
	if r.typ == typeNatural {
		return x.cloud.withPath(r.params["Path"])
	}
	return x.cloud.at(r.typ, resource.Key{"Name": r.params["Name"]})
}

func (x *run) act(typ, what string) {
	x.note("  %s (%s)", what, typ)
	c, ours := x.cloud, x.newest(typ)
	change := func(f func(*version)) {
		v := *ours.last()
		v.params, v.tags = maps.Clone(v.params), maps.Clone(v.tags)
		f(&v)
		v.stranger = true
		c.put(ours, v, false)
		ours.tampered = ours.tampered || what != actChanges
	}
	switch what {
	case actMakes, actOther:
		params := maps.Clone(x.wanted(typ).params)
		if what == actOther {
			params["Note"] = "theirs"
		}
		for k, v := range params {
			if k == "Secret" || v[0] == '!' {
				delete(params, k)
			}
		}
		if typ == typeChild {
			params["Parent"] = x.newest(typeAssigned).id
		}
		o := c.make(typ, params, map[string]string{}, false)
		// Without tags or an ID, nothing tells it from the object of ours that had its name.
		o.stranger, o.adopted = true, typ == typeGroup && slices.ContainsFunc(c.objects, func(was *object) bool {
			return was != o && was.typ == typ && !was.stranger
		})
	case actAttaches:
		c.n++
		ours.blocked = c.n
	case actCopies:
		c.make(typ, maps.Clone(ours.last().params), maps.Clone(ours.last().tags), false).stranger = true
	case actChanges:
		change(func(v *version) { v.params["Note"] = "theirs" })
	case actDeletes:
		for _, o := range c.remove(ours, false) {
			o.last().stranger, o.tampered = true, true
		}
	case actReplace:
		params := maps.Clone(ours.last().params)
		x.act(typ, actDeletes)
		c.make(typ, params, map[string]string{}, false).stranger = true
	case actMoves:
		v := *x.theirs(typ).last()
		v.params, v.stranger = maps.Clone(v.params), true
		v.params["Note"] = "moved"
		c.put(x.theirs(typ), v, false)
	case actUntags:
		change(func(v *version) { v.tags = map[string]string{} })
	case actRetags:
		change(func(v *version) { v.tags[resource.TagStore] = "s-another" })
	}
}

// create executes a create. since is the newest change that the read before it could show.
func (x *run) create(typ string, params, tags map[string]string, since int, lag bool) (*object, error) {
	c := x.cloud
	exists := func() error { return x.failure(resource.AlreadyExists, "create", errors.New("it exists")) }
	switch typ {
	case typeNamed, typeQueue, typeGroup:
		if c.at(typ, keyOf(typ, "", params)) != nil {
			return nil, exists()
		}
	case typeNatural:
		if c.withPath(params["Path"]) != nil {
			return nil, exists()
		}
	case typeUpsert:
		if o := c.at(typ, keyOf(typ, "", params)); o != nil {
			if o.stranger && o.versions[0].n <= since {
				x.broken("a stranger's %v was overwritten, though the look before showed it", o.key())
			}
			if c.change(o, params, lag); o.stranger {
				o.over = tags[resource.TagNonce]
			}
			return o, nil
		}
	case typeChild:
		if !slices.ContainsFunc(c.objects, func(o *object) bool { return o.typ == typeAssigned && o.live() && o.id == params["Parent"] }) {
			return nil, x.failure(resource.NotReady, "create", fmt.Errorf("no parent %s", params["Parent"]))
		}
	}
	return c.make(typ, params, tags, lag), nil
}

// withNonce returns our live object with the nonce, or nil.
func (c *cloud) withNonce(nonce string) *object {
	for _, o := range c.objects {
		if o.nonce == nonce && o.live() && !o.stranger {
			return o
		}
	}
	return nil
}

// checkWrite checks that a write is allowed.
func (x *run) checkWrite(p *process, o *object, call string) {
	v := o.last()
	o.raced = o.raced || p.runID != x.holder
	since := p.lastRead(o.typ, o.key())
	changedUnseen := v.stranger && v.n > p.planned && v.n <= since && o.versions[0].n <= p.planned
	switch {
	case o.stranger && call == "Tag" && x.takesOver(p, o):
		o.adopted = true
	case o.adopted:
	case o.stranger && x.unidentified(o): // it replaced an adopted object without identity or nonce
	case o.stranger && o.versions[0].n > since: // it replaced ours after the last read, which nobody can prevent
	case o.stranger:
		x.broken("%s was sent to a stranger's %s", call, o.id)
	case call != "Tag" && x.another(v) && v.n <= since:
		x.broken("S4: %s was sent to %s, which another store has marked as its own", call, o.id)
	case p.plan == nil, p.completes(o.forID):
	case call == "Tag" && (x.adopt[o.forID] != "" || p.reclaims(o.forID)): // What is proven ours is kept and tagged unasked (S19).
	case changedUnseen && !p.shows(o.forID, call):
		x.broken("%s was sent to %s, whose change by somebody else its plan did not show", call, o.id)
	}
}

// takesOver reports whether the user has asked to take the object over, and the plan showed it or an identical one.
// A Tag call alone is no consent: a deploy also sends one to a half-made object that it believes to be its own.
func (x *run) takesOver(p *process, o *object) bool {
	asked := slices.Contains(slices.Collect(maps.Values(x.adopt)), schemas[o.typ].Physical(o.key()))
	shown := o.versions[0].n <= p.planned || o.typ == typeUpsert
	return asked && shown
}

// completes reports whether the plan waits for an unfinished create.
func (p *process) completes(id string) bool {
	return slices.ContainsFunc(p.plan.Items, func(it plan.Item) bool {
		return it.ID == id && it.Action == action.Wait && it.Status != record.Created
	})
}

// reclaims reports whether the plan keeps the object of an unfinished create.
func (p *process) reclaims(id string) bool {
	return p.plan.Any(func(it *plan.Item) bool { return it.ID == id && it.Action == action.Reclaim })
}

// shows reports whether the plan of the process shows what a call writes.
func (p *process) shows(id, call string) bool {
	for _, it := range p.plan.Items {
		if it.ID == id && slices.Contains(it.Calls, call) {
			return true
		}
	}
	return false
}

// checkDelete checks that a delete is allowed.
func (x *run) checkDelete(p *process, o *object) {
	o.raced = o.raced || p.runID != x.holder
	switch {
	case o.stranger && !o.adopted && !x.unidentified(o):
		x.broken("a stranger's %s was deleted", o.id)
	case x.another(o.last()) && o.last().n <= p.lastRead(o.typ, o.key()):
		x.broken("S4: %s was deleted, which another store has marked as its own", o.id)
	case x.user(o) != nil && !p.takesBackRemake(o, x.user(o)):
		x.broken("S22: %s was deleted, and %s still refers to it", o.id, x.user(o).id)
	case p.plan != nil && p.plan.Verb == "rollback" && x.replacing(o):
		x.broken("S23: %s was deleted before what it had replaced was current again", o.id)
	case !o.raced && !x.deleteApproved(p, o):
		x.broken("%s was deleted, though %s is to stay as it is", o.id, o.forID)
	}
}

// takesBackRemake reports whether the user has decided in a recovery to delete an object that was made again under a lost one's name.
// An object that was last written before then refers to the lost one, and is no worse off than before the create.
func (p *process) takesBackRemake(o, user *object) bool {
	isDecided := slices.ContainsFunc(p.decided, func(d decided) bool { return d.id == o.forID && d.deletes })
	return isDecided && user.last().n < o.versions[0].n
}

// unidentified reports whether the record at the object's key has neither identity nor nonce.
func (x *run) unidentified(o *object) bool {
	return slices.ContainsFunc(x.state().Records(), func(r record.Record) bool {
		return r.Type == o.typ && r.Key.Equal(o.key()) && r.Identity.IsZero() && r.Nonce == "" && r.Origin == record.ByAdopt
	})
}

// another reports whether the object has another store's tags.
func (x *run) another(v *version) bool { return v.tags[resource.TagStore] == "s-another" }

// user is a living object of ours that refers to o.
func (x *run) user(o *object) *object {
	s := x.state()
	for _, by := range x.cloud.objects {
		if by == o || by.stranger || by.tampered || !by.live() || x.trackedAs(s, by) != "record" {
			continue
		}
		for _, text := range by.last().params {
			if name := o.versions[0].params["Name"]; text == o.id || name != "" && text == name && by.typ != o.typ {
				return by
			}
		}
	}
	return nil
}

// deleteApproved reports whether the object's delete was approved.
func (x *run) deleteApproved(p *process, o *object) bool {
	if p.plan != nil && p.plan.Verb != "deploy" {
		return p.plan.RolledBackRun == "" || o.maker == p.plan.RolledBackRun
	}
	for _, d := range p.decided {
		if d.id == o.forID && d.deletes {
			return true
		}
	}
	return p.plan != nil && (x.replaced(o) || !x.same(p.text, o, map[string]bool{}))
}

// replaced reports whether a newer generation exists and no policy keeps the object.
func (x *run) replaced(o *object) bool {
	s := x.state()
	for _, r := range s.Records() {
		if r.Type == o.typ && r.Key.Equal(o.key()) && r.ID == o.forID {
			now := s.Current(r.ID)
			return now != nil && now.Gen > r.Gen && !now.AckedAt.IsZero() && r.UpdateReplacePolicy != record.PolicyRetain
		}
	}
	return false
}

// replacing reports whether the object is that of a current record, and what it replaced is still there.
func (x *run) replacing(o *object) bool {
	s := x.state()
	now := s.Current(o.forID)
	return now != nil && now.Type == o.typ && now.Key.Equal(o.key()) && slices.ContainsFunc(s.Records(), func(r record.Record) bool {
		return r.ID == o.forID && r.Gen < now.Gen && x.cloud.at(r.Type, r.Key) != nil
	})
}

// same reports whether the object's immutable params still match the template.
func (x *run) same(text stack, o *object, on map[string]bool) bool {
	r := text.find(o.forID)
	if r == nil || r.typ != o.typ || on[o.forID] {
		return false
	}
	on[o.forID] = true
	defer delete(on, o.forID)
	for k, want := range r.params {
		if f := schemas[o.typ].Param(k); f.Mode == resource.Mutable {
			continue
		}
		have := o.versions[0].params[k]
		if id, ref := strings.CutPrefix(want, "!"); ref {
			if !x.kept(text, id, have, on) {
				return false
			}
		} else if have != want {
			return false
		}
	}
	return true
}

// kept reports whether the object that a Ref resolved to stays.
func (x *run) kept(text stack, id, physical string, on map[string]bool) bool {
	for _, o := range x.cloud.objects {
		if o.forID == id && o.live() && (o.id == physical || o.versions[0].params["Name"] == physical) {
			return x.same(text, o, on)
		}
	}
	return false
}
