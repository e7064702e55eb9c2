package stackinfo

import (
	"sync"

	"reclaim/engine/app/workspace"
)

// A Reader answers questions about stacks from the store.
type Reader struct {
	*workspace.Workspace

	mu           sync.Mutex
	repositories map[string][]string // the cache of repositoryNames
}

// New returns a Reader for a workspace.
func New(ws *workspace.Workspace) *Reader {
	return &Reader{Workspace: ws, repositories: map[string][]string{}}
}
