package plan

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// undone is a first generation that run e-1 created, in a rollback.
func undone(s *resource.Schema, changes ...func(*Subject)) Subject {
	return removed(s, append([]func(*Subject){func(sub *Subject) {
		sub.Current, sub.Undo = true, &Undo{Execution: "e-1"}
		sub.Record.Intent = &record.Intent{Nonce: nonce, Execution: "e-1", Attempts: []record.Attempt{{N: 1, Execution: "e-1", Outcome: record.Confirmed}}}
	}}, changes...)...)
}

// replacing is one that e-1 made in the place of generation 1, which is still there.
func replacing(changes ...func(*Subject)) Subject {
	old := recorded(named).Record
	old.Gen, old.Status, old.Physical = 1, record.Retired, "orders-old"
	return undone(named, append([]func(*Subject){func(s *Subject) {
		s.Record.Intent.Replaces = 1
		s.Record.Identity, s.Look.Obs.Identity = resource.Identity{UniqueID: "U2"}, resource.Identity{UniqueID: "U2"}
		s.Undo.Old, s.Undo.OldProvider, s.Undo.OldLook = old, s.Provider, Look{Obs: observation(), At: now}
	}}, changes...)...)
}

func attempts(list ...record.Attempt) func(*Subject) {
	return rec(func(r *record.Record) { r.Intent.Attempts = list })
}

func old(f func(u *Undo)) func(*Subject) { return func(s *Subject) { f(s.Undo) } }

// nameless is identified only by its params.
func nameless(s *Subject) {
	s.Record.Identity, s.Record.Nonce = resource.Identity{}, ""
	s.Look.Obs.Identity, s.Look.Obs.Owner = resource.Identity{}, resource.Tags{}
}

