package deploy

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file is the second half of "reclaim import": it makes CloudFormation let go of resources that Reclaim has
// recorded (S50). Start at LetGo. A plain DeleteStack would delete the stack's tables and buckets too. So for each
// stack, it:
//   - checks that the stack still has exactly the recorded resources (awaitIdle);
//   - sets Retain on every resource, with a change set that changes nothing else (setRetain);
//   - reads the policies back, and only then deletes the stack (letGo).
//
// Finally, findLost checks that every resource still exists. An export to CloudFormation also uses the handover type.

const (
	stackDeadline = time.Hour        // for one operation of CloudFormation
	stackLag      = 20 * time.Second // until a stack's status shows an operation that was accepted
	stackCall     = time.Minute      // for one call
)

// LastStep is the input of LetGo.
type LastStep struct {
	Stack        record.StackID
	Service      cfn.Service
	Guards       record.Guards // those that the CloudFormation stacks have now
	ImportedWith []string      // see record.Basis
	// FollowsTrial is set if an earlier command has recorded the resources, and CloudFormation still has the stack.
	FollowsTrial bool
}

// LetGo deletes the CloudFormation stacks of the last import and keeps all their resources (S50). Each step is chosen
// from CloudFormation's current state, so a killed run can simply be run again. It stores the stacks' guards.
func LetGo(ctx context.Context, env Env, last LastStep) (Outcome, error) {
	stack := last.Stack
	item := event.Item{ID: stack.Name, Type: cfn.NestedType, Action: record.VerbLetGo}
	lock := env.newLock(stack, record.VerbLetGo)
	lock.Basis.Guards = last.Guards
	lock.Basis.ImportedWith = last.ImportedWith
	var keys []string
	if env.keepsAssets() {
		var err error
		keys, err = env.storedKeys(ctx, stack)
		if err != nil {
			return Outcome{}, err
		}
	}
	lock.Basis.ListsAssets = len(keys) > 0
	return runStoreChanges(ctx, env, lock, []event.Item{item}, nil, func(ctx context.Context, s *activeRun) ending {
		defer s.watchDrain(ctx)()
		h := newHandover(s, last.Service)
		h.followsTrial = last.FollowsTrial
		lost, err := h.run(ctx, keys)
		switch {
		case err == nil && len(lost) == 0:
			return ends(event.Done, words.LetGoDone.With())
		case err == nil && h.repeats:
			// The import must be able to end, because nothing of the stack can be deleted until it does.
			return ends(event.Done, words.LetGoLost.With(strings.Join(lost, ", ")))
		case err == nil:
			return ends(event.Blocked, words.LetGoAgain.With(words.LetGoLost.With(strings.Join(lost, ", "))))
		}
		if _, refused := errors.AsType[words.Message](err); refused {
			return ends(event.Blocked, err)
		}
		if errors.Is(err, errLetGoStopped) {
			return ends(event.Skipped, err)
		}
		return failed(err)
	})
}

// errLetGoStopped ends a handover that was interrupted or took too long. The same command continues it.
var errLetGoStopped = errors.New(words.LetGoStopped.With().String())

// handover takes a stack's resources away from CloudFormation.
type handover struct {
	*task
	service cfn.Service
	repeats bool // the run before it was stopped too, and this one has sent nothing
	// liftsProtection is set if the stack has termination protection from an export, which this run cancels.
	liftsProtection bool
	followsTrial    bool // see LastStep
}

func newHandover(s *activeRun, service cfn.Service) *handover {
	return &handover{task: &task{activeRun: s, planned: &plan.Item{ID: s.stack.Name}}, service: service}
}

// maskError hides secrets in an error's text, because CloudFormation may quote a NoEcho value (S32). err may be nil.
func (h *handover) maskError(err error) error { return maskedError(err, h.maskSecrets) }

