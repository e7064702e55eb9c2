package recovery

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
)

// all stands for every class; the others are substrings of class names.
const all = ""

// formatFinding formats a Finding: row, verdict, default, auto and options.
func formatFinding(f Finding) string {
	s := f.Row + " " + string(f.Verdict)
	if f.Default != "" {
		s += " | " + string(f.Default)
	} else {
		s += " | -"
	}
	if f.Auto {
		s += " auto"
	}
	s += " |"
	for _, o := range f.Offered {
		s += " " + string(o.Choice)
		if o.Typed != "" {
			s += "!"
		}
	}
	return s
}

type verdictCase struct {
	classes []string // names that have one of these in them
	but     []string // and none of these
	changes []func(*Evidence)
	want    string // in the form of formatFinding
}

func (c verdictCase) covers(class string) bool {
	has := func(words []string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(class, w) })
	}
	return has(c.classes) && !has(c.but)
}

func change(c ...func(*Evidence)) []func(*Evidence) { return c }

var taggable = []string{" taggable", "natural key", "Token"}

// keyed are the classes with a chosen or natural key.
var keyed = []string{"Named", "Upsert", "natural key"}

const (
	unknown   = "0 unknown | - | look abandon later"
	ours      = "2 ours | reclaim auto | reclaim delete abandon replace later"
	presumed  = "5 presumed ours | reclaim auto | reclaim abandon delete! replace! later"
	unproven  = "7 unproven | - | adopt! look abandon later"
	refused   = "8 not created | retry auto | retry abandon later"
	waiting   = "10 not visible yet | wait auto | wait look later"
	replayed  = "13 replayable | retry auto | retry abandon later"
	running   = "10r not visible yet | wait auto | wait look later"
	uncertain = "14 uncertain | later | later retry enter-id abandon"
)

// exclusiveSize lets only one object have a size.
func exclusiveSize(e *Evidence) {
	e.Schema = new(*e.Schema)
	e.Schema.Exclusive = []resource.Exclusive{{Param: "Size"}}
}

// harmlessDuplicate makes the type one of a network, and has searched twice.
func harmlessDuplicate(e *Evidence) {
	e.Schema = new(*e.Schema)
	e.Schema.HarmlessDuplicate = true
	e.Searches = 2
}

