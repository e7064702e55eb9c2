package cfn

import (
	"context"
	"time"
)

// StackTag is the tag in which CloudFormation names an object's stack.
const StackTag = "aws:cloudformation:stack-id"

// Reader reads stacks in any status. A deleted stack answers by its ID for 90 days.
type Reader interface {
	// Find takes a name or an ID. It returns nil for a stack that CloudFormation does not know.
	Find(ctx context.Context, stack string) (*Stack, error)
	// Stacks lists the region's stacks, deleted ones too. They have only IDs, name, status and reason.
	Stacks(ctx context.Context) ([]*Stack, error)
	Resources(ctx context.Context, id string) (map[string]Resource, error)
	Template(ctx context.Context, id string) ([]byte, error)
	// Events returns one page, newest first. The first page has the token "", and the last one returns it.
	Events(ctx context.Context, id, token string) (events []Event, next string, err error)
	Importers(ctx context.Context, export string) ([]string, error)
	// Owner returns the ID of the stack that has an object, or "".
	Owner(ctx context.Context, physical string) (string, error)
	// FailedChangeSets leaves out those that failed only because they change nothing.
	FailedChangeSets(ctx context.Context, id string) ([]FailedChangeSet, error)
	// ValidationErrors returns what CloudFormation's checks found in a change set.
	ValidationErrors(ctx context.Context, changeSet string) ([]Event, error)
}

// Event is one entry of a stack's history.
type Event struct {
	Resource
	LogicalID  string
	OfStack    bool // it concerns the stack itself
	Reason     string
	Properties string // JSON with references resolved, or ""
	HookError  string // the type and the reason of a hook that failed
	At         time.Time
}

// FailedChangeSet is a change set that CloudFormation refused.
type FailedChangeSet struct {
	ID, Name, Reason string
	At               time.Time
}
