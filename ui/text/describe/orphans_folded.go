package describe

import (
	"fmt"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

const notFound = "not found"

// wasGivenUp reports whether a tombstone stands for a create that a run or a person gave up. t may be nil.
func wasGivenUp(t *record.Tombstone) bool {
	return t != nil && (t.Why == record.WhyNotFound || t.Why == record.WhyLetGo)
}

// keptWithData describes a key or policy that stays with some data.
const keptWithData = "kept with data"

// NothingToDo counts orphans that need no decision: "nothing to do: 8 deleted, 2 not found, 40 retained versions".
func NothingToDo(orphans []*recovery.Orphan) string {
	var deleted, givenUp, kept, versions int
	for _, o := range orphans {
		switch {
		case o.Tombstone.Deleted():
			deleted++
		case wasGivenUp(o.Tombstone):
			givenUp++
		case o.StaysWith != "":
			kept++
		default:
			versions++
		}
	}
	var parts []string
	add := func(count int, text string) {
		if count > 0 {
			parts = append(parts, text)
		}
	}
	add(deleted, fmt.Sprint(deleted, " deleted"))
	add(givenUp, fmt.Sprint(givenUp, " ", notFound))
	add(kept, fmt.Sprint(kept, " ", keptWithData))
	add(versions, words.Count(versions, "retained version"))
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
