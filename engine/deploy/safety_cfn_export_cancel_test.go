package deploy_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/store"
)

// A killedExport is what an export has left in CloudFormation and in the journal.
type killedExport struct {
	cfn.Service
	stack      *cfn.Stack      // nil once it is deleted
	afterwards *cfn.Stack      // replaces stack after DeleteStack
	changeSet  []cfn.ChangeSet // its next states, of which the last one repeats
	events     []cfn.Event
	eventsErr  error
	notes      map[string]string
	sent       []string
}

func (k *killedExport) Describe(context.Context, string) (*cfn.Stack, error) { return k.stack, nil }

func (k *killedExport) Inspect(context.Context, *cfn.Stack) error { return nil }

func (k *killedExport) Events(context.Context, string, string) ([]cfn.Event, string, error) {
	return k.events, "", k.eventsErr
}

func (k *killedExport) FindChangeSet(context.Context, string, string) (*cfn.ChangeSet, error) {
	if len(k.changeSet) == 0 {
		return nil, nil
	}
	next := k.changeSet[0]
	if len(k.changeSet) > 1 {
		k.changeSet = k.changeSet[1:]
	}
	return &next, nil
}

func (k *killedExport) DeleteChangeSet(context.Context, string) error {
	k.sent = append(k.sent, "DeleteChangeSet")
	return nil
}

func (k *killedExport) Protect(_ context.Context, _ string, on bool) error {
	k.sent = append(k.sent, "Protect")
	k.stack.Protected = on
	return nil
}

func (k *killedExport) DeleteStack(context.Context, string) error {
	if len(k.changeSet) > 1 {
		return errors.New("the change set has not ended")
	}
	k.sent = append(k.sent, "DeleteStack")
	k.stack = k.afterwards
	return nil
}

// journalKilledExport stores the run of an export that has asked to execute its first change set.
func (w *world) journalKilledExport(k *killedExport) deploy.StackExport {
	w.t.Helper()
	export := record.CFNExport{Name: deploy.NewExportName()}
	lock, err := w.store.Acquire(w.t.Context(), record.Lock{Stack: w.stack, RunID: deploy.NewRunID(),
		Verb: record.VerbExport, Owner: store.Owner(), Basis: record.Basis{CFNExport: &export}})
	must(w.t, err)
	steps := map[string]string{
		record.StepCall(w.stack.Name, "CreateChangeSet", "before"):  export.Name + "-import",
		record.StepCall(w.stack.Name, "ExecuteChangeSet", "before"): "changeSet/" + export.Name + "-import",
	}
	for what, detail := range k.notes {
		steps[record.StepExport(export.Name, what)] = detail
	}
	must(w.t, w.store.Write(w.t.Context(), lock.Fence(), func(tx record.Tx) error {
		for name, detail := range steps {
			if _, err := tx.PutStep(record.Step{Stack: w.stack, Name: name, Detail: detail}); err != nil {
				return err
			}
		}
		return nil
	}))
	run := lock.Begun()
	run.Exit = deploy.ExitBlocked
	must(w.t, w.store.Release(w.t.Context(), lock.Fence(), run))
	return deploy.StackExport{Stack: w.stack, CFNExport: export, Service: k, LastRun: lock.RunID}
}

// S82, S18
func TestCancellingAnExportDeletesOnlyItsOwnIdleStack(t *testing.T) {
	available := cfn.ChangeSet{Status: "CREATE_COMPLETE", Available: true}
	protected := func(k *killedExport) {
		k.stack.Status = "IMPORT_COMPLETE"
		k.stack.Protected = true
	}
	w := newCustomWorld(t)
	wantDone(t, w.deploy(customStack("Size: 1")))
	for _, c := range []struct {
		when, want string
		arrange    func(*killedExport)
	}{
		{"the stack is empty", "DeleteStack, done", func(*killedExport) {}},
		{"the stack stays", "DeleteStack, blocked", func(k *killedExport) { k.afterwards = k.stack }},
		{"the delete does not end", "DeleteStack, skipped", func(k *killedExport) {
			k.afterwards = &cfn.Stack{ID: k.stack.ID, Status: "DELETE_IN_PROGRESS"}
		}},
		{"the stack is somebody else's", "done", func(k *killedExport) { k.stack.ID = "theirs" }},
		{"only its change set shows that it is ours", "DeleteChangeSet, DeleteStack, done", func(k *killedExport) {
			k.stack.ID = "never journaled"
			k.changeSet = []cfn.ChangeSet{available}
		}},
		{"the change set is being created", "DeleteChangeSet, DeleteStack, done", func(k *killedExport) {
			pending := cfn.ChangeSet{Status: "CREATE_PENDING"}
			k.changeSet = []cfn.ChangeSet{pending, pending, available}
		}},
		{"the change set is being executed", "DeleteStack, done", func(k *killedExport) {
			k.changeSet = []cfn.ChangeSet{{Executing: true}, {Executing: true}, {Executing: true}, {Spent: true}}
		}},
		{"somebody else has protected the stack", "blocked", protected},
		{"the export has protected it", "Protect, DeleteStack, done", func(k *killedExport) {
			protected(k)
			k.notes["protected"] = "yes"
		}},
		{"a resource without a record has left it again", "DeleteStack, done", func(k *killedExport) {
			k.stack.Status = "UPDATE_ROLLBACK_COMPLETE"
			k.stack.Resources = map[string]cfn.Resource{"Extra": {Type: "AWS::SQS::Queue", Status: "DELETE_COMPLETE"}}
		}},
		{"nobody can tell what its handlers have created", "failed", func(k *killedExport) {
			k.eventsErr = &resource.Error{Kind: resource.AccessDenied}
			k.notes["tags"] = "removed"
		}},
		{"a rollback has retained a handler's second object", "DeleteStack, done, orphan second", func(k *killedExport) {
			second := cfn.Resource{Type: "Custom::Thing", Physical: "second", Status: "DELETE_SKIPPED"}
			k.events = []cfn.Event{{LogicalID: "Thing", Resource: second}}
		}},
	} {
		k := &killedExport{notes: map[string]string{"stack": "ours"},
			stack: &cfn.Stack{ID: "ours", Name: w.stack.Name, Status: "REVIEW_IN_PROGRESS",
				Template: []byte(`{"Resources": {"Extra": {"DeletionPolicy": "Retain"}}}`)}}
		c.arrange(k)
		o, err := deploy.CancelExport(t.Context(), w.env(), w.journalKilledExport(k))
		must(t, err)
		story := append(k.sent, string(result(o, w.stack.Name)))
		for _, orphan := range w.state().Tombstones() {
			story = append(story, "orphan "+orphan.Key[resource.PhysicalID])
		}
		if got := strings.Join(story, ", "); got != c.want {
			t.Errorf("when %s: got %q, want %q: %s", c.when, got, c.want, problems(o))
		}
	}
}

func TestAnExportIsRefusedIfTheReviewedRunIsGone(t *testing.T) {
	w := newWorld(t)
	export := deploy.StackExport{Stack: w.stack, LastRun: "e-gone"}
	_, err := deploy.CancelExport(t.Context(), w.env(), export)
	if want := words.CFNExportStale.With(w.stack.Name).String(); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

// S82: only a recovery can take the lock of a killed export.
func TestAnUnfinishedExportRefusesADeployButNotARecovery(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	request := w.request(stack(logs, role))
	w.journalKilledExport(&killedExport{})
	if _, err := deploy.Run(t.Context(), w.env(), request); err == nil {
		t.Error("the deploy has run")
	}
	wantDone(t, w.recover(deploy.RecoverRequest{Auto: true}))
}
