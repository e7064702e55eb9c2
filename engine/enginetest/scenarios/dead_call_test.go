package scenarios

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
	"reclaim/store"
	"reclaim/store/bucket"
)

// A job dies as it sets a retention of 14 days, and AWS executes that call just before its deadline. Another machine then
// deploys 30 days. If that machine waited too little, the late call would win.
func TestOneWaitOutlastsADeadJobsCall(t *testing.T) {
	testtool.Long(t)
	const deadline, slack = 30 * time.Second, 5 * time.Second
	for _, pause := range []time.Duration{0, 15 * time.Second, 14 * time.Minute} {
		for _, skew := range []time.Duration{-time.Hour, 0, time.Hour} {
			for _, diesAgain := range []bool{false, true} {
				t.Run(fmt.Sprintf("pause %s, skew %s, second kill %t", pause, skew, diesAgain), func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) {
						w := newDatedTeam(t)
						w.deploy(w.start("runner-1", skew, nil), 7)
						w.cloud.AddFault(awssim.Fault{Operation: "PutRetentionPolicy", Kind: awssim.ExecutedLate, Delay: deadline - time.Second})
						w.deploy(w.start("runner-2", skew, w.hasMetFault), 14)
						died := time.Now()
						time.Sleep(pause)
						if diesAgain {
							second := w.start("runner-3", -skew, nil)
							time.AfterFunc(5*time.Second, second.life.End)
							w.unlock(second)
							w.deploy(second, 60)
						}

						laptop := w.start("laptop", 0, nil)
						began := time.Now()
						left := max(time.Until(died.Add(deadline)), 0)
						announced := max(time.Until(w.unlock(laptop)), 0)
						w.deploy(laptop, 30)
						if announced < left || announced > left+slack {
							t.Errorf("the status announces a wait of %s, but the call has %s left", announced, left)
						}
						if took := time.Since(began); took < left || took > left+slack {
							t.Errorf("the deploy took %s, but the call had %s left", took, left)
						}
						time.Sleep(time.Hour)
						if days := w.cloud.State().LogGroups[0].RetentionInDays; days != 30 {
							t.Errorf("the retention is %d days, want 30", days)
						}
					})
				})
			}
		}
	}
}

// A datedTeam has a simulated cloud, and a store in a bucket that dates its objects as S3 does.
type datedTeam struct {
	*testing.T
	dir   string
	cloud *awssim.Server
	store *store.Team
}

func newDatedTeam(t *testing.T) *datedTeam {
	w := &datedTeam{T: t, dir: t.TempDir()}
	shared := filepath.Join(w.dir, "shared")
	w.must(rig.InitTeamStore(w.dir))
	w.store = &store.Team{URL: "file://" + shared, Bucket: &datedBucket{Bucket: bucket.Folder(shared)}}
	var err error
	w.cloud, err = awssim.New(awssim.Config{ID: "sim-test"})
	w.must(err)
	t.Cleanup(func() { w.must(w.cloud.Close()) })
	return w
}

func (w *datedTeam) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *datedTeam) hasMetFault() bool {
	return slices.ContainsFunc(w.cloud.Log(), func(r awssim.Request) bool { return r.Fault != "" })
}

type datedBucket struct {
	bucket.Bucket
	written sync.Map
}

func (b *datedBucket) Create(ctx context.Context, key string, body []byte) error {
	b.written.LoadOrStore(key, time.Now())
	return b.Bucket.Create(ctx, key, body)
}

func (b *datedBucket) Get(ctx context.Context, key string) (bucket.Object, error) {
	o, err := b.Bucket.Get(ctx, key)
	if at, isDated := b.written.Load(key); isDated {
		o.Age = time.Since(at.(time.Time))
		o.HasServerAge = true
	}
	return o, err
}

type skewedClock struct {
	deploy.Clock
	skew time.Duration
}

func (c skewedClock) Now() time.Time { return c.Clock.Now().Add(c.skew) }

type teamMachine struct {
	*app.App
	ctx  context.Context
	life *rig.Life
}

// start starts Reclaim on a new machine. dies may be nil.
func (w *datedTeam) start(host string, skew time.Duration, dies func() bool) teamMachine {
	m := teamMachine{App: rig.NewApp(w.dir, w.cloud)}
	m.life, m.ctx = rig.NewLife(func() bool { return dies != nil && dies() })
	m.Clock = skewedClock{m.Clock, skew}
	m.Env.Owner = func() record.Owner { return record.Owner{User: "ci", Host: host, BootID: host, PID: 7} }
	m.StorePath = w.store.URL
	m.OpenStore = func(string, workspace.StoreOptions) (workspace.Store, error) {
		return store.Open(filepath.Join(w.dir, host), store.Options{Team: w.store})
	}
	m.life.Bind(&m.Env)
	return m
}

// deploy deploys a retention, and ends the process.
func (w *datedTeam) deploy(m teamMachine, days int) {
	w.Helper()
	defer m.Close()
	defer m.life.End()
	file := filepath.Join(w.dir, "shop.yaml")
	text := fmt.Sprintf("Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: %d}}}", days)
	w.must(os.WriteFile(file, []byte(text), 0o600))
	change, err := rig.Plan(m.ctx, m.App, rig.Request{Target: file})
	w.must(err)
	if _, err := rig.Apply(m.ctx, m.App, change, rig.Approved(change), prepare.Control{}); m.ctx.Err() == nil {
		w.must(err)
	}
}

// unlock takes the stack's lock if it has one. It returns the end of the wait that the status has announced before.
func (w *datedTeam) unlock(m teamMachine) time.Time {
	w.Helper()
	stacks, err := m.StackInfo.Stacks(m.ctx)
	w.must(err)
	if lock := stacks[0].Lock; lock != nil {
		_, err = m.Repair.Recover(m.ctx, deploy.Unlocking(lock.Stack, lock.RunID), prepare.Control{})
		w.must(err)
	}
	return stacks[0].CallsEndBy
}
