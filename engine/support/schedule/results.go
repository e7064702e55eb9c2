package schedule

import (
	"runtime"
	"slices"
	"sync"
)

// minShare is how many results are worth a goroutine of their own.
const minShare = 1024

// Results makes the list that workers fill, one element each.
//
// It writes to all of it first. A new page that the garbage collector reads before that faults twice, and the second fault interrupts
// all CPUs. With 10,000 large elements, that took a tenth of a plan's time.
func Results[T any](length int) []T {
	list := make([]T, length)
	var writers sync.WaitGroup
	for share := range slices.Chunk(list, max(length/runtime.GOMAXPROCS(0)+1, minShare)) {
		writers.Go(func() { clear(share) })
	}
	writers.Wait()
	return list
}
