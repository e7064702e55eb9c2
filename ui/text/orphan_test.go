package text

import (
	"strings"
	"testing"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
)

func TestTheOldDefaultIDsOfAResourceShareARowUntilTheyAreChecked(t *testing.T) {
	var list []repair.Orphan
	add := func(stack string, gen int, why record.DropReason) {
		list = append(list, repair.Orphan{Orphan: recovery.Orphan{Stack: record.StackID{Name: stack}, ID: "Migration", Gen: gen,
			Type: "Custom::Script", Kind: recovery.OrphanTombstone, Tombstone: &record.Tombstone{Why: why}}})
	}
	add("prod", 1, record.WhyRetained)
	add("prod", 2, record.WhyOldDefaultID)
	add("test", 2, record.WhyOldDefaultID)
	add("prod", 3, record.WhyOldDefaultID)
	add("prod", 4, record.WhyOldDefaultID)

	text := Page{}.Orphans(list, 0, nil)
	if strings.Count(text, "Migration") != 3 || !strings.Contains(text, "3 generations, latest 4") {
		t.Errorf("want one row for the old IDs of each stack, and one for the retained resource:\n%s", text)
	}
	for i := range list {
		list[i].Seen = &recovery.OrphanCheck{State: verdict.Unknown}
	}
	text = Page{}.Orphans(list, 0, nil)
	if strings.Count(text, "Migration") != len(list) {
		t.Errorf("want one row for each checked orphan:\n%s", text)
	}
}
