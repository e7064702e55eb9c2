package providers

import (
	"context"
	"errors"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/registry"
)

var _ resource.Learner = (*Cloud)(nil)

// Learn implements resource.Learner.
func (c *Cloud) Learn(ctx context.Context, typ string) (bool, error) {
	learned, err := c.learn(ctx, typ)
	if learned {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.providers, typ) // One that was handed out before has the old schema.
	}
	return learned, err
}

func (c *Cloud) learn(ctx context.Context, typ string) (bool, error) {
	if _, own := nativeSchema(typ); own || c.aws == nil {
		return false, nil
	}
	schema, err := c.lookup.Type(ctx, typ)
	if e, ok := errors.AsType[*resource.Error](err); ok && (e.Kind == resource.NotFound || e.Kind == resource.Rejected) {
		return false, nil // no such type there, or an emulator that does not know the operation
	}
	if err != nil {
		return false, err
	}
	t, err := registry.Learn(schema)
	return err == nil && t.Managed(), err
}

// describing is how long a run waits for the schema of a type that only its records name.
const describing = 20 * time.Second

// newer returns the schema of a type that this program does not know, as AWS has it now. It asks once for each.
func (c *Cloud) newer(typ string) (*resource.Schema, bool) {
	if c.asked[typ] {
		return nil, false
	}
	c.asked[typ] = true
	ctx, cancel := context.WithTimeout(context.Background(), describing)
	defer cancel()
	if learned, err := c.learn(ctx, typ); err != nil || !learned {
		return nil, false
	}
	return cloudcontrol.Schema(typ)
}
