package cli

import (
	"strings"
	"testing"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
)

func TestAStacksLabelNamesItsUnfinishedRun(t *testing.T) {
	if label := stackLabel(&stackinfo.Status{Unfinished: &record.Run{Verb: "destroy"}}); !strings.Contains(label, "destroy") {
		t.Error(label)
	}
}
