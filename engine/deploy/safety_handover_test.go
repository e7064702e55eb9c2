package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A stackMoment is what one read of a CloudFormation stack shows. The stack is gone if the moment is zero.
type stackMoment struct {
	status, policy string // policy is the DeletionPolicy of its only resource
	protected      bool
	fails          resource.Kind
}

// scriptedStack is a CloudFormation stack that shows a list of moments, of which the last one repeats.
type scriptedStack struct {
	cfn.Service
	s                *situation
	now              stackMoment
	moments          []stackMoment
	updated, deleted []stackMoment // replace the moments after ExecuteChangeSet and DeleteStack
}

var importedResources = map[string]cfn.Resource{"Orders": {Type: ordersType, Physical: "orders"}}

func (c *scriptedStack) Describe(context.Context, string) (*cfn.Stack, error) {
	c.now = nextOf(&c.moments)
	if c.now.status == "" {
		return nil, refusedAs(c.now.fails)
	}
	return &cfn.Stack{Name: "orders", Status: c.now.status, Protected: c.now.protected}, nil
}

func (c *scriptedStack) Inspect(_ context.Context, s *cfn.Stack) error {
	s.Resources = importedResources
	s.Template = fmt.Appendf(nil, `{"Resources": {"Orders": {"Type": %q, "DeletionPolicy": %q}}}`, ordersType, c.now.policy)
	return nil
}

func (c *scriptedStack) CreateChangeSet(context.Context, *cfn.Stack, string, []byte) (string, error) {
	return "retain", nil
}

func (c *scriptedStack) DescribeChangeSet(context.Context, string) (cfn.ChangeSet, error) {
	return cfn.ChangeSet{Status: "CREATE_COMPLETE"}, nil
}

func (c *scriptedStack) ExecuteChangeSet(context.Context, string) error {
	c.s.sent = append(c.s.sent, "Retain")
	c.moments = c.updated
	return nil
}

func (c *scriptedStack) DeleteStack(context.Context, string) error {
	c.s.sent = append(c.s.sent, "DeleteStack")
	c.moments = c.deleted
	return nil
}

// S50
func TestAnImportedStackIsDeletedOnlyOnceItRetainsEverything(t *testing.T) {
	type moments = []stackMoment
	retaining := func(status string) stackMoment { return stackMoment{status: status, policy: "Retain"} }
	var (
		gone       = stackMoment{}
		unreadable = stackMoment{fails: resource.AccessDenied}
		original   = stackMoment{status: "CREATE_COMPLETE", policy: "Delete"}
		rolledBack = stackMoment{status: "UPDATE_ROLLBACK_COMPLETE", policy: "Delete"}
		updating   = retaining("UPDATE_IN_PROGRESS")
		retained   = retaining("UPDATE_COMPLETE")
		protected  = stackMoment{status: "UPDATE_COMPLETE", policy: "Retain", protected: true}
	)
	for _, c := range []struct {
		when, want               string
		before, updated, deleted moments
		run                      []premise
	}{
		{when: "all goes well", want: "Retain, DeleteStack, done", before: moments{original},
			updated: moments{updating, updating, retained}},
		{when: "it retains everything already", want: "DeleteStack, done", before: moments{retained}},
		{when: "it is gone already", want: "done", before: moments{gone}},
		{when: "it goes during the read", want: "done", before: moments{original, gone}},
		{when: "it cannot be read", want: "failed", before: moments{unreadable, retained}},
		{when: "its second read fails", want: "failed", before: moments{retained, unreadable, retained}},
		{when: "it is protected", want: "failed", before: moments{protected}},
		{when: "the update shows late", want: "Retain, DeleteStack, done", before: moments{original},
			updated: moments{original, original, retained}},
		{when: "an older rollback still shows", want: "Retain, DeleteStack, done", before: moments{rolledBack},
			updated: moments{rolledBack, rolledBack, retained}},
		{when: "the new template shows late", want: "Retain, DeleteStack, done", before: moments{original},
			updated: append(slices.Repeat(moments{{status: "UPDATE_COMPLETE", policy: "Delete"}}, 2), retained)},
		{when: "the update never shows", want: "Retain, failed", before: moments{original}, updated: moments{original}},
		{when: "the update is rolled back", want: "Retain, failed", before: moments{original},
			updated: moments{updating, rolledBack}},
		{when: "the template is of an update that begins during the read, and fails", want: "Retain, failed",
			before: moments{original}, updated: moments{retaining("CREATE_COMPLETE"), updating, rolledBack}},
		{when: "the template is of a failed update", want: "failed", before: moments{retaining("UPDATE_ROLLBACK_FAILED")}},
		{when: "an earlier delete has failed", want: "DeleteStack, done", before: moments{retaining("DELETE_FAILED")}},
		{when: "its creation was rolled back", want: "DeleteStack, done", before: moments{retaining("ROLLBACK_COMPLETE")}},
		{when: "the delete shows late", want: "DeleteStack, done", before: moments{retained},
			deleted: moments{retained, retained, gone}},
		{when: "the delete fails", want: "DeleteStack, failed", before: moments{retained},
			deleted: moments{retaining("DELETE_FAILED")}},
		{when: "it is protected during the delete", want: "DeleteStack, failed", before: moments{retained},
			deleted: moments{protected}},
		{when: "it stays busy", want: "skipped", before: append(slices.Repeat(moments{updating}, 5000), gone)},
		{when: "the user interrupts the wait", want: "skipped", before: moments{updating, gone},
			run: []premise{ifDraining(whyInterrupted)}},
		{when: "the run is cancelled", want: "skipped", before: moments{updating, gone}, run: []premise{ifCancelled}},
	} {
		safetyRule(t, func(s *situation) string {
			stack := &scriptedStack{s: s, moments: c.before, updated: c.updated, deleted: c.deleted}
			if c.deleted == nil {
				stack.deleted = moments{gone}
			}
			imported := record.ImportedStack{Digest: (&cfn.Stack{Resources: importedResources}).Digest()}
			err := newHandover(s.activeRun, stack).letGo(s.ctx, imported)
			switch {
			case errors.Is(err, errLetGoStopped):
				return s.story(ends(event.Skipped, err))
			case err != nil:
				return s.story(failed(err))
			}
			return s.story(done)
		})(c.when, c.want, c.run...)
	}
}

