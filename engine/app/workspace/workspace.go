package workspace

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/support/pace"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/signin"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// A Workspace serves one invocation of the program. Set its fields before the first call; after that it is safe for concurrent use.
type Workspace struct {
	Env
	Options
	// Notify receives warnings and remarks for the user, from any goroutine but one at a time. It may be nil.
	Notify func(message string)
	// WatchApp returns the watcher for one run of a CDK app or of an image build. The function may be nil, or return
	// nil; see StartApp.
	WatchApp func(announcement words.Message) AppWatcher
	// WatchUploads receives the progress of uploads instead of Notify, from any goroutine. It may be nil.
	WatchUploads func(progress words.Message)
	// Tracer is the tracer that the request contexts carry. It may be nil.
	Tracer *trace.Tracer
	// SignIns is the coordinator that the request contexts carry. It may be nil.
	SignIns *signin.Coordinator
	// Mask learns the public words and private values of each opened stack. It is nil unless the output is public.
	Mask *redact.Mask

	projects projectFiles

	toolProfiles sync.Map // stack name → the profile in its samconfig.toml or Serverless package
	cdkRoutes    sync.Map // stack name → the choice between its cdk.json and the shell
	said         sync.Map // the lines that TellOnce has shown

	notifying  sync.Mutex
	warnedOfCI sync.Once

	pacing sync.Once
	pace   *pace.Control // see sharedPace

	mu      schedule.Mutex // held while the store is opened, which can wait for another process
	store   Store          // nil until first used
	team    atomic.Value   // the store again, if it is a team store
	teamErr error          // why the team store failed to open

	awaitsUpgrade atomic.Bool
}

// Env is what the application needs from outside. Package main provides it.
type Env struct {
	Getenv func(string) string
	Getwd  func() (string, error)
	Clock  deploy.Clock

	OpenStore     func(location string, o StoreOptions) (Store, error)
	NewStoreAdmin func(StoreOptions) StoreAdmin
	// Discover finds the nearest store in a folder or above it.
	Discover func(start string) (dir string, ok bool)

	Types     Types
	OpenCloud func(ctx context.Context, c CloudConfig, types []string) (Cloud, error)

	MachineID func() string
	Owner     func() record.Owner
	Alive     func(record.Owner) resource.Tri
}

// Options apply to every request. The zero value uses the defaults.
type Options struct {
	StorePath       string
	ReadOnly        bool // never write to the store, not even a lock file
	OnlyPlans       bool // the command only plans, so it can use a team store in an older format
	Offline         bool // read a team store from this machine's copy only
	NeedsLatest     bool // never fall back on that copy, unless Offline is set
	StaysOpen       bool // set for an interactive UI, whose reads never wait for a team store
	Region          string
	Profile         string
	Role            string        // assumed for every stack, but not for the store
	Scope           string        // ACCOUNT/REGION; picks among stacks of one name
	VisibilityDelay time.Duration // the minimum wait for a new resource to become visible in AWS
	Parallel        int           // the most calls that are under way at once; 0 for the default
	// MaxCall and MaxWindow shorten the deadline of a call and the visibility delay, unless they are zero. That is only
	// safe in a simulated cloud (S12, S33).
	MaxCall, MaxWindow time.Duration
	// Timeouts override the default timeouts of resource types.
	Timeouts map[string]time.Duration
	// Asked is the user's command line. Plans take their options from it, and suggested commands repeat it.
	Asked command.Invocation
}

// DestroysThrowaway reports whether this is "destroy --throwaway".
func (ws *Workspace) DestroysThrowaway() bool {
	return ws.Asked.Verb == command.Destroy && ws.Asked.Throwaway != ""
}

// Now returns the local time.
func (ws *Workspace) Now() time.Time { return ws.Clock.Now() }

func (ws *Workspace) sleep(ctx context.Context, d time.Duration) error { return ws.Clock.Sleep(ctx, d) }

// RunOwner returns this process as its runs record it, with the flags that select its credentials.
func (ws *Workspace) RunOwner() record.Owner {
	o := ws.Owner()
	o.Profile = ws.Profile
	o.Role = ws.Role
	return o
}

// Who returns USER@HOST, as the journal records it.
func (ws *Workspace) Who() string {
	o := ws.Owner()
	return o.SystemUser() + "@" + o.Host
}

// Tell passes a warning or remark on to the user.
func (ws *Workspace) Tell(f words.Message) { ws.PassOn(f.String()) }

// ReportUpload passes the progress of an upload on to the user.
func (ws *Workspace) ReportUpload(progress words.Message) {
	if ws.WatchUploads != nil {
		ws.WatchUploads(progress)
		return
	}
	ws.Tell(progress)
}

// TellOnce is like Tell, but shows each message only once, even if several plans produce it.
func (ws *Workspace) TellOnce(f words.Message) {
	if _, isSaid := ws.said.LoadOrStore(f.String(), true); !isSaid {
		ws.Tell(f)
	}
}

// PassOn passes a line of text to Notify. Unlike Tell, it takes text that is already formatted.
func (ws *Workspace) PassOn(line string) {
	if ws.Notify != nil {
		ws.notifying.Lock()
		defer ws.notifying.Unlock()
		ws.Notify(line)
	}
}

// mostStacksAtOnce limits how many stacks run concurrently. The limit keeps the progress display readable, and is well
// below the number of event files that a store keeps.
const mostStacksAtOnce = 16

// StacksAtOnce returns how many stacks may be planned or run concurrently. --parallel can lower the number.
func (ws *Workspace) StacksAtOnce() int {
	return min(mostStacksAtOnce, cmp.Or(ws.Parallel, mostStacksAtOnce))
}
