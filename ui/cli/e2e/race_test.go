//go:build race

package e2e

// racing builds the program with -race too.
const racing = true
