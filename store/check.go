package store

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"reclaim/engine/model/record"
)

// Check returns every inconsistency in the store and its folder, and changes nothing.
// known reports whether a type is supported; nil accepts all.
func (s *Store) Check(ctx context.Context, known func(typ string) bool) ([]record.Flaw, error) {
	c := &checker{known: known, records: map[string]record.Record{}, live: map[string]bool{}, ids: map[string]bool{},
		removed: map[string]bool{}, steps: map[uint64]bool{}, runs: map[string]bool{}}
	err := s.readSnapshot(ctx, func(v *view) error {
		c.view = v
		for _, check := range []func() error{c.checkRecords, c.checkClaims, c.checkClaimIndex, c.checkTombstones, c.checkJournal,
			c.checkStepNumbers, c.checkReferences, c.checkLocks, c.checkRuns, c.checkPlanIndex, c.checkPlans,
			c.checkDecisions, c.checkEvidence, c.checkSums} {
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
	removed map[string]bool          // resources whose last step is a run's drop of a record
	steps   map[uint64]bool          // numbers of the journal
	runs    map[string]bool          // runs that the store mentions
}

// resourceName is a resource's key in a checker's maps.
func resourceName(s record.StackID, id string) string { return stackKey(s) + id }

func (c *checker) add(f record.Flaw) { c.found = append(c.found, f) }

// flawAt returns a flaw with its location filled in.
func flawAt(kind record.FlawKind, bucket, key string) record.Flaw {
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

const sourceRemedy = "no rollback can return to that deploy until its template is deployed again; nothing else is lost"

// checkSums verifies the buckets that no other check decodes.
func (c *checker) checkSums() error {
	// These buckets hold opaque bytes, so only the checksum can show damage.
	opaqueRemedies := map[string]string{bucketPlans: planRemedy, bucketSources: sourceRemedy}
	for _, bucket := range []string{bucketMeta, bucketEpochs, bucketPlans, bucketSources} {
		err := c.scan(bucket, "", "", func(key string, stored []byte) error {
			content, err := stripSum(bucket, key, stored)
			// Every opaque value was written with a checksum. If it has none now, its length is damaged.
			lacksSum := len(content) == len(stored)
			if err == nil && opaqueRemedies[bucket] != "" && lacksSum {
				err = errSum
			}
			if err != nil {
				f := flawAt(record.FlawUnusable, bucket, key)
				f.Text = err.Error()
				f.Remedy = cmp.Or(opaqueRemedies[bucket], "restore a backup")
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
