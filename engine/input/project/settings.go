package project

import (
	"encoding/json"
	"fmt"
	"maps"

	"reclaim/engine/support/command"
	"reclaim/engine/support/invariant"
)

// Settings are the keys of a reclaim.yaml that decide what a deploy sends to one stack. A deploy stores them with its
// templates, because finishing it without them would send what the team ignores. Their JSON must stay readable.
type Settings struct {
	Ignores Ignores           `json:"ignore,omitempty"`
	Omits   Omits             `json:"omit,omitempty"`
	Drift   command.DriftMode `json:"drift,omitempty"`
}

// EncodeSettings returns a stack's Settings as JSON, or nil if it has none.
func (f File) EncodeSettings(stack string) json.RawMessage {
	s := Settings{Ignores: f.Ignores(stack), Omits: f.Omits(stack), Drift: f.Drift(stack)}
	if len(s.Ignores)+len(s.Omits) == 0 && s.Drift == "" {
		return nil
	}
	return invariant.Must(json.Marshal(s))
}

// WithSettings returns a copy of the file in which a stack has the result of EncodeSettings instead of its own settings.
func (f File) WithSettings(stack string, encoded json.RawMessage) (File, error) {
	var s Settings
	if len(encoded) > 0 {
		if err := json.Unmarshal(encoded, &s); err != nil {
			return f, fmt.Errorf("decode the stored settings of %s: %w", stack, err)
		}
	}
	f.ignores, f.omits, f.drift = s.Ignores, s.Omits, s.Drift
	f.Stacks = withoutSettings(f.Stacks, stack)
	f.AppStacks = withoutSettings(f.AppStacks, stack)
	return f, nil
}

func withoutSettings(entries map[string]Stack, stack string) map[string]Stack {
	entry, isListed := entries[stack]
	if !isListed {
		return entries
	}
	entry.ignores, entry.omits, entry.drift = nil, nil, ""
	entries = maps.Clone(entries)
	entries[stack] = entry
	return entries
}
