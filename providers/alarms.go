package providers

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/alarms"
)

var _ resource.AlarmReader = (*Cloud)(nil)

// Alarms implements resource.AlarmReader. There are none without a cloud.
func (c *Cloud) Alarms(ctx context.Context, names []string) ([]resource.Alarm, error) {
	if c.aws == nil {
		return nil, nil
	}
	return alarms.Read(ctx, c.aws, names)
}
