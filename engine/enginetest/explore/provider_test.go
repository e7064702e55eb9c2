//go:build long

package explore_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// provider manages one type for one process.
type provider struct {
	p      *process
	schema *resource.Schema
}

// finder is the provider of a type whose IDs the service assigns.
type finder struct{ provider }

func (b provider) Schema() *resource.Schema { return b.schema }

func (x *run) failure(k resource.Kind, op string, err error) *resource.Error {
	executed := resource.No
	if k == resource.Uncertain {
		executed = resource.Perhaps
	}
	return &resource.Error{Kind: k, Op: op, Executed: executed, ServedAt: x.clock.now, Err: err}
}

// look injects the fault of a read. gone means that it went to another account. A nil key means a search.
func (b provider) look(op string, key resource.Key) (gone bool, err error) {
	p, x := b.p, b.p.x
	if p.dead {
		return false, x.failure(resource.Uncertain, op, errDead)
	}
	p.checkAckRecorded(op)
	p.x.mayWake(p, op)
	x.clock.pass(tick)
	what := x.fault(p.name+": "+op+" "+b.schema.Type,
		append([]string{"it is denied", "it gets no answer", "its answer is malformed", "it is made in another account"},
			x.acts(b.schema.Type)...)...)
	switch delete(p.unseen, b.schema.Type); what {
	case "it is denied", "it gets no answer", "its answer is malformed", "it is made in another account":
		p.unseen[b.schema.Type], p.readFailed = what, true
	}
	switch what {
	case "it is denied":
		return false, x.failure(resource.AccessDenied, op, errors.New("denied"))
	case "it gets no answer":
		return false, x.failure(resource.Uncertain, op, errors.New("connection reset"))
	case "its answer is malformed":
		return false, x.failure(resource.ReadInvalid, op, errors.New("unexpected end"))
	case "it is made in another account":
		p.wrongAccount = 1
		return true, nil
	case "":
	default:
		x.act(b.schema.Type, what)
	}
	p.readAt[place(b.schema.Type, key)] = x.cloud.n
	x.looked(p, b.schema.Type)
	return false, nil
}

func (b provider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	gone, err := b.look("a read of", key)
	if err != nil {
		return nil, err
	}
	x := b.p.x
	if !gone {
		for _, o := range x.cloud.objects {
			if v := o.seen(x.clock.now); v != nil && o.typ == b.schema.Type && o.key().Equal(key) {
				obs := x.cloud.observe(o, v)
				if err := x.hideParts(o, &obs); err != nil {
					return nil, err
				}
				need := resource.NeedOf(ctx)
				isPoll := need.Brief || need.UntilReady
				if obs.Failed && isPoll && b.p.lastCall != "delete" {
					if b.p.sawFailed++; b.p.sawFailed > 1 {
						x.broken("S41: the run waits for %s, which has failed", o.id)
					}
				}
				return &obs, nil
			}
		}
	}
	return nil, x.failure(resource.NotFound, "a read of", errors.New("no such object"))
}

func (b finder) Find(_ context.Context, q resource.Query) ([]resource.Candidate, error) {
	gone, err := b.look("a search for", nil)
	if err != nil || gone {
		return nil, err
	}
	x := b.p.x
	b.p.readAt[searchFor(q.Nonce)] = x.cloud.n
	var out []resource.Candidate
	for _, o := range slices.Backward(x.cloud.objects) { // so that a copy is listed before its original
		v := o.seen(x.clock.now)
		if v == nil || o.typ != b.schema.Type {
			continue
		}
		c := resource.Candidate{Observation: x.cloud.observe(o, v)}
		switch o.typ {
		case typeAssigned, typeKey:
			c.ByNonce = q.Nonce != "" && v.tags[resource.TagNonce] == q.Nonce
			c.ByTags = q.Stack != "" && v.tags[resource.TagStack] == q.Stack && v.tags[resource.TagResource] == q.Resource
			c.ByName = q.Like.Text("Title") != "" && q.Like.Text("Title") == v.params["Title"]
			if !c.ByNonce && !c.ByTags && !c.ByName {
				continue
			}
		case typeNatural:
			if c.ByKey = q.Key["Path"] == v.params["Path"]; !c.ByKey {
				continue
			}
		case typeChild:
			if q.Key["Parent"] != v.params["Parent"] {
				continue
			}
		}
		out = append(out, c)
	}
	return out, nil
}

// sent is a changing call whose answer is not recorded yet.
type sent struct {
	by *process
	at time.Time
}

