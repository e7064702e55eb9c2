package record

import (
	"maps"
	"slices"
	"time"

	"reclaim/engine/support/command"
)

// Owner says which process runs an execution.
type Owner struct {
	User      string `json:"user"`
	Host      string `json:"host"`
	PID       int    `json:"pid"`
	BootID    string `json:"bootId,omitempty"`    // of the running kernel
	StartTick string `json:"startTick,omitempty"` // start time of the process, as the kernel says
	Space     string `json:"space,omitempty"`     // PID namespace, since each container has its own PIDs
	Job       string `json:"job,omitempty"`       // link to the CI job
}

// Lock is a stack's lock. It survives a crash and never expires.
type Lock struct {
	Stack     StackID   `json:"stack"`
	Execution string    `json:"execution"`
	Epoch     uint64    `json:"epoch"` // raised by every acquisition, a resume too (S33)
	Verb      string    `json:"verb"`
	Owner     Owner     `json:"owner"`
	Since     time.Time `json:"since"`
	Template  string    `json:"template,omitempty"` // path, to say what to run next
	Plan      string    `json:"plan,omitempty"`     // fingerprint
	Of        string    `json:"of,omitempty"`       // of a rollback: the execution that is rolled back
	Only      []string  `json:"only,omitempty"`     // IDs that the run was limited to, to say what to run next; nil for all
	Gen       int       `json:"gen,omitempty"`      // of Only[0], if the run removes single generations
	Basis     Basis     `json:"basis,omitzero"`
	// Request is what a deploy was asked for, without secrets. It is nil where an older version wrote the run.
	Request *command.Invocation `json:"request,omitempty"`
	// Release is nil for a run without a plan, such as a recovery, and where an older version wrote the run.
	Release *Release `json:"release,omitempty"`
	// Withheld are the resources that a deploy does not remove because they may only have moved, also those of other stacks.
	Withheld []Address `json:"withheld,omitempty"`
	// Source is the Source.Packed that Basis names. It is only handed to Store.Acquire, which keeps it apart from the lock.
	Source []byte `json:"-"`
	// NeedsUpgrade is set if the run stores what a release before store schema 4 would pass over. Like Source, it is only handed over.
	NeedsUpgrade bool `json:"-"`
	// Taken is the lock that this one replaced. Its owner may still send calls until their deadline.
	Taken *Lock `json:"taken,omitempty"`
}

// Begun is the summary of the lock's run while it is unfinished.
func (h Lock) Begun() Execution {
	return Execution{ID: h.Execution, Stack: h.Stack, Verb: h.Verb, Of: h.Of, Plan: h.Plan, Template: h.Template,
		Only: h.Only, Gen: h.Gen, Epoch: h.Epoch, Owner: h.Owner, Began: h.Since, Basis: h.Basis, Request: h.Request,
		Release: h.Release, Withheld: h.Withheld}
}

// Fence is what the writes under the lock are checked against.
func (h Lock) Fence() Fence { return Fence{Stack: h.Stack, Execution: h.Execution, Epoch: h.Epoch} }

