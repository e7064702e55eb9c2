//go:build long

package explore_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// check verifies the invariants that apply between processes.
func (x *run) check() {
	s := x.state()
	if len(s.Bad) > 0 {
		x.broken("a record cannot be used: %s", s.Bad[0].Reason)
	}
	x.checkTracked(s)
	if x.asleep == nil && len(x.late) == 0 {
		x.checkRecords(s)
	}
}

// checkTracked checks that the store knows every live object of ours, and that duplicates exist only where the user took that risk.
func (x *run) checkTracked(s *state.Stack) {
	for _, o := range x.cloud.objects {
		if o.stranger && !o.cameBack || !o.live() || x.asleep != nil && o.maker == x.asleep.runID {
			continue
		}
		switch where := x.trackedAs(s, o); {
		case where == "":
			x.broken("the store has lost track of %s", o.id)
		case where == "former" && !schemas[o.typ].KeyByParams() && o.typ != typeNatural && !x.risked[o.forID] && !o.tampered && !o.outlived:
			x.broken("%s is a second object for %s, and nobody took that risk", o.id, o.forID)
		}
	}
}

// trackedAs says where the store knows an object: "record", "former", "tombstone" or "".
func (x *run) trackedAs(s *state.Stack, o *object) string {
	former := false
	for _, r := range s.Records() {
		if r.Nonce == o.nonce || r.Intent != nil && r.Intent.Nonce == o.nonce || r.Type == o.typ && r.Key.Equal(o.key()) {
			return "record"
		}
		former = former || slices.ContainsFunc(r.Former, func(i record.Intent) bool { return i.Nonce == o.nonce })
	}
	if former {
		return "former"
	}
	for _, t := range slices.Concat(s.Tombstones(), s.Unconfirmed) {
		if slices.Contains(t.Nonces, o.nonce) || t.Type == o.typ && t.Key.Equal(o.key()) {
			return "tombstone"
		}
	}
	return ""
}

// checkRecords checks that finished records match the cloud, unless a stranger changed it.
func (x *run) checkRecords(s *state.Stack) {
	for _, r := range s.Records() {
		if r.Status != record.Created || r.InFlight != nil {
			continue
		}
		o := x.cloud.at(r.Type, r.Key)
		if o == nil {
			if !slices.ContainsFunc(x.cloud.objects, func(o *object) bool {
				return o.typ == r.Type && o.key().Equal(r.Key) && (o.last().stranger || o.raced)
			}) {
				x.broken("the record of %s (generation %d) says %s, and that is not there", r.ID, r.Gen, r.Physical)
			}
			continue
		}
		if o.stranger && !o.adopted && r.Intent != nil && r.Intent.Nonce == o.over {
			x.broken("S9: the record of %s is finished by a put that wrote over a stranger's %s", r.ID, o.id)
		}
		if slices.ContainsFunc(o.versions, func(v version) bool { return v.stranger }) || o.stranger || o.raced {
			continue
		}
		for name, v := range r.Params {
			if have := o.last().params[name]; v.Kind() == value.String && !v.Sensitive() && v.Reveal() != have {
				x.broken("the record of %s says %s = %s, and it is %q", r.ID, name, v.Reveal(), have)
			}
		}
	}
}

// end verifies the final state.
func (x *run) end() {
	x.checkJournal()
	x.checkSecrets()
	for nonce, p := range x.owed {
		hadItsTurn := !p.dead && p != x.asleep // One that has stalled again has yet to write it.
		if hadItsTurn && !slices.ContainsFunc(x.evidence(), func(e record.Evidence) bool { return e.Nonce == nonce }) {
			x.broken("S34, S36: a create with nonce %s was answered, and no evidence says so", nonce)
		}
	}
	s := x.state()
	has := map[*object]string{} // the resource of each object
	for _, r := range x.text {
		rec := s.Current(r.id)
		if rec == nil || rec.Type != r.typ || rec.Status != record.Created {
			x.broken("no finished record stands for %s", r.id)
			continue
		}
		switch o := x.cloud.at(r.typ, rec.Key); {
		case o == nil || o.stranger && !o.adopted:
			x.broken("there is no object for %s", r.id)
		case has[o] != "":
			x.broken("%s and %s have one object, %s", r.id, has[o], o.id)
		default:
			has[o] = r.id
			x.checkParams(&r, o)
		}
	}
	for _, o := range x.cloud.objects {
		if !o.stranger && o.live() && has[o] == "" && !o.late && !o.survived && !o.raced && !o.tampered &&
			!x.gaveUp[o.forID] && !x.risked[o.forID] && !x.retains(o.forID) {
			x.broken("%s, made for %s, is left over", o.id, o.forID)
		}
	}
}

// checkParams checks that the object matches the template.
func (x *run) checkParams(r *res, o *object) {
	// No read can tell a stranger's change right after our write from the service's spelling. The run must have said so (S29).
	if x.respelled[r.id] {
		return
	}
	for name, want := range r.params {
		if have := o.last().params[name]; want[0] != '!' && have != want {
			x.broken("the stack file says %s = %s for %s, and it is %q", name, want, r.id, have)
		}
	}
}

// retains reports whether some record's policy kept an object of the resource.
func (x *run) retains(id string) bool {
	return slices.ContainsFunc(x.state().Tombstones(), func(t record.Tombstone) bool { return t.ID == id && t.Why == record.WhyRetained })
}

// checkJournal checks that the journal has no gap.
func (x *run) checkJournal() {
	err := x.store.Read(context.Background(), func(v record.View) error {
		steps, err := v.Steps(stackID, 0, 0)
		for i, s := range steps {
			if s.Seq != uint64(i+1) {
				x.broken("the journal's step %d has the number %d", i+1, s.Seq)
				return err
			}
		}
		return err
	})
	if err != nil {
		x.broken("the journal cannot be read: %v", err)
	}
}

// checkSecrets checks that no file of the store contains the secret (S32).
func (x *run) checkSecrets() {
	err := filepath.WalkDir(x.dir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		f, err := readFile(path)
		for _, part := range f.parts {
			if bytes.Contains(part, []byte(secret)) {
				x.broken("S32: %s holds the secret", d.Name())
			}
		}
		return err
	})
	if err != nil {
		x.broken("the store's files cannot be read: %v", err)
	}
}

// evidence returns the late acknowledgements in the store.
func (x *run) evidence() (out []record.Evidence) {
	err := x.store.Read(context.Background(), func(v record.View) (err error) {
		out, err = v.Evidence(stackID)
		for i := range out {
			out[i].Seq = 0
		}
		return err
	})
	if err != nil {
		x.broken("evidence cannot be read: %v", err)
	}
	return out
}
