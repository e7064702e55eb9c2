package store

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/record"
)

// checkEach calls visit for every value of a bucket. A value that is unreadable, or under another stack's key, becomes a flaw instead.
func checkEach[T any](c *checker, bucket string, stack func(*T) record.StackID,
	visit func(f record.Flaw, s record.StackID, rest string, one *T)) error {
	return c.scan(bucket, "", "", func(key string, stored []byte) error {
		f := flawAt(record.FlawUnusable, bucket, key)
		f.Remedy = "commands that need it fail; restore a backup"
		s, rest, err := splitKey(key)
		var one T
		if err == nil {
			err = unmarshal(bucket, key, stored, &one)
		}
		if bucket == bucketLocks {
			f.Remedy = "it blocks every change; make sure that nothing is running, then clear it"
			f.Fixes = [][]string{{"lock", "clear", f.Stack}}
		}
		if err != nil {
			f.Text = err.Error()
			c.add(f)
			return nil
		}
		if in := stack(&one); in != s {
			f.Kind = record.FlawKey
			f.Text = fmt.Sprintf("its key says stack %s, its content %s", s, in)
			if in.Name == s.Name {
				f.Kind = record.FlawScope
			}
			c.add(f)
			return nil
		}
		visit(f, s, rest, &one)
		return nil
	})
}

func (c *checker) checkTombstones() error {
	return checkEach(c, bucketTombstones, func(t *record.Tombstone) record.StackID { return t.Stack },
		func(f record.Flaw, s record.StackID, _ string, t *record.Tombstone) {
			c.ids[resourceName(s, t.ID)] = true
			if t.ID != f.ID || t.Gen != f.Gen || tombstoneKey(*t) != strings.TrimPrefix(f.Where, bucketTombstones+" ") {
				f.Kind = record.FlawKey
				f.Text = fmt.Sprintf("its content says %s generation %d, step %d", t.ID, t.Gen, t.Seq)
				c.add(f)
			}
		})
}

// checkJournal finds unreadable and misnumbered steps.
func (c *checker) checkJournal() error {
	return checkEach(c, bucketJournal, func(s *record.Step) record.StackID { return s.Stack },
		func(f record.Flaw, s record.StackID, rest string, step *record.Step) {
			c.runs[step.RunID] = true
			c.ids[resourceName(s, step.ID)] = true
			c.removed[resourceName(s, step.ID)] = step.Name == record.StepDropped(step.ID)
			f.Kind = record.FlawJournal
			f.ID = step.ID
			f.Gen = step.Gen
			if number(step.Seq) != rest {
				f.Text = fmt.Sprintf("its content says number %d", step.Seq)
				c.add(f)
			}
			c.steps[step.Seq] = true
		})
}

// checkStepNumbers compares the steps with the journal's counter.
func (c *checker) checkStepNumbers() error {
	journal, err := c.bucket(bucketJournal)
	if err != nil {
		return err
	}
	if last := slices.Max(append(slices.Collect(maps.Keys(c.steps)), 0)); last > journal.Sequence() {
		c.add(record.Flaw{Kind: record.FlawJournal, Where: bucketJournal,
			Text:   fmt.Sprintf("step %d exists, but the counter is at %d", last, journal.Sequence()),
			Remedy: "runs will fail rather than overwrite a step; restore a backup"})
	}
	present := slices.Sorted(maps.Keys(c.steps))
	for n := uint64(1); n != 0 && n <= journal.Sequence(); n++ {
		if c.steps[n] {
			continue
		}
		from := n
		n = journal.Sequence() // jump over the gap: a damaged counter can be huge
		if next, _ := slices.BinarySearch(present, from); next < len(present) {
			n = min(n, present[next]-1)
		}
		f := record.Flaw{Kind: record.FlawJournal, Where: bucketJournal, Text: fmt.Sprintf("step %d is missing from the journal", from),
			Remedy: "the records are intact; restore a backup if the history matters"}
		if n > from {
			f.Text = fmt.Sprintf("steps %d to %d are missing from the journal", from, n)
		}
		c.add(f)
	}
	return nil
}

