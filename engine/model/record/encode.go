package record

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Append appends exactly what json.Marshal writes, in about half the time. Every commit of a run waits for it.
func (r *Record) Append(b []byte) ([]byte, error) {
	return appendJSON(b, func(p *printer) { p.record(r) })
}

// Append appends a step as json.Marshal writes it.
func (s *Step) Append(b []byte) ([]byte, error) {
	return appendJSON(b, func(p *printer) { p.step(s) })
}

// appendJSON gives write an empty buffer, because a printer inspects its last byte.
func appendJSON(b []byte, write func(*printer)) ([]byte, error) {
	p := printer{b: b[len(b):]}
	write(&p)
	return append(b, p.b...), p.err // copies nothing if it was printed in place
}

func (p *printer) record(r *Record) {
	p.head(r)
	if !r.Identity.IsZero() {
		p.identity("identity", r.Identity)
	}
	p.optional("nonce", r.Nonce)
	p.optionalValues("output", r.Output)
	p.optionalValues("params", r.Params)
	p.optionalValues("pending", r.Pending)
	p.optionalTexts("filled", r.Filled)
	if r.Echo != nil {
		p.name("echo")
		p.echo(r.Echo)
	}
	p.optionalTexts("accepted", r.Accepted)
	p.key("resolved", r.Resolved)
	if r.Intent != nil {
		p.name("intent")
		p.intent(r.Intent)
	}
	if len(r.Former) > 0 {
		p.name("former")
		each(p, r.Former, func(i Intent) { p.intent(&i) })
	}
	if r.InFlight != nil {
		p.name("inFlight")
		p.inFlight(r.InFlight)
	}
	if len(r.DependsOn) > 0 {
		p.name("dependsOn")
		each(p, r.DependsOn, p.ref)
	}
	p.optional("deletionPolicy", r.DeletionPolicy)
	p.optional("updateReplacePolicy", r.UpdateReplacePolicy)
	p.optional("createdBy", r.CreatedBy)
	p.optionalTime("ackedAt", r.AckedAt)
	p.optionalTime("touchedAt", r.TouchedAt)
	p.time("updatedAt", r.UpdatedAt)
	p.optional("incomplete", r.Incomplete)
	p.optional("conflictsWith", r.ConflictsWith)
	p.flag("rolledBack", r.RolledBack)
	p.flag("toDelete", r.ToDelete)
	p.flag("deleteRefused", r.DeleteRefused)
	p.flag("throwaway", r.Throwaway)
	p.optional("note", r.Note)
	p.optional("running", r.Running)
	p.optional("construct", r.Construct)
	if len(r.HandsOver) > 0 {
		p.name("handsOver")
		p.marshal(r.HandsOver)
	}
	if len(r.MovedFrom) > 0 {
		p.name("movedFrom")
		p.marshal(r.MovedFrom)
	}
	if len(r.DroppedFrom) > 0 {
		p.name("droppedFrom")
		p.marshal(r.DroppedFrom)
	}
	p.flag("tagsBehind", r.TagsBehind)
	if r.Lasting != (Lasting{}) {
		p.name("lasting")
		p.marshal(r.Lasting)
	}
	if r.Retag != (Retag{}) {
		p.name("retag")
		p.marshal(r.Retag)
	}
	if r.Custom != nil {
		p.name("custom")
		p.marshal(r.Custom)
	}
	if r.PendingRollout != nil {
		p.name("follow")
		p.marshal(r.PendingRollout)
	}
	if r.RolledOut != nil {
		p.name("rolledOut")
		p.marshal(r.RolledOut)
	}
	p.end()
}

// marshal writes a part that few records have, so that its speed does not matter.
func (p *printer) marshal(part any) {
	text, err := json.Marshal(part)
	p.b = append(p.b, text...)
	p.err = errors.Join(p.err, err)
}

