package stackinfo

import "reclaim/engine/app/workspace"

// A Reader answers questions about stacks from the store.
type Reader struct {
	*workspace.Workspace
}

// New returns a Reader for a workspace.
func New(ws *workspace.Workspace) *Reader {
	return &Reader{Workspace: ws}
}
