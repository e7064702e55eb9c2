package record

// FlawKind classifies an inconsistency in a store.
type FlawKind string

const (
	FlawUnusable   FlawKind = "unusable"       // an entry with an unreadable key or body
	FlawScope      FlawKind = "scope"          // key and body name the same stack in two scopes (S1)
	FlawKey        FlawKind = "key"            // key and body disagree otherwise
	FlawClaim      FlawKind = "claim"          // the index of claims is broken
	FlawTwice      FlawKind = "claimed twice"  // two records claim one physical object (S3)
	FlawNonce      FlawKind = "nonce"          // an unfinished create without intent or nonce, so nothing identifies its object
	FlawKeyless    FlawKind = "keyless"        // an acknowledged record without a key
	FlawDependency FlawKind = "dependency"     // a dependency that is no longer recorded
	FlawType       FlawKind = "type"           // a type that this program does not know
	FlawJournal    FlawKind = "journal"        // steps are missing, repeated, or do not match the records
	FlawLock       FlawKind = "hold"           // a lock that does not fit its stack or its epochs
	FlawPlan       FlawKind = "plan"           // a dangling plan or plan index
	FlawDecision   FlawKind = "decision"       // a decision without a record
	FlawEmergency  FlawKind = "emergency file" // an emergency file that was not imported (S36)
	FlawSpool      FlawKind = "spool"          // events of an unknown run
	FlawLeftover   FlawKind = "leftover"       // a temporary file of a process that died
	FlawSecret     FlawKind = "hash key"       // the hash key is missing or damaged (S32)
	FlawMode       FlawKind = "file mode"      // file permissions are too open
	FlawNewer      FlawKind = "newer version"  // written by a newer program
	FlawDamaged    FlawKind = "damaged"        // the file itself cannot be read
)

// Flaw is one inconsistency in a store, with its remedy.
type Flaw struct {
	Kind   FlawKind `json:"kind"`
	Stack  string   `json:"stack,omitempty"` // NAME@SCOPE
	ID     string   `json:"id,omitempty"`    // logical ID
	Gen    int      `json:"gen,omitempty"`
	Where  string   `json:"where,omitempty"` // key in the store, or path of a file
	Text   string   `json:"text"`            // what is wrong, one sentence
	Remedy string   `json:"remedy"`          // the next step
	// Fixes has the arguments of each command that fixes the flaw, without the flags for the store and the cloud.
	Fixes [][]string `json:"-"`
	Next  []string   `json:"next,omitempty"` // Fixes as complete command lines; set by the caller
}
