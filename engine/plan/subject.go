package plan

import (
	"strconv"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
)

// Subject is the input of the decision about one resource. Plan and deploy fill it in alike, so they reach the same decision.
// What is wanted, recorded and observed is never merged (S27).
type Subject struct {
	ID       string
	Provider resource.Provider
	Stack    record.StackID
	Stores   []string // our store ID, then its ancestors (S4)
	Sealer   value.Sealer
	Now      time.Time
	Flags    command.Flags // added to commands in messages

	Goal
	Stored
	Observed

	Preflight  bool        // read at a generated name too, although it is new (S5)
	Prefetched *Prefetched // spares Observe its read; may be nil
}

// Goal is what the template and the user ask for.
type Goal struct {
	Wanted bool // a template names the resource; otherwise its record is to be removed
	Resolved
	NewName   string // generated for a replacement
	DependsOn []string
	Refs      []record.Ref // DependsOn as records store it
	Policies  Policies
	InPlace   bool   // the template asks for an upgrade in place (template.Resource.KeptInPlace)
	Template  string // its path; "" in a recovery

	Adopt   *string // set if the user asked to take the object over: a physical ID or ""
	Entered string  // an ID that the user typed for an unfinished create; it is read too
	Remake  bool    // the user approved deleting a half-made object and creating it again
	Undo    *Undo   // set in a rollback
}

// Stored is what the store knows.
type Stored struct {
	Record  *record.Record  // nil when nothing is recorded
	Current bool            // Record is the current generation of its ID
	LastGen int             // the highest generation that was ever recorded
	Retired []record.Record // generations that were replaced and are not removed yet
	Inside  []string        // children that should stay but would be deleted with the record's object
	// State is from the start of the plan or run, because a read may still show members that a since deleted resource added.
	State *State
	Nests *Nests // of State
	// RemovedFirst reports whether a child of this stack is deleted before the record's object is replaced.
	RemovedFirst func(child *record.Record) bool

	// Observe moves Record to one of these if it no longer stands for the resource.
	Void      *record.Record // it created nothing; see dropRefusedCreate
	Gone      *record.Record // its object is gone, and another has its name or tags
	Elsewhere *record.Record // its local file is in another checkout

	oldProvider resource.Provider // of the record's type, if the template has changed the type
}

// Observed is what the cloud showed.
type Observed struct {
	Look       Look
	Next       Look              // the read at the template's key, if the record has another key (S5)
	Finding    *recovery.Finding // of a record that needs a verdict
	Custom     *Custom           // nil unless it is a custom resource
	Claimant   *record.Record    // live record of another resource that has the object
	Twins      []string          // physical IDs of unclaimed objects that the user may mean
	AbsentDeps []string          // dependencies without a record that do not exist (S38)
	Fixed      []value.Path      // fields that the service refused to change in place during this run
	DeleteLags bool              // a read still showed an object that the stack has just deleted

	lostParents []string // IDs of parents that are no longer ours
	parentErr   error    // why a parent could not be read
}

// Policies are a resource's DeletionPolicy and UpdateReplacePolicy.
type Policies struct{ Deletion, UpdateReplace string }

// NewSubject returns a subject without a goal, a record or a read.
func NewSubject(env Env, stack record.StackID, state *State, id string, p resource.Provider) Subject {
	return Subject{ID: id, Provider: p, Stack: stack, Stores: state.Stores, Sealer: env.Sealer, Now: env.Now(), Flags: env.Flags,
		Stored: Stored{State: state}}
}

// Annotate copies into a record what a destroy needs without a template: dependencies and policies (S6).
func (g *Goal) Annotate(r *record.Record) {
	r.DependsOn, r.DeletionPolicy, r.UpdateReplacePolicy = g.Refs, g.Policies.Deletion, g.Policies.UpdateReplace
	r.ToDelete = false // it is wanted again
}

// forgetCommand is the command line that drops the subject's record.
func (s Subject) forgetCommand() string {
	return s.Flags.Line("state", "forget", s.Stack.String(), s.ID, "--gen", strconv.Itoa(s.Record.Gen))
}

// recordedSchema is the schema of the record's object.
func (s Subject) recordedSchema() *resource.Schema {
	if s.oldProvider != nil {
		return s.oldProvider.Schema()
	}
	return s.Provider.Schema()
}

func (s *Subject) rename(name string) {
	s.Name, s.Desired = name, s.Desired.With(s.Provider.Schema().Name.Param, value.Of(name))
}
