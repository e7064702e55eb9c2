//go:build race

package testtool

// Racing reports whether the race detector is on.
const Racing = true
