// Package recovery collects the evidence about an unfinished create and judges it by the table of SAFETY.md.
//
// Its one rule: it only looks. Gather reads the store and the cloud, Judge is pure; engine/deploy carries decisions out.
package recovery

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// Verdict of the table.
type Verdict string

const (
	VerdictUnknown      Verdict = "unknown"               // row 0
	VerdictAdopting     Verdict = "adopting"              // row 1
	VerdictChanged      Verdict = "changed"               // row 1b
	VerdictOurs         Verdict = "ours"                  // row 2
	VerdictAmbiguous    Verdict = "ambiguous"             // rows 3, 6
	VerdictOtherAttempt Verdict = "ours, other attempt"   // row 4
	VerdictHalfMade     Verdict = "half made"             // row 4h
	VerdictPresumed     Verdict = "presumed ours"         // row 5
	VerdictUnproven     Verdict = "unproven"              // row 7
	VerdictNotCreated   Verdict = "not created"           // rows 8, 12
	VerdictUnreadable   Verdict = "exists but unreadable" // row 9
	VerdictNotVisible   Verdict = "not visible yet"       // rows 5w, 10, 10r
	VerdictGone         Verdict = "gone since"            // row 11
	VerdictReplayable   Verdict = "replayable"            // row 13
	VerdictUncertain    Verdict = "uncertain"             // row 14
	VerdictForeign      Verdict = "foreign"               // strikes a, b, c
	VerdictDeletion     Verdict = "deletion pending"      // strike d
)

// Side of a line of evidence.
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
	// Candidate is the number of the candidate it is about, where there are several; 0: the record.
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
	Choice   record.Choice `json:"choice"`
	Physical string        `json:"physical,omitempty"` // of the candidate it is about
	Call     string        `json:"call"`               // "none", "DeleteRole"
	Loss     string        `json:"loss"`               // what is lost; "nothing"
	Follows  string        `json:"follows"`            // what follows
	Effect   words.Facts   `json:"effect,omitempty"`   // Follows as codes
	Typed    string        `json:"typed,omitempty"`    // text that must be typed to confirm; "" for none
	Data     string        `json:"data,omitempty"`     // what is destroyed with the object; it wants a consent of its own (S25)
}

// Candidate is one object that may be the one, as judged.
type Candidate struct {
	N           int                   `json:"n"` // from 1
	Physical    string                `json:"physical"`
	Identity    resource.Identity     `json:"identity,omitzero"`
	CreatedAt   time.Time             `json:"createdAt,omitzero"`
	Owner       resource.Tags         `json:"owner,omitempty"`
	Strike      string                `json:"strike,omitempty"` // a, b, c, d
	StrikeWhy   string                `json:"strikeWhy,omitempty"`
	How         []string              `json:"how"`              // "nonce", "tags", "equal", "key"
	Fields      []diff.Field          `json:"fields,omitempty"` // intended against this one
	Observation *resource.Observation `json:"-"`
}

// Finding is what judge says of one record.
type Finding struct {
	Stack    record.StackID `json:"stack"`
	ID       string         `json:"id"`
	Type     string         `json:"type"`
	Gen      int            `json:"gen"`
	Rev      uint64         `json:"rev"`
	Physical string         `json:"physical,omitempty"` // of the record, or of the only candidate
	Class    resource.Class `json:"class"`
	Status   record.Status  `json:"status"`
	Entered  string         `json:"entered,omitempty"` // the ID that an operator typed, whose object was looked up beside the others

	Row     string      `json:"row"` // "2", "1b", "a"
	Verdict Verdict     `json:"verdict"`
	Summary string      `json:"summary"`       // one or two sentences for the user
	Why     words.Facts `json:"why,omitempty"` // Summary as codes
	// Auto: SAFETY S19 lets deploy and `recover --yes` carry Default out without asking.
	Auto bool `json:"auto"`
	// Default is the table's default; "" when it is blocked or must be chosen.
	Default    record.Choice `json:"default,omitempty"`
	Offered    []Option      `json:"offered"` // default first
	Candidates []Candidate   `json:"candidates,omitempty"`
	Namesakes  []Candidate   `json:"namesakes,omitempty"` // listed, not judged
	Lines      []Line        `json:"evidence"`
	Timeline   []Moment      `json:"timeline"`
	Until      time.Time     `json:"until,omitzero"` // of a wait, local clock
	// Request is the service's own name of a create that it is still carrying out; "" otherwise.
	Request string `json:"request,omitempty"`
	// Incomplete is why the service gave up on the object, in its own words; "" where it did not.
	Incomplete string        `json:"incomplete,omitempty"`
	Facts      string        `json:"facts"` // SHA-256 of the facts used (SAFETY S17)
	Looks      []record.Look `json:"looks"`
	// Answer is that of a custom resource's handler; nil while there is none.
	Answer *resource.CustomAnswer `json:"-"`
}

// explain replaces the finding's summary.
func (f *Finding) explain(why ...words.Fact) { f.Why, f.Summary = why, words.Facts(why).String() }

// then returns the option with more that follows from it.
func (o Option) then(effect ...words.Fact) Option {
	o.Effect = slices.Concat(o.Effect, effect)
	o.Follows = o.Effect.String()
	return o
}

// Target returns the candidate that the default is about; nil where it is about none, or a choice is left. Others may be listed beside it.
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
func (f *Finding) Option(c record.Choice, physical string) (Option, bool) {
	for _, o := range f.Offered {
		if o.Choice == c && (physical == "" || o.Physical == physical) {
			return o, true
		}
	}
	return Option{}, false
}
