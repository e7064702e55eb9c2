package record

import (
	"errors"
	"fmt"
	"slices"
)

// check returns the first inconsistency.
func (e *Export) check() error {
	if e.Store == "" {
		return errors.New("store: it does not say which store it was taken from")
	}
	c := exportCheck{export: e, stacks: map[StackID]bool{}, claims: map[string]string{}}
	for i := range e.Stacks {
		if err := c.stack(fmt.Sprintf("stacks[%d]", i), &e.Stacks[i]); err != nil {
			return err
		}
	}
	return nil
}

// exportCheck is the state that validation shares between stacks.
type exportCheck struct {
	export *Export
	stacks map[StackID]bool
	claims map[string]string
}

func (c *exportCheck) stack(at string, s *StackExport) error {
	switch {
	case s.Stack.IsZero() || s.Stack.Scope.Partition == "" || s.Stack.Scope.Account == "":
		return fmt.Errorf("%s: it names no stack with a scope", at)
	case c.stacks[s.Stack]:
		return fmt.Errorf("%s: stack %s appears twice", at, s.Stack)
	case s.Lock != nil && (s.Lock.Stack != s.Stack || s.Lock.Execution == "" || s.Lock.Epoch > s.Epoch):
		return fmt.Errorf("%s: its lock does not fit stack %s, which was locked %d times", at, s.Stack, s.Epoch)
	}
	c.stacks[s.Stack] = true
	if err := c.records(at, s); err != nil {
		return err
	}
	if err := c.history(at, s); err != nil {
		return err
	}
	for i, d := range s.Decisions {
		if d.Stack != s.Stack || d.ID == "" {
			return fmt.Errorf("%s.decisions[%d]: it belongs to %s, resource %q", at, i, d.Stack, d.ID)
		}
	}
	for i, source := range s.Sources {
		if source.Digest == "" || len(source.Packed) == 0 {
			return fmt.Errorf("%s.sources[%d]: it needs a digest and content", at, i)
		}
	}
	for i, x := range s.Executions {
		if x.Stack != s.Stack || x.ID == "" {
			return fmt.Errorf("%s.executions[%d]: it belongs to %s, ID %q", at, i, x.Stack, x.ID)
		}
	}
	return nil
}

var statuses = []Status{Creating, Adopting, Acknowledged, Created, Updating, Deleting, Retired}

func (c *exportCheck) records(at string, s *StackExport) error {
	seen := map[Ref]bool{}
	for i := range s.Records {
		r := &s.Records[i]
		at := fmt.Sprintf("%s.records[%d] (%s version %d)", at, i, r.ID, r.Gen)
		switch {
		case r.ID == "" || r.Gen < 1 || r.Type == "":
			return fmt.Errorf("%s: it needs an ID, a type and a version of at least 1", at)
		case r.Stack != s.Stack:
			return fmt.Errorf("%s: it names stack %s but is listed under %s", at, r.Stack, s.Stack)
		case !slices.Contains(statuses, r.Status):
			return fmt.Errorf("%s: unknown status %q", at, r.Status)
		case seen[r.Ref()]:
			return fmt.Errorf("%s: it appears twice", at)
		case r.Seq > c.export.JournalSeq:
			return fmt.Errorf("%s: step %d wrote it, and only %d were written", at, r.Seq, c.export.JournalSeq)
		case r.Claim != "" && c.claims[r.Claim] != "":
			return fmt.Errorf("%s: it claims the same object as %s", at, c.claims[r.Claim])
		}
		seen[r.Ref()], c.claims[r.Claim] = true, at
	}
	return nil
}

// history checks what is numbered. Numbers are unique within a stack.
func (c *exportCheck) history(at string, s *StackExport) error {
	steps, evidence := map[uint64]bool{}, map[uint64]bool{}
	for i, t := range s.Tombstones {
		if t.Stack != s.Stack || t.ID == "" || t.Gen < 1 || t.Seq > c.export.JournalSeq {
			return fmt.Errorf("%s.tombstones[%d]: it belongs to %s, resource %q version %d, step %d", at, i, t.Stack, t.ID, t.Gen, t.Seq)
		}
	}
	for i, x := range s.Journal {
		if x.Stack != s.Stack || x.Seq < 1 || x.Seq > c.export.JournalSeq || steps[x.Seq] {
			return fmt.Errorf("%s.journal[%d]: step %d of %s is of another stack, there twice, or beyond the last, %d",
				at, i, x.Seq, x.Stack, c.export.JournalSeq)
		}
		steps[x.Seq] = true
	}
	for i, x := range s.Evidence {
		if x.Stack != s.Stack || x.Seq < 1 || x.Seq > c.export.EvidenceSeq || evidence[x.Seq] {
			return fmt.Errorf("%s.evidence[%d]: number %d of %s is of another stack, there twice, or beyond the last, %d",
				at, i, x.Seq, x.Stack, c.export.EvidenceSeq)
		}
		evidence[x.Seq] = true
	}
	return nil
}
