// Package recovery finds out what became of a create that got no answer.
//
// A [Gatherer] reads the store and the cloud into [Evidence]. [Judge], a pure function, applies the verdict table of docs/dev/rules.md and
// returns a [Finding]: whose the object is, why, and the options. [Orphans] lists what no stack manages any more,
// and [Gatherer.CheckOrphan] searches for an orphan's object.
//
// The package must never write to the store or send a call that can create something. Package deploy carries out the decisions.
// A failed or incomplete read must never count as absence, because a retry would then create a second object.
//
// Start with the table in judge.go. Its conditions are in inquiry.go and rule_out.go, and what each row says and offers is in verdicts.go.
// docs/dev/rules.md explains intent, attempt, nonce, window and tombstone.
package recovery

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// Side says whether a line of evidence speaks for or against the object being ours.
type Side string

const (
	For     Side = "for"
	Against Side = "against"
	Neutral Side = "neutral"
	Missing Side = "missing"
)

// Line is one piece of evidence, for or against the object being ours.
type Line struct {
	Side   Side       `json:"side"`
	Code   words.Code `json:"code,omitempty"`
	Text   string     `json:"text"`
	Source string     `json:"source"`        // "ListRoleTags", "store", "journal"
	At     time.Time  `json:"at,omitzero"`   // the service's clock
	Seq    uint64     `json:"seq,omitempty"` // when the source is the journal
	// Candidate is the candidate's number if there are several, and otherwise 0.
	Candidate int `json:"candidate,omitempty"`
}

// Moment is one line of the timeline.
type Moment struct {
	Seq  uint64    `json:"seq,omitempty"`
	At   time.Time `json:"at"`
	Text string    `json:"text"`
}

// Option is one thing that can be done.
type Option struct {
	Choice   action.Kind    `json:"choice"`
	Physical string         `json:"physical,omitempty"` // the ID of the candidate that it is about
	Call     string         `json:"call"`               // what it sends: "none", "DeleteRole"
	Loss     string         `json:"loss"`               // what is lost, or "nothing"
	Follows  string         `json:"follows"`            // what happens afterwards, as a sentence
	Effect   words.Messages `json:"effect,omitempty"`   // Follows as codes
	Typed    string         `json:"typed,omitempty"`    // text that must be typed to confirm; "" for none
	Data     string         `json:"data,omitempty"`     // the data destroyed with the object, which needs its own consent (S25)
	// IsTypedForData is set if only Data is the reason for Typed. A screen then asks for the word of its review instead.
	IsTypedForData bool `json:"-"`
}

// Candidate is one object that the create may have made.
type Candidate struct {
	N           int                   `json:"n"` // from 1
	Physical    string                `json:"physical"`
	Identity    resource.Identity     `json:"identity,omitzero"`
	CreatedAt   time.Time             `json:"createdAt,omitzero"`
	Owner       resource.Tags         `json:"owner,omitempty"`
	RuledOutBy  Exclusion             `json:"strike,omitempty"` // empty if it may be ours
	RuledOutWhy string                `json:"strikeWhy,omitempty"`
	How         []string              `json:"how"`              // how it was found: "nonce", "tags", "natural key", "name" or "key"
	Fields      []diff.Field          `json:"fields,omitempty"` // what the create sent, compared with this object
	Observation *resource.Observation `json:"-"`
}

// Object returns the read of the object that is ours or presumed ours, or nil.
func (f *Finding) Object() *resource.Observation {
	if f.Verdict != verdict.Ours && f.Verdict != verdict.Presumed {
		return nil
	}
	for _, c := range f.Candidates {
		if c.Physical == f.Physical {
			return c.Observation
		}
	}
	return nil
}

// JudgementOfNamesake returns whose the only candidate is, if it is not known to be ours. f may be nil.
func (f *Finding) JudgementOfNamesake() record.Judgement {
	if f == nil || len(f.Candidates) != 1 || (f.Verdict != verdict.Unproven && f.Verdict != verdict.Foreign) {
		return record.Judgement{}
	}
	return record.Judgement{Physical: f.Candidates[0].Physical, Identity: f.Candidates[0].Identity, Whose: f.Why.Row()}
}

