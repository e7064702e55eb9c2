package planner

import (
	"testing"

	"reclaim/engine/model/record"
)

func TestSameTemplateAfterARunThatRecordedOnlyItsAbsolutePath(t *testing.T) {
	for _, c := range []struct {
		last, now string
		same      bool
	}{
		{"/job1/app/t.yaml", "/job2/app/t.yaml", true},
		{"/job1/myapp/t.yaml", "/job2/app/t.yaml", false},
		{"/job2/app/t.yaml", "/job2/t.yaml", false},
		{"/job1/app/t.yaml", "/app/t.yaml", false},
	} {
		if got := sameTemplate(&record.Execution{Template: c.last}, c.now, "/job2/.reclaim"); got != c.same {
			t.Errorf("%s, then %s: same is %v", c.last, c.now, got)
		}
	}
}
