//go:build race

package explore_test

// racing shortens the search: the explorer is sequential, so the race detector finds little.
const racing = true
