package record

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Decode is json.Unmarshal for a record, about five times faster on this version's own encoding. Other text, and every error, goes to
// json.Unmarshal. The record's strings share memory with the input.
func Decode(text string) (Record, error) {
	var r Record
	s := scanner{text: text}
	s.record(&r)
	if s.ended() {
		return r, nil
	}
	return decodeAny(text)
}

// Head is the part of a record that identifies it.
type Head struct {
	Stack  StackID `json:"stack"`
	ID     string  `json:"id"`
	Type   string  `json:"type"`
	Gen    int     `json:"gen"`
	Rev    uint64  `json:"rev"`
	Status Status  `json:"status"`
	Claim  string  `json:"claim"`
}

// Head returns the record's head.
func (r *Record) Head() Head {
	return Head{r.Stack, r.ID, r.Type, r.Gen, r.Rev, r.Status, r.Claim}
}

// DecodeHead reads only the head of a record. Text that is not this version's encoding goes to json.Unmarshal.
func DecodeHead(text string) (h Head, err error) {
	s := scanner{text: text}
	s.head(&h)
	if !s.bad {
		return h, nil
	}
	h = Head{}
	err = json.Unmarshal([]byte(text), &h)
	return h, err
}

// head skips the key, which a Head lacks. What follows must be a member that the encoder puts there, or the claim might still come.
func (s *scanner) head(h *Head) {
	var r Record
	s.front(&r, func() { s.nested() })
	*h = r.Head()
	if rest := s.text[s.at:]; !slices.ContainsFunc(afterHead, func(next string) bool { return strings.HasPrefix(rest, next) }) {
		s.bad = true
	}
}

// afterHead lists what can follow the head in this version's encoding.
var afterHead = []string{`,"identity":`, `,"nonce":`, `,"output":`, `,"params":`, `,"pending":`, `,"intent":`, `,"former":`, `,"inFlight":`,
	`,"dependsOn":`, `,"deletionPolicy":`, `,"updateReplacePolicy":`, `,"createdBy":`, `,"ackedAt":`, `,"touchedAt":`, `,"updatedAt":`}

func decodeAny(text string) (r Record, err error) {
	err = json.Unmarshal([]byte(text), &r)
	return r, err
}

// front reads the members up to the claim; key reads the value of the key.
func (s *scanner) front(r *Record, key func()) {
	s.want("{")
	if s.has("stack") {
		s.stack(&r.Stack)
	}
	s.strings(member{"id", &r.ID}, member{"type", &r.Type})
	if s.has("gen") {
		r.Gen = int(s.integer())
	}
	if s.has("rev") {
		r.Rev = s.unsigned()
	}
	if s.has("seq") {
		r.Seq = s.unsigned()
	}
	s.strings(member{"status", (*string)(&r.Status)}, member{"origin", (*string)(&r.Origin)})
	if s.has("key") {
		key()
	}
	s.strings(member{"physical", &r.Physical}, member{"claim", &r.Claim})
}

func (s *scanner) record(r *Record) {
	s.front(r, func() { r.Key = members(s, s.str) })
	if s.has("identity") {
		s.identity(&r.Identity)
	}
	s.strings(member{"nonce", &r.Nonce})
	if s.has("output") {
		r.Output = members(s, s.value)
	}
	if s.has("params") {
		r.Params = members(s, s.value)
	}
	if s.has("pending") {
		r.Pending = members(s, s.value)
	}
	if s.has("filled") {
		r.Filled = list(s, s.str)
	}
	if s.has("echo") {
		r.Echo = new(Echo)
		s.echo(r.Echo)
	}
	if s.has("accepted") {
		r.Accepted = list(s, s.str)
	}
	if s.has("resolved") {
		r.Resolved = members(s, s.str)
	}
	if s.has("intent") {
		r.Intent = new(Intent)
		s.intent(r.Intent)
	}
	if s.has("former") {
		r.Former = list(s, func() (i Intent) {
			s.intent(&i)
			return i
		})
	}
	if s.has("inFlight") {
		r.InFlight = new(InFlight)
		s.inFlight(r.InFlight)
	}
	if s.has("dependsOn") {
		r.DependsOn = list(s, s.ref)
	}
	s.strings(member{"deletionPolicy", &r.DeletionPolicy}, member{"updateReplacePolicy", &r.UpdateReplacePolicy}, member{"createdBy", &r.CreatedBy})
	s.times(moment{"ackedAt", &r.AckedAt}, moment{"touchedAt", &r.TouchedAt}, moment{"updatedAt", &r.UpdatedAt})
	s.strings(member{"incomplete", &r.Incomplete}, member{"conflictsWith", &r.ConflictsWith})
	r.RolledBack = s.has("rolledBack") && s.boolean()
	r.ToDelete = s.has("toDelete") && s.boolean()
	r.DeleteRefused = s.has("deleteRefused") && s.boolean()
	r.Throwaway = s.has("throwaway") && s.boolean()
	s.strings(member{"note", &r.Note}, member{"running", &r.Running}, member{"construct", &r.Construct})
	if s.has("handsOver") {
		unmarshal(s, &r.HandsOver)
	}
	if s.has("movedFrom") {
		unmarshal(s, &r.MovedFrom)
	}
	if s.has("droppedFrom") {
		unmarshal(s, &r.DroppedFrom)
	}
	r.TagsBehind = s.has("tagsBehind") && s.boolean()
	if s.has("lasting") {
		unmarshal(s, &r.Lasting)
	}
	if s.has("retag") {
		unmarshal(s, &r.Retag)
	}
	if s.has("custom") {
		unmarshal(s, &r.Custom)
	}
	if s.has("follow") {
		unmarshal(s, &r.PendingRollout)
	}
	if s.has("rolledOut") {
		unmarshal(s, &r.RolledOut)
	}
	s.want("}")
}

