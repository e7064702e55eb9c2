package models

import "reclaim/providers/aws/registry"

// This file has what handlers do with the parts of an update that nobody has edited. Each function gets the stored
// model, the read that the update started from, or the patched model.

// Repeated returns a write-only value that an update repeats although the handler refuses that, or "".
func Repeated(t *registry.Type, stored, read, patched map[string]any) string {
	for _, path := range Of(t.Name).Once {
		if sent := at(patched, path); sent != at(read, path) && sent == at(stored, path) {
			return path
		}
	}
	return ""
}

// ChangedConstant returns a property that an update changes although it must stay as it was read, or "".
func ChangedConstant(t *registry.Type, read, patched map[string]any) string {
	for _, path := range Of(t.Name).Constant {
		if at(patched, path) != at(read, path) {
			return path
		}
	}
	return ""
}

// SettleUnedited restores the values that the handler keeps without a repeat, and clears those that it loses.
func SettleUnedited(t *registry.Type, stored, read, patched map[string]any) {
	for _, path := range Of(t.Name).Once {
		if v := Get(stored, path); v != nil && at(patched, path) == at(read, path) {
			Put(patched, path, v)
		}
	}
	for _, lost := range Of(t.Name).Loses {
		if Get(read, lost.Value) != nil && Get(patched, lost.Value) == nil {
			remove(patched, lost.Name)
		}
	}
}
