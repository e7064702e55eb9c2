package deploy

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// ifTombstoned gives the stack a tombstone of the object of Orders, after some changes.
func ifTombstoned(changes ...func(*record.Tombstone)) premise {
	return ifSoFar(func(s *situation) {
		object := fakes.Observation()
		tombstone := record.Tombstone{ID: "Orders", Gen: 1, Key: object.Key}
		for _, apply := range changes {
			apply(&tombstone)
		}
		s.records.AddTombstone(tombstone)
		s.atStart = s.records.Snapshot()
	})
}

// S18, S58
func TestATombstoneIsOmittedOnlyIfItsObjectHasOne(t *testing.T) {
	ofSales := ifTombstoned(func(tombstone *record.Tombstone) { tombstone.ID = "Sales" })
	added := safetyRule(t, func(s *situation) bool {
		before := len(s.records.Tombstones())
		err := s.journal.addTombstone(s.ctx, *s.tombstone(s.record(), record.WhyRetained, ""), record.Step{})
		return err == nil && len(s.records.Tombstones()) > before
	}, ifRecorded("Orders"))
	added("the object has one", false, ifTombstoned())
	added("another resource has one with the same key", true, ofSales)
	added("another object of the resource has one", true,
		ifTombstoned(func(tombstone *record.Tombstone) { tombstone.Key = resource.Key{"Name": "older"} }))

	ofFile := safetyRule(t, func(s *situation) bool { return s.dropFromOtherCheckout(s.record()).tomb != nil },
		ifRecorded("Orders"))
	ofFile("the file has one", false, ifTombstoned())
	ofFile("another resource has one with the same path", true, ofSales)
	ofFile("it has one for other content", true,
		ifTombstoned(func(tombstone *record.Tombstone) { tombstone.Output = value.Map{"Hash": value.Of("h0")} }))
}

// S59. Such a tombstone blocks a create that could be a duplicate.
func TestATakeOverDropsOnlyTheLostTombstonesOfItsObject(t *testing.T) {
	b := newBareStore(t)
	lock := b.lock("shop", record.VerbDeploy, "me")
	adopted := bareRecord("shop", "Orders", inStatus(record.Adopting))
	another := resource.Key{"Name": "another"}
	for gen, key := range []resource.Key{nil, adopted.Key, another} {
		lost := record.Tombstone{Stack: lock.Stack, ID: "Orders", Type: ordersType, Gen: gen + 1, Key: key,
			Why: record.WhyAfterRestore}
		b.write(lock, func(tx record.Tx, step record.Step) error { return tx.PutTombstone(lost, step) })
	}
	b.write(lock, func(tx record.Tx, step record.Step) error { return dropLostTombstones(tx, &adopted, step) })
	if _, left := b.read("shop"); len(left) != 1 || !left[0].Key.Equal(another) {
		t.Errorf("left %+v, want only that of %v", left, another)
	}
}

// A tombstone would go on listing an object that AWS has deleted with its parent.
func TestADeleteDropsTheTombstonesOfItsObjectsVersions(t *testing.T) {
	deleted := change{rec: &record.Record{Type: ordersType, Output: value.Map{"Arn": value.Of("arn:orders")}}}
	for arn, want := range map[string]bool{"arn:orders:7": true, "arn:sales:7": false} {
		version := record.Tombstone{ID: "Version", Type: otherType, Key: resource.Key{"Arn": arn}, Why: record.WhyRetained}
		if got := deleted.outdates(version); got != want {
			t.Errorf("%s: got %t, want %t", arn, got, want)
		}
	}
}

// S15, S18
func TestALateRequestIsForgottenOnlyInTheRecordThatTheUserSaw(t *testing.T) {
	b := newBareStore(t)
	late := func(r *record.Record) { r.Former = []record.Intent{{Nonce: "late"}} }
	b.unlock(b.lock("shop", record.VerbDeploy, "me", bareRecord("shop", "Orders", late)))
	records, _ := b.read("shop")
	seen := records[0]
	for _, c := range []struct {
		when, id      string
		seq           uint64
		wantForgotten bool
	}{
		{"the record has changed since", "Orders", seen.Seq - 1, false},
		{"the request is of a resource without a record", "Sales", seen.Seq, false},
		{"the record is unchanged", "Orders", seen.Seq, true},
	} {
		request := record.Tombstone{Stack: seen.Stack, ID: c.id, Seq: c.seq, Why: record.WhyLate, Nonces: []string{"late"}}
		o, err := Forget(t.Context(), b.env, ForgetRequest{Stack: seen.Stack, ID: c.id,
			Tombstones: []record.Tombstone{request}})
		b.must(err)
		records, _ = b.read("shop")
		forgotten := len(records[0].Former) == 0
		if forgotten != c.wantForgotten || (o.Exit == ExitDone) != c.wantForgotten {
			t.Errorf("when %s: exit %d, and the record has the requests %+v", c.when, o.Exit, records[0].Former)
		}
	}
}

func TestARestoredRecordClaimsOnlyWhatItsTombstoneKnew(t *testing.T) {
	policies := func(tombstone record.Tombstone) [2]string {
		tombstone.Why = record.WhyRetained
		deletion, updateReplace := policiesOf(&tombstone)
		return [2]string{deletion, updateReplace}
	}
	if got := policies(record.Tombstone{}); got != [2]string{record.PolicyRetain, ""} {
		t.Errorf("without policies: got %q", got)
	}
	replaced := record.Tombstone{UpdateReplacePolicy: record.PolicyRetain}
	if got := policies(replaced); got != [2]string{"", record.PolicyRetain} {
		t.Errorf("retained by a replacement: got %q", got)
	}

	with := func(nonce string) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			var restored record.Record
			found := &resource.Candidate{Observation: *fakes.Observation()}
			s.attachProven(&restored, s.provider.Schema(), found,
				&record.Tombstone{Key: found.Key, Nonce: nonce, Params: fakes.Params()})
			return restored.Params != nil
		})
	}
	with(fakes.Nonce)("the object has the tombstone's params", true)
	with("newer")("an earlier request has created it", false)

	keepsParams := safetyRule(t, func(s *situation) bool {
		return s.stayingTombstone(&decide.Subject{Record: s.record()}, record.WhyRetained, "").Params != nil
	})
	keepsParams("a read can prove the object", true, ifRecorded("Orders"))
	keepsParams("it is a custom resource", false,
		ifRecorded("Orders", func(r *record.Record) { r.Custom = &record.Custom{} }))
}
