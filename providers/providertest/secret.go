package providertest

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// hashIsNeverSent changes each param while the others are hashes, as a record has secrets. A call may fail, but not send one.
func hashIsNeverSent(t *testing.T, c *Case) {
	if !c.simulated() {
		return
	}
	const hash = "only-a-keyed-hash"
	o := c.make(t)
	sealed := value.OfMap(o.params).Rewrite(func(value.Value) value.Value { return value.HashOf(hash) }).Fields()
	for _, name := range c.Changed.Keys() {
		changed := c.with(t, o.params, name, c.Changed[name])[name]
		before := len(c.log())
		calls, _ := c.Provider.Sync(resource.Change{
			Key:      o.key,
			Desired:  sealed.With(name, changed),
			Recorded: sealed,
			Observed: c.read(t, o.key),
			Write:    []string{name},
		})
		for i, call := range calls {
			_ = call.Run(t.Context())
			c.settleBefore(t, o.key, calls[i+1:])
		}
		for _, r := range c.log()[before:] {
			if strings.Contains(fmt.Sprint(r.Target, r.Params), hash) {
				t.Errorf("a change of %s sent a hash in %s: %v", name, r.Operation, r.Params)
			}
		}
	}
}
