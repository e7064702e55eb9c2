//go:build long

package bench

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/providers"
)

// Baseline names, passed in the environment.
const (
	envBaseline  = "RECLAIM_BENCH_BASELINE"
	bareFiles    = "write+sync" // syncs only the files, so a power cut may lose their names
	durableFiles = "durable"    // also syncs the folder, as fsync(2) requires
	parseHash    = "parse+hash"
)

// baseline runs in its own process. It gets more scheduler slots than CPUs, because a blocking sync occupies one.
func baseline(b *testing.B, name, dir string, n int) time.Duration {
	b.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%s %s %d", envBaseline, name, dir, n), "GOMAXPROCS=16")
	began := time.Now()
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("baseline %s: %v\n%s", name, err, out)
	}
	return time.Since(began)
}

// eachFile calls write for n files with as many workers as the deploy has.
func eachFile(n int, write func(i int) error) error {
	next := make(chan int)
	var wg sync.WaitGroup
	var failed atomic.Value
	for range workers {
		wg.Go(func() {
			for i := range next {
				if err := write(i); err != nil {
					failed.Store(err)
				}
			}
		})
	}
	for i := range n {
		next <- i
	}
	close(next)
	wg.Wait()
	err, _ := failed.Load().(error)
	return err
}

func name(dir string, i int) string { return filepath.Join(dir, fmt.Sprintf("file-%05d.txt", i)) }

func writeAndSync(dir string, n int) error {
	return eachFile(n, func(i int) error { return writeOne(dir, i) })
}

func writeOne(dir string, i int) error {
	f, err := os.OpenFile(name(dir, i), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	_, err = f.WriteString(content(i))
	return errors.Join(err, f.Sync(), f.Close())
}

// writeDurably also syncs the folder.
func writeDurably(dir string, n int) error {
	return eachFile(n, func(i int) error {
		if err := writeOne(dir, i); err != nil {
			return err
		}
		d, err := os.Open(dir)
		if err != nil {
			return err
		}
		return errors.Join(d.Sync(), d.Close())
	})
}

// parseAndHash parses and binds the template, then reads and hashes each file, one after another.
func parseAndHash(dir string, n int) error {
	file := filepath.Join(dir, "files.yaml")
	t, err := template.ParseFile(file)
	if err != nil {
		return err
	}
	scope := resource.Scope{Partition: resource.LocalPartition, Account: "m"}
	if _, err := t.Bind(template.Binding{Stack: "files", Base: dir, Scope: scope, Schemas: providers.Lookup}); err != nil {
		return err
	}
	for i := range n {
		data, err := os.ReadFile(name(filepath.Join(dir, "out"), i))
		if err != nil {
			return err
		}
		sum := sha256.Sum256(data)
		runtime.KeepAlive(sum)
	}
	return nil
}
