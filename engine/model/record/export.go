package record

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
)

// ExportFormat is Export.Format of this program. Format 2 only adds members, such as the sources.
const ExportFormat = 2

// Export is a store's content without its plans. The same state always gives the same value. Secrets are keyed hashes.
type Export struct {
	Format    int      `json:"reclaimExport"`
	Store     string   `json:"store"`     // ID of the store it was taken from
	Ancestors []string `json:"ancestors"` // of that store
	// LeftOut names what the export omits.
	LeftOut []string `json:"leftOut"`
	// JournalSeq and EvidenceSeq are the last numbers issued.
	JournalSeq  uint64        `json:"journalSeq"`
	EvidenceSeq uint64        `json:"evidenceSeq"`
	Stacks      []StackExport `json:"stacks"` // in the order of the store
	// UnknownRuns has the events of the runs that an older copy lacks, by run ID (S35).
	UnknownRuns map[string]string `json:"unknownRuns,omitempty"`
}

// StackExport is one stack of an Export.
type StackExport struct {
	Stack      StackID     `json:"stack"`
	Epoch      uint64      `json:"epoch"` // the last one issued; it must never decrease (S33)
	Lock       *Lock       `json:"hold,omitempty"`
	KeyID      string      `json:"keyId,omitempty"` // of its hash key, unless that is the store's first
	Records    []Record    `json:"records"`
	Tombstones []Tombstone `json:"tombstones"`
	Journal    []Step      `json:"journal"`
	Executions []Execution `json:"executions"`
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
		return nil, errors.New(`it is no export of reclaim: it does not say "reclaimExport"`)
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

// lineOf says where a byte offset is.
func lineOf(b []byte, offset int64) string {
	before := b[:min(max(offset, 0), int64(len(b)))]
	return fmt.Sprintf("line %d, column %d", 1+bytes.Count(before, []byte("\n")), 1+len(before)-(1+bytes.LastIndexByte(before, '\n')))
}
