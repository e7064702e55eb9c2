package store

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"reclaim/engine/record"
)

// Check returns every inconsistency in the store and its folder, and changes nothing.
// known reports whether a type is supported; nil accepts all.
func (s *Store) Check(ctx context.Context, known func(typ string) bool) ([]record.Flaw, error) {
	c := &checker{known: known, records: map[string]record.Record{}, live: map[string]bool{}, ids: map[string]bool{},
		steps: map[uint64]bool{}, runs: map[string]bool{}}
	err := s.readCopy(ctx, func(v *view) error {
		c.view = v
		for _, check := range []func() error{c.checkRecords, c.checkClaims, c.checkTombstones, c.checkJournal, c.checkReferences,
			c.checkHolds, c.checkExecutions, c.checkPlans, c.checkDecisions, c.checkEvidence, c.checkSums} {
			if err := check(); err != nil {
				return err
			}
		}
		return ctx.Err()
	})
	if err != nil {
		return nil, fmt.Errorf("check store: %w", err)
	}
	return append(c.found, s.checkFiles(c.runs)...), nil
}

// checker collects flaws and the indexes for cross-checks.
type checker struct {
	*view
	known func(string) bool
	found []record.Flaw

	records map[string]record.Record // readable records by key, without their values
	live    map[string]bool          // resources with a record, readable or not
	ids     map[string]bool          // resources that ever had a record
	steps   map[uint64]bool          // numbers of the journal
	runs    map[string]bool          // runs that the store mentions
}

// name is a resource's key in a checker's maps.
func name(s record.StackID, id string) string { return stackKey(s) + id }

func (c *checker) add(f record.Flaw) { c.found = append(c.found, f) }

// of returns a flaw with its location filled in.
func of(kind record.FlawKind, bucket, key string) record.Flaw {
	f := record.Flaw{Kind: kind, Where: bucket + " " + key}
	s, rest, err := splitKey(key)
	if err != nil {
		return f
	}
	f.Stack = s.String()
	if bucket == bucketRecords || bucket == bucketTombstones || bucket == bucketDecisions {
		if parts := strings.SplitN(rest, "/", 3); len(parts) >= 2 {
			_, f.ID, f.Gen, _ = splitRecordKey(stackKey(s) + parts[0] + "/" + parts[1])
		}
	}
	return f
}

func (c *checker) checkRecords() error {
	return c.scan(bucketRecords, "", "", func(key string, stored []byte) error {
		f := of(record.FlawUnusable, bucketRecords, key)
		if s, _, err := splitKey(key); err == nil && f.ID != "" {
			c.live[name(s, f.ID)], c.ids[name(s, f.ID)] = true, true
		}
		var r record.Record
		value, err := written(bucketRecords, key, stored)
		if err == nil {
			r, err = decodeRecord(key, string(value))
		}
		if err != nil {
			f.Kind, f.Text = disagreement(key, r), err.Error()
			f.Remedy = "the stack cannot be changed until you restore a backup or forget this record"
			if f.Stack != "" {
				f.Ways = [][]string{forgetWords(f)}
			}
			c.add(f)
			return nil
		}
		c.checkRecord(f, &r)
		r.Params, r.Pending, r.Output, r.Former = nil, nil, nil, nil
		c.records[key] = r
		return nil
	})
}

// disagreement classifies an unreadable record.
func disagreement(key string, r record.Record) record.FlawKind {
	s, _, _, err := splitRecordKey(key)
	switch {
	case err != nil || r.ID == "" || r.Stack.IsZero():
		return record.FlawUnusable
	case r.Stack.Name == s.Name && r.Stack.Scope != s.Scope:
		return record.FlawScope
	default:
		return record.FlawKey
	}
}

