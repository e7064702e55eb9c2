package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// LateRequests returns an orphan with a tombstone for each unanswered request that a retry superseded. Such a request
// may have run late and created a duplicate (S15). These tombstones are not stored, but built from the requests in the
// records. Each is a real orphan only once a check has found its object.
func LateRequests(v record.View, stack record.StackID, lookup func(typ string) (*resource.Schema, bool)) (out []Orphan, _ error) {
	records, _, err := v.Records(stack)
	if err != nil {
		return nil, err
	}
	tombstones, err := v.Tombstones(stack)
	tombstones, _ = record.SplitTombstones(tombstones)
	last := map[string]int{}   // the highest version of each logical ID
	noted := map[string]bool{} // the nonces on objects that a record or tombstone has
	for i := range records {
		r := &records[i]
		last[r.ID] = max(last[r.ID], r.Gen)
		noted[r.Nonce] = true
	}
	for _, t := range tombstones {
		last[t.ID] = max(last[t.ID], t.Gen)
		noted[t.Nonce] = true
	}
	for i := range records {
		r := &records[i]
		neverRetried := len(r.Former) == 0 && r.Made() != nil
		if neverRetried || r.Uncertain() { // The recovery of an uncertain record searches for all its requests itself.
			continue
		}
		schema, known := lookup(r.Type)
		for _, in := range r.Intents() {
			if known && mayDuplicate(r, &in, schema) && !noted[in.Nonce] {
				last[r.ID]++ // It gets a version of its own, so that --gen can never mean the recorded object.
				out = append(out, OrphanOf(&record.Tombstone{Stack: stack, ID: r.ID, Type: r.Type, Gen: last[r.ID], Seq: r.Seq,
					Nonces: []string{in.Nonce}, Key: in.Key, Place: r.PlaceOf(&in, schema), Why: record.WhyLate, At: in.Last().SentAt,
					DeletionPolicy: r.DeletionPolicy, UpdateReplacePolicy: r.UpdateReplacePolicy}))
			}
		}
	}
	return out, err
}

// mayDuplicate reports whether an unanswered request can still create a duplicate of the record's object, with a nonce
// by which we could find it. That is the case if the request was for another name, or if the service assigns a new ID
// to each request, as with CreateVpc. A request for the record's own name would only fail.
func mayDuplicate(r *record.Record, in *record.Intent, s *resource.Schema) bool {
	renamed := func(part string) bool { return r.PlaceOf(in, s)[part] != r.PlaceOf(r.Intent, s)[part] }
	atOtherKey := len(in.Key) > 0 && !in.Key.Equal(r.Key)
	getsOwnID := !s.KeyByParams() && (len(s.Natural) == 0 || slices.ContainsFunc(s.Natural, renamed))
	elsewhere := atOtherKey || getsOwnID
	return s.Taggable() && in.Unanswered() && elsewhere
}

// duplicates reports whether an object that was found for a tombstone comes from a different request than the recorded
// object did.
func duplicates(t *record.Tombstone, c *resource.Candidate) bool {
	nonce := c.Owner[resource.TagNonce]
	ofEarlierRequest := t.Nonce != "" && nonce != t.Nonce && slices.Contains(t.Nonces, nonce)
	return t.Why == record.WhyLate || ofEarlierRequest
}
