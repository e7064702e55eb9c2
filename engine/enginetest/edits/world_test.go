//go:build long

package edits

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// A world is a simulated cloud, a store, and one stack in them. Each of its commands is a process of its own.
type world struct {
	disclosed disclosedRequests

	dir     string
	cloud   *awssim.Server
	handler *handler
	stack   record.StackID // known from the first plan on
	name    string         // of that stack
	log     strings.Builder

	team      bool // the store is a team's
	processes int  // how many have started

	onlyTakesLock    bool // see step.unrecovered
	forgetsUnapplied bool // see forgetUnapplied

	moves       []string // the values of --move for the next plans
	undoesDrift []string // those of --undo-drift
	takeOvers   []string // those of --take-over
	otherStack  otherStack

	objectVersions map[string]string // the IDs in the bucket of artifacts, by the catalog's names; nil until there is one
	rotations      int               // of the secret outside the stack
	unseen         []unseenHotfix
}

// rest is longer than every delay of the cloud.
const rest = time.Hour

func newWorld() *world {
	w := &world{
		dir:     must(os.MkdirTemp("", "edits-")),
		name:    firstStack,
		cloud:   must(awssim.New(awssim.Config{ID: "sim-edits"})),
		handler: &handler{things: map[string]object{}},
	}
	w.cloud.HandleCustomResources(w.handler.handle)
	return w
}

func (w *world) close() { check(errors.Join(w.cloud.Close(), os.RemoveAll(w.dir))) }

func (w *world) useTeamStore() {
	w.team = true
	check(rig.InitTeamStore(w.dir))
}

func (w *world) write(name, text string) (path string) {
	path = filepath.Join(w.dir, name)
	check(os.WriteFile(path, []byte(text), 0o600))
	return path
}

func (w *world) note(format string, args ...any) { fmt.Fprintf(&w.log, format+"\n", args...) }

// plan plans a template, or the destroy if there is none.
func (w *world) plan(p *process, t template) *prepare.Change {
	if t == nil {
		return must(rig.PlanDestroy(p.ctx, p.App, w.stack))
	}
	change := must(w.planText(p, w.name, t.String(), w.moves...))
	if change.Plan.Any(func(it *plan.Item) bool { return it.Why.Has(words.NotMovedAtAll) }) { // The user wants no move back.
		change = must(w.planText(p, w.name, t.String(), append(w.moves, plan.MoveNone)...))
	}
	w.stack = change.Plan.Stack
	return change
}

func (w *world) planText(p *process, stack, text string, moves ...string) (*prepare.Change, error) {
	if strings.Contains(text, artifacts) {
		w.provideArtifacts()
	}
	file := w.write(stack+".yaml", w.withVersionIDs(text))
	return rig.Plan(p.ctx, p.App, rig.Request{Target: file, Moves: moves, UndoDrift: w.undoesDrift, TakeOver: w.takeOvers})
}

// apply runs a plan, and notes the changing calls and the result.
func (w *world) apply(p *process, change *prepare.Change, request rig.Consent) runner.Result {
	calls := len(w.cloud.Log())
	result, err := rig.Apply(p.ctx, p.App, change, request, prepare.Control{Sink: w.disclosed.watch(w.cloud, change.Plan)})
	w.noteCalls(calls)
	if p.ctx.Err() != nil {
		w.note("  killed")
		return runner.Result{Outcome: deploy.Outcome{Exit: deploy.ExitInterrupted}}
	}
	if err != nil && p.struck() && strings.HasPrefix(err.Error(), "upload ") { // Uploads come before the run, so it has no result.
		w.note("  %v", err)
		return runner.Result{Outcome: deploy.Outcome{Exit: deploy.ExitError}}
	}
	check(err)
	w.noteResult(result)
	if result.Exit == deploy.ExitDone {
		w.checkRequestsSucceeded(must(p.Records(p.ctx, change.Plan.Stack)).Records)
	}
	return result
}

// recoverStack does what a user does after a run that stopped: take the lock, keep what is certain, and retry a create that left nothing.
func (w *world) recoverStack(stack record.StackID) runner.Result {
	p := w.start()
	defer p.end()
	status := must(p.StackInfo.Status(p.ctx, stack))
	if status.Lock == nil && len(status.Uncertain)+len(status.Moving) == 0 {
		return runner.Result{}
	}
	request := deploy.RecoverRequest{Stack: stack, Auto: !w.onlyTakesLock}
	if status.Lock != nil {
		request.TakeLock = status.Lock.RunID
	}
	result := w.decide(p, request, action.Retry, func(string) bool { return !w.onlyTakesLock })

	hopeless := func(id string) bool {
		return slices.ContainsFunc(result.Items, func(item deploy.ItemResult) bool { return item.ID == id && cannotBeRetried(item) })
	}
	if slices.ContainsFunc(result.Items, cannotBeRetried) {
		w.decide(p, deploy.RecoverRequest{Stack: stack}, action.Abandon, hopeless)
	}
	return result
}

