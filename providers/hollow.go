package providers

import (
	"context"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
)

// hollowProbe has the answer of cloudcontrol.IsHollow, so that a cloud asks only once.
type hollowProbe struct {
	once     sync.Once
	isHollow bool
}

var _ resource.Emulator = (*Cloud)(nil)

// MayPretend implements resource.Emulator.
func (c *Cloud) MayPretend(ctx context.Context, typ string) bool {
	_, isNative := native.Types[typ]
	usesCloudControl := inAWS(typ) && !isNative && !resource.IsCustom(typ)
	if c.aws == nil || !usesCloudControl || !c.aws.HasOtherCloudControl() {
		return false
	}
	c.probe.once.Do(func() { c.probe.isHollow = cloudcontrol.IsHollow(ctx, c.aws) })
	return c.probe.isHollow
}
