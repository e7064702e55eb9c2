//go:build long

package model

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app"
	"reclaim/engine/app/handover"
	"reclaim/engine/model/action"
)

// The stack imports a value and changes an export, since each costs a further round trip.
func TestTheTemplatesChangesOfAReview(t *testing.T) {
	const groups = 200
	template := func(days int) string {
		var resources []string
		for i := range groups {
			resources = append(resources, fmt.Sprintf(`"Logs%d": {"Type": "AWS::Logs::LogGroup", "Properties": {"RetentionInDays": %d,
				"Tags": [{"Key": "team", "Value": {"Fn::ImportValue": "team"}}]}}`, i, days))
		}
		return fmt.Sprintf(`{"Resources": {%s}, "Outputs": {"Days": {"Value": "%d", "Export": {"Name": "days"}}}}`, strings.Join(resources, ","), days)
	}
	inWorld(t, func(w *world) {
		w.must(w.cloud.BuildStack("base", nil, `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}},
			"Outputs": {"Team": {"Value": "shop", "Export": {"Name": "team"}}}}`))
		w.must(w.cloud.BuildStack("shop", nil, template(7)))
		var request handover.ReviewRequest
		request.Targets = []string{w.write("shop.json", template(14))}
		took := w.timed(func(a *app.App) {
			v, err := a.Handover.Review(w.Context(), request)
			w.must(err)
			w.must(v.Steps[0].Err)
			if updates := v.Steps[0].Plan.Counts()[action.Update]; updates != groups {
				w.Errorf("the forecast has %d updates", updates)
			}
		})
		w.report("the template's changes ÷ five round trips", took, 5*callTime, 1)
	})
}
