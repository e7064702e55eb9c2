package cloudformation

import (
	"testing"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/value"
)

// The simulated cloud makes no such function, so no forecast can show this.
func TestAFunctionMayKeepARetiredRuntime(t *testing.T) {
	function := value.Map{"Runtime": value.Of("python3.7")}
	if why := retiredRuntime(cfn.Sent{Before: function, After: function, Edited: []string{"Timeout"}}); !why.IsZero() {
		t.Errorf("an edit of the timeout is refused: %s", why)
	}
	if retiredRuntime(cfn.Sent{After: function}).IsZero() {
		t.Error("a new function is not refused")
	}
}
