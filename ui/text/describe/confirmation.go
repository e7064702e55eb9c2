package describe

import "strings"

// This file decides what the user must type to confirm a plan, in the terminal UI and at a command's question (S90).

// NameToType returns name, or the fallback if name is a long path, URL or ARN, or hard to type.
func NameToType(name, fallback string) string {
	hard := strings.ContainsFunc(name, func(r rune) bool { return r <= ' ' || r > '~' })
	if name == "" || len(name) > 32 || hard {
		return fallback
	}
	return name
}