// objectName identifies the object at key by its nonce or ID, or returns "".
func (x *run) objectName(typ string, key resource.Key) string {
	if o := x.cloud.at(typ, key); o != nil {
		return cmp.Or(o.nonce, o.id)
	}
	return ""
}

var callFaults = []string{
	"it is not sent", "it is executed and not answered", "it is executed late", "it is executed late, just before the next call",
	"it is rejected", "it is throttled", busy, "it is denied", "the credentials have expired", "it is executed, and its answer is malformed",
	"it is executed, and reads lag", "it is executed, and the process dies after it",
}

var createFaults = append(slices.Clone(callFaults), "it is executed when nobody expects it any more",
	"the process dies, and it is executed when nobody expects it any more")

// tagsLate is a fate of a put: EventBridge shows a new rule before its tags.
const tagsLate = "it is executed, its tags show late, and the process dies after it"

// send checks a changing call, injects its fault and returns that. exec applies the call.
func (b provider) send(op, about string, fate []string, exec func(lag bool) error) (what string, err error) {
	p, x := b.p, b.p.x
	if p.dead {
		return "", x.failure(resource.Uncertain, op, errDead)
	}
	p.checkAckRecorded(op)
	p.x.mayWake(p, op)
	x.clock.pass(tick)
	x.deliverLate()
	if p.runID != x.holder && !p.woken {
		x.broken("S33: %s sent %s of %s, and %s holds the stack", p.runID, op, b.schema.Type, x.holder)
	}
	if last := x.sent[about]; last.by != nil && last.by != p && (last.by.dead || last.by == x.asleep) && x.clock.now.Before(last.at.Add(callTime)) {
		x.broken("S33: %s of %s is sent while a call of a former holder may still be carried out", op, b.schema.Type)
	}
	cleansUpOther := op == "delete" && x.sent[about].by != p // A failed clean-up stops no other delete (S60).
	if p.fate == "it is denied" && p.plan != nil && !cleansUpOther {
		x.broken("S40: %s is sent after a denial", op)
	}
	p.lastCall, p.sawFailed = op, 0
	x.sent[about] = sent{p, x.clock.now}
	p.woken = false
	for i := range p.decided { // later reads show its own changes
		p.decided[i].looked = p.decided[i].looked || p.decided[i].typ == b.schema.Type
	}
	if x.asleep == nil {
		fate = append(slices.Clone(fate), "it is executed, and the process stalls after it")
	}
	what = x.fault(p.name+": "+op+" of "+b.schema.Type, append(slices.Clone(fate), x.acts(b.schema.Type)...)...)
	p.fate = what
	x.note("  %s sends %s of %s: %s", p.name, op, b.schema.Type, what)
	if err := b.refusal(op, what); err != nil {
		return what, err
	}
	lost := x.failure(resource.Uncertain, op, errors.New("connection reset"))
	switch what {
	case dropped:
		return what, nil
	case "it is not sent":
		return what, lost
	case "it is executed and not answered", "it is executed, and its answer is malformed":
		if err := exec(false); err != nil && what != "it is executed and not answered" {
			return what, err
		}
		return what, lost
	case "it is executed late":
		x.clock.at(x.clock.now.Add(window/2), func() { _ = exec(false) })
		return what, lost
	case "it is executed late, just before the next call":
		x.late = append(x.late, func() { _ = exec(false) })
		return what, lost
	case "it is executed when nobody expects it any more", "the process dies, and it is executed when nobody expects it any more":
		p.dead = what != "it is executed when nobody expects it any more"
		x.clock.at(x.clock.now.Add(3*tokenLife), func() { _ = exec(false) })
		return what, lost
	case "it is rejected":
		return what, x.failure(resource.Rejected, op, errors.New("rejected"))
	case "it is throttled":
		return what, x.failure(resource.Throttled, op, errors.New("slow down"))
	case "it is denied":
		return what, x.failure(resource.AccessDenied, op, errors.New("denied"))
	case "the credentials have expired":
		return what, x.failure(resource.Expired, op, errors.New("expired"))
	case "it is made in another account":
		return what, x.failure(resource.NotFound, op, errors.New("no such object"))
	case "it is executed, and reads lag":
		return what, exec(true)
	case "it is executed, and the process dies after it", tagsLate:
		_ = exec(false) // nobody gets the answer
		p.dead = true
		return what, x.failure(resource.Uncertain, op, errDead)
	case "it is executed, and the process stalls after it":
		err := exec(false)
		p.stall()
		p.woken = false
		return what, err
	case "":
	default:
		x.act(b.schema.Type, what)
	}
	return what, exec(false)
}

