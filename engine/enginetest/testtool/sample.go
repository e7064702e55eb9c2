package testtool

import (
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
)

// Sample returns all cases, or with -short a random one in n of them. RAPID_SEED changes the choice, as it does for the property tests.
func Sample[T any](t testing.TB, n int, cases []T) []T {
	t.Helper()
	if len(cases) == 0 {
		t.Fatal("there is no case to play")
	}
	if !Short(t) {
		return cases
	}
	sample := slices.Clone(cases)
	dice := rand.New(rand.NewPCG(Seed(), 0))
	dice.Shuffle(len(sample), func(i, j int) {
		sample[i], sample[j] = sample[j], sample[i]
	})
	size := (len(sample) + n - 1) / n // It is rounded up.
	sample = sample[:size]
	t.Logf("-short: %d of %d cases; RAPID_SEED=%d repeats them", len(sample), len(cases), Seed())
	return sample
}

// Seed returns the seed of random tests, which is RAPID_SEED or 1. A fixed default gives every run the same cases.
func Seed() uint64 {
	if seed, err := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64); err == nil {
		return seed
	}
	return 1
}
