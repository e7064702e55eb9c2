// Package seeded runs property tests with a fixed default seed, so that a plain `go test` draws the same cases as CI.
// RAPID_SEED or -rapid.seed selects other cases. The package imports nothing of Reclaim, so every test can use it.
package seeded

import (
	"flag"
	"os"
	"testing"

	"pgregory.net/rapid"
)

const seedVariable = "RAPID_SEED"

// init runs before the flags are parsed, so -rapid.seed overrides the default.
func init() {
	if os.Getenv(seedVariable) == "" {
		flag.Set("rapid.seed", "1")
	}
}

// Check tests a property with [rapid.Check].
func Check(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	// Go's test cache records only the variables that are read during a test, and rapid reads this one earlier.
	if seed := os.Getenv(seedVariable); seed != "" {
		t.Logf("%s=%s", seedVariable, seed)
	}
	rapid.Check(t, property)
}
