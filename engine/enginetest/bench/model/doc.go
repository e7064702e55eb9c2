// Package model measures deploys against a model of AWS: the simulated cloud with its durations and rate limits, at 100 ms a call.
//
// The clock is that of testing/synctest, so a figure counts only waits and round trips, and is the same on any machine. That is why
// these measurements are tests, and assert their targets. `make bench` prints the figures, and docs/dev/benchmarks.md has them.
//
// A baseline comes from the model and the safety rules, never from the calls that a run has made.
package model