// S4
func TestAnImportTagsOnlyTheObjectThatItHasRecorded(t *testing.T) {
	untagged := func(o *resource.Observation) { o.Owner = nil }
	when := safetyRule(t, func(s *situation) (tags bool) {
		provider := s.provider.(fakes.Provider)
		provider.OnSync = func(resource.Change) ([]resource.Call, error) {
			tags = true
			return nil, nil
		}
		s.provider = provider
		s.importObject(s.ctx, &writeAccess{})
		return tags
	}, ifRecorded("Orders"))
	when("it has no owner", true, ifReads(showing(untagged)))
	when("it is gone", false, ifReads(reading{fails: resource.NotFound}))
	when("another object has its name", false, ifReads(showing(untagged, otherUniqueIDShown)))
	when("another store has taken it", false, ifReads(showing(tagShown(resource.TagStore, "store-9"))))
}

// exportingStore has one stack, which exports a value.
type exportingStore struct {
	situationStore
	exported value.Value
}

type exportingView struct {
	record.View
	exported value.Value
}

func (s exportingStore) Read(_ context.Context, read func(record.View) error) error {
	return read(exportingView{exported: s.exported})
}

func (v exportingView) Runs(record.StackID) ([]record.Run, error) {
	return []record.Run{{Outputs: []record.Output{{Name: "Table", Export: "table", Value: v.exported}}}}, nil
}

// slowExports lists one export, and answers only after the time that an export may take to appear.
type slowExports struct {
	situationCloud
	listed value.Value
}

func (c slowExports) Answer(ctx context.Context, asked []resource.Lookup) (map[resource.Lookup]resource.Answer, error) {
	err := c.s.clock.Sleep(ctx, stackLag+time.Second)
	return map[resource.Lookup]resource.Answer{asked[0]: {Value: c.listed}}, err
}

func TestALateListOfExportsFailsAnExportOnlyIfItLacksAValue(t *testing.T) {
	listing := func(listed value.Value) premise {
		return ifSoFar(func(s *situation) { s.env.Cloud = slowExports{situationCloud{s: s}, listed} })
	}
	exporting := func(exported value.Value) premise {
		return ifSoFar(func(s *situation) { s.env.Store = exportingStore{exported: exported} })
	}
	fails := safetyRule(t, func(s *situation) bool {
		x := &exporter{handover: newHandover(s.activeRun, nil)}
		return x.awaitExports(s.ctx, &cfn.Stack{}) != nil
	}, exporting(value.Of("orders")))
	fails("the export is listed", false, listing(value.Of("orders")))
	fails("it has another value", true, listing(value.Of("sales")))
	fails("it is missing", true, listing(value.Value{}))

	secret := exporting(fakes.Sealer().Seal(value.Of("orders").AsSensitive()))
	fails("a secret is listed", false, secret, listing(value.Of("orders")))
	fails("a secret is missing", true, secret, listing(value.Value{}))
}

type unreadableChangeSets struct{ cfn.Service }

func (unreadableChangeSets) FindChangeSet(context.Context, string, string) (*cfn.ChangeSet, error) {
	return nil, refusedAs(resource.AccessDenied)
}

func TestAnExportDoesNotDisownItsStackIfTheChangeSetIsUnreadable(t *testing.T) {
	journal := &exportJournal{changeSets: []string{"import"}}
	made, err := journal.hasMade(t.Context(), unreadableChangeSets{}, &cfn.Stack{ID: "orders"})
	if made || !resource.Is(err, resource.AccessDenied) {
		t.Errorf("got %t and %v, want the error of the read", made, err)
	}
}
