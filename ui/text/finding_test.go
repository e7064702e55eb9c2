package text

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
)

func TestLikeFindingsAreFolded(t *testing.T) {
	list := make([]recovery.Finding, 350)
	for i := range list {
		list[i] = sampleFinding()
		list[i].ID, list[i].Auto, list[i].Candidates, list[i].SameName = fmt.Sprintf("File%03d", i), true, nil, nil
	}
	list[7].Auto, list[9].Row = false, "other"
	got := Page{Now: noon}.Findings(record.StackID{Name: "s"}, nil, "", nil, list, nil)
	wanted := []string{"(1 of 350)", "(8 of 350)", "(10 of 350)", "File000 and 347 more"}
	for _, f := range list {
		wanted = append(wanted, f.ID)
	}
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing", want)
		}
	}
	if n := strings.Count(got, "\n"); n > 200 {
		t.Errorf("%d lines", n)
	}
}
