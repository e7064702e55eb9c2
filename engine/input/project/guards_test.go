package project

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
)

func TestPrintedGuardsAreReadBackAsTheyWere(t *testing.T) {
	given := record.GivenGuards{}.WithProtection(true).WithAlarmTime(90*time.Minute).With(record.NeverDelete, "Net/Vpc", "123", "*").
		With(record.GuardAlarms, "5xx, all #1", "null", "it's\ttoo "+strings.Repeat("long ", 30)+"now", "arn:aws:cloudwatch:eu-west-1:123456789012:alarm:a:b")
	text := strings.Join(GuardLines("007", given.Guards), "\n")
	f, err := parse(FileName, []byte(text))
	if got := f.Entry("007").Guards.Guards; err != nil || !slices.Equal(got, given.Guards) {
		t.Errorf("%s\ngives %q, %v", text, got, err)
	}
}