func undos() map[string]decision {
	deletes := []Grant{GrantDelete}
	unsure, sure := record.Attempt{Execution: "e-1", Outcome: record.Unsure}, record.Attempt{Execution: "e-2", Outcome: record.Confirmed}
	out := map[string]decision{
		"S24: what the execution made is deleted": {of: undone(named), action: action.Delete, needs: deletes, says: words.CreatedByRun.With("e-1"), check: calls("delete")},
		"S25: its data has its own consent": {of: undone(holding, nameless), action: action.Delete, needs: []Grant{GrantDelete, GrantDataLoss}, says: words.CreatedByRun.With("e-1"),
			check: loses("log events")},
		"S24: what another execution made is not": {of: undone(named, attempts(sure)), action: action.Blocked, reason: verdict.NotRolledBack, says: words.NotFromThatDeploy.With("e-1")},
		"S24: nor what one of two may have made":  {of: undone(named, attempts(unsure, record.Attempt{Execution: "e-2", Outcome: record.Unsure})), action: action.Blocked, reason: verdict.NotRolledBack},
		"S24: what another execution sent again is its": {of: undone(named, attempts(record.Attempt{Execution: "e-1", Outcome: record.Refused}, sure)), action: action.Blocked,
			reason: verdict.NotRolledBack},
		"S4: an adopted object is never removed":             {of: undone(named, rec(func(r *record.Record) { r.Origin = record.ByAdopt })), action: action.Blocked, reason: verdict.NotRolledBack},
		"an object found by its tags stays":                  {of: undone(named, rec(func(r *record.Record) { r.Intent = nil })), action: action.Blocked, reason: verdict.NotRolledBack},
		"S24: what is only presumed ours is never removed":   {of: undone(holding, nameless, rec(func(r *record.Record) { r.Origin = record.Presumed })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.RollbackNoProof.With()},
		"S24: without tags it takes an acknowledged key":     {of: undone(holding, nameless, attempts(unsure)), action: action.Blocked, reason: verdict.NotRolledBack, says: words.RollbackNoProof.With()},
		"S24: with tags it takes the nonce":                  {of: undone(named, there(owner(resource.TagStore, store))), action: action.Blocked, reason: verdict.NotRolledBack, says: words.TagGone.With()},
		"and to see whether it has it":                       {of: undone(named, there(func(o *resource.Observation) { o.Owner = nil })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.OwnerUnreadable.With()},
		"S24: what something outside refers to stays":        {of: undone(named, old(func(u *Undo) { u.UsedBy = "Site" })), action: action.Blocked, reason: verdict.StillUsed, says: words.StillUsed.With("Site")},
		"what was replaced since is left to a deploy":        {of: undone(named, old(func(u *Undo) { u.Later = 3 })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.NewerOneExists.With()},
		"S20: another object at the key is left alone":       {of: undone(named, there(identity("U9"))), action: action.Delete, needs: change, says: words.LeftAlone.With(), check: calls()},
		"what is gone already goes from the records":         {of: undone(named, gone), action: action.Delete, needs: change, check: calls()},
		"S21: but not inside the window":                     {of: undone(named, gone, recently), action: action.Wait, needs: change},
		"an edited object without identity is not deleted":   {of: undone(holding, nameless, there(identity(""), read("Size", 9))), action: action.Blocked, reason: verdict.Foreign},
		"a denied look deletes nothing":                      {of: undone(named, failing(resource.AccessDenied)), action: action.Blocked, reason: verdict.Denied},
		"Retain keeps it":                                    {of: undone(named, policies(record.PolicyRetain, "")), action: action.Retain, needs: change},
		"RetainExceptOnCreate does not":                      {of: undone(named, policies(record.PolicyRetainOnCreate, "")), action: action.Delete, needs: deletes},
		"Snapshot is refused":                                {of: undone(named, policies(record.PolicySnapshot, "")), action: action.Blocked, reason: verdict.Unsupported},
		"S23: after a replacement the old one is current":    {of: replacing(), action: action.Delete, needs: deletes, check: fate(words.OldOneRestored.With("orders-old").String())},
		"S23: also when the new one is kept":                 {of: replacing(policies(record.PolicyRetain, "")), action: action.Retain, needs: change, check: fate(words.OldOneRestored.With("orders-old").String())},
		"S23: its UpdateReplacePolicy is not asked":          {of: replacing(policies("", record.PolicyRetain)), action: action.Delete, needs: deletes},
		"S23: with the old record gone it refuses":           {of: replacing(old(func(u *Undo) { u.Old = nil })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.DeployEarlier.With()},
		"S23: with the old object gone too":                  {of: replacing(old(func(u *Undo) { u.OldLook.Obs = nil })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldOneGone.With()},
		"S23: or with another object in its place":           {of: replacing(old(func(u *Undo) { identity("U9")(u.OldLook.Obs) })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.AnotherOneNow.With()},
		"S23: or while its deletion may still be executed":   {of: replacing(old(func(u *Undo) { u.Old.Status = record.Deleting })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldOneGoing.With()},
		"S23: absence inside the window is waited for":       {of: replacing(old(func(u *Undo) { u.OldLook.Obs, u.Old.TouchedAt = nil, now.Add(-time.Second) })), action: action.Wait, needs: change},
		"S23: a denied look at the old one deletes nothing":  {of: replacing(old(func(u *Undo) { u.OldLook = Look{Err: &resource.Error{Kind: resource.AccessDenied}} })), action: action.Blocked, reason: verdict.Denied, says: words.NeedsOldOne.With("orders-old")},
		"S23: nor a record that does not say where it is":    {of: replacing(old(func(u *Undo) { u.OldLook = Look{Unplaced: true} })), action: action.Blocked, reason: verdict.NotRolledBack, says: words.OldIDMissing.With()},
		"S23: what was restored already goes on":             {of: replacing(old(func(u *Undo) { u.Old.Status = record.Created }), status(record.Deleting)), action: action.Delete, needs: deletes},
		"an unfinished create with its nonce is deleted":     {of: undone(named, asked(verdict.Ours, observation())), action: action.Delete, needs: deletes},
		"S24: an unfinished one that is presumed ours stays": {of: undone(holding, asked(verdict.Presumed, observation())), action: action.Blocked, reason: verdict.NotRolledBack, says: words.RollbackNoProof.With()},
		"of what was not created the record goes":            {of: undone(named, asked(verdict.NotCreated)), action: action.Delete, needs: change, check: calls()},
		"waits until the object is visible":                  {of: undone(named, asked(verdict.NotVisible)), action: action.Wait, needs: change},
		"what nobody can judge is for a person":              {of: undone(named, asked(verdict.Uncertain)), action: action.Blocked, reason: verdict.Uncertain},
	}
	return out
}

// asked is judged, for an intent of e-1.
func asked(v verdict.Kind, candidates ...*resource.Observation) func(*Subject) {
	return func(s *Subject) {
		judged(v, candidates...)(s)
		s.Record.Intent.Execution = "e-1"
		s.Record.Intent.Attempts = []record.Attempt{{N: 1, Execution: "e-1", Outcome: record.Sent}}
	}
}

func fate(want string) func(*testing.T, Item) {
	return func(t *testing.T, it Item) {
		if !strings.Contains(it.OldFate, want) {
			t.Errorf("the old one: %q, want %q", it.OldFate, want)
		}
	}
}

// S24: a retained object keeps its dependencies, transitively.
func TestWhatAKeptObjectRefersToIsNotRolledBack(t *testing.T) {
	items := []Item{{ID: "Kept", Action: action.Retain}, {ID: "Role", Action: action.Delete, DependsOn: []string{"Kept"}, Needs: []Grant{GrantDelete}},
		{ID: "Key", Action: action.Delete, DependsOn: []string{"Role"}}, {ID: "Free", Action: action.Delete}}
	keepUsed(items)
	blockDependents(items)
	var got []string
	for _, it := range items {
		got = append(got, it.ID+" "+string(it.Action)+" "+string(it.Reason))
	}
	want := []string{"Kept retain ", "Role blocked still used", "Key blocked dependency blocked", "Free delete "}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
