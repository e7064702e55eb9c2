package s3test_test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
	"reclaim/store/bucket"
	"reclaim/store/s3test"
	"reclaim/store/storetest"
	"reclaim/store/teamlog"
)

// S54, S55, S56
func TestMinIO(t *testing.T) {
	server, setup := s3test.MinIO(t), &team{T: t, places: map[string]store.Team{}}
	if created, err := store.Init(ctx, setup.place(s3test.URL(server, "first")), t.Logf); err != nil || !created {
		t.Fatalf("init: created %v, %v", created, err)
	}
	t.Run("conformance", func(t *testing.T) {
		t.Parallel()
		storetest.Run(t, func(t *testing.T) func() record.Store {
			team := newTeam(t, server)
			return func() record.Store { return team.machine(team.direct) }
		})
	})
	for name, test := range map[string]func(*team){
		"killed before and after each put": killedWriters,
		"lost, dropped and late requests":  lossyNetwork,
		"stacks fight for resources":       contestedClaims,
		"a sleeper loses its lock":         sleepingWriter,
		"a sleeper loses its claim":        sleepingClaimant,
		"away for a while":                 shortOutage,
		"away for good":                    longOutage,
		"a reader does not wait":           readerInOutage,
		"expired or denied":                refusedAccess,
		"conditions are ignored":           unsafeServer,
		"rolled back":                      rolledBack,
		"odd names":                        oddNames,
		"another region":                   otherRegion,
		"age by the server's clock":        lastWrite,
	} {
		t.Run("faults/"+name, func(t *testing.T) {
			t.Parallel()
			test(newTeam(t, server))
		})
	}
}

func isAppend(r *s3test.Request) bool {
	return r.Method == http.MethodPut && strings.Contains(r.URL.Path, "/log/")
}

func killedWriters(t *team) {
	var done []string
	t.copies = []string{t.TempDir(), t.TempDir(), t.TempDir()}
	for round := range 14 { // the lock, then three claims and their entries
		writer := exec.Command(os.Args[0])
		var out strings.Builder
		writer.Env, writer.Stdout, writer.Stderr = append(os.Environ(), writerEnv+"="+t.proxied+" "+t.copies[round%3]), &out, os.Stderr
		var puts atomic.Int32
		process := make(chan *os.Process, 1)
		t.Break(func(r *s3test.Request) {
			if r.Method == http.MethodPut && int(puts.Add(1)) == round/2+1 {
				if round%2 == 1 {
					r.Execute()
				}
				(<-process).Kill()
				r.Drop()
			}
		})
		t.must(writer.Start())
		process <- writer.Process
		if err := writer.Wait(); writer.ProcessState.Exited() {
			t.Fatalf("the writer ended by itself: %v", err)
		}
		done = append(done, strings.Fields(out.String())...)
	}
	if stored := t.audit(done...); len(done) == 0 || len(stored) <= len(done) {
		t.Errorf("%d writes reported, %d stored: no kill fell between a put and its answer", len(done), len(stored))
	}
}

// lossy breaks five requests in thirteen, each in another way.
func lossy() func(*s3test.Request) {
	var n atomic.Int32
	return func(r *s3test.Request) {
		switch i := n.Add(1); i % 13 {
		case 0:
			r.Drop()
		case 3:
			r.LoseAnswer()
		case 5:
			r.ArriveLate(time.Duration(i%7) * 20 * time.Millisecond)
		case 8:
			r.Refuse(http.StatusConflict, "ConditionalRequestConflict")
		case 10:
			r.Refuse(http.StatusServiceUnavailable, "SlowDown")
		}
	}
}

// writeAtOnce lets four machines write n records each to stacks of their own, and returns those that were not refused.
func (t *team) writeAtOnce(n int, name func(machine, i int) string) (done []string) {
	t.Break(lossy())
	var mu sync.Mutex
	var wg sync.WaitGroup
	start := make(chan struct{})
	for machine := range 4 {
		s := t.machine(t.proxied)
		fence := t.lock(s, fmt.Sprint("stack", machine))
		wg.Go(func() {
			<-start
			for i := range n {
				err := put(s, fence, name(machine, i))
				mu.Lock()
				if _, refused := errors.AsType[*record.ClaimedError](err); err == nil {
					done = append(done, name(machine, i))
				} else if !refused {
					t.Error(err)
				}
				mu.Unlock()
			}
		})
	}
	close(start)
	wg.Wait()
	t.Heal()
	return done
}