// head writes the members that DecodeHead reads.
func (p *printer) head(r *Record) {
	p.name("stack")
	p.stack(r.Stack)
	p.text("id", r.ID)
	p.text("type", r.Type)
	p.integer("gen", int64(r.Gen))
	p.unsigned("rev", r.Rev)
	p.unsigned("seq", r.Seq)
	p.text("status", string(r.Status))
	p.optional("origin", string(r.Origin))
	p.key("key", r.Key)
	p.optional("physical", r.Physical)
	p.optional("claim", r.Claim)
}

func (p *printer) step(s *Step) {
	p.unsigned("seq", s.Seq)
	p.time("at", s.At)
	p.text("execution", s.Execution)
	p.unsigned("epoch", s.Epoch)
	p.name("stack")
	p.stack(s.Stack)
	p.optional("id", s.ID)
	if s.Gen != 0 {
		p.integer("gen", int64(s.Gen))
	}
	p.text("name", s.Name)
	p.optional("detail", s.Detail)
	p.end()
}

func (p *printer) stack(s StackID) {
	p.text("name", s.Name)
	p.name("scope")
	p.text("partition", s.Scope.Partition)
	p.text("account", s.Scope.Account)
	p.optional("region", s.Scope.Region)
	p.optional("endpoint", s.Scope.Endpoint)
	p.end()
	p.end()
}

func (p *printer) identity(name string, i resource.Identity) {
	p.name(name)
	if i.IsZero() { // no member will open the object
		p.b = append(p.b, '{')
	}
	p.optional("uniqueId", i.UniqueID)
	p.optionalTime("createdAt", i.CreatedAt)
	p.end()
}

func (p *printer) ref(r Ref) {
	p.text("id", r.ID)
	p.integer("gen", int64(r.Gen))
	p.end()
}

func (p *printer) intent(i *Intent) {
	p.text("nonce", i.Nonce)
	p.optional("token", i.Token)
	p.optional("body", i.Body)
	p.text("execution", i.Execution)
	p.time("at", i.At)
	p.integer("offset", int64(i.Offset))
	p.optional("name", i.Name)
	p.key("key", i.Key)
	p.values("params", i.Params)
	p.name("preflight")
	p.optionalTime("at", i.Preflight.At)
	p.boolean("absent", i.Preflight.Absent)
	if len(i.Preflight.Existing) > 0 {
		p.name("existing")
		each(p, i.Preflight.Existing, p.str)
	}
	if i.Preflight.Identity != nil {
		p.identity("identity", *i.Preflight.Identity)
	}
	p.text("source", i.Preflight.Source)
	p.end()
	p.name("attempts")
	each(p, i.Attempts, p.attempt)
	p.flag("deleteFirst", i.DeleteFirst)
	if i.Replaces != 0 {
		p.integer("replaces", int64(i.Replaces))
	}
	p.end()
}

func (p *printer) attempt(a Attempt) {
	p.integer("n", int64(a.N))
	p.text("execution", a.Execution)
	p.time("sentAt", a.SentAt)
	p.text("outcome", string(a.Outcome))
	p.optional("code", a.Code)
	p.optional("requestId", a.RequestID)
	p.optional("message", a.Message)
	p.optional("request", a.Request)
	p.flag("spent", a.Spent)
	p.end()
}

func (p *printer) optionalTexts(name string, texts []string) {
	if len(texts) > 0 {
		p.name(name)
		each(p, texts, p.str)
	}
}

func (p *printer) echo(e *Echo) {
	p.text("key", e.Key)
	p.text("schema", e.Schema)
	p.optionalValues("shown", e.Shown)
	if len(e.Lacks) > 0 {
		p.name("lacks")
		each(p, e.Lacks, func(path value.Path) { p.str(string(path)) })
	}
	p.key("before", e.Before)
	p.optionalTexts("notApplied", e.NotApplied)
	p.end()
}

func (p *printer) inFlight(f *InFlight) {
	p.text("call", f.Call)
	p.text("execution", f.Execution)
	p.time("sentAt", f.SentAt)
	p.integer("deadline", int64(f.Deadline))
	p.end()
}

