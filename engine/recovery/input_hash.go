package recovery

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/invariant"
)

// inputHash returns the finding's input hash, which covers existence, identity, ownership and the compared fields. A
// decision is void once this hash changes, so the hash must omit everything that changes with time alone (S17).
func (q *inquiry) inputHash() string {
	all := struct {
		Answered bool
		Kind     resource.Kind
		Wrong    string
		Nonce    string
		Request  string
		Outcomes []verdict.Outcome
		Objects  []objectInputs
	}{Answered: q.Looked && q.LookErr == nil, Kind: resource.KindOf(q.LookErr), Wrong: q.Wrong, Nonce: q.intent.Nonce}
	for _, r := range q.Requests {
		all.Request += r.Name + " " + string(r.State) + "\n"
	}
	// These are the stored outcomes, because those that applyRequestStatus derives change with time.
	for _, i := range q.Record.Intents() {
		for _, a := range i.Attempts {
			all.Outcomes = append(all.Outcomes, a.Outcome)
		}
	}
	for _, o := range q.found {
		all.Objects = append(all.Objects, o.inputs())
	}
	text := invariant.Must(json.Marshal(all))
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:])
}

// objectInputs is hashed as JSON, so a change to its members voids stored decisions.
type objectInputs struct {
	Physical, UniqueID, Strike, Claim string
	CreatedAt                         time.Time
	Owner                             resource.Tags
	Equal                             bool
	Rivals                            []string
	Fields                            map[value.Path]string
}

func (o *object) inputs() objectInputs {
	f := objectInputs{Physical: o.physical, UniqueID: o.Identity.UniqueID, CreatedAt: o.Identity.CreatedAt.UTC(), Owner: o.Owner,
		Strike: string(o.ruledOutBy), Equal: o.equal, Fields: map[value.Path]string{}}
	if o.claim != nil {
		f.Claim = o.claim.Claim
	}
	for _, r := range o.rivals {
		f.Rivals = append(f.Rivals, r.Stack.String()+"/"+r.ID)
	}
	for _, d := range o.fields {
		if d.By == diff.ByConfig {
			seen := invariant.Must(json.Marshal(d.Observed))
			f.Fields[d.Path] = string(d.Verdict) + " " + string(seen)
		}
	}
	return f
}
