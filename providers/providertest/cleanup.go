package providertest

import (
	"context"
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
)

// cleanUp removes a check's object. A refusal fails nothing by itself, because some checks protect their object.
func (c *Case) cleanUp(t *testing.T, key resource.Key) {
	var err error
	Eventually(t, "free to be cleaned up", func() bool {
		err = session.SkipGone(c.remove(key))
		return !resource.Is(err, resource.Busy)
	})
	if err != nil {
		err = fmt.Errorf("%s could not clean up %v: %w", t.Name(), key, err)
		c.left = append(c.left, err)
		t.Log(err)
	}
}

// blameCleanup tells a failed check what was left behind, because that makes later creates fail with "already exists".
func (c *Case) blameCleanup(t testing.TB) {
	if t.Failed() && len(c.left) > 0 {
		t.Logf("perhaps the cause: %v (%d failed cleanups so far)", c.left[0], len(c.left))
	}
}

// remove deletes whatever is at key.
func (c *Case) remove(key resource.Key) error {
	if c.Provider.Schema().Undeletable {
		return nil
	}
	ctx := context.Background() // the test's context has ended when cleanups run
	o, err := c.Provider.Read(ctx, key)
	if err != nil {
		return err
	}
	d := resource.Delete{Key: key, Expect: o.Identity, Nonce: o.Owner[resource.TagNonce], Recorded: o.Params, Consent: true}
	for _, f := range c.Provider.Schema().Params {
		if f.Required && f.WriteOnly { // every record has it, but no read does
			d.Recorded = d.Recorded.With(f.Name, value.Of("never compared"))
		}
	}
	calls, err := c.Provider.Unmake(d, o)
	if err != nil {
		return err
	}
	for _, call := range calls {
		if err := call.Run(ctx); err != nil {
			return err
		}
	}
	return c.Provider.Delete(ctx, d)
}
