package revision

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestADeploymentIgnoresOnlyTheDefaultTimeout(t *testing.T) {
	copies := publications["AWS::ApiGateway::Deployment"]
	copied := func(integration map[string]any) value.Value {
		return value.OfMap(copies.ParamsOf(copies.Route, value.Map{"Integration": value.Of(integration)}))
	}
	unset := copied(map[string]any{"Type": "MOCK"})
	for timeout, wantsEqual := range map[int]bool{29000: true, 5000: false} {
		got := copied(map[string]any{"Type": "MOCK", "TimeoutInMillis": timeout})
		if value.Equal(got, unset) != wantsEqual {
			t.Errorf("with a timeout of %d ms, a deployment copies %s", timeout, got)
		}
	}
}
