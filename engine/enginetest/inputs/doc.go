// Package inputs tests how commands read reclaim.yaml and the store: how often, and what happens when a read fails.
package inputs
