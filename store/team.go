package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

// refreshedName is a file whose modification time says when the copy was last complete.
const refreshedName = "refreshed"

// Team names a store in a bucket. The store's folder then has only a copy, which can be deleted between runs.
type Team struct {
	URL    string
	Bucket bucket.Bucket

	Offline    bool // read the copy and send nothing
	Background bool // open from the copy at once and refresh behind
	NoFallback bool // a reader waits for the bucket like a writer, and fails instead of using an old copy

	Timeout   time.Duration // for retrying one request; 0: 30 s
	Wait      time.Duration // how long a reader waits for a silent bucket; 0: 2 s
	Heartbeat time.Duration // 0: 1 min
}

// writerWaits is how many times longer than a reader a command waits that has no copy to fall back on.
const writerWaits = 5

// team keeps a Store's file a copy of the logs in a bucket.
type team struct {
	Team
	store  *Store
	bucket *bucket.Retrying
	log    *teamlog.Log

	ctx        context.Context // of background work
	cancel     context.CancelFunc
	background sync.WaitGroup
	all        coalescer // for refreshes of the whole copy

	awaitsUpgrade atomic.Bool // the bucket's store had an older schema when its manifest was last read

	mu      sync.Mutex
	stacks  map[record.StackID]*teamStack
	asOf    time.Time // when the last complete refresh began
	polled  time.Time // when the bucket was last asked, with or without success
	polling bool      // a refresh is running in the background
	problem error     // why the last refresh failed
}

// teamStack is what this process knows about one stack's log. team.mu guards the plain fields.
type teamStack struct {
	refreshes coalescer

	verified     bool   // the log has the entry that the copy stands at
	locked       bool   // by anyone
	missing      uint64 // an entry of this process that the copy lacks, or 0
	lastWrite    time.Time
	snapshotDue  bool
	pastSnapshot bool               // this process has seen entries that the stack's snapshot lacks
	stopBeating  context.CancelFunc // set while this process has the lock
}

func newTeam(s *Store, config Team) *team {
	config.Wait = cmp.Or(config.Wait, 2*time.Second)
	config.Heartbeat = cmp.Or(config.Heartbeat, time.Minute)
	t := &team{Team: config, store: s, bucket: config.retrying(), stacks: map[record.StackID]*teamStack{}}
	owner := Owner()
	t.log = &teamlog.Log{Bucket: t.bucket, Schema: schemaOf(migrations), By: owner.User + "@" + owner.Host}
	t.ctx, t.cancel = context.WithCancel(context.Background())
	return t
}

func (t Team) retrying() *bucket.Retrying {
	return bucket.Retry(t.Bucket, cmp.Or(t.Timeout, 30*time.Second))
}

// with runs f on a stack's state, under the mutex.
func (t *team) with(id record.StackID, f func(*teamStack)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stacks[id] == nil {
		t.stacks[id] = &teamStack{}
	}
	f(t.stacks[id])
}

// where returns the stacks whose state matches.
func (t *team) where(match func(*teamStack) bool) (ids []record.StackID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for id, s := range t.stacks {
		if match(s) {
			ids = append(ids, id)
		}
	}
	return ids
}

func (t *team) manifest(ctx context.Context) (manifest, error) {
	o, err := t.bucket.Get(ctx, manifestName)
	if errors.Is(err, bucket.ErrNotFound) && t.store.id != "" {
		return manifest{}, fmt.Errorf("%w at %s, but this machine has a copy of one. Save it first, with state export --offline --out FILE",
			record.ErrNoStore, t.URL)
	}
	if errors.Is(err, bucket.ErrNotFound) {
		return manifest{}, fmt.Errorf("%w at %s. Check the URL, or create it with reclaim store init", record.ErrNoStore, t.URL)
	}
	if err != nil {
		return manifest{}, err
	}
	m, err := decodeManifest(o.Body)
	if err == nil {
		t.awaitsUpgrade.Store(m.Schema < schemaOf(migrations))
	}
	return m, err
}