// checkSums verifies the buckets that no other check decodes.
func (c *checker) checkSums() error {
	for _, bucket := range []string{bucketMeta, bucketEpochs, bucketPlans} {
		err := c.scan(bucket, "", "", func(key string, stored []byte) error {
			content, err := written(bucket, key, stored)
			if err == nil && bucket == bucketPlans && len(content) == len(stored) { // a damaged length hides the checksum
				err = errSum
			}
			if err != nil {
				f := of(record.FlawUnusable, bucket, key)
				f.Text, f.Remedy = err.Error(), "restore a backup"
				if bucket == bucketPlans {
					f.Remedy = "plan again; nothing else is lost"
				}
				c.add(f)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func forgetWords(f record.Flaw) []string {
	if f.ID == "" {
		return []string{"state", "forget", f.Stack, strings.TrimPrefix(f.Where, bucketRecords+" ")}
	}
	return []string{"state", "forget", f.Stack, f.ID, "--gen", strconv.Itoa(f.Gen)}
}

func (c *checker) checkRecord(f record.Flaw, r *record.Record) {
	say := func(kind record.FlawKind, ways [][]string, remedy, format string, a ...any) {
		f.Kind, f.Text, f.Remedy, f.Ways = kind, fmt.Sprintf(format, a...), remedy, ways
		c.add(f)
	}
	decide := [][]string{{"recover", f.Stack}, forgetWords(f)}
	switch {
	case r.Status == record.Creating && r.Intent == nil:
		say(record.FlawNonce, decide, "recover the stack, or forget the record", "it is %s, but the request was not recorded", r.Status)
	case r.Status == record.Creating && r.Intent.Nonce == "":
		say(record.FlawNonce, decide, "recover the stack, or forget the record",
			"its request has no one-time tag, so no resource can be proven to be yours")
	case !r.Uncertain() && len(r.Key) == 0:
		say(record.FlawKeyless, [][]string{forgetWords(f)}, "find the resource yourself, then forget the record",
			"it is %s but has no key, so its resource cannot be found", r.Status)
	}
	if c.known != nil && !c.known(r.Type) {
		say(record.FlawType, nil, "use the version of reclaim that wrote it; until then the record stays as it is",
			"this version does not know its type %s", r.Type)
	}
}

func (c *checker) checkClaims() error {
	first := map[string]string{} // claim → key of the record
	for key, r := range c.records {
		if r.Claim == "" {
			continue
		}
		by, err := c.claimed(r.Claim)
		if err != nil || by == key { // an unreadable claim is reported below
			first[r.Claim] = key
		}
	}
	err := c.scan(bucketRecords, "", "", func(key string, _ []byte) error {
		r, usable := c.records[key]
		if !usable || r.Claim == "" || first[r.Claim] == key {
			return nil
		}
		f := of(record.FlawClaim, bucketRecords, key)
		f.Text = fmt.Sprintf("its claim %q is not in the index of claims", r.Claim)
		f.Remedy = "deploy the stack to restore the claim"
		if other := first[r.Claim]; other != "" {
			f.Kind = record.FlawTwice
			f.Text = fmt.Sprintf("%s claims the same object, %s", describe(other), r.Physical)
			f.Remedy, f.Ways = "find out which one owns it, then forget the other record", [][]string{forgetWords(f)}
		}
		c.add(f)
		return nil
	})
	if err != nil {
		return err
	}
	return c.scan(bucketClaims, "", "", func(claim string, stored []byte) error {
		f := record.Flaw{Kind: record.FlawClaim, Where: bucketClaims + " " + claim,
			Remedy: "restore a backup; until then no record can claim the resource"}
		var key string
		value, err := written(bucketClaims, claim, stored)
		if err == nil {
			err = json.Unmarshal(value, &key)
		}
		if err != nil {
			f.Text = err.Error()
			c.add(f)
			return nil
		}
		if r, usable := c.records[key]; usable && r.Claim == claim {
			return nil
		}
		body, err := c.get(bucketRecords, key)
		if err != nil {
			return err
		}
		if _, usable := c.records[key]; !usable && body != nil {
			return nil // an unreadable record keeps its claim, and is reported already
		}
		f.Text = fmt.Sprintf("the index gives claim %q to record %q, which does not claim it", claim, key)
		if body == nil {
			f.Remedy = "nothing: the next record that claims the object takes it over"
		}
		c.add(f)
		return nil
	})
}

// describe names a record by its key.
func describe(key string) string {
	s, id, gen, err := splitRecordKey(key)
	if err != nil {
		return fmt.Sprintf("record %q", key)
	}
	return fmt.Sprintf("%s version %d of stack %s", id, gen, s)
}

// checkReferences verifies each record's dependencies and its journal step.
func (c *checker) checkReferences() error {
	return c.scan(bucketRecords, "", "", func(key string, _ []byte) error {
		r, usable := c.records[key]
		if !usable {
			return nil
		}
		for _, d := range r.DependsOn {
			if c.live[name(r.Stack, d.ID)] {
				continue
			}
			f := of(record.FlawDependency, bucketRecords, key)
			f.Text = fmt.Sprintf("it depends on %s version %d, which has no record", d.ID, d.Gen)
			f.Remedy = "run plan to see what happens to " + d.ID
			c.add(f)
		}
		step, err := c.get(bucketJournal, stackKey(r.Stack)+number(r.Seq))
		if err != nil {
			return err
		}
		if r.Seq > 0 && (step == nil || !c.steps[r.Seq]) {
			f := of(record.FlawJournal, bucketRecords, key)
			f.Text = fmt.Sprintf("the journal lacks step %d, which wrote it", r.Seq)
			f.Remedy = "the record is intact; restore a backup if the history matters"
			c.add(f)
		}
		return nil
	})
}