// run deletes the imported CloudFormation stacks, and returns the resources that are missing or unreadable afterwards.
// Parents come first, because a parent that retains its nested stacks leaves them as separate stacks.
func (h *handover) run(ctx context.Context, assetKeys []string) (lost []string, _ error) {
	var stacks []record.ImportedStack
	err := h.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(h.stack)
		stacks = record.Imported(runs)
		if n := len(runs); n > 1 { // the last one is this run
			h.repeats = runs[n-2].Verb == record.VerbLetGo && runs[n-2].Exit == ExitBlocked
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if len(stacks) == 0 {
		return nil, words.LetGoMoved.With(h.stack.Name)
	}
	if h.followsTrial {
		err = h.retryImportTags(ctx)
		if err != nil {
			return nil, err
		}
	}
	if err := h.listImportedAssets(ctx, assetKeys); err != nil {
		return nil, err
	}
	for _, imported := range stacks {
		if err := h.letGo(ctx, imported); err != nil {
			return nil, err
		}
	}
	if err := h.putStep(ctx, record.StepStackGone(h.stack.Name), stacks[0].ID); err != nil {
		return nil, err
	}
	return h.findLost(ctx)
}

// letGo deletes one CloudFormation stack, but only after a read shows the Retain policy on every resource.
func (h *handover) letGo(ctx context.Context, imported record.ImportedStack) error {
	s, err := h.retainAll(ctx, imported)
	if err != nil || s == nil {
		return err
	}
	err = h.change(ctx, record.CallDeleteStack, s, func(ctx context.Context) error { return h.service.DeleteStack(ctx, s.ID) })
	if err != nil {
		return err
	}
	s, err = h.awaitIdle(ctx, imported, func(*cfn.Stack) bool { return false })
	if err != nil || s == nil {
		return err
	}
	return words.LetGoNotDeleted.With(s.Name, cmp.Or(h.maskSecrets(s.Reason), s.Status))
}

// retainAll sets the Retain policy on every resource of a stack if necessary, and verifies it. It returns the stack, or
// nil if the stack is gone.
func (h *handover) retainAll(ctx context.Context, imported record.ImportedStack) (*cfn.Stack, error) {
	s, err := h.awaitIdle(ctx, imported, func(*cfn.Stack) bool { return true })
	if err == nil && s != nil && !s.Retained() {
		if err := h.setRetain(ctx, s); err != nil {
			return nil, err
		}
		before := s.Status
		s, err = h.awaitIdle(ctx, imported, func(now *cfn.Stack) bool { return now.Retained() || (now.RolledBack() && now.Status != before) })
	}
	if err != nil || s == nil {
		return nil, err
	}
	// After a failed update the template may say Retain although the resources do not.
	settled := s.Stable() || s.NeverMade() || s.Status == "DELETE_FAILED"
	if !s.Retained() && s.Policy != nil {
		return nil, words.LetGoPolicy.With(words.LetGoNotRetained.With(s.Name, s.Status))
	}
	if !s.Retained() || !settled {
		return nil, words.LetGoNotRetained.With(s.Name, s.Status)
	}
	return s, nil
}

// awaitIdle waits until CloudFormation has no operation in progress on the stack, and a little longer if the stack is
// not as expected. It returns nil if the stack is gone.
func (h *handover) awaitIdle(ctx context.Context, imported record.ImportedStack, expected func(*cfn.Stack) bool) (s *cfn.Stack, err error) {
	shown := h.now().Add(crash.Scale(stackLag))
	err = h.pollUntil(ctx, func() (ok bool, err error) {
		s, err = h.service.Describe(ctx, imported.ID)
		if err != nil || s == nil || s.Busy() {
			return s == nil, err
		}
		if steady, err := h.inspect(ctx, s); !steady {
			return false, err
		}
		return expected(s) || h.now().After(shown), nil
	})
	switch {
	case err != nil || s == nil:
		return nil, err
	case s.Digest() != imported.Digest:
		return nil, words.LetGoMoved.With(s.Name)
	}
	checked := *s
	checked.Protected = s.Protected && !h.liftsProtection
	return s, checked.Check()
}

// inspect loads a stack's details, and reports whether its status stayed the same meanwhile. The check is needed
// because an update shows its new template before it has applied the template.
func (h *handover) inspect(ctx context.Context, s *cfn.Stack) (steady bool, _ error) {
	if err := h.service.Inspect(ctx, s); err != nil {
		return false, err
	}
	now, err := h.service.Describe(ctx, s.ID)
	return err == nil && now != nil && now.Status == s.Status, err
}

// setRetain sets the Retain policy on every resource, through a change set that must show no other change.
func (h *handover) setRetain(ctx context.Context, s *cfn.Stack) error {
	if !s.Stable() {
		return words.ImportUnstable.With(s.Name, s.Status).AsRefusal()
	}
	body, err := s.WithRetain()
	if err != nil {
		return err
	}
	var id string
	err = h.change(ctx, "CreateChangeSet", s, func(ctx context.Context) (err error) {
		id, err = h.service.CreateChangeSet(ctx, s, "reclaim-retain-"+h.lock.RunID, body)
		return err
	})
	if err != nil {
		return err
	}
	set, err := h.awaitChangeSet(ctx, id)
	if err != nil {
		return err
	}
	if err := set.CheckFor(s); err != nil {
		return errors.Join(err, h.change(ctx, "DeleteChangeSet", s, func(ctx context.Context) error { return h.service.DeleteChangeSet(ctx, id) }))
	}
	return h.change(ctx, "ExecuteChangeSet", s, func(ctx context.Context) error { return h.service.ExecuteChangeSet(ctx, id) })
}

// awaitChangeSet waits until CloudFormation has finished computing a change set.
func (h *handover) awaitChangeSet(ctx context.Context, id string) (set cfn.ChangeSet, err error) {
	err = h.pollUntil(ctx, func() (ok bool, err error) {
		set, err = h.service.DescribeChangeSet(ctx, id)
		return !set.Pending(), err
	})
	set.Reason = h.maskSecrets(set.Reason)
	return set, err
}

// change journals and sends a call that changes a stack, unless the run is stopping.
func (h *handover) change(ctx context.Context, name string, s *cfn.Stack, send func(context.Context) error) error {
	if h.halt.draining() != "" {
		return errLetGoStopped
	}
	return h.call(ctx, s.Name, resource.Call{Name: name, Detail: s.ID, Run: send})
}

// call journals a call under the lock (S33), then sends it. subject is a stack's name or a logical ID.
func (h *handover) call(ctx context.Context, subject string, c resource.Call) error {
	bounded, cancel := context.WithTimeout(ctx, stackCall)
	defer cancel()
	if err := h.putStep(bounded, record.StepCall(subject, c.Name, "before"), c.Detail); err != nil {
		return err
	}
	h.repeats = false
	began := h.now()
	err := h.maskError(c.Run(resource.WithRun(bounded, ctx)))
	h.emitCall(c.Name, subject, began, err)
	return err
}

func (h *handover) putStep(ctx context.Context, name, detail string) error {
	err := h.env.Store.Write(ctx, h.journal.fence, func(tx record.Tx) error {
		_, err := tx.PutStep(h.step(name, detail))
		return err
	})
	if err != nil {
		h.halt.onWrite(err)
	}
	return err
}

func (h *handover) pollUntil(ctx context.Context, check func() (bool, error)) error {
	deadline := h.now().Add(crash.Scale(stackDeadline))
	for n := 0; ; n++ {
		if ok, err := check(); ok || err != nil {
			return err
		}
		h.phase("wait", words.LetGoWaiting.With().String(), deadline)
		if !h.poll(ctx, n) || h.halt.draining() != "" || h.now().After(deadline) {
			return errLetGoStopped
		}
	}
}

// findLost returns the resources that are missing, or cannot be read.
func (h *handover) findLost(ctx context.Context) (lost []string, _ error) {
	drift, err := planner.FindDrift(ctx, h.env.forPlan(), h.stack)
	if err != nil {
		return nil, err
	}
	for _, it := range drift.Items {
		if it.Missing() || it.Unreadable() {
			lost = append(lost, it.ID)
		}
	}
	return lost, nil
}
