package record

// ExportFormat is Export.Format of this program.
const ExportFormat = 1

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
}

// StackExport is one stack of an Export.
type StackExport struct {
	Stack      StackID     `json:"stack"`
	Epoch      uint64      `json:"epoch"` // the last one issued; it must never decrease (S33)
	Hold       *Hold       `json:"hold,omitempty"`
	KeyID      string      `json:"keyId,omitempty"` // of its hash key, unless that is the store's first
	Records    []Record    `json:"records"`
	Tombstones []Tombstone `json:"tombstones"`
	Journal    []Step      `json:"journal"`
	Executions []Execution `json:"executions"`
	Decisions  []Decision  `json:"decisions"`
	Evidence   []Evidence  `json:"evidence"`
}
