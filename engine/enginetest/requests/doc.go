// Package requests checks that a failed or unfinished request never becomes "deployed" (S88). It runs the real
// application against the simulated cloud, on a simulated clock. It contains only tests.
package requests
