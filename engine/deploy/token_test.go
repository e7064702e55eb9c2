package deploy_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
)

// office is a service of tickets, whose IDs it assigns and which carry no tags. It remembers tokens for 36 hours, names every request that it takes,
// and says what became of it. Its clock is the world's.
type office struct {
	clock *jumpClock

	mu       sync.Mutex
	tickets  map[string]ticket
	requests map[string]*request // by token
	sent     []string            // tokens, in the order of creates that arrived
	next     func(*request) error
	deaf     error // returned when a request is polled
	schema   *resource.Schema
	fixed    bool // no ticket can be changed
}

type ticket struct {
	params value.Map
	at     time.Time
}

type request struct {
	name   string
	digest string
	id     string
	at     time.Time
	said   resource.Request // what it says of it; zero: what the ticket says
}

const tokenLife = 36 * time.Hour

var ticketSchema = &resource.Schema{
	Type: "Test::Ticket", Identity: resource.Assigned, Key: []string{"Id"}, Ref: "Id",
	Params: []resource.Field{{Name: "Title", Type: resource.TString, Mode: resource.Mutable, Required: true},
		{Name: "Secret", Type: resource.TString, Mode: resource.Mutable, Sensitive: true}},
	Outputs: []resource.Output{{Name: "Id"}},
	Window:  10 * time.Second, TokenLife: tokenLife,
	Deadlines: resource.Deadlines{Call: 10 * time.Second, Settle: time.Minute, Delete: time.Minute},
}

func (o *office) Schema() *resource.Schema { return o.schema }

func (o *office) Read(_ context.Context, key resource.Key) (*resource.Observation, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	t, ok := o.tickets[key["Id"]]
	if !ok {
		return nil, &resource.Error{Kind: resource.NotFound, Op: "GetTicket", Executed: resource.No,
			ServedAt: o.clock.Now(), Err: errors.New("no such ticket")}
	}
	return &resource.Observation{Key: key, Params: t.params, Output: value.Map{"Id": value.Of(key["Id"])},
		Identity: resource.Identity{UniqueID: key["Id"]}, CreatedAt: t.at, ServedAt: o.clock.Now(), Ready: true}, nil
}

// Create returns the first object for a known token, and refuses other params with it.
func (o *office) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.sent = append(o.sent, c.Token)
	now, digest := o.clock.Now(), fmt.Sprintf("%x", value.DigestMap(c.Params))
	r := o.requests[c.Token]
	if r != nil && now.Sub(r.at) >= tokenLife {
		r = nil
	}
	if r != nil && r.digest != digest {
		return resource.Created{}, &resource.Error{Kind: resource.Rejected, Code: "ClientTokenConflict",
			Executed: resource.No, Err: errors.New("other params under this token")}
	}
	if r == nil {
		r = &request{name: fmt.Sprintf("r-%d", len(o.requests)+1), digest: digest, at: now}
		o.requests[c.Token] = r
		o.mu.Unlock()
		c.Accepted(r.name)
		ctx = resource.AfterAccepted(ctx)
		o.mu.Lock()
		next := o.next
		if o.next = nil; next != nil {
			if err := next(r); err != nil {
				if r.id != "" {
					o.tickets[r.id] = ticket{c.Params, now}
				}
				return resource.Created{}, err
			}
		}
		r.id = fmt.Sprintf("t-%d", len(o.requests))
		o.tickets[r.id] = ticket{c.Params, now}
	}
	if ctx.Err() != nil {
		return resource.Created{}, lost
	}
	return resource.Created{Key: resource.Key{"Id": r.id}, Identity: resource.Identity{UniqueID: r.id},
		Output: value.Map{"Id": value.Of(r.id)}, ServedAt: now}, nil
}

// Request implements resource.Requester.
func (o *office) Request(_ context.Context, name string) (resource.Request, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, r := range o.requests {
		if r.name != name || o.deaf != nil {
			continue
		}
		if r.said.State != "" || r.id == "" {
			return r.said, nil
		}
		return resource.Request{State: resource.RequestDone, Key: resource.Key{"Id": r.id}, EndedAt: r.at, ServedAt: o.clock.Now()}, nil
	}
	return resource.Request{}, o.deaf
}