// cannotBeRetried reports whether a retry has ended so that the user lets its create go.
// If that were to lose an object, the destroy would leave it, which fails the story.
func cannotBeRetried(item deploy.ItemResult) bool {
	lacksSecret := item.Reason == words.RunRetryNeedsSecrets.With().String() // Secrets are not stored (S15).
	placeIsTaken := testtool.Says(item.Reason, words.ExistsNotFound.With())  // A later template has put another resource there.
	return lacksSecret || placeIsTaken
}

// decide runs a recovery with one choice for the chosen resources whose creates stay uncertain. It reclaims an
// untagged object that a failed create has left, because Reclaim leaves that decision to the user.
func (w *world) decide(p *process, request deploy.RecoverRequest, choice action.Kind, chosen func(id string) bool) runner.Result {
	for _, finding := range must(p.Repair.Findings(p.ctx, request.Stack, true)) {
		w.note("  finding: %s: %s", finding.ID, finding.Summary)
		isOpen := finding.Verdict == verdict.Uncertain || (finding.Verdict == verdict.Unreadable && choice == action.Abandon)
		for _, option := range finding.Offered {
			reclaimsHalfMade := finding.Verdict == verdict.HalfMade && option.Choice == action.Reclaim
			isAnswer := (isOpen && option.Choice == choice) || reclaimsHalfMade
			if isAnswer && chosen(finding.ID) {
				request.Decide = append(request.Decide, p.Repair.Decision(&finding, option))
			}
		}
	}
	calls := len(w.cloud.Log())
	result := must(p.Repair.Recover(p.ctx, request, prepare.Control{}))
	w.noteCalls(calls)
	w.noteResult(result)
	time.Sleep(rest)
	return result
}

// objects lists what the cloud has, as if the hotfixes that may stay had not been made.
func (w *world) objects(p *process) []object {
	state := w.cloud.State()
	state.Requests = nil
	state.Resources = slices.DeleteFunc(state.Resources, func(r *awssim.Resource) bool { return r.ID == artifacts }) // It is large.
	objects := objectsOf(decode(w.withVersionNames(encode(state))), must(p.Records(p.ctx, w.stack)).Records)
	for _, o := range objects {
		for _, u := range w.unseen {
			u.overlook(o)
		}
	}
	linkPublications(objects, state)
	return append(objects, w.handler.objects()...)
}

// outputs is nil for a stack whose first deploy was killed after its last change, if no later one had anything to store.
func (w *world) outputs(p *process) []record.Output {
	if plan.LastWithOutputs(must(p.StackInfo.History(p.ctx, w.stack)).Runs) == nil {
		return nil
	}
	return must(p.StackInfo.Outputs(p.ctx, w.stack)).Run.Outputs
}

func (w *world) notePlan(change *prepare.Change) {
	for _, item := range change.Plan.Items {
		if item.Action != action.Noop {
			w.note("  plan: %s %s %s, needs %v: %s", item.Action, item.ID, item.Order, item.Needs, item.Detail)
		}
	}
}

func (w *world) noteCalls(since int) {
	for _, call := range w.cloud.LogAfter(since) {
		if call.Changing {
			w.note("  call: %s %s %v: %s %s", call.Operation, call.Target, cmp.Or(call.Params["PatchDocument"], ""), call.Outcome, call.Fault)
		}
	}
}

func (w *world) noteResult(result runner.Result) {
	for _, item := range result.Items {
		if item.Reason != "" {
			w.note("  result: %s %s is %s: %s", item.Action, item.ID, item.Result, item.Reason)
		}
	}
	w.note("  exit %d: %s", result.Exit, result.Summary)
}

// A failure ends a story. It travels as a panic, since a story is also run to shrink it, when no test may fail.
type failure struct {
	check  string // what was wrong, without names; shrinking keeps it
	detail string
}

func fail(check, format string, args ...any) { panic(failure{check, fmt.Sprintf(format, args...)}) }

func check(err error) {
	if err != nil {
		fail("a command failed", "%v", err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
