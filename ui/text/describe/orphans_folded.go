package describe

import (
	"fmt"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

const notFound = "not found"

// wasGivenUp reports whether a tombstone stands for a create that a run or a person gave up. t may be nil.
func wasGivenUp(t *record.Tombstone) bool {
	return t != nil && (t.Why == record.WhyNotFound || t.Why == record.WhyLetGo)
}

// NothingToDo counts orphans that need no decision: "nothing to do: 8 deleted, 2 not found, 40 retained versions".
func NothingToDo(tombstones []*record.Tombstone) string {
	var parts []string
	deleted := len(lists.Filter(tombstones, (*record.Tombstone).Deleted))
	if deleted > 0 {
		parts = append(parts, fmt.Sprint(deleted, " deleted"))
	}
	givenUp := len(lists.Filter(tombstones, wasGivenUp))
	if givenUp > 0 {
		parts = append(parts, fmt.Sprint(givenUp, " ", notFound))
	}
	if retained := len(tombstones) - deleted - givenUp; retained > 0 {
		parts = append(parts, words.Count(retained, "retained version"))
	}
	return "nothing to do: " + strings.Join(parts, ", ")
}

// LeftReplacement points from an empty list of orphans to the status of a stack whose rollback has left a resource.
func LeftReplacement(statusCommand string) string {
	return "A rollback has left the new resource of a replacement. For the next step, run: " + statusCommand
}

// StillRunning says that a list of orphans omits the records of some stacks, because a run is changing those stacks.
func StillRunning(stacks string) string {
	return "Still running: " + stacks + ". More orphans may be listed afterwards."
}