// Body implements resource.Bodied.
func (o *office) Body(c resource.Create) ([]byte, error) {
	return fmt.Appendf(nil, "%s %x", c.Token, value.DigestMap(c.Params)), nil
}

func (o *office) Sync(c resource.Change) ([]resource.Call, error) {
	if !slices.Contains(c.Write, "Title") {
		return nil, nil
	}
	return []resource.Call{{Name: "UpdateTicket", Params: []string{"Title"}, Run: func(context.Context) error {
		o.mu.Lock()
		defer o.mu.Unlock()
		if o.fixed {
			return &resource.Error{Kind: resource.NeedsReplacement, Op: "UpdateTicket", Executed: resource.No, Err: errors.New("not updatable")}
		}
		t := o.tickets[c.Key["Id"]]
		t.params = t.params.With("Title", c.Desired["Title"])
		o.tickets[c.Key["Id"]] = t
		return nil
	}}}, nil
}

func (o *office) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

func (o *office) Delete(_ context.Context, d resource.Delete) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.tickets, d.Key["Id"])
	return nil
}

// lost is the error of an unanswered request.
var lost = &resource.Error{Kind: resource.Uncertain, Op: "CreateTicket", Executed: resource.Perhaps, Err: errors.New("connection reset")}

// officeCloud serves tickets, in the world's scope.
type officeCloud struct {
	resource.Cloud
	*office
}

func (c officeCloud) Provider(typ string) (resource.Provider, bool) {
	if typ == ticketSchema.Type {
		return c.office, true
	}
	return c.Cloud.Provider(typ)
}

// withOffice gives a world the Token type.
func withOffice(t *testing.T) (*world, *office) {
	w := newWorld(t)
	o := &office{clock: w.clock, schema: ticketSchema, tickets: map[string]ticket{}, requests: map[string]*request{}}
	w.cloud = officeCloud{w.cloud, o}
	return w, o
}

func (w *world) ticketSchema() *resource.Schema {
	p, _ := w.cloud.Provider(ticketSchema.Type)
	return p.Schema()
}

// bindTicket is a stack of one ticket. What follows a "/" in its title is a secret.
func (w *world) bindTicket(title string) *template.Graph {
	w.t.Helper()
	title, secret, sealed := strings.Cut(title, "/")
	text := "Resources:\n  Ticket:\n    Type: Test::Ticket\n    Properties:\n      Title: " + title + "\n"
	if sealed {
		text = "Parameters: {Secret: {Type: String, NoEcho: true, Default: " + secret + "}}\n" + text + "      Secret: !Ref Secret\n"
	}
	t, err := template.Parse("stack.yaml", []byte(text))
	must(w.t, err)
	g, err := t.Bind(template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Base: w.dir,
		Schemas: func(string) (*resource.Schema, bool) { return w.ticketSchema(), true }})
	must(w.t, err)
	return g
}

func (w *world) deployTicket(title string) deploy.Outcome {
	w.t.Helper()
	g := w.bindTicket(title)
	p := w.plan(g)
	return w.run(approved(p, g))
}

// crashedTicket leaves a record as a process leaves it that was killed while its create was under way: what the office did with the request stands,
// and no outcome is recorded. Only where it was killed after the office had named the request, named, is that known.
func (w *world) crashedTicket(o *office, title string, executed, named bool) {
	w.t.Helper()
	o.next = func(r *request) error {
		if executed {
			r.id = "t-1"
		} else if !named {
			delete(o.requests, o.sent[len(o.sent)-1])
		}
		return lost
	}
	h := &halted{Store: w.store, named: named}
	e := w.env()
	e.Store = h
	g := w.bindTicket(title)
	p := w.plan(g)
	_, err := deploy.Run(w.t.Context(), e, approved(p, g))
	_ = err // only the state that it leaves matters
	if r := w.records()["Ticket"]; r.Status != record.Creating || r.Intent.Last().Outcome != verdict.Sent || (r.Intent.Request() != "") != named {
		w.t.Errorf("left at %s, %+v", r.Status, r.Intent.Last())
	}
}

