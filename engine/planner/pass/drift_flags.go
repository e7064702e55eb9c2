package pass

import (
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// DriftFlags are --keep-drift and --undo-drift, matched against a template.
type DriftFlags struct {
	// Typed has the flags with one spelling for each resource's name, so that a later choice can replace its opposite.
	Typed command.DriftFlags
	Modes map[string]command.DriftMode // by logical ID
	Idle  words.Messages               // about the patterns that match nothing
}