var verdicts = map[string]verdictCase{
	// Row 0.
	"0: not checked":                         {[]string{all}, nil, change(func(e *Evidence) { e.Looked = false }), unknown},
	"0: a denied read":                       {[]string{all}, nil, change(denied), unknown},
	"0: a denied read beside a found object": {[]string{all}, nil, change(one(ourTags, ourNonce), denied), unknown},
	"0: a malformed answer": {[]string{all}, nil,
		change(func(e *Evidence) { e.LookErr = &resource.Error{Kind: resource.ReadInvalid} }), unknown},
	"0: S2: a read in another account":        {[]string{all}, nil, change(func(e *Evidence) { e.Wrong = "other account" }), unknown},
	"0: an object whose tags cannot be read":  {taggable, []string{"Token"}, change(one(ownerless)), unknown},
	"0: a second object with unreadable tags": {[]string{"Assigned taggable", "Token"}, nil, change(one(ourTags, ourNonce), two(ownerless)), unknown},

	// Adopting.
	"1: the adopted object is there": {[]string{"Named", "Upsert", "Assigned"}, nil, change(adopting("X1"), one(older, cfn)),
		"1 adopting | continue auto | continue later"},
	"1b: another object is there": {[]string{"Named", "Upsert"}, nil, change(adopting("X0"), one()), "1b changed | - | look abandon later"},
	"1b: nothing is there":        {[]string{"Named", "Upsert"}, nil, change(adopting("X1")), "1b changed | - | look abandon later"},

	// Candidates ruled out at a chosen key.
	"a: claimed by another resource, never adopted": {keyed, nil, change(one(), claimed), "a foreign | - | abandon look later"},
	"a: wins over b and c":                          {keyed, nil, change(one(older, cfn), claimed), "a foreign | - | abandon look later"},
	"b: another store's tags": {[]string{"Named taggable", "Upsert taggable", "natural key"}, nil, change(one(otherStore)),
		"b foreign | - | adopt! abandon look later"},
	"b: CloudFormation's marks": {[]string{"Named taggable", "Upsert taggable", "natural key"}, nil, change(one(cfn)),
		"b foreign | - | adopt! abandon look later"},
	"b: S4: an ancestor's tags alone are not ours": {[]string{"Named taggable", "Upsert taggable", "natural key"}, nil,
		change(one(ourTags, tags(resource.TagStore, "store-0"))), "b foreign | - | adopt! abandon look later"},
	"b: our tags do not undo another tool's marks": {[]string{"Named taggable"}, nil, change(one(ourTags, cfn)),
		"b foreign | - | adopt! abandon look later"},
	"c: there at the preflight": {keyed, nil, change(one(), seen("X1")), "c foreign | - | adopt! abandon look later"},
	"c: older than the intent":  {keyed, nil, change(one(older)), "c foreign | - | adopt! abandon look later"},
	"d: the retired generation, its deletion under way": {keyed, nil, change(one(older), retired("", hourLater.Add(-time.Second))),
		"d deletion pending | wait auto | wait delete look later"},
	"d: past its window": {keyed, nil, change(one(older), retired("", t0)),
		"d deletion pending | - | delete abandon look later"},
	"d: retained": {keyed, nil, change(one(older), retired(record.PolicyRetain, time.Time{})),
		"d deletion pending | - | abandon look later"},
	// With an assigned ID, a ruled-out candidate counts as absent.
	"14: the only candidate is claimed":                 {[]string{"Assigned"}, nil, change(one(ourTags), claimed), uncertain},
	"14: the only candidate is older":                   {[]string{"Assigned"}, nil, change(one(ourTags, older)), uncertain},
	"14: the only candidate was there at the preflight": {[]string{"Assigned"}, nil, change(one(ourTags), seen("X1")), uncertain},
	"10: an older candidate inside the window":          {[]string{"Assigned"}, nil, change(one(ourTags, older), at(t0.Add(time.Second))), waiting},
	"13: an older candidate and a live token": {[]string{"Token"}, nil, change(one(ourTags, older)),
		"13 replayable | retry auto | retry abandon later"},
	// Nothing rules out a candidate with our nonce.
	"2: our nonce wins over a, b, c and d": {taggable, nil,
		change(one(ourNonce, otherStore, cfn, older), claimed, seen("X1"), retired("", t0)), ours},

	"2: our nonce":                                   {taggable, nil, change(one(ourTags, ourNonce)), ours},
	"2: our nonce inside the window":                 {taggable, nil, change(one(ourNonce), at(t0)), ours},
	"2: our nonce, though every attempt was refused": {taggable, nil, change(one(ourNonce), outcomes(verdict.Rejected)), ours},
	"2: our nonce after an already-exists error":     {taggable, nil, change(one(ourNonce), outcomes(verdict.MaybeRun, verdict.Exists)), ours},
	"2: our nonce beside strangers": {[]string{"Assigned taggable", "Token"}, nil,
		change(one(ourNonce), two(ourTags)), ours},
	"2: our nonce beside a ruled-out object": {[]string{"Assigned taggable", "Token"}, nil,
		change(one(ourNonce), two(ourTags, older)), ours},
	"2: our nonce on an object that needs replacing": {taggable, nil, change(one(ourNonce, reshaped)),
		"2 ours | reclaim auto | reclaim delete abandon replace later"},
	"2: an acknowledged object with the recorded ID is known": {[]string{"Named taggable"}, nil, change(acknowledged, one(older), recordedID), ours},
	"3: our nonce on two": {taggable, nil, change(one(ourNonce), two(ourNonce)),
		"3 ambiguous | - | reclaim reclaim abandon later"},
	"4: our tags, no nonce": {taggable, nil, change(one(ourTags)),
		"4 ours, other attempt | - | reclaim abandon replace! later"},
	"4: our tags, another nonce": {taggable, nil, change(one(ourTags, tags(resource.TagNonce, "other"))),
		"4 ours, other attempt | - | reclaim abandon replace! later"},
	"4: our tags on two": {[]string{"Assigned taggable", "Token"}, nil, change(one(ourTags), two(ourTags)),
		"4 ours, other attempt | - | reclaim reclaim abandon later"},
	"4: the nonce of an earlier intent, however old": {taggable, nil, change(former, one(tags(resource.TagNonce, "former"), older)),
		"4 ours, other attempt | - | reclaim abandon replace! later"},
	"5: untaggable, absent before, sent, equal, alone": {[]string{"untaggable"}, nil, change(one()), presumed},
	"5: acknowledged": {[]string{"untaggable"}, []string{"Named"}, change(acknowledged, one()), presumed},
	"6: two equal objects": {[]string{"Assigned untaggable"}, nil, change(one(), two()),
		"6 ambiguous | - | reclaim reclaim abandon later"},
	"6: S13: two records that one object fits": {[]string{"Assigned untaggable"}, nil, change(one(), rival),
		"6 ambiguous | - | reclaim abandon later"},
	"5: a ruled-out second object does not count": {[]string{"Assigned untaggable"}, nil, change(one(), two(older)), presumed},
	"5w: untaggable inside the window is waited for": {[]string{"untaggable"}, nil, change(one(), at(t0.Add(time.Second))),
		"5w not visible yet | wait auto | wait look abandon later"},
	"7w: no tags inside the window is waited for": {[]string{"Named taggable", "Upsert taggable"}, nil, change(one(), at(t0.Add(time.Second))),
		"7w not visible yet | wait auto | wait look abandon later"},
	"7: untaggable, not equal": {[]string{"Named untaggable", "Upsert untaggable"}, nil,
		change(one(resized)), unproven},
	"7: untaggable, every attempt refused": {[]string{"untaggable"}, nil, change(one(), outcomes(verdict.Rejected)), unproven},
	"7: untaggable, no read before": {[]string{"untaggable"}, nil,
		change(one(), func(e *Evidence) { e.Record.Intent.Preflight = record.Preflight{} }), unproven},
	"7: taggable without tags": {[]string{"Named taggable", "Upsert taggable", "natural key"}, nil,
		change(one()), unproven},
	"7: equality proves nothing of a taggable type": {[]string{"Named taggable", "Upsert taggable"}, nil,
		change(one(), outcomes(verdict.MaybeRun, verdict.Exists)), unproven},
	"7: S9: an acknowledged Upsert without our nonce":    {[]string{"Upsert taggable"}, nil, change(acknowledged, one()), unproven},
	"8: absent, every attempt refused":                   {[]string{all}, nil, change(outcomes(verdict.Rejected, verdict.Rejected)), refused},
	"8: refused inside the window":                       {[]string{all}, nil, change(outcomes(verdict.Rejected), at(t0)), refused},
	"not 8: an earlier intent may have been carried out": {[]string{"Assigned"}, nil, change(former, outcomes(verdict.Rejected)), uncertain},
	"8: S11: the service says that the request failed":   {tokens, nil, change(requestStatus(resource.RequestFailed, nil)), refused},
	"8: the failed request's object is absent":           {tokens, nil, change(requestStatus(resource.RequestFailed, firstKey)), refused},
	"9: absent after an already-exists error": {[]string{all}, nil, change(outcomes(verdict.MaybeRun, verdict.Exists)),
		"9 exists but unreadable | - | look retry enter-id abandon later"},
	"12: absent without an already-exists error": {[]string{"Named"}, nil, change(outcomes(verdict.MaybeRun, verdict.Rejected)),
		"12 not created | retry auto | retry abandon later"},
	"10: absent inside the window":       {[]string{all}, tokens, change(at(t0.Add(window - time.Second))), waiting},
	"10: the request's secrets are lost": {tokens, nil, change(secretsLost, at(t0.Add(window-time.Second))), waiting},
	"10: the service has just made it": {tokens, nil,
		change(requestStatus(resource.RequestDone, firstKey), at(t0.Add(time.Minute+time.Second))), waiting},
	"10: S12: acknowledged inside the window": {[]string{all}, nil, change(acknowledged, at(t0.Add(time.Second))), waiting},
	"10r: the request is still running":       {tokens, nil, change(requestStatus(resource.RequestRunning, nil)), running},
	"10r: the request is running and its object is visible": {tokens, nil,
		change(requestStatus(resource.RequestRunning, nil), one(ourNonce)), running},
	"11: the service made it, and it is gone": {tokens, nil, change(requestStatus(resource.RequestDone, firstKey)),
		"11 gone since | - | look later"},
	"11: absent, acknowledged before": {[]string{all}, nil, change(acknowledged), "11 gone since | - | look later"},
	"not 11: a success without an ID is uncertain": {[]string{"Assigned"}, nil,
		change(outcomes(verdict.Acknowledged), func(e *Evidence) { e.Record.AckedAt = t0 }), uncertain},
	"12: absent at a chosen name":                           {keyed, nil, nil, "12 not created | retry auto | retry abandon later"},
	"13: absent, the token alive":                           {tokens, nil, nil, replayed},
	"13: absent inside the window":                          {tokens, nil, change(at(t0.Add(time.Second))), replayed},
	"13: the object's tags are unreadable":                  {[]string{"Token", "Ticket by name"}, nil, change(one(ownerless)), replayed},
	"13: an equal object without tags need not be presumed": {[]string{"Ticket"}, []string{"by name"}, change(one(), two()), replayed},
	"13: a throttled attempt has not used the token":        {tokens, nil, change(outcomes(verdict.Rejected, verdict.MaybeRun)), replayed},
	"13: 35 hours after the first attempt":                  {tokens, nil, change(at(t0.Add(35*time.Hour - time.Second))), replayed},
	"12: absent, the token expired": {[]string{"Ticket by name"}, nil, change(at(t0.Add(35 * time.Hour))),
		"12 not created | retry auto | retry abandon later"},
	"14: absent, the token expired": {tokens, []string{"by name"}, change(at(t0.Add(35 * time.Hour))), uncertain},
	"14: its secrets are lost":      {tokens, []string{"by name"}, change(secretsLost), uncertain},
	"14: S11: a definite failure spends the token": {tokens, []string{"by name"},
		change(outcomes(verdict.MaybeRun, verdict.Rejected), spent), uncertain},
	// The request's status is evidence too.
	"2: the service says that it made it": {tokens, []string{"by name"},
		change(requestStatus(resource.RequestDone, firstKey), one()), ours},
	"2: the request succeeded and the tags are unreadable": {[]string{"Token", "Ticket by name"}, nil,
		change(requestStatus(resource.RequestDone, firstKey), one(ownerless)), ours},
	"2: half made, and not equal to what was sent": {tokens, []string{"by name"},
		change(requestStatus(resource.RequestFailed, firstKey), one(resized)), ours},
	"2: half made under a generated name": {[]string{"Ticket by name"}, nil,
		change(requestStatus(resource.RequestFailed, firstKey), one(resized), generated), ours},
	"4h: half made under a name that others can use": {[]string{"Ticket by name"}, nil,
		change(requestStatus(resource.RequestFailed, firstKey), one()), "4h half made | - | reclaim delete! abandon replace! later"},
	"c: the failed request's object was there before": {[]string{"Ticket by name"}, nil,
		change(requestStatus(resource.RequestFailed, firstKey), one(), seen("X1")), "c foreign | - | adopt! abandon look later"},
	"7: the request failed because the object exists": {[]string{"Ticket by name"}, nil,
		change(requestStatus(resource.RequestFailed, firstKey), exists, one()), unproven},
	"7: the request succeeded, but the object lacks our tags": {[]string{"Ticket by name"}, nil,
		change(requestStatus(resource.RequestDone, firstKey), one()), unproven},
	"14: absent, the cloud assigns the ID": {[]string{"Assigned"}, nil, nil, uncertain},
	"12: absent, and the service refuses a second one": {[]string{"Assigned taggable"}, nil, change(exclusiveSize),
		"12 not created | retry auto | retry abandon later"},
	"14: the same without tags": {[]string{"Assigned untaggable"}, nil, change(exclusiveSize), uncertain},
	"14: the same after a partial search": {[]string{"Assigned taggable"}, nil,
		change(exclusiveSize, func(e *Evidence) { e.Partial = true }), uncertain},
	"14r: absent twice, and a twin is harmless": {[]string{"Assigned taggable"}, nil, change(harmlessDuplicate),
		"14r not created | retry auto | retry enter-id abandon later"},
	"14w: the same within the deadline": {[]string{"Assigned taggable"}, nil,
		change(harmlessDuplicate, func(e *Evidence) { e.Schema.Deadlines.Call = time.Hour }), "14w not visible yet | wait auto | wait look enter-id abandon later"},
	"14: the same after one search":       {[]string{"Assigned taggable"}, nil, change(harmlessDuplicate, func(e *Evidence) { e.Searches = 1 }), uncertain},
	"14: the same after partial searches": {[]string{"Assigned taggable"}, nil, change(harmlessDuplicate, func(e *Evidence) { e.Partial = true }), uncertain},
	"14: the same after AWS accepted the request": {[]string{"Assigned taggable"}, nil,
		change(harmlessDuplicate, func(e *Evidence) { e.Record.Intent.Last().Request = "r-1" }), uncertain},
	"14: a name alone makes no candidate":       {[]string{"Assigned taggable"}, nil, change(one()), uncertain},
	"14: an unequal sibling is not a candidate": {[]string{"Assigned untaggable"}, nil, change(one(resized)), uncertain},
	// S15: an ID that was typed is judged by the same table.
	"S15: typed, and nothing proves it": {[]string{"Assigned", "Token"}, []string{"untaggable"}, change(one(), entered), unproven},
	"S15: typed, unequal":               {[]string{"Assigned untaggable"}, nil, change(one(resized), entered), unproven},
	"S15: typed, and ours":              {[]string{"Assigned taggable", "Token"}, nil, change(one(ourNonce), entered), ours},
	"S15: typed, another store's": {[]string{"Assigned taggable", "Token"}, nil, change(one(otherStore), entered),
		"b foreign | - | adopt! abandon look later"},
	"S15: typed, another record's": {[]string{"Assigned", "Token"}, nil, change(one(), entered, claimed), "a foreign | - | abandon look later"},
}

