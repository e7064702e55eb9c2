//go:build race

package e2e

// Build the program with -race too.
func init() { buildFlags = append(buildFlags, "-race") }
