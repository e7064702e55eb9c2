// Package testtool finds and starts the programs that tests need, and decides which tests a run includes.
package testtool

import (
	"os"
	"os/exec"
	"testing"
)

// Need returns the path of a program. Without it the test ends as in [Missing].
// Any program but git also makes the test [Long], so that `make test` is the same on every machine.
func Need(t testing.TB, program string) string {
	t.Helper()
	if program != "git" {
		Long(t)
	}
	path, err := exec.LookPath(program)
	if err != nil {
		Missing(t, program)
	}
	return path
}

// Missing skips the test. With CI=true it fails instead, so that a broken installation cannot hide tests.
func Missing(t testing.TB, what string) {
	t.Helper()
	end := t.Skipf
	if os.Getenv("CI") == "true" {
		end = t.Fatalf
	}
	end("needs %s; .ci/run installs it", what)
}