func (c *checker) checkLocks() error {
	return checkEach(c, bucketLocks, func(h *record.Lock) record.StackID { return h.Stack },
		func(f record.Flaw, s record.StackID, _ string, h *record.Lock) {
			for from := h; from != nil; from = from.Taken {
				c.runs[from.RunID] = true
			}
			f.Kind = record.FlawLock
			f.Remedy = "check who has it, then clear it"
			f.Fixes = [][]string{{"lock", "show", f.Stack}}
			var last uint64
			if _, err := c.read(bucketEpochs, stackKey(s), &last); err != nil {
				f.Text = err.Error()
				c.add(f)
			} else if h.Epoch > last {
				f.Text = fmt.Sprintf("it has number %d, but the counter is at %d", h.Epoch, last)
				c.add(f)
			}
			if h.RunID == "" {
				f.Text = "it names no run"
				c.add(f)
			}
		})
}

func (c *checker) checkRuns() error {
	return checkEach(c, bucketRuns, func(run *record.Run) record.StackID { return run.Stack },
		func(f record.Flaw, _ record.StackID, rest string, run *record.Run) {
			c.runs[rest] = true
			c.runs[run.ID] = true
			if run.ID != rest {
				f.Kind = record.FlawKey
				f.Text = fmt.Sprintf("its content says run %s", run.ID)
				c.add(f)
			}
		})
}

const planRemedy = "plan again; nothing else is lost"

func (c *checker) checkPlanIndex() error {
	return c.scan(bucketPlanIndex, "", "", func(fingerprint string, stored []byte) error {
		var key string
		var plan []byte
		err := unmarshal(bucketPlanIndex, fingerprint, stored, &key)
		if err == nil {
			plan, err = c.value(bucketPlans, key)
		}
		if err != nil || plan == nil {
			c.add(record.Flaw{Kind: record.FlawPlan, Where: bucketPlanIndex + " " + fingerprint, Remedy: planRemedy,
				Text: fmt.Sprintf("the index names plan %q, which is missing", key)})
		}
		return nil
	})
}

func (c *checker) checkPlans() error {
	return c.scan(bucketPlans, "", "", func(key string, _ []byte) error {
		f := flawAt(record.FlawPlan, bucketPlans, key)
		f.Remedy = planRemedy
		_, fingerprint, err := splitPlanKey(key)
		if err != nil {
			f.Text = err.Error()
			c.add(f)
			return nil
		}
		var at string
		if _, err := c.read(bucketPlanIndex, fingerprint, &at); err != nil || at != key {
			f.Text = fmt.Sprintf("plan %.12s is missing from the index", fingerprint)
			c.add(f)
		}
		return nil
	})
}

// checkDecisions finds decisions about resources that never had a record. A record that was removed later is fine.
func (c *checker) checkDecisions() error {
	return checkEach(c, bucketDecisions, func(d *record.Decision) record.StackID { return d.Stack },
		func(f record.Flaw, s record.StackID, _ string, d *record.Decision) {
			if c.ids[resourceName(s, d.ID)] {
				return
			}
			f.Kind = record.FlawDecision
			f.Text = fmt.Sprintf("%s decided %q about %s generation %d, which never had a record", d.Who, d.Choice, d.ID, d.Gen)
			f.Remedy = "nothing: it has no effect"
			c.add(f)
		})
}

func (c *checker) checkEvidence() error {
	return checkEach(c, bucketEvidence, func(e *record.Evidence) record.StackID { return e.Stack },
		func(f record.Flaw, _ record.StackID, rest string, e *record.Evidence) {
			if number(e.Seq) != rest {
				f.Kind = record.FlawKey
				f.Text = fmt.Sprintf("its content says number %d", e.Seq)
				c.add(f)
			}
		})
}
