package deploy

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// This file has what an export to CloudFormation (cfn_export.go) and its cancelling share: the lock, and the search for
// CloudFormation's stack (S82). Start at runExport.
//
// Either may follow a killed run, whose change set CloudFormation may still be executing. So earlierChangeSets and
// awaitStack wait until CloudFormation is idle. They also make sure that a stack with our name is the export's own, and
// not one that somebody has created since.

// StackExport names one export of a stack.
type StackExport struct {
	Stack     record.StackID
	CFNExport record.CFNExport
	Service   cfn.Service
	// LastRun is the stack's last run at the time of the review.
	LastRun string
	// FlagPrefix stands before a resource in a suggested flag.
	FlagPrefix string
}

// NewExportName returns a new random name for an export to CloudFormation (record.CFNExport.Name).
func NewExportName() string { return "reclaim-export-" + random(6) }

// exporter is one run of an export, or of its cancelling.
type exporter struct {
	*handover
	exportJournal
	name        string // see record.CFNExport
	flagPrefix  string // see StackExport.FlagPrefix
	executing   bool   // CloudFormation may be carrying out a change set of this run
	hasExecuted bool   // it has come to the end of one
	rolledBack  bool   // it has tried one, and failed
}

// runExport takes the lock, which also records the export to CloudFormation, and then calls do. If do returns nil, the
// run ends with the message finished.
func runExport(ctx context.Context, env Env, l StackExport, verb string, finished words.Message, do func(context.Context, *exporter) error) (Outcome, error) {
	lock := env.newLock(l.Stack, verb)
	ctx = trace.WithRun(ctx, lock.RunID)
	lock.Basis.CFNExport = &l.CFNExport
	lock, err := env.Store.Acquire(ctx, lock)
	if err != nil {
		return Outcome{}, err
	}
	records, err := readUsable(ctx, env, l.Stack)
	if err == nil {
		err = l.checkNoRunSince(ctx, env.Store)
	}
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	item := event.Item{ID: l.Stack.Name, Type: cfn.NestedType, Action: action.Kind(verb)}
	return runLocked(ctx, env, lock, records, []event.Item{item}, nil, func(ctx context.Context, s *activeRun) ending {
		defer s.watchDrain(ctx)()
		x := &exporter{handover: newHandover(s, l.Service), name: l.CFNExport.Name, flagPrefix: l.FlagPrefix}
		var err error
		x.exportJournal, err = l.readJournal(ctx, env.Store)
		if err == nil {
			err = do(ctx, x)
		}
		switch _, isMessage := errors.AsType[words.Message](err); {
		case err == nil:
			return ends(event.Done, finished)
		case errors.Is(err, errLetGoStopped):
			return ends(event.Skipped, words.CFNExportStopped.With())
		case isMessage && !x.rolledBack:
			return ends(event.Blocked, err)
		}
		return failed(err)
	}), nil
}

// checkNoRunSince refuses to continue if another run has started since the user reviewed the export. The newest run is
// the caller's own.
func (l StackExport) checkNoRunSince(ctx context.Context, st record.Store) error {
	return st.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(l.Stack)
		if n := len(runs); err == nil && (n < 2 || runs[n-2].ID != l.LastRun) {
			return words.CFNExportStale.With(l.Stack.Name).AsRefusal()
		}
		return err
	})
}

// earlierChangeSets waits until none of the change sets from earlier runs is being created or executed, and returns the
// executable ones by name. A stack's status may not show yet that a change set is being executed.
func (x *exporter) earlierChangeSets(ctx context.Context) (map[string]*cfn.ChangeSet, error) {
	found := map[string]*cfn.ChangeSet{}
	for _, name := range slices.Concat(x.executed, x.changeSets) {
		var set *cfn.ChangeSet
		err := x.pollUntil(ctx, func() (ok bool, err error) {
			set, err = x.service.FindChangeSet(ctx, x.stack.Name, name)
			return set == nil || !(set.Pending() || set.Executing), err
		})
		if err != nil {
			return nil, err
		}
		if set != nil && set.Available && slices.Contains(x.changeSets, name) {
			found[name] = set
		}
	}
	return found, nil
}

// errStranger means that the stack of our name is somebody else's.
var errStranger = errors.New("another stack")

// claim journals the ID of a stack that this export has created, and returns an error for any other stack.
func (x *exporter) claim(ctx context.Context, s *cfn.Stack) error {
	made, err := x.hasMade(ctx, x.service, s)
	if err != nil {
		return err
	}
	if !made {
		return errStranger
	}
	return x.note(ctx, notedStack, s.ID)
}

// awaitStack waits until CloudFormation has no operation in progress on our stack, and returns the stack, or nil if
// there is none. If the stack is not as expected and was never seen busy, it waits a little longer, because the status
// may lag.
func (x *exporter) awaitStack(ctx context.Context, expected func(*cfn.Stack) bool) (s *cfn.Stack, err error) {
	shown := x.now().Add(crash.Scale(stackLag))
	wasBusy := false
	err = x.pollUntil(ctx, func() (ok bool, err error) {
		s, err = x.service.Describe(ctx, x.stack.Name)
		if err != nil || s == nil {
			return true, err
		}
		if err := x.claim(ctx, s); err != nil {
			return false, err
		}
		if s.Busy() && !s.InReview() {
			wasBusy = true
			return false, nil
		}
		if !s.InReview() {
			if steady, err := x.inspect(ctx, s); !steady {
				return false, err
			}
		}
		return wasBusy || expected(s) || x.now().After(shown), nil
	})
	return s, err
}

func anyStack(*cfn.Stack) bool { return true }

// discard deletes a change set, so that nobody can execute it.
func (x *exporter) discard(ctx context.Context, set *cfn.ChangeSet) error {
	send := func(ctx context.Context) error { return x.service.DeleteChangeSet(ctx, set.ID) }
	return x.change(ctx, "DeleteChangeSet", &cfn.Stack{Name: x.stack.Name, ID: set.ID}, send)
}

// protect turns termination protection on or off.
func (x *exporter) protect(ctx context.Context, s *cfn.Stack, on bool) error {
	return x.change(ctx, "UpdateTerminationProtection", s, func(ctx context.Context) error { return x.service.Protect(ctx, s.ID, on) })
}