// halted is a store that takes what comes before and with the first attempt, or with the name of its request, and nothing after.
type halted struct {
	record.Store
	mu    sync.Mutex
	named bool
	sent  bool
}

func (h *halted) Write(ctx context.Context, f record.Fence, fn func(record.Tx) error) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.sent {
		return errors.New("killed")
	}
	err := h.Store.Write(ctx, f, fn)
	_ = h.Store.Read(ctx, func(v record.View) error {
		list, _, err := v.Records(f.Stack)
		h.sent = slices.ContainsFunc(list, func(r record.Record) bool { return r.Intent.Last() != nil && (!h.named || r.Intent.Request() != "") })
		return err
	})
	return err
}

// S11, row 13: only the identical request is replayed. A template change follows as an update.
func TestATokenIsReplayedWithTheIdenticalRequestOnly(t *testing.T) {
	for why, c := range map[string]struct {
		executed bool
		title    string
		after    time.Duration
		want     string // row, once the window has passed
		tokens   int    // distinct ones sent
		tickets  int
		result   event.Result
	}{
		"carried out, config the same":     {true, "first", time.Minute, "13", 1, 1, event.Done},
		"not carried out, config the same": {false, "first", time.Minute, "13", 1, 1, event.Done},
		"carried out, config changed":      {true, "second", time.Minute, "13", 1, 1, event.Done},
		"not carried out, config changed":  {false, "second", time.Minute, "13", 1, 1, event.Done},
		"at once, inside the window":       {true, "first", 0, "13", 1, 1, event.Done},
		"with the same secret":             {true, "first/one", time.Minute, "13", 1, 1, event.Done},
		"with another secret":              {true, "first/two", time.Minute, "13", 1, 1, event.Uncertain},
		"the token has expired":            {true, "first", 36 * time.Hour, "14", 1, 1, event.Uncertain},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			first, want := "first", c.want
			if strings.Contains(c.title, "/") { // which no record holds: only with the stack file can it be sent again
				first, want = "first/one", "14"
			}
			w.crashedTicket(o, first, c.executed, false)
			w.pass(c.after)
			if f := w.findings()["Ticket"]; f.Row != want {
				t.Fatalf("row %s, want %s: %s", f.Row, want, f.Summary)
			}
			w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy()})
			out := w.deployTicket(c.title)
			if got := result(out, "Ticket"); got != c.result {
				t.Errorf("%s: %s", got, reason(out, "Ticket"))
			}
			if n := len(slices.Compact(slices.Sorted(slices.Values(o.sent)))); n != c.tokens || len(o.tickets) != c.tickets {
				t.Errorf("%d tokens sent (%s) and %d tickets there, want %d and %d",
					n, strings.Join(o.sent, " "), len(o.tickets), c.tokens, c.tickets)
			}
			if c.result != event.Done {
				return
			}
			for id, made := range o.tickets {
				if title, _, _ := strings.Cut(c.title, "/"); made.params.Text("Title") != title {
					t.Errorf("%s is %v", id, made.params)
				}
			}
			if it := w.plan(w.bindTicket(c.title)).Item("Ticket", 0); it.Action != action.Noop {
				t.Errorf("the next plan: %s %s", it.Action, it.Detail)
			}
		})
	}
}

