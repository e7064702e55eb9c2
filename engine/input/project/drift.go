package project

import (
	"cmp"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/command"
)

// Drift returns a stack's own drift setting, or else the setting at the top of the file, or "".
func (f File) Drift(stack string) command.DriftMode { return cmp.Or(f.Entry(stack).drift, f.drift) }

func (r *reader) drift(n *yaml.Node, where string) command.DriftMode {
	mode := command.DriftMode(n.Value)
	isKnown := mode == command.DriftKeep || mode == command.DriftUndo
	if n.Kind != yaml.ScalarNode || !isKnown {
		r.fail(n, where, "Write drift: keep or drift: undo", "expected keep or undo, found %s", describe(n))
	}
	return mode
}
