package providertest

import (
	"testing"

	"reclaim/providers/awssim"
)

func TestRequestsAreCheckedAgainstTheAPI(t *testing.T) {
	for want, params := range []map[string]any{{"logGroupName": "a"}, {"logGroupName": 1}, {"name": "a"}} {
		if got := misfits(t, []awssim.Request{{Service: "logs", Operation: "DeleteLogGroup", Params: params}}); len(got) != want {
			t.Errorf("%v: %q, want %d problems", params, got, want)
		}
	}
}
