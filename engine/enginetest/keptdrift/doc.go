// Package keptdrift checks which outside changes a deploy keeps, and what its plan says about the others (S66). It runs
// the real application against the simulated cloud, on a simulated clock. It contains only tests.
package keptdrift