// Execution is the summary of one run. It is written when the lock is taken and when it is released, so a run that died has no end.
type Execution struct {
	ID       string              `json:"id"`
	Stack    StackID             `json:"stack"`
	Verb     string              `json:"verb"`
	Of       string              `json:"of,omitempty"` // of a rollback: the execution that was rolled back
	Plan     string              `json:"plan,omitempty"`
	Template string              `json:"template,omitempty"` // absolute path
	Owner    Owner               `json:"owner"`
	Began    time.Time           `json:"began"`
	Ended    time.Time           `json:"ended,omitzero"`
	Result   string              `json:"result,omitempty"` // for a person
	Exit     int                 `json:"exit"`             // once it has ended
	Only     []string            `json:"only,omitempty"`   // IDs that it was limited to; empty: all
	Gen      int                 `json:"gen,omitempty"`    // of Only[0], if the run removes single generations
	Basis    Basis               `json:"basis,omitzero"`
	Request  *command.Invocation `json:"request,omitempty"`  // see Lock
	Release  *Release            `json:"release,omitempty"`  // see Lock
	Withheld []Address           `json:"withheld,omitempty"` // see Lock
	// Epoch is that of its lock. It is 0 where an older version wrote the run.
	Epoch uint64 `json:"epoch,omitempty"`
	// Refused is set if the run changed nothing, because its changes were stale, blocked or not approved.
	Refused bool `json:"refused,omitempty"`
	// CleanUpLeft is set if a deploy has made all its creates and updates, and could not delete all that is obsolete. It counts as complete.
	CleanUpLeft bool `json:"cleanUpLeft,omitempty"`
	// OutputsFailed is set if a deploy has made all its creates and updates, and could not resolve an output. It counts as complete.
	OutputsFailed bool `json:"outputsFailed,omitempty"`
	// ChangesLeft is set if a deploy ended before all creates and updates were done: its own, or those of a stack that it waited for.
	// A rollback has it if a resource of the earlier template was not restored.
	ChangesLeft bool `json:"changesLeft,omitempty"`
	// WatchPassed is set if the stack's alarms have stayed quiet for as long as the deploy had to watch them.
	WatchPassed bool `json:"watchPassed,omitempty"`
	// Counts says how many items had each result, by the result's word.
	Counts map[string]int `json:"counts,omitempty"`
	// LeftOut is how many of the blocked items could have run, but were not approved.
	LeftOut int `json:"leftOut,omitempty"`
	// Problems are the first resources that the run could not finish, failures before the others.
	Problems []Problem `json:"problems,omitempty"`
	// Outputs are the stack's outputs after the run, sealed. If nil, those of an earlier run still apply.
	Outputs []Output `json:"outputs"`
	// OutputSources has, by the name of an output, the versions of resources that it is made of. It is nil where an older version wrote Outputs.
	OutputSources map[string][]Ref `json:"outputSources,omitzero"`
	// StaleOutputs names the outputs of an earlier run that this one has ended. Until it finishes, that is all it may end.
	StaleOutputs []string `json:"staleOutputs,omitempty"`
}

// Clone returns a copy whose lists, maps and request can be changed. What is inside those, and the release, stays shared.
func (e *Execution) Clone() Execution {
	c := *e
	c.Only = slices.Clone(e.Only)
	c.Withheld = slices.Clone(e.Withheld)
	c.Counts = maps.Clone(e.Counts)
	c.Problems = slices.Clone(e.Problems)
	c.Outputs = slices.Clone(e.Outputs)
	c.OutputSources = maps.Clone(e.OutputSources)
	c.StaleOutputs = slices.Clone(e.StaleOutputs)
	c.Basis = e.Basis.clone()
	if e.Request != nil {
		c.Request = new(*e.Request)
	}
	return c
}

// Problem is how a run ended for a resource that it began or was refused. The store keeps it, because event files are local and pruned.
type Problem struct {
	ID     string    `json:"id"`
	Gen    int       `json:"gen"`
	Name   string    `json:"name,omitempty"` // as a person wrote it, if that is not the ID
	Result string    `json:"result"`
	Reason string    `json:"reason"`
	Answer string    `json:"answer,omitempty"` // AWS's own sentence and code, if its refusal is the reason
	At     time.Time `json:"at"`
	// SameRevision is set if a create was refused because an earlier revision has the same content.
	SameRevision bool `json:"sameRevision,omitempty"`
}

// HasStoppedShort reports whether a run has died, is still under way, or has ended with work left.
func (e *Execution) HasStoppedShort() bool { return e.Ended.IsZero() || e.Exit != 0 }

// completed reports whether a run succeeded and covered the whole stack.
func (e *Execution) completed(verb string) bool {
	succeeded := (e.Exit == 0 || e.CleanUpLeft || e.OutputsFailed) && !e.Ended.IsZero()
	return e.Verb == verb && succeeded && len(e.Only) == 0
}

// The verbs of the runs that decide how a stack stands. Stores keep these values.
const (
	VerbDeploy   = "deploy"
	VerbDestroy  = "destroy"
	VerbRollback = "rollback"
	VerbRecover  = "recover" // settles what an interrupted run has left
	VerbRebuild  = "rebuild" // records a lost stack from its tags (S59)
	VerbImport   = "import"  // records the resources of a CloudFormation stack
	VerbLetGo    = "let-go"  // then makes CloudFormation give them up
	VerbMove     = "move"    // locks both stacks while records go from one to the other
	VerbForget   = "forget"  // drops a record, and leaves its object
	VerbExport   = "export"  // hands the resources to CloudFormation, and drops their records
	VerbCancel   = "cancel"  // ends an unfinished export, and keeps the records
)