// Finding is the result of Judge for one record.
type Finding struct {
	Stack    record.StackID `json:"stack"`
	ID       string         `json:"id"`
	Type     string         `json:"type"`
	Gen      int            `json:"gen"`
	Rev      uint64         `json:"rev"`
	Physical string         `json:"physical,omitempty"` // of the record, or of the only candidate
	Class    resource.Class `json:"class"`
	Status   record.Status  `json:"status"`
	Entered  string         `json:"entered,omitempty"` // an ID that the user typed
	Naming

	Row     string         `json:"row"` // the row of the verdict table, such as "2" or "1b"; only for display
	Verdict verdict.Kind   `json:"verdict"`
	Summary string         `json:"summary"`       // one or two sentences for the user
	Why     words.Messages `json:"why,omitempty"` // Summary as codes
	// Auto is set if deploy and `recover --yes` may apply Default without asking (S19).
	Auto bool `json:"auto"`
	// Default is the table's default; "" when it is blocked or must be chosen.
	Default action.Kind `json:"default,omitempty"`
	Offered []Option    `json:"offered"` // default first
	// NoReplace says why "replace" is not offered, although the object is ours.
	NoReplace  string      `json:"noReplace,omitempty"`
	Candidates []Candidate `json:"candidates,omitempty"`
	SameName   []Candidate `json:"namesakes,omitempty"` // listed, not judged
	Lines      []Line      `json:"evidence"`
	Timeline   []Moment    `json:"timeline"`
	Until      time.Time   `json:"until,omitzero"` // when a wait ends, by the local clock
	// Request is the service's ID of a create that is still running.
	Request string `json:"request,omitempty"`
	// RequestEnded is set if the service has reported the success or the failure of the create.
	RequestEnded bool `json:"-"`
	// Incomplete is the service's reason, if the object is half made.
	Incomplete string        `json:"incomplete,omitempty"`
	InputHash  string        `json:"facts"` // SHA-256 of the inputs of the verdict (S17)
	Looks      []record.Look `json:"looks"`
	// NeverRan is set if the service refused every try of the create, so that nothing about it is uncertain.
	NeverRan bool `json:"neverRan,omitempty"`
	// RequestedAt is when the create was requested, by the service's clock. It is zero if no request is recorded.
	RequestedAt time.Time `json:"-"`
	// Refused is set if the service says that the last request failed, and the reads show that it left nothing.
	Refused bool `json:"-"`
	// HasNamesake is set if the stack has a created resource with the same logical ID, which this one was to replace.
	HasNamesake bool `json:"-"`
	// MayRunLate is set if a retry goes ahead although the service could still execute the earlier request. The retry
	// needs its own nonce, so that its object can be told from a duplicate that the earlier request creates late (S15).
	MayRunLate bool `json:"-"`
	// Circumstantial is set if only settings, name or timing tie the candidates to the create. One that is kept is only "probably yours" (S19).
	Circumstantial bool `json:"-"`
	// Answer is that of a custom resource's handler; nil while there is none.
	Answer *resource.CustomAnswer `json:"-"`
}

// setWhy sets the finding's reasons and summary. It replaces what was set before.
func (f *Finding) setWhy(why ...words.Message) {
	f.Why = why
	f.Summary = f.Why.String()
}

// defaultWithoutAsking makes a choice the default, and allows deploy and `recover --yes` to apply it without asking.
// Use it only for a choice that can neither create a duplicate nor delete an object, such as reclaiming a queue that
// has our nonce (S19). To suggest a choice that the user must make, set Default alone.
func (f *Finding) defaultWithoutAsking(choice action.Kind) {
	f.Auto = true
	f.Default = choice
}

// then returns the option with more messages about its effect.
func (o Option) then(effect ...words.Message) Option {
	o.Effect = slices.Concat(o.Effect, effect)
	o.Follows = o.Effect.String()
	return o
}

// Target returns the candidate that Default applies to, or nil if there is not exactly one.
func (f *Finding) Target() *Candidate {
	o, ok := f.only(f.Default)
	if !ok || o.Physical == "" {
		return nil
	}
	for i := range f.Candidates {
		if f.Candidates[i].Physical == o.Physical {
			return &f.Candidates[i]
		}
	}
	return nil
}

// Option returns the offered option for a choice (and physical ID, where several candidates are offered).
func (f *Finding) Option(c action.Kind, physical string) (Option, bool) {
	for _, o := range f.Offered {
		if o.Choice == c && (physical == "" || o.Physical == physical) {
			return o, true
		}
	}
	return Option{}, false
}

// only returns the option for a choice if there is exactly one.
func (f *Finding) only(c action.Kind) (Option, bool) {
	var out Option
	n := 0
	for _, o := range f.Offered {
		if o.Choice == c {
			out = o
			n++
		}
	}
	return out, n == 1
}

// candidatesOf returns objects as a Finding shows them, numbered from 1.
func candidatesOf(objects []*object) []Candidate {
	var out []Candidate
	for i, o := range objects {
		obs := o.Observation
		out = append(out, Candidate{N: i + 1, Physical: o.physical, Identity: o.Identity, CreatedAt: o.CreatedAt, Owner: o.Owner,
			RuledOutBy: o.ruledOutBy, RuledOutWhy: o.why.String(), How: o.foundBy(), Fields: o.fields, Observation: &obs})
	}
	return out
}

// foundBy lists the signs by which the object was found.
func (o *object) foundBy() []string {
	var how []string
	if o.hasNonce || o.ByNonce {
		how = append(how, "nonce")
	}
	if o.tagged || o.ByTags {
		how = append(how, "tags")
	}
	if o.ByKey {
		how = append(how, "natural key")
	}
	if o.ByName {
		how = append(how, "name")
	}
	if len(how) == 0 {
		return []string{"key"}
	}
	return how
}