func (b provider) Create(_ context.Context, c resource.Create) (resource.Created, error) {
	x, typ := b.p.x, b.schema.Type
	var out resource.Created
	params, tags := plain(c.Params), map[string]string(c.Tags)
	key, _ := b.schema.KeyOf(c.Params, "")
	since, maker, answered := b.p.lastRead(typ, key), b.p.runID, false
	possible := createFaults
	if typ == typeUpsert {
		possible = append(slices.Clone(possible), tagsLate)
	}
	if b.schema.Serial.ReadBack {
		possible = append(slices.Clone(possible), dropped)
	}
	what, err := b.send("create", tags[resource.TagNonce], possible, func(lag bool) error {
		x.checkJournaled(typ, tags[resource.TagNonce])
		n, first := x.cloud.n, x.cloud.withNonce(tags[resource.TagNonce])
		o, err := x.create(typ, params, tags, since, lag)
		if err != nil {
			return err
		}
		if o.versions[0].n > n && first != nil {
			x.broken("a second object was made under the nonce of %s, which is there", first.id)
		}
		if o.versions[0].n > n {
			o.maker, o.late, o.raced = maker, answered, maker != x.holder
			if !answered && b.p.fate == tagsLate {
				x.cloud.put(o, *o.last(), true)
				o.versions[0].tags = nil
			}
		} else if typ == typeUpsert {
			o.raced = o.raced || answered || maker != x.holder // a late put overwrote a newer one
		}
		out = resource.Created{Key: o.key(), Output: x.cloud.observe(o, o.last()).Output, ServedAt: x.clock.now}
		if typ != typeUpsert {
			out.Identity.UniqueID = o.id
		}
		if _, set := params["Note"]; typ == typeNamed && set {
			out.Unsent = []string{"Note"}
		}
		return nil
	})
	answered = true // any execution from here on is late
	switch {
	case what == "it is executed, and its answer is malformed" && resource.Is(err, resource.Uncertain) && !b.schema.KeyByParams():
		return resource.Created{}, nil // a success that does not say the ID (S8)
	case what == dropped:
		x.cloud.n++
		id := fmt.Sprint("Natural-", x.cloud.n)
		out = resource.Created{Key: resource.Key{"Id": id}, Identity: resource.Identity{UniqueID: id}, Output: value.Map{"Id": value.Of(id)}}
	case err != nil:
		return resource.Created{}, err
	}
	b.p.answered(tags[resource.TagNonce])
	return out, nil
}

// answered notes an acknowledgement that the process has to record next.
func (p *process) answered(nonce string) {
	p.unacked = nonce
	if p.runID != p.x.holder {
		p.x.owed[nonce] = p
	}
}

func (b provider) Sync(c resource.Change) ([]resource.Call, error) {
	x := b.p.x
	var calls []resource.Call
	add := func(name string, param []string, change func(*object, bool)) {
		calls = append(calls, resource.Call{Name: name, Params: param, Run: func(ctx context.Context) error {
			var accepted *request
			late := false
			_, err := b.send(name, x.objectName(b.schema.Type, c.Key), b.updateFaults(c.Key), func(lag bool) error {
				o := x.cloud.at(b.schema.Type, c.Key)
				if o == nil {
					return x.failure(resource.NotFound, name, errors.New("no such object"))
				}
				if err := x.refuseIfNew(o, name); err != nil {
					return err
				}
				x.checkWrite(b.p, o, name)
				change(o, lag)
				if b.schema.Tokened() {
					var how course
					if !late {
						how = updateCourses[b.p.fate]
					}
					accepted = x.startUpdate(o, how)
				}
				return nil
			})
			late = true
			if err == nil && accepted != nil {
				return b.p.answerUpdate(ctx, accepted)
			}
			return err
		}})
	}
	if c.Own != nil {
		add("Tag", nil, func(o *object, lag bool) {
			v := *o.last()
			v.tags = map[string]string{}
			maps.Copy(v.tags, o.last().tags)
			maps.Copy(v.tags, c.Own)
			v.stranger = false
			x.cloud.put(o, v, lag)
		})
	}
	for _, name := range c.Write {
		want := plain(c.Desired)[name]
		unasked := b.losesUnasked(c, name)
		add("Set"+name, []string{name}, func(o *object, lag bool) {
			if unasked {
				x.broken("S25: an update destroyed data of %s without consent", o.id)
			}
			x.cloud.change(o, map[string]string{name: want}, lag)
		})
	}
	return calls, nil
}