// printer appends JSON. It omits empty optional members.
type printer struct {
	b   []byte
	err error
}

// name begins a member, and opens the object if this is its first.
func (p *printer) name(name string) {
	// The last byte tells where the printer stands, which saves it a stack of open objects.
	last := byte(':') // the start is like the place of a value
	if n := len(p.b); n > 0 {
		last = p.b[n-1]
	}
	switch last {
	case ':', '[', ',':
		p.b = append(p.b, '{')
	case '{':
	default:
		p.b = append(p.b, ',')
	}
	p.b = append(append(append(p.b, '"'), name...), '"', ':')
}

func (p *printer) end() { p.b = append(p.b, '}') }

func (p *printer) text(name, text string) {
	p.name(name)
	p.str(text)
}

func (p *printer) optional(name, text string) {
	if text != "" {
		p.text(name, text)
	}
}

func (p *printer) integer(name string, n int64) {
	p.name(name)
	p.b = strconv.AppendInt(p.b, n, 10)
}

func (p *printer) unsigned(name string, n uint64) {
	p.name(name)
	p.b = strconv.AppendUint(p.b, n, 10)
}

func (p *printer) boolean(name string, is bool) {
	p.name(name)
	p.b = strconv.AppendBool(p.b, is)
}

func (p *printer) flag(name string, is bool) {
	if is {
		p.boolean(name, true)
	}
}

func (p *printer) time(name string, t time.Time) {
	p.name(name)
	b, err := t.AppendText(append(p.b, '"'))
	if err != nil {
		p.raw(nil, fmt.Errorf("%s: %w", name, err))
		return
	}
	p.b = append(b, '"')
}

func (p *printer) optionalTime(name string, t time.Time) {
	if !t.IsZero() {
		p.time(name, t)
	}
}

func (p *printer) key(name string, k resource.Key) {
	if len(k) == 0 {
		return
	}
	p.name(name)
	members := p.begin()
	names := slices.AppendSeq(make([]string, 0, 4), maps.Keys(k))
	slices.Sort(names)
	for _, name := range names {
		members(name)
		p.str(k[name])
	}
	p.end()
}

// Size returns how many bytes values take in a record.
func Size(m value.Map) (int, error) {
	var p printer
	p.object(m)
	return len(p.b), p.err
}

func (p *printer) values(name string, m value.Map) {
	p.name(name)
	p.object(m)
}

func (p *printer) optionalValues(name string, m value.Map) {
	if len(m) > 0 {
		p.values(name, m)
	}
}

func (p *printer) object(m value.Map) {
	if m == nil {
		p.b = append(p.b, "null"...)
		return
	}
	members := p.begin()
	for _, name := range m.Keys() {
		members(name)
		if v := m[name]; v.Kind() == value.String && !v.Sensitive() {
			p.str(v.Reveal())
		} else {
			p.raw(v.MarshalJSON())
		}
	}
	p.end()
}

// begin opens an object with arbitrary member names.
func (p *printer) begin() (member func(name string)) {
	p.b = append(p.b, '{')
	first := len(p.b)
	return func(name string) {
		if len(p.b) > first {
			p.b = append(p.b, ',')
		}
		p.str(name)
		p.b = append(p.b, ':')
	}
}

// each writes an array, calling one for each item.
func each[V any](p *printer, all []V, one func(V)) {
	if all == nil {
		p.b = append(p.b, "null"...)
		return
	}
	p.b = append(p.b, '[')
	for i, v := range all {
		if i > 0 {
			p.b = append(p.b, ',')
		}
		one(v)
	}
	p.b = append(p.b, ']')
}

func (p *printer) str(s string) { p.b = value.AppendText(p.b, s) }

func (p *printer) raw(b []byte, err error) {
	p.b = append(p.b, b...)
	if p.err == nil {
		p.err = err
	}
}