func lossyNetwork(t *team) {
	done := t.writeAtOnce(25, func(machine, i int) string { return fmt.Sprint("R", machine, "-", i) })
	if stored := t.audit(done...); len(done) != 100 || len(stored) != 100 {
		t.Errorf("%d reported and %d stored, want 100", len(done), len(stored))
	}
}

func contestedClaims(t *team) {
	done := t.writeAtOnce(15, func(machine, i int) string { return fmt.Sprint("Shared", (i+machine/2*7)%15) })
	if stored := t.audit(done...); len(done) != 15 || len(stored) != 15 {
		t.Errorf("%d winners and %d records for 15 resources", len(done), len(stored))
	}
}

// putAround writes a record, and runs meanwhile between the claim and the entry.
func (t *team) putAround(id string, meanwhile func()) error {
	s := t.machine(t.proxied)
	fence := t.lock(s, "orders")
	asleep, wake, result := make(chan struct{}), make(chan struct{}), make(chan error, 1)
	var once sync.Once
	t.Break(func(r *s3test.Request) {
		if isAppend(r) {
			once.Do(func() { close(asleep); <-wake })
		}
	})
	go func() { result <- put(s, fence, id) }()
	<-asleep
	func() { defer close(wake); meanwhile() }()
	return <-result
}

func sleepingWriter(t *team) {
	other := t.machine(t.direct)
	t.want(t.putAround("Old", func() { t.must(put(other, t.lock(other, "orders"), "New")) }), record.ErrStale)
	if stored := t.audit("New"); len(stored) != 1 {
		t.Errorf("stored %v", stored)
	}
}

func sleepingClaimant(t *team) {
	other := t.machine(t.direct)
	err := t.putAround("Role", func() { t.must(put(other, t.lock(other, "billing"), "Role")) })
	if claimed, ok := errors.AsType[*record.ClaimedError](err); !ok || claimed.By.Name != "billing" {
		t.Errorf("got %v, want the claim of billing", err)
	}
	t.audit("Role")
}

func shortOutage(t *team) {
	s := t.machine(t.proxied)
	fence := t.lock(s, "orders")
	var requests atomic.Int32
	t.Break(func(r *s3test.Request) {
		if requests.Add(1) <= 4 {
			r.Drop()
		}
	})
	t.must(put(s, fence, "Role"))
	t.audit("Role")
}

func longOutage(t *team) {
	var log strings.Builder
	runner := t.place(t.proxied)
	runner.Team.Timeout = 100 * time.Millisecond
	s := t.open(runner, store.Options{Log: func(format string, a ...any) { fmt.Fprintf(&log, "12:00:01Z "+format+"\r\n", a...) }})
	fence := t.lock(s, "orders")
	t.must(put(s, fence, "Before"))
	t.Break((*s3test.Request).Drop)
	t.want(put(s, fence, "First"), record.ErrWrite, bucket.ErrUnreachable)
	t.want(put(s, fence, "Second"), record.ErrWrite)
	t.want(s.Read(record.Latest(ctx), func(record.View) error { return nil }), bucket.ErrUnreachable)
	_, err := s.Emergency([]record.Evidence{{Stack: fence.Stack, ID: "First", Gen: 1, Nonce: "n-1", At: time.Now()}})
	t.must(errors.Join(err, s.Close(), os.RemoveAll(runner.Dir)))

	for range 2 {
		_, err := t.machine(t.direct).ImportLog(ctx, strings.NewReader(log.String()))
		t.must(err)
	}
	t.must(t.machine(t.direct).Read(ctx, func(v record.View) error {
		got, err := v.Evidence(fence.Stack)
		if len(got) != 1 || got[0].Nonce != "n-1" {
			t.Errorf("evidence from the log: %+v", got)
		}
		return err
	}))
	if stored := t.audit("Before"); len(stored) != 1 {
		t.Errorf("stored %v", stored)
	}
}