// tokens are the classes whose creates use a token.
var tokens = []string{"Token", "Ticket"}

func secretsLost(e *Evidence) { e.Repeatable = false }

func spent(e *Evidence) { e.Record.Intent.Attempts[len(e.Record.Intent.Attempts)-1].Spent = true }

func generated(e *Evidence) { e.Record.Intent.Name = "orders" }

func exists(e *Evidence) { e.Requests[0].Err = &resource.Error{Kind: resource.AlreadyExists} }

func entered(e *Evidence) { e.Entered = e.Schema.Physical(e.Candidates[0].Key) }

func recordedID(e *Evidence) { e.Record.Identity = resource.Identity{UniqueID: "X1"} }

func former(e *Evidence) {
	e.Record.Former = []record.Intent{{Nonce: "former", At: t0.Add(-time.Hour),
		Attempts: []record.Attempt{{N: 1, SentAt: t0.Add(-time.Hour), Outcome: verdict.MaybeRun}}}}
}

func TestVerdictTable(t *testing.T) {
	rows, met := map[string]bool{}, map[string]bool{}
	for name, c := range verdicts {
		some := false
		for class, schema := range classes {
			if !c.covers(class) {
				continue
			}
			some, met[class] = true, true
			t.Run(name+"/"+class, func(t *testing.T) {
				f := Judge(evidence(t, schema, c.changes...))
				rows[f.Row] = true
				if d := cmp.Diff(c.want, formatFinding(f)); d != "" {
					t.Errorf("-want +got\n%s\n%s", d, f.Summary)
				}
				if f.Why.Row() == "" || len(f.Lines) == 0 || f.InputHash == "" || f.Rev != 7 {
					t.Errorf("a finding without summary, evidence, facts or revision: %+v", f)
				}
				for _, o := range f.Offered {
					if o.Call == "" || o.Loss == "" || o.Follows == "" {
						t.Errorf("%s lacks its call, loss or effect", o.Choice)
					}
				}
			})
		}
		if !some {
			t.Errorf("%q covers no class", name)
		}
	}
	for _, r := range table {
		if !rows[r.name] {
			t.Errorf("row %s is never reached", r.name)
		}
	}
	if len(met) != len(classes) {
		t.Errorf("classes met: %v", met)
	}
}
