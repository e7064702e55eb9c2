package store_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// BenchmarkCreates measures a deploy of n files: the store's writes alone, the files alone, and both.
func BenchmarkCreates(b *testing.B) {
	for _, n := range []int{1000, 10000} {
		b.Run(fmt.Sprintf("store/%d", n), func(b *testing.B) {
			for b.Loop() {
				s, f := benchStore(b)
				parallel(n, func(i int) { create(b, s, f, i) })
			}
		})
		b.Run(fmt.Sprintf("files/%d", n), func(b *testing.B) {
			for b.Loop() {
				dir := b.TempDir()
				parallel(n, func(i int) { syncedFile(b, dir, i) })
			}
		})
		b.Run(fmt.Sprintf("both/%d", n), func(b *testing.B) {
			for b.Loop() {
				s, f := benchStore(b)
				dir := b.TempDir()
				parallel(n, func(i int) { syncedFile(b, dir, i); create(b, s, f, i) })
			}
		})
	}
}

func syncedFile(b *testing.B, dir string, i int) {
	f, err := os.Create(filepath.Join(dir, fmt.Sprint(i)))
	must(b, err)
	fmt.Fprintf(f, "%01000d", i)
	must(b, f.Sync())
	f.Close()
}

// BenchmarkReads measures lock checks and full reads of 10,000 records, with and without writes in between.
func BenchmarkReads(b *testing.B) {
	s, f := benchStore(b)
	parallel(10000, func(i int) { create(b, s, f, i) })
	other, err := store.Open(s.Dir(), store.Options{ReadOnly: true})
	must(b, err)
	lock := func(v record.View) error { _, _, err := v.Lock(f.Stack); return err }
	read := func(b *testing.B, s *store.Store, f func(record.View) error) {
		must(b, s.Read(context.Background(), f))
	}
	b.Run("holder", func(b *testing.B) {
		for b.Loop() {
			read(b, s, lock)
		}
	})
	b.Run("other/still", func(b *testing.B) {
		for b.Loop() {
			read(b, other, lock)
		}
	})
	b.Run("other/moved", func(b *testing.B) {
		for i := 0; b.Loop(); i++ {
			create(b, s, f, 10000+i)
			read(b, other, lock)
		}
	})
	b.Run("other/records", func(b *testing.B) {
		for b.Loop() {
			read(b, other, func(v record.View) error { _, _, err := v.Records(f.Stack); return err })
		}
	})
}

func benchStore(b *testing.B) (*store.Store, record.Fence) {
	s := newStore(b)
	return s, lockStack(b, s)
}

// BenchmarkWatched times the commits of 10,000 creates: alone, with a follower, and with a status every second.
// late is the longest time that a line took to reach the follower.
func BenchmarkWatched(b *testing.B) {
	for _, watcher := range []string{"nobody", "follow", "status"} {
		b.Run(watcher, func(b *testing.B) {
			for b.Loop() {
				s, f := benchStore(b)
				late := make(chan int, 1)
				if watcher != "nobody" {
					c := start(b, watcher, s.Dir())
					go func() { late <- slowest(c, 20_000) }()
				}
				took := timedCreates(b, s, f, 10_000)
				slices.Sort(took)
				b.ReportMetric(float64(took[len(took)-1].Microseconds())/1000, "ms-slowest")
				b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "ms-p99")
				if watcher == "follow" {
					b.ReportMetric(float64(<-late)/1000, "ms-late")
				}
			}
		})
	}
}

// timedCreates makes n creates as a run does, a line in the spool for each commit, and returns how long each commit took.
func timedCreates(b *testing.B, s *store.Store, f record.Fence, n int) []time.Duration {
	w, err := s.SpoolWriter(f.RunID)
	must(b, err)
	defer w.Close()
	took := make([]time.Duration, 2*n)
	parallel(n, func(i int) {
		r := fileRecord(f.Stack, i)
		for k, name := range []string{record.StepCreating(r.ID, r.Gen), record.StepPersist(r.ID)} {
			began := time.Now()
			step := record.Step{Name: name, At: began}
			if err := s.Write(context.Background(), f, func(t record.Tx) error { return t.PutRecord(&r, step) }); err != nil {
				b.Error(err)
			}
			took[2*i+k] = time.Since(began)
			fmt.Fprint(w, time.Now().UnixNano(), "\n"+strings.Repeat("x", 300)+"\n")
		}
	})
	return took
}

// slowest reads n numbers of a child, or all of them, and returns the highest.
func slowest(c *child, n int) int {
	most := 0
	for range n {
		if !c.out.Scan() {
			break
		}
		us, _ := strconv.Atoi(c.out.Text())
		most = max(most, us)
	}
	return most
}