func readerInOutage(t *team) {
	laptop := t.place(t.proxied)
	s := t.open(laptop, store.Options{})
	fence := t.lock(s, "orders")
	t.must(errors.Join(put(s, fence, "Role"), s.Close()))
	t.Break(func(r *s3test.Request) { <-t.Context().Done(); r.Drop() })
	laptop.Team.Wait = 20 * time.Millisecond
	_, err := store.Open(laptop.Dir, store.Options{Team: laptop.Team})
	t.want(err, record.ErrWrite, bucket.ErrUnreachable)

	reader := t.open(laptop, store.Options{ReadOnly: true})
	if c := reader.Copy(); c.AsOf.IsZero() || c.Problem == "" {
		t.Errorf("the copy is described as %+v", c)
	}
	laptop.Team.Wait, laptop.Team.Background = time.Hour, true
	for _, s := range []*store.Store{reader, t.open(laptop, store.Options{})} {
		t.must(s.Read(ctx, func(v record.View) error {
			_, found, err := v.Record(fence.Stack, "Role", 1)
			if !found {
				t.Error("the copy lacks the record")
			}
			return err
		}))
	}
}

func refusedAccess(t *team) {
	s := t.machine(t.proxied)
	for _, c := range []struct {
		status int
		code   string
		want   error
	}{{400, "ExpiredToken", bucket.ErrCredentials}, {403, "AccessDenied", bucket.ErrDenied}, {404, "NoSuchBucket", bucket.ErrRejected}} {
		fence := t.lock(s, "orders")
		var puts atomic.Int32
		t.Break(func(r *s3test.Request) {
			if r.Refuse(c.status, c.code); r.Method == http.MethodPut && puts.Add(1) > 1 {
				t.Errorf("%s was retried", c.code)
			}
		})
		t.want(put(s, fence, "Role"), record.ErrWrite, c.want)
		t.want(s.Read(record.Latest(ctx), func(record.View) error { return nil }), c.want) // never "no new entry"
		t.Heal()
	}
	t.must(put(s, t.lock(s, "orders"), "Role"))
	t.audit("Role")
}

func unsafeServer(t *team) {
	for _, ignored := range []string{"If-None-Match", "If-Match"} {
		t.Break(func(r *s3test.Request) {
			if r.Header.Get(ignored) != "" {
				r.Accept()
			}
		})
		place := t.place(s3test.URL(t.URL, "unsafe"))
		_, err := store.Init(ctx, place, t.Logf)
		t.want(err, bucket.ErrUnsafe)
		_, err = store.Open(place.Dir, store.Options{Team: place.Team, Create: true})
		t.want(err, record.ErrNoStore)
	}
}

func rolledBack(t *team) {
	laptop := t.place(t.proxied)
	s := t.open(laptop, store.Options{})
	t.must(errors.Join(put(s, t.lock(s, "orders"), "Role"), s.Close()))
	t.Break(func(r *s3test.Request) {
		if strings.HasSuffix(r.URL.Path, "/0000000000000002") {
			r.Refuse(http.StatusNotFound, "NoSuchKey")
		}
	})
	for _, readOnly := range []bool{false, true} {
		_, err := store.Open(laptop.Dir, store.Options{Team: laptop.Team, ReadOnly: readOnly})
		t.want(err, teamlog.ErrDiverged)
	}
	t.audit("Role")
}

func otherRegion(t *team) {
	var redirects atomic.Int32
	t.Break(func(r *s3test.Request) {
		if !strings.Contains(r.Header.Get("Authorization"), "/eu-north-1/") {
			redirects.Add(1)
			r.Refuse(http.StatusMovedPermanently, "PermanentRedirect").Set("X-Amz-Bucket-Region", "eu-north-1")
		}
	})
	if t.lock(t.machine(t.proxied), "orders"); redirects.Load() != 1 {
		t.Errorf("%d redirects, want one", redirects.Load())
	}
}

func lastWrite(t *team) {
	fence := t.lock(t.machine(t.direct), "orders")
	t.Break(func(r *s3test.Request) {
		answer, serverNow := r.Execute(), time.Now().UTC().Add(-3*time.Minute)
		answer.Set("Date", serverNow.Format(http.TimeFormat))
		answer.Set("Last-Modified", serverNow.Add(-9*time.Minute).Format(http.TimeFormat))
	})
	before := time.Now()
	if at := t.machine(t.proxied).LastWrite(fence.Stack).Add(9 * time.Minute); at.Before(before) || at.After(time.Now()) {
		t.Errorf("the last write is off by %s", time.Since(at))
	}
}

func oddNames(t *team) {
	s, names := t.machine(t.direct), []string{"a", "a!b", "a%21b", "a/b", "..", "a b+c&d=é?#", strings.Repeat("n", 128)}
	for _, name := range names {
		t.must(put(s, t.lock(s, name), name))
	}
	t.audit(names...)
}
