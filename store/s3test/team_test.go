package s3test_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store"
	"reclaim/store/locate"
	"reclaim/store/s3test"
)

var ctx = context.Background()

// writerEnv makes the test binary a writer that runs until it is killed. Its value is "URL FOLDER".
const writerEnv = "RECLAIM_TEST_WRITER"

func TestMain(m *testing.M) {
	for name, value := range map[string]string{"AWS_ACCESS_KEY_ID": s3test.AccessKey, "AWS_SECRET_ACCESS_KEY": s3test.SecretKey,
		"AWS_SESSION_TOKEN": "", "AWS_PROFILE": "", "AWS_REGION": "us-east-1", "AWS_EC2_METADATA_DISABLED": "true",
		"AWS_CA_BUNDLE": "", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull} {
		os.Setenv(name, value)
	}
	if url, dir, ok := strings.Cut(os.Getenv(writerEnv), " "); ok {
		fmt.Fprintln(os.Stderr, writeForever(url, dir))
		os.Exit(1)
	}
	os.Exit(m.Run())
}

// writeForever prints the ID of each record once the store has reported it written.
func writeForever(url, dir string) error {
	place, err := locate.Defaults{}.Place(ctx, url)
	if err != nil {
		return err
	}
	s, err := store.Open(dir, store.Options{Team: place.Team})
	if err != nil {
		return err
	}
	fence, err := takeLock(s, "orders")
	for i := 0; err == nil; i++ {
		id := fmt.Sprintf("R%d-%d", fence.Epoch, i)
		if err = put(s, fence, id); err == nil {
			fmt.Println(id)
		}
	}
	return err
}

// team is one store, reached directly or through a proxy.
type team struct {
	*testing.T
	*s3test.Proxy
	direct, proxied string
	copies          []string
	places          map[string]store.Team // by URL, so that machines share connections
}

func newTeam(t *testing.T, server string) *team {
	prefix, proxy := rand.Text(), s3test.NewProxy(t, server)
	m := &team{T: t, Proxy: proxy, direct: s3test.URL(server, prefix), proxied: s3test.URL(proxy.URL, prefix),
		places: map[string]store.Team{}}
	b := m.place(m.direct).Team.Bucket // not by Init: its races take longer than most tests
	m.must(b.Create(ctx, "hash.key", []byte(strings.Repeat("ab", 32))))
	m.must(b.Create(ctx, "store.json", fmt.Appendf(nil, `{"reclaimStore": 1, "schema": 9, "id": %q}`, prefix)))
	return m
}

func (t *team) must(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (t *team) want(err error, targets ...error) {
	t.Helper()
	for _, target := range targets {
		if !errors.Is(err, target) {
			t.Fatalf("got %v, want %v", err, target)
		}
	}
}

// place is the store as a new machine sees it.
func (t *team) place(url string) store.Place {
	if _, found := t.places[url]; !found {
		p, err := locate.Defaults{}.Place(ctx, url)
		t.must(err)
		p.Team.Wait = time.Minute // a loaded machine is no outage
		t.places[url] = *p.Team
	}
	return store.Place{Dir: t.TempDir(), Team: new(t.places[url])}
}

func (t *team) open(p store.Place, o store.Options) *store.Store {
	t.Helper()
	o.Team = p.Team
	s, err := store.Open(p.Dir, o)
	t.must(err)
	t.Cleanup(func() { s.Close() })
	t.copies = append(t.copies, p.Dir)
	return s
}

func (t *team) machine(url string) *store.Store { return t.open(t.place(url), store.Options{}) }

func (t *team) lock(s *store.Store, name string) record.Fence {
	t.Helper()
	fence, err := takeLock(s, name)
	t.must(err)
	return fence
}

func takeLock(s *store.Store, name string) (record.Fence, error) {
	id := record.StackID{Name: name,
		Scope: resource.Scope{Partition: "aws", Account: "111111111111", Region: "eu-west-1", Endpoint: "[::1]:80"}}
	want := record.Lock{Stack: id, RunID: rand.Text(), Owner: store.Owner()}
	got, err := s.Acquire(ctx, want)
	if held, ok := errors.AsType[*record.LockedError](err); ok {
		got, err = s.Take(ctx, held.Lock.RunID, want)
	}
	return record.Fence{Stack: id, RunID: got.RunID, Epoch: got.Epoch}, err
}

// put writes a record that claims the resource of the same name.
func put(s *store.Store, fence record.Fence, id string) error {
	r := record.Record{Stack: fence.Stack, ID: id, Gen: 1, Type: "AWS::IAM::Role", Status: record.Created,
		Key: resource.Key{"Name": id}, Claim: id}
	return s.Write(ctx, fence, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: "put"}) })
}

// audit checks that every write in done is stored, none twice, and that all copies agree with a new one. It returns the stored IDs.
func (t *team) audit(done ...string) (stored []string) {
	t.Helper()
	t.Drain()
	copies, truth := slices.Clone(t.copies), t.export(t.TempDir())
	for _, dir := range copies {
		if d := cmp.Diff(string(truth), string(t.export(dir))); d != "" {
			t.Errorf("a copy differs: %s", d)
		}
	}
	all, err := record.DecodeExport(truth) // it refuses two records with one claim
	t.must(err)
	for _, s := range all.Stacks {
		if n := len(s.Journal); n != len(s.Records) || n > 0 && s.Journal[n-1].Seq != uint64(n) {
			t.Errorf("%s has %d records, and these steps: %v", s.Stack, len(s.Records), s.Journal)
		}
		for _, r := range s.Records {
			stored = append(stored, r.ID)
		}
	}
	for _, id := range done {
		if !slices.Contains(stored, id) {
			t.Errorf("%s was reported written and is lost", id)
		}
	}
	return stored
}

func (t *team) export(dir string) []byte {
	s := t.open(store.Place{Dir: dir, Team: t.place(t.direct).Team}, store.Options{})
	flaws, err := s.Check(ctx, nil)
	if err != nil || len(flaws) > 0 {
		t.Errorf("check: %v, %+v", err, flaws)
	}
	e, _, err := s.Export(ctx)
	t.must(err)
	b, err := e.Encode()
	t.must(err)
	return b
}
