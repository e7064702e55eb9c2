package store_test

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// The test binary runs itself as a second process. childVerb says what it does, and childDir in which store.
const (
	childVerb = "RECLAIM_STORE_TEST_CHILD"
	childDir  = "RECLAIM_STORE_TEST_DIR"
)

func TestMain(m *testing.M) {
	if verb := os.Getenv(childVerb); verb != "" {
		if err := childVerbs[verb](os.Getenv(childDir)); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	// Every Open searches the temporary folder for emergency files, so keep other programs' files out of it.
	tmp, err := os.MkdirTemp("", "reclaim-store-")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(tmp)
	os.Setenv("TMPDIR", tmp)
	m.Run()
}

var childVerbs = map[string]func(dir string) error{
	// write commits records until it is killed, and prints the number of each after it is durable.
	"write": func(dir string) error {
		s, f, err := openAndLock(dir, "writer")
		if err != nil {
			return err
		}
		defer s.Close()
		for i := 0; ; i++ {
			if err := putFile(s, f, i); err != nil {
				return err
			}
			fmt.Println(i)
		}
	},
	// some commits 100 records of its own stack.
	"some": func(dir string) error {
		s, f, err := openAndLock(dir, "child")
		if err != nil {
			return err
		}
		defer s.Close()
		fmt.Println(0)
		for i := range 100 {
			r := fileRecord(f.Stack, i)
			r.Claim = ""
			if err := s.Write(ctx, f, func(t record.Tx) error { return t.PutRecord(&r, record.Step{Name: "s"}) }); err != nil {
				return err
			}
		}
		return nil
	},
	// read reads until it is killed.
	"read": func(dir string) error {
		s, err := store.Open(dir, store.Options{ReadOnly: true})
		if err != nil {
			return err
		}
		defer s.Close()
		for i := 0; ; i++ {
			err := s.Read(ctx, readRecords)
			if err != nil {
				return err
			}
			fmt.Println(i)
		}
	},
	// inside stays inside a read until it is killed.
	"inside": func(dir string) error {
		s, err := store.Open(dir, store.Options{ReadOnly: true})
		if err != nil {
			return err
		}
		return s.Read(ctx, func(record.View) error { return awaitKill() })
	},
	// follow follows the spool of x1 until it is killed, and prints how late each line came, in microseconds.
	"follow": func(dir string) error {
		return follow(ctx, dir, "x1", func(line []byte) {
			if sent, err := strconv.ParseInt(string(line), 10, 64); err == nil {
				fmt.Println(time.Since(time.Unix(0, sent)).Microseconds())
			}
		})
	},
	// status reads what status reads, once a second until it is killed.
	"status": func(dir string) error {
		for i := 0; ; i++ {
			s, err := store.Open(dir, store.Options{ReadOnly: true})
			if err != nil {
				return err
			}
			err = s.Read(ctx, readRecords)
			if err := errors.Join(err, s.Close()); err != nil {
				return err
			}
			fmt.Println(i)
			time.Sleep(time.Second)
		}
	},
	"full disk":   fullAt(400 << 10),  // the file is larger already, and sparse: writing a page fails
	"full growth": fullAt(4400 << 10), // growing the file fails
	// owner describes its own process in a file, and runs until it is killed.
	"owner": func(dir string) error {
		described, err := json.Marshal(store.Owner())
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, "owner.json"), described, 0o600); err != nil {
			return err
		}
		return awaitKill()
	},
	// locked keeps the file locked until it is killed.
	"locked": func(dir string) error {
		f, err := os.Open(dbFile(dir))
		if err != nil {
			return err
		}
		defer f.Close() // until then the garbage collector must not close it
		if err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX); err != nil {
			return err
		}
		return awaitKill()
	},
}

// awaitKill tells the parent that the child is ready. It sleeps, because the runtime ends a process that blocks forever.
func awaitKill() error {
	fmt.Println(0)
	time.Sleep(time.Hour)
	return errors.New("nobody killed the child")
}

// fullAt writes until it hits a file size limit, lifts the limit and continues. It prints the expected number of records.
func fullAt(limited uint64) func(dir string) error {
	return func(dir string) error {
		signal.Ignore(syscall.SIGXFSZ)
		s, f, err := openAndLock(dir, "child")
		if err != nil {
			return err
		}
		defer s.Close()
		var limit syscall.Rlimit
		if err := syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit); err != nil {
			return err
		}
		full := syscall.Rlimit{Cur: limited, Max: limit.Max}
		for n := range 5 {
			if err := putFile(s, f, n); err != nil {
				return err
			}
		}
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &full); err != nil {
			return err
		}
		putLarge := func(i int) error {
			r := fileRecord(f.Stack, i)
			r.Physical = strings.Repeat("x", int(limited/50))
			return s.Write(ctx, f, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "s"}) })
		}
		n := 5
		for ; err == nil && n < 100; n++ {
			err = putLarge(n)
		}
		again := s.SavePlan(ctx, f.Stack, "p", make([]byte, limited)) // anything smaller might fit into free pages
		if !errors.Is(err, record.ErrWrite) || !errors.Is(again, record.ErrWrite) {
			return fmt.Errorf("record %d: got %v, then %v, want ErrWrite", n, err, again) //nolint:errorlint // either may be nil
		}
		if _, err := s.Emergency(evidence("A")); err != nil {
			return err
		}
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit); err != nil {
			return err
		}
		fmt.Println(n) // n-1 are written; the next is again the n-th
		return putFile(s, f, n-1)
	}
}

func openAndLock(dir, name string) (*store.Store, record.Fence, error) {
	s, err := store.Open(dir, store.Options{LockWait: patience})
	if err != nil {
		return nil, record.Fence{}, err
	}
	of := named(name)
	h, err := s.Acquire(ctx, record.Lock{Stack: of, RunID: "x1", Owner: store.Owner()})
	return s, record.Fence{Stack: of, RunID: "x1", Epoch: h.Epoch}, err
}

// child is another process on a store.
type child struct {
	t   testing.TB
	cmd *exec.Cmd
	out *bufio.Scanner
	at  int // last number it printed
}

func start(t testing.TB, verb, dir string, env ...string) *child {
	t.Helper()
	exe, err := os.Executable()
	must(t, err)
	cmd := exec.Command(exe)
	cmd.Env = append(append(os.Environ(), childVerb+"="+verb, childDir+"="+dir), env...)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	c := &child{t: t, cmd: cmd, out: bufio.NewScanner(out)}
	t.Cleanup(func() {
		cmd.Process.Kill()
		_ = cmd.Wait() // it reports the kill
	})
	return c
}

// next reads the child's next number; false when it has ended.
func (c *child) next() bool {
	c.t.Helper()
	if !c.out.Scan() {
		return false
	}
	var err error
	if c.at, err = strconv.Atoi(c.out.Text()); err != nil {
		c.t.Fatalf("child printed %s", c.out.Text())
	}
	return true
}

// count waits until the child has printed n.
func (c *child) count(n int) {
	c.t.Helper()
	for c.next() {
		if c.at >= n {
			return
		}
	}
	c.t.Fatal("child ended")
}

// kill kills the child and returns the last number it printed.
func (c *child) kill() int {
	c.t.Helper()
	c.cmd.Process.Kill()
	for c.next() {
	}
	_ = c.cmd.Wait() // it reports the kill
	return c.at
}