// S11: recovery asks the service about the request before it sends anything, even after the token has expired.
// It reclaims what was created, retries a refused create with a new token, and waits for one in progress.
func TestTheServiceIsAskedForARequestByItsName(t *testing.T) {
	for why, c := range map[string]struct {
		executed bool
		said     resource.Request
		after    time.Duration
		row      string
		sent     int
	}{
		"it was done":           {true, resource.Request{}, 48 * time.Hour, "2", 1},
		"it failed":             {false, resource.Request{State: resource.RequestFailed, Err: refusal}, time.Minute, "8", 2},
		"it is still under way": {true, resource.Request{State: resource.RequestRunning}, time.Minute, "10r", 1},
		"it is not known":       {true, resource.Request{ServedAt: time.Unix(1, 0)}, time.Minute, "13", 2},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			w.crashedTicket(o, "first", c.executed, true)
			r := o.requests[o.sent[0]]
			r.said = c.said
			w.pass(c.after)
			if why == "it is not known" {
				r.name = "another"
			}
			w.wantRow("Ticket", c.row)
			if c.said.State == resource.RequestRunning {
				w.clock.wake = func() { o.finish(r) }
			}
			w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy(), Auto: true})
			wantDone(t, w.deployTicket("first"))
			if len(o.sent) != c.sent || len(o.tickets) != 1 || (c.row == "8") != (o.sent[0] != o.sent[len(o.sent)-1]) {
				t.Errorf("tokens %v, %d tickets: want %d creates and one ticket", o.sent, len(o.tickets), c.sent)
			}
		})
	}
}

var refusal = &resource.Error{Kind: resource.Rejected, Code: "InvalidRequest", Executed: resource.No, Err: errors.New("not like this")}

// finish lets a request come to its end that the office was still at.
func (o *office) finish(r *request) {
	o.mu.Lock()
	defer o.mu.Unlock()
	r.said = resource.Request{}
}

// S11: a removal asks, and sends nothing again; by the request's name it finds what is to go.
func TestARemovalSendsNoCreateAgain(t *testing.T) {
	for why, c := range map[string]struct {
		named bool
		left  int
		want  event.Result
	}{
		"the request has a name":  {true, 0, event.Done},
		"the request has no name": {false, 1, event.Uncertain},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			w.crashedTicket(o, "first", true, c.named)
			must(t, w.store.ClearLock(t.Context(), w.stack, w.lockedBy()))
			w.pass(time.Minute)
			out := w.destroy()
			if got := result(out, "Ticket"); got != c.want || len(o.sent) != 1 || len(o.tickets) != c.left {
				t.Errorf("%s (%s), %d creates, %d tickets", got, reason(out, "Ticket"), len(o.sent), len(o.tickets))
			}
		})
	}
}

// S11: while a request cannot be polled, nothing is sent and its token is kept.
func TestARequestThatCannotBeAskedForKeepsItsToken(t *testing.T) {
	for why, err := range map[string]error{
		"the connection broke": &resource.Error{Kind: resource.Uncertain, Op: "GetRequest", Err: errors.New("connection reset")},
		"it is denied": &resource.Error{Kind: resource.AccessDenied, Op: "GetRequest",
			Executed: resource.No, Err: errors.New("not authorized")},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			w.crashedTicket(o, "first", true, true)
			o.deaf = err
			w.pass(time.Minute)
			w.wantRow("Ticket", "0")
			w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy(), Auto: true})
			w.deployTicket("first")
			if r := w.records()["Ticket"]; len(o.sent) != 1 || r.Intent == nil || r.Intent.Token != o.sent[0] {
				t.Fatalf("tokens %v were sent, want the first one only, and it in the record: %+v", o.sent, r.Intent)
			}
			o.deaf = nil
			wantDone(t, w.deployTicket("first"))
			if len(o.sent) != 1 || len(o.tickets) != 1 {
				t.Errorf("tokens %v, %d tickets: want no second create and one ticket", o.sent, len(o.tickets))
			}
		})
	}
}

// lockedBy returns the run that has the lock.
func (w *world) lockedBy() string {
	w.t.Helper()
	var held string
	must(w.t, w.store.Read(w.t.Context(), func(v record.View) error {
		h, _, err := v.Lock(w.stack)
		held = h.RunID
		return err
	}))
	return held
}

// leaves lets the next create fail at a ticket that it has made.
func (o *office) leaves() {
	o.next = func(r *request) error {
		r.id = "t-1"
		r.said = resource.Request{State: resource.RequestFailed, Key: resource.Key{"Id": "t-1"}, Err: unstable, EndedAt: r.at}
		return unstable
	}
}

var unstable = &resource.Error{Kind: resource.Uncertain, Code: "NotStabilized", Executed: resource.Perhaps, Err: errors.New("it did not stabilise")}

