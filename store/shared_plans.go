package store

import (
	"hash/maphash"
	"sync"

	"reclaim/engine/model/record"
)

// Many parts of one command ask for the plan of a stack's last run, and decoding that is most of the work of a status.
// The store therefore keeps the result, which plan.Load copies. It is found by the stored bytes, so it is never out of date.

// maxSharedPlanBytes limits the stored size of the shared plans, because the terminal UI keeps a store open for days.
const maxSharedPlanBytes = 8 << 20

// A planCache has the plans that were decoded last.
type planCache struct {
	mu     sync.Mutex
	byHash map[uint64]func() (any, error)
	size   int // of the stored plans in byHash
}

// DecodePlan decodes the same bytes only once, unless they exceed maxSharedPlanBytes.
func (v *view) DecodePlan(stored []byte, decode record.PlanDecoder) (any, error) {
	if v.caches.plans == nil || len(stored) > maxSharedPlanBytes {
		return decode(stored)
	}
	return v.caches.plans.decoding(stored, decode)()
}

// decoding returns the function that gives a plan's shared result. A full cache starts again.
func (c *planCache) decoding(stored []byte, decode record.PlanDecoder) func() (any, error) {
	hash := maphash.Bytes(hashSeed, stored)
	c.mu.Lock()
	defer c.mu.Unlock()
	if known := c.byHash[hash]; known != nil {
		return known
	}
	if c.byHash == nil || c.size+len(stored) > maxSharedPlanBytes {
		c.byHash = map[uint64]func() (any, error){}
		c.size = 0
	}
	c.size += len(stored)
	c.byHash[hash] = sync.OnceValues(func() (any, error) { return decode(stored) })
	return c.byHash[hash]
}