// unmarshal reads a part that few records have, so that its speed does not matter.
func unmarshal[T any](s *scanner, part *T) {
	var read T // Passing part on would move every record to the heap.
	if json.Unmarshal([]byte(s.nested()), &read) != nil {
		s.bad = true
	}
	*part = read
}

func (s *scanner) stack(id *StackID) {
	s.want("{")
	s.strings(member{"name", &id.Name})
	if s.has("scope") {
		sc := &id.Scope
		s.want("{")
		s.strings(member{"partition", &sc.Partition}, member{"account", &sc.Account}, member{"region", &sc.Region}, member{"endpoint", &sc.Endpoint})
		s.want("}")
	}
	s.want("}")
}

func (s *scanner) identity(i *resource.Identity) {
	s.want("{")
	s.strings(member{"uniqueId", &i.UniqueID})
	s.times(moment{"createdAt", &i.CreatedAt})
	s.want("}")
}

func (s *scanner) intent(i *Intent) {
	s.want("{")
	s.strings(member{"nonce", &i.Nonce}, member{"token", &i.Token}, member{"body", &i.Body}, member{"execution", &i.Execution})
	s.times(moment{"at", &i.At})
	if s.has("offset") {
		i.Offset = time.Duration(s.integer())
	}
	s.strings(member{"name", &i.Name})
	if s.has("key") {
		i.Key = members(s, s.str)
	}
	if s.has("params") {
		i.Params = members(s, s.value)
	}
	if s.has("preflight") {
		s.preflight(&i.Preflight)
	}
	if s.has("attempts") {
		i.Attempts = list(s, s.attempt)
	}
	i.DeleteFirst = s.has("deleteFirst") && s.boolean()
	if s.has("replaces") {
		i.Replaces = int(s.integer())
	}
	s.want("}")
}

func (s *scanner) preflight(p *Preflight) {
	s.want("{")
	s.times(moment{"at", &p.At})
	p.Absent = s.has("absent") && s.boolean()
	if s.has("existing") {
		p.Existing = list(s, s.str)
	}
	if s.has("identity") {
		p.Identity = new(resource.Identity)
		s.identity(p.Identity)
	}
	s.strings(member{"source", &p.Source})
	s.want("}")
}

func (s *scanner) attempt() (a Attempt) {
	s.want("{")
	if s.has("n") {
		a.N = int(s.integer())
	}
	s.strings(member{"execution", &a.Execution})
	s.times(moment{"sentAt", &a.SentAt})
	s.strings(member{"outcome", (*string)(&a.Outcome)}, member{"code", &a.Code}, member{"requestId", &a.RequestID},
		member{"message", &a.Message}, member{"request", &a.Request})
	a.Spent = s.has("spent") && s.boolean()
	s.want("}")
	return a
}

func (s *scanner) echo(e *Echo) {
	s.want("{")
	s.strings(member{"key", &e.Key}, member{"schema", &e.Schema})
	if s.has("shown") {
		e.Shown = members(s, s.value)
	}
	if s.has("lacks") {
		e.Lacks = list(s, func() value.Path { return value.Path(s.str()) })
	}
	if s.has("before") {
		e.Before = members(s, s.str)
	}
	if s.has("notApplied") {
		e.NotApplied = list(s, s.str)
	}
	s.want("}")
}

func (s *scanner) inFlight(f *InFlight) {
	s.want("{")
	s.strings(member{"call", &f.Call}, member{"execution", &f.Execution})
	s.times(moment{"sentAt", &f.SentAt})
	if s.has("deadline") {
		f.Deadline = time.Duration(s.integer())
	}
	s.want("}")
}

func (s *scanner) ref() (r Ref) {
	s.want("{")
	s.strings(member{"id", &r.ID})
	if s.has("gen") {
		r.Gen = int(s.integer())
	}
	s.want("}")
	return r
}
