package record

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// ExportFormat is Export.Format of this program. Later formats only add members, such as the sources and a tombstone's
// history.
const ExportFormat = 15

// Export is a portable copy of a store, without its plans. Equal stores produce equal exports. Secrets appear only as
// keyed hashes.
type Export struct {
	Format    int      `json:"reclaimExport"`
	Store     string   `json:"store"`     // ID of the store it was taken from
	Ancestors []string `json:"ancestors"` // the IDs of that store's ancestors
	// LeftOut names what the export omits.
	LeftOut []string `json:"leftOut"`
	// JournalSeq and EvidenceSeq are the highest sequence numbers that the store has issued.
	JournalSeq  uint64        `json:"journalSeq"`
	EvidenceSeq uint64        `json:"evidenceSeq"`
	Stacks      []StackExport `json:"stacks"` // in the order of the store
	// UnknownRuns has the events of the runs that an older copy lacks, by run ID (S35).
	UnknownRuns map[string]string `json:"unknownRuns,omitempty"`
}

// StackExport is one stack of an Export.
type StackExport struct {
	Stack      StackID     `json:"stack"`
	Epoch      uint64      `json:"epoch"` // the newest lock's number, which must never decrease (S33)
	Lock       *Lock       `json:"hold,omitempty"`
	KeyID      string      `json:"keyId,omitempty"` // identifies the stack's hash key; "" for the store's first key
	Records    []Record    `json:"records"`
	Tombstones []Tombstone `json:"tombstones"`
	Journal    []Step      `json:"journal"`
	Runs       []Run       `json:"executions"`
	Decisions  []Decision  `json:"decisions"`
	Evidence   []Evidence  `json:"evidence"`
	Sources    []Source    `json:"sources,omitempty"`
}

// Encode writes an export as indented JSON. Equal exports give equal bytes.
func (e *Export) Encode() ([]byte, error) {
	b, err := json.MarshalIndent(e, "", "  ")
	if err != nil {
		return nil, fmt.Errorf("encode export: %w", err)
	}
	return append(b, '\n'), nil
}

// DecodeExport reads and validates an export. A newer format is ErrNewer. Other errors give the position.
func DecodeExport(b []byte) (*Export, error) {
	var head struct {
		Format *int `json:"reclaimExport"`
	}
	if err := json.Unmarshal(b, &head); err != nil {
		return nil, withPosition(b, err)
	}
	switch {
	case head.Format == nil:
		return nil, errors.New(`it is not a Reclaim state export: it does not contain "reclaimExport"`)
	case *head.Format > ExportFormat:
		return nil, fmt.Errorf("%w: it is an export of format %d, this version knows %d; use a newer reclaim", ErrNewer, *head.Format, ExportFormat)
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.DisallowUnknownFields()
	var e Export
	if err := dec.Decode(&e); err != nil {
		return nil, withPosition(b, err)
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: there is more after its end", lineOf(b, dec.InputOffset()))
	}
	if err := e.check(); err != nil {
		return nil, err
	}
	return &e, nil
}

// withPosition adds line and column to an error of the decoder.
func withPosition(b []byte, err error) error {
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("%s: %w", lineOf(b, e.Offset), err)
	}
	if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s: %w", lineOf(b, e.Offset), err)
	}
	if _, name, ok := strings.Cut(err.Error(), "unknown field "); ok {
		return fmt.Errorf("%s: %w", lineOf(b, int64(bytes.Index(b, []byte(name)))), err)
	}
	return err
}

// lineOf formats a byte offset as a line and a column.
func lineOf(b []byte, offset int64) string {
	before := b[:min(max(offset, 0), int64(len(b)))]
	return fmt.Sprintf("line %d, column %d", 1+bytes.Count(before, []byte("\n")), 1+len(before)-(1+bytes.LastIndexByte(before, '\n')))
}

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
	case s.Lock != nil && !s.lockFits():
		return fmt.Errorf("%s: its lock does not match stack %s, which was locked %d times", at, s.Stack, s.Epoch)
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
	for i, x := range s.Runs {
		if x.Stack != s.Stack || x.ID == "" {
			return fmt.Errorf("%s.executions[%d]: it belongs to %s, ID %q", at, i, x.Stack, x.ID)
		}
	}
	return nil
}

// lockFits reports whether the lock belongs to this stack, names a run, and has an epoch that the store has issued.
func (s *StackExport) lockFits() bool {
	return s.Lock.Stack == s.Stack && s.Lock.RunID != "" && s.Lock.Epoch <= s.Epoch
}

var statuses = []Status{Creating, Adopting, Acknowledged, Created, Updating, Deleting, Retired}

func (c *exportCheck) records(at string, s *StackExport) error {
	seen := map[Ref]bool{}
	for i := range s.Records {
		r := &s.Records[i]
		at := fmt.Sprintf("%s.records[%d] (%s generation %d)", at, i, r.ID, r.Gen)
		switch {
		case r.ID == "" || r.Gen < 1 || r.Type == "":
			return fmt.Errorf("%s: it needs an ID, a type and a generation of at least 1", at)
		case r.Stack != s.Stack:
			return fmt.Errorf("%s: it names stack %s but is listed under %s", at, r.Stack, s.Stack)
		case !slices.Contains(statuses, r.Status):
			return fmt.Errorf("%s: unknown status %q", at, r.Status)
		case seen[r.Ref()]:
			return fmt.Errorf("%s: it appears twice", at)
		case r.Seq > c.export.JournalSeq:
			return fmt.Errorf("%s: step %d wrote it, and only %d were written", at, r.Seq, c.export.JournalSeq)
		case r.Claim != "" && c.claims[r.Claim] != "":
			return fmt.Errorf("%s: it claims the same resource as %s", at, c.claims[r.Claim])
		}
		seen[r.Ref()] = true
		c.claims[r.Claim] = at
	}
	return nil
}

// history validates the stack's tombstones, journal and evidence, including their sequence numbers.
func (c *exportCheck) history(at string, s *StackExport) error {
	steps := map[uint64]bool{}
	evidence := map[uint64]bool{}
	issued := func(seq, last uint64) bool { return seq >= 1 && seq <= last }
	for i, t := range s.Tombstones {
		identified := t.ID != "" && t.Gen >= 1
		if t.Stack != s.Stack || !identified || t.Seq > c.export.JournalSeq {
			return fmt.Errorf("%s.tombstones[%d]: it belongs to %s, resource %q generation %d, step %d", at, i, t.Stack, t.ID, t.Gen, t.Seq)
		}
	}
	for i, x := range s.Journal {
		if x.Stack != s.Stack || !issued(x.Seq, c.export.JournalSeq) || steps[x.Seq] {
			return fmt.Errorf("%s.journal[%d]: step %d of %s is of another stack, there twice, or beyond the last, %d",
				at, i, x.Seq, x.Stack, c.export.JournalSeq)
		}
		steps[x.Seq] = true
	}
	for i, x := range s.Evidence {
		if x.Stack != s.Stack || !issued(x.Seq, c.export.EvidenceSeq) || evidence[x.Seq] {
			return fmt.Errorf("%s.evidence[%d]: number %d of %s is of another stack, there twice, or beyond the last, %d",
				at, i, x.Seq, x.Stack, c.export.EvidenceSeq)
		}
		evidence[x.Seq] = true
	}
	return nil
}

// KeyFileHeader starts the key file of an export or a backup. A key alone looks like any other random key, so only this
// line keeps a file that was moved or renamed out of the uploads.
const KeyFileHeader = "# The key of a Reclaim store. Keep it secret.\n"
