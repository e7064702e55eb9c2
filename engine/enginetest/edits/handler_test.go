//go:build long

package edits

import (
	"maps"
	"slices"
	"sync"

	"reclaim/providers/awssim"
)

// A handler is the code behind the custom resources. It keeps one thing for each physical ID, which it makes of the Name property.
type handler struct {
	mu     sync.Mutex
	things map[string]object
	made   int
}

func (h *handler) handle(r *awssim.CustomRequest) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if r.RequestType == "Delete" {
		delete(h.things, r.PhysicalID)
		r.Answer(nil)
		return
	}
	id := r.LogicalID + "-" + r.ResourceProperties["Name"].(string)
	thing, exists := h.things[id]
	if !exists {
		h.made++
		thing = object{owner: r.LogicalID, id: id, madeBy: -h.made} // No request to the cloud has such a number.
	}
	thing.fields = r.ResourceProperties
	h.things[id] = thing
	r.Answer(map[string]any{"PhysicalResourceId": id, "Data": map[string]any{"Content": r.ResourceProperties["Content"]}})
}

func (h *handler) objects() []object {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Collect(maps.Values(h.things))
}