// S15: what a failed create left is ours but incomplete. The run fails, and the next plan says why.
// With nothing left to send, the user accepts the resource or approves its replacement (S88).
func TestAHalfCreatedObjectIsFinishedOrRecreated(t *testing.T) {
	for why, c := range map[string]struct {
		approvals []plan.Approval
		id        string
	}{
		"it is accepted":           {[]plan.Approval{plan.ApprovalReclaim}, "t-1"},
		"it is made again instead": {[]plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}, "t-2"},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			o.leaves()
			if out := w.deployTicket("first"); result(out, "Ticket") != event.Failed || !strings.Contains(reason(out, "Ticket"), "NotStabilized") {
				t.Fatalf("%s: %s", result(out, "Ticket"), reason(out, "Ticket"))
			}
			g := w.bindTicket("first")
			p := w.plan(g)
			if it := p.Item("Ticket", 0); it.Action != action.Update || !strings.Contains(it.Incomplete, "NotStabilized") {
				t.Fatalf("the next plan: %s %q %s", it.Action, it.Incomplete, it.Detail)
			}
			approved := approveAll(p)
			approved[0].Approvals = append(approved[0].Approvals, c.approvals...)
			wantDone(t, w.run(deploy.Request{Plan: p, Graph: g, Approvals: approved}))
			if r := w.records()["Ticket"]; len(o.tickets) != 1 || r.Physical != c.id || r.Incomplete != "" || r.Status != record.Created {
				t.Errorf("%d tickets, the record says %s, %s, %q", len(o.tickets), r.Physical, r.Status, r.Incomplete)
			}
		})
	}
}

// S24: a rollback and a destroy take a half-made object with them.
func TestAHalfMadeObjectIsRemoved(t *testing.T) {
	w, o := withOffice(t)
	o.leaves()
	w.deployTicket("first")
	if out := w.destroy(); result(out, "Ticket") != event.Done || len(o.tickets) != 0 {
		t.Errorf("%s: %s; %d tickets", result(out, "Ticket"), reason(out, "Ticket"), len(o.tickets))
	}
}

// A create whose request the service has taken is waited for longer than a call may take.
func TestAnAcceptedCreateMayOutlastTheCallDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := *ticketSchema
		s.Deadlines = resource.Deadlines{Call: 200 * time.Millisecond, Settle: time.Minute}
		w, o := withOffice(t)
		o.schema = &s
		o.next = func(*request) error { time.Sleep(400 * time.Millisecond); return nil }
		wantDone(t, w.deployTicket("first"))
		if len(o.sent) != 1 {
			t.Errorf("%d creates", len(o.sent))
		}
	})
}

// S22: an update that turns out to need another object is a replacement, which is made only where that was approved.
func TestAnUpdateBecomesAReplacementOnlyWhereThatIsApproved(t *testing.T) {
	s := *ticketSchema
	s.Params = slices.Clone(s.Params)
	s.Params[0].Mode = resource.MaybeMutable
	for why, c := range map[string]struct {
		approvals []plan.Approval
		want      event.Result
		id        string
		policy    string
	}{
		"not approved":  {nil, event.Blocked, "t-1", ""},
		"approved":      {[]plan.Approval{plan.ApprovalReplace}, event.Done, "t-2", ""},
		"kept in place": {[]plan.Approval{plan.ApprovalReplace}, event.Blocked, "t-1", "\n    UpdatePolicy: {EnableVersionUpgrade: true}"},
	} {
		t.Run(why, func(t *testing.T) {
			w, o := withOffice(t)
			o.schema = &s
			wantDone(t, w.deployTicket("first"))
			o.fixed = true
			g := w.bindTicket("second" + c.policy)
			p := w.plan(g)
			approved := approveAll(p)
			approved[0].Approvals = append(approved[0].Approvals, c.approvals...)
			out := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approved})
			if got := result(out, "Ticket"); got != c.want || len(o.tickets) != 1 || w.records()["Ticket"].Physical != c.id {
				t.Errorf("%s: %s; tickets %v", got, reason(out, "Ticket"), o.tickets)
			}
		})
	}
}