// losesUnasked reports whether writing a param loses data although the process's plan asked for no such consent.
func (b provider) losesUnasked(c resource.Change, param string) bool {
	loses := func(l resource.Loss) bool {
		return l.Param == param && l.When(c.Observed.Params[param], c.Desired[param])
	}
	asks := func(it plan.Item) bool {
		return it.Type == b.schema.Type && slices.Contains(it.Needs, plan.ApprovalDataLoss)
	}
	return slices.ContainsFunc(b.schema.Losses, loses) && (b.p.plan == nil || !slices.ContainsFunc(b.p.plan.Items, asks))
}

func (b provider) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

// Delete checks the identity and deletes atomically. No engine could prevent a stranger's change between the two.
func (b provider) Delete(_ context.Context, d resource.Delete) error {
	x := b.p.x
	target := x.cloud.at(b.schema.Type, d.Key)
	if target != nil && target.blocked > 0 && target.blocked <= b.p.lastRead(target.typ, d.Key) && !b.p.dead && b.p.lastCall != "delete" {
		x.broken("S42: a delete of %s is sent, though a read showed a stranger's member", target.id)
	}
	answered := false
	what, err := b.send("delete", x.objectName(b.schema.Type, d.Key), b.deleteFaults(), func(lag bool) error {
		o := x.cloud.at(b.schema.Type, d.Key)
		switch {
		case o == nil:
			return x.failure(resource.NotFound, "delete", errors.New("no such object"))
		case !expected(d, x.cloud.observe(o, o.last()), b.schema.Taggable()):
			return x.failure(resource.IdentityMismatch, "delete", errors.New("another object"))
		case x.isChanging(o):
			return x.refuseIfNew(o, "delete")
		case len(x.cloud.children(o)) > 0 || o.blocked > 0:
			return x.failure(resource.InUse, "delete", errors.New("it has children"))
		}
		x.cloud.remove(o, lag)
		o.goneLate = answered
		x.checkDelete(b.p, o)
		return nil
	})
	answered = true // any execution from here on is late
	if target != nil && what == dropped {
		target.survived = true
	}
	if target != nil && what == comesBack && err == nil {
		x.cloud.recreate(target)
	}
	return err
}

// expected compares by identity, else by nonce, else by the recorded params.
func expected(d resource.Delete, o resource.Observation, tagged bool) bool {
	if same, known := d.Expect.Same(o.Identity); known {
		return same
	}
	if d.Nonce != "" && tagged {
		return o.Owner[resource.TagNonce] == d.Nonce
	}
	for name, text := range plain(d.Recorded) {
		if !tagged && o.Params.Text(name) != text {
			return false
		}
	}
	return d.Expect.IsZero() && len(d.Recorded) > 0
}

// checkAckRecorded checks that an acknowledgement is recorded before the next call (S8).
func (p *process) checkAckRecorded(op string) {
	nonce := p.unacked
	if p.unacked = ""; nonce == "" || p.full || p.runID != p.x.holder {
		return
	}
	if !p.x.acked(nonce) {
		p.x.broken("S8: %s before the acknowledgement of the create with nonce %s was recorded", op, nonce)
	}
}

// acked reports whether the acknowledgement of a create is recorded.
func (x *run) acked(nonce string) bool {
	return slices.ContainsFunc(x.state().Records(), func(r record.Record) bool {
		return r.Intent != nil && r.Intent.Nonce == nonce && !r.AckedAt.IsZero()
	})
}

// checkJournaled checks that a create was recorded before it was sent (S6).
func (x *run) checkJournaled(typ, nonce string) {
	for _, r := range x.state().Records() {
		if r.Intent != nil && r.Intent.Nonce == nonce && len(r.Intent.Attempts) > 0 && (r.Status == record.Creating || !r.AckedAt.IsZero()) {
			return
		}
		for _, f := range r.Former {
			if f.Nonce == nonce {
				return
			}
		}
	}
	for _, t := range slices.Concat(x.state().Tombstones(), x.state().Unconfirmed) {
		if slices.Contains(t.Nonces, nonce) {
			return
		}
	}
	x.broken("S6: a create of %s with nonce %s was carried out, and nothing says that it was sent", typ, nonce)
}