// open makes the copy usable. It downloads a damaged copy again.
func (t *team) open() error {
	err := t.openCopy()
	if errors.Is(err, record.ErrDamaged) && !t.Offline {
		t.store.opts.Log("this machine's copy of %s is damaged; downloading it again", t.URL)
		err = os.Remove(t.store.path)
		if err == nil {
			err = t.openCopy()
		}
	}
	if err == nil {
		err = t.firstRefresh()
	}
	if errors.Is(err, bucket.ErrUnreachable) && !t.store.opts.ReadOnly {
		return fmt.Errorf("%w: %w", record.ErrWrite, err)
	}
	return err
}

func (t *team) openCopy() error {
	if _, err := os.Lstat(t.store.path); errors.Is(err, fs.ErrNotExist) {
		if err := t.createCopy(); err != nil {
			return err
		}
	}
	if err := t.store.identify(migrations); err != nil {
		return err
	}
	if info, err := os.Stat(filepath.Join(t.store.dir, refreshedName)); err == nil {
		t.asOf = info.ModTime()
	}
	return t.store.readSnapshot(t.ctx, func(v *view) error {
		if t.Offline { // a damaged copy is better than none
			return t.loadPositions(v)
		}
		return cmp.Or(v.verifyAll(), t.loadPositions(v))
	})
}

var errNoCopy = errors.New("this machine has no copy of the store yet. Run the command without --offline")

func (t *team) createCopy() error {
	if t.Offline {
		return errNoCopy
	}
	var m manifest
	err := t.await(t.ctx, func(ctx context.Context) (err error) { m, err = t.manifest(ctx); return err })
	if err != nil {
		return err
	}
	t.asOf = time.Time{}
	m.seal = seal{}
	if err := os.RemoveAll(filepath.Join(t.store.dir, refreshedName)); err != nil {
		return err
	}
	schema := schemaOf(migrations)
	if copyMayKeep(m.Schema) {
		schema = m.Schema
	}
	_, err = create(t.store.dir, nil, func(tx *tx) error {
		return errors.Join(tx.putManifest(m), tx.put(bucketMeta, metaSchema, schema), tx.put(bucketMeta, metaCopyOf, t.URL))
	})
	return err
}

// firstRefresh must succeed for a writer. A reader falls back on the copy.
func (t *team) firstRefresh() error {
	complete := !t.asOf.IsZero()
	needsLatest := !t.store.opts.ReadOnly && !t.Background
	switch {
	case t.Offline && !complete:
		return errNoCopy
	case t.Offline:
		t.problem = errOffline
	case needsLatest:
		if err := t.await(t.ctx, t.refreshAll); err != nil {
			return err
		}
		return t.checkMayWrite()
	case !complete, t.NoFallback:
		return t.await(t.ctx, t.refreshAll)
	case t.Background:
		t.poll()
		return nil
	default:
		err := t.bucket.UntilSilent(t.ctx, t.Wait, t.refreshAll)
		if err == nil || invalidatesCopy(err) {
			return err
		}
		t.noteRefresh(err)
	}
	c := t.store.Copy()
	t.store.opts.Log("showing %s as of %s (%s ago): %s", c.URL, c.AsOf.Format(time.DateTime), time.Since(c.AsOf).Round(time.Second), c.Problem)
	return nil
}

func (t *team) close() {
	t.saveSnapshots()
	t.mu.Lock()
	t.cancel() // under the mutex, so that no background work starts after it
	t.mu.Unlock()
	t.background.Wait()
}

// Name returns a team store's URL, or a local store's folder.
func (s *Store) Name() string { return Place{s.dir, s.opts.Team}.String() }

// Copy describes this machine's copy of a team store. It returns nil for a local store.
func (s *Store) Copy() *record.Copy {
	t := s.team
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	c := &record.Copy{URL: t.URL, AsOf: t.asOf, IsPending: t.polled.IsZero() && !t.Offline}
	if t.problem != nil {
		c.Problem = t.problem.Error()
	}
	return c
}

// LastWrite returns when the run that has locked a stack last wrote to a team store, or zero if that is unknown.
// It may be called inside Read.
func (s *Store) LastWrite(stack record.StackID) (at time.Time) {
	if s.team != nil {
		s.team.with(stack, func(ts *teamStack) { at = ts.lastWrite })
	}
	return at
}
