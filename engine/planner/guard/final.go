package guard

import (
	"context"

	"reclaim/engine/planner/pass"
)

// StopIfNotFinal ends the passes if the plan shows that it must be made again. The remaining passes might refuse such a
// plan for nothing, or ask git in vain.
func StopIfNotFinal(ctx context.Context, d *pass.Draft) error {
	if d.CheckIsFinal == nil {
		return nil
	}
	return d.CheckIsFinal(ctx)
}
