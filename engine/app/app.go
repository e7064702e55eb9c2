package app

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/filewatch"
	"reclaim/engine/support/pace"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// App serves one invocation of the program. Set its fields before the first call; after that it is safe for concurrent use.
type App struct {
	Env
	Options
	// Notify receives warnings and remarks for the user, from any goroutine but one at a time. It may be nil.
	Notify func(message string)
	// Reading is told of each file or folder before a plan reads it, from any goroutine. It may be nil.
	Reading func(filewatch.Source)
	// Tracer is the one that the requests' contexts carry. It may be nil.
	Tracer *trace.Tracer

	samProfiles sync.Map // stack name → the profile in its samconfig.toml
	cdkRoutes   sync.Map // stack name → the choice between its cdk.json and the shell
	outputs     outputsFiles
	said        sync.Map // has the lines of notifyOnce
	supplied    sync.Map // parameterKey → value

	movedChecked sync.Once // see checkMovedTargets
	notifying    sync.Mutex
	backingUp    sync.Mutex // stacks that run together must not pick the same name for their backups
	warnedOfCI   sync.Once

	turns deploy.Turns // shared by all runs

	pacing sync.Once
	pace   *pace.Control // see connector.sharedPace

	mu      sync.Mutex
	store   Store        // nil until first used
	team    atomic.Value // the store again, if it is a team store
	teamErr error        // why that did not open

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
	OnlyPlans       bool // nothing but plans is written, so a team store that awaits its upgrade will do
	Offline         bool // read a team store from this machine's copy only
	StaysOpen       bool // a UI: reads never wait for a team store
	Region          string
	Profile         string
	Role            string        // assumed for every stack, but not for the store
	Scope           string        // ACCOUNT/REGION; picks among stacks of one name
	VisibilityDelay time.Duration // the least time that AWS gets to show a new resource
	Parallel        int           // the most calls that are under way at once; 0 for the default
	// Timeouts replace the deadlines of types.
	Timeouts map[string]time.Duration
	// Asked is the command line. Plans take their switches from it, and suggested commands repeat it.
	Asked command.Invocation
}

// DestroysThrowaway reports whether this is "destroy --throwaway".
func (a *App) DestroysThrowaway() bool {
	return a.Asked.Verb == command.Destroy && a.Asked.Throwaway != ""
}

// Now returns the local time.
func (a *App) Now() time.Time { return a.Clock.Now() }

// Who returns USER@HOST, as the journal records it.
func (a *App) Who() string {
	o := a.Owner()
	return o.User + "@" + o.Host
}

func (a *App) notify(f words.Fact) { a.passOn(f.String()) }

// notifyOnce is notify for what each plan of a command would repeat.
func (a *App) notifyOnce(f words.Fact) {
	if _, isSaid := a.said.LoadOrStore(f.String(), true); !isSaid {
		a.notify(f)
	}
}

// passOn is notify for a line that somebody else has worded.
func (a *App) passOn(line string) {
	if a.Notify != nil {
		a.notifying.Lock()
		defer a.notifying.Unlock()
		a.Notify(line)
	}
}

// Line formats a command for the user to copy. It repeats the flags that select the store and the cloud.
func (a *App) Line(args ...string) string { return a.flags().Line(args...) }

func (a *App) flags() command.Flags {
	flags := slices.Concat(
		command.Optional("--store", a.StorePath),
		command.Optional("--region", a.Region),
		command.Optional("--profile", a.Profile),
		command.Optional("--role-arn", a.Role),
	)
	if a.VisibilityDelay != 0 {
		flags = append(flags, "--visibility-delay", a.VisibilityDelay.String())
	}
	return flags
}
