package describe

import (
	"fmt"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// NothingToDo counts orphans that need no decision: "nothing to do: 8 deleted, 40 retained versions".
func NothingToDo(tombstones []*record.Tombstone) string {
	var parts []string
	deleted := len(lists.Filter(tombstones, (*record.Tombstone).Deleted))
	if deleted > 0 {
		parts = append(parts, fmt.Sprint(deleted, " deleted"))
	}
	if retained := len(tombstones) - deleted; retained > 0 {
		parts = append(parts, words.Count(retained, "retained version"))
	}
	return "nothing to do: " + strings.Join(parts, ", ")
}

// LeftReplacement points from an empty list of orphans to the status of a stack whose rollback has left a resource.
func LeftReplacement(statusCommand string) string {
	return "A rollback has left the new resource of a replacement. For the next step, run: " + statusCommand
}
