package stackinfo

import (
	"sync"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
)

// A Reader answers questions about stacks from the store.
type Reader struct {
	*workspace.Workspace

	mu        sync.Mutex
	checkouts map[string]project.Checkout // the cache of checkoutOf
}

// New returns a Reader for a workspace.
func New(ws *workspace.Workspace) *Reader {
	return &Reader{Workspace: ws, checkouts: map[string]project.Checkout{}}
}

// IsRevision reports whether the objects of a type are revisions, such as task definitions.
func (si *Reader) IsRevision(typ string) bool {
	schema, isKnown := si.Types.Lookup(typ)
	return isKnown && schema.Revision
}
