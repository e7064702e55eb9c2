package cause

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

func TestAReferenceExplainsOnlyAFieldThatNobodyEdited(t *testing.T) {
	table := changedReference{id: "Table", before: value.Of("orders"), now: value.Of("sales")}
	for name, c := range map[string]struct {
		recorded, desired string
		isParamUnedited   bool
		want              bool
	}{
		"the field is the reference":           {"orders", "sales", false, true},
		"text around it, in an unedited param": {"orders/1", "sales/1", true, true},
		"text around it, in an edited param":   {"orders/1", "sales/2", false, false},
		"the reference gives way to a literal": {"orders", "archive", false, false},
		"another field of an unedited param":   {"30", "60", true, false},
	} {
		f := &diff.Field{Recorded: value.Of(c.recorded), Desired: value.Of(c.desired)}
		if got := table.explains(f, c.isParamUnedited); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
