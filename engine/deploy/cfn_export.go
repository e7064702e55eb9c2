package deploy

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"reclaim/engine/cfnexport"
	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file runs "reclaim export --to-cloudformation", which hands a deployed stack to CloudFormation (S82). Start at
// Export. The route is the plan of the export, and each of its stages is one change set:
//
//	import    imports the resources, each with a Retain policy
//	complete  deploys the whole template, still with Retain, and creates what cannot be imported
//	restore   gives the resources the template's own policies
//
// Only then does letGoOfRecords drop the records, so that Reclaim or CloudFormation knows each resource at every
// moment. If the command is killed after the import, the next run sees that stage in CloudFormation, and continues with
// the second.

// ExportRequest hands a stack to CloudFormation.
type ExportRequest struct {
	StackExport
	// Route is identified, and has no obstacle. It is nil if a killed run has dropped the records already.
	Route      *cfnexport.Route
	Parameters map[string]string
	Protect    bool // CloudFormation's stack gets termination protection
}

// Export runs the change sets of a route, and drops the records last (S82). Each step is chosen from CloudFormation's
// current state, so a killed run can simply be run again. It returns an error only if the run did not start.
func Export(ctx context.Context, env Env, r ExportRequest) (Outcome, error) {
	return runExport(ctx, env, r.StackExport, record.VerbExport, words.CFNExportDone.With(), func(ctx context.Context, x *exporter) error {
		if r.Route == nil { // A killed run has dropped the records.
			x.listCaveats = x.deleteAssetList(ctx, nil)
			return nil
		}
		x.stackSecrets.Learn(r.Route.Parameters())
		s, err := x.handOver(ctx, r)
		if x.hasExecuted && !x.executing { // A rollback does not undo what a handler has written.
			x.warn(r.Route.CompareReads(ctx, x.env.forPlan())...)
		}
		if errors.Is(err, errStranger) {
			return words.CFNExportNotOurs.With(x.stack.Name)
		}
		if err != nil {
			return err
		}
		if err := x.letGoOfRecords(ctx, s, r.Protect); err != nil {
			return err
		}
		x.listCaveats = x.deleteAssetList(ctx, nil) // CloudFormation's own template names the assets now.
		return nil
	})
}

// handOver runs the remaining stages of an export, and returns the stack after the last stage.
func (x *exporter) handOver(ctx context.Context, r ExportRequest) (*cfn.Stack, error) {
	stages, err := r.Route.Stages()
	if err != nil {
		return nil, err
	}
	earlier, err := x.earlierChangeSets(ctx)
	if err != nil {
		return nil, err
	}
	s, err := x.awaitStack(ctx, anyStack)
	if err != nil {
		return nil, err
	}
	if err := x.putPoliciesBack(ctx); err != nil {
		return nil, err
	}
	if s != nil && s.NeverMade() { // It takes no further change set.
		if err := x.takeStackAway(ctx, s); err != nil {
			return nil, err
		}
		s = nil
	}
	for i := range stages {
		stage := &stages[i]
		if !stage.ReachedBy(s) {
			s, err = x.runStage(ctx, r, stage, s, earlier)
		}
		if !x.executing { // Otherwise CloudFormation may be about to create them.
			err = errors.Join(err, x.putPoliciesBack(ctx))
		}
		if err == nil {
			err = r.Route.CheckIDs(s)
		}
		if err == nil && stage.Kind == cfnexport.Complete {
			err = x.compareSecrets(ctx, r.Route)
		}
		if err != nil {
			return nil, err
		}
	}
	for i := range stages {
		if stage := &stages[i]; stage.Kind != cfnexport.Restore && !stage.ReachedBy(s) {
			return nil, words.CFNExportIncomplete.With(stage.Name)
		}
	}
	return s, nil
}

// runStage creates one stage's change set, and executes it if it shows the expected changes. s is nil before the first
// stage.
func (x *exporter) runStage(ctx context.Context, r ExportRequest, stage *cfnexport.Stage, s *cfn.Stack, earlier map[string]*cfn.ChangeSet) (*cfn.Stack, error) {
	if s != nil && !s.Stable() && !s.InReview() {
		return nil, words.CFNExportUnstable.With(s.Status)
	}
	set, err := x.propose(ctx, r, stage, earlier)
	if err != nil {
		return nil, err
	}
	if stage.Kind != cfnexport.Import && cfn.ChangesNothing(set.Reason) { // Outputs alone may not count, and then come with the next stage.
		return s, x.discard(ctx, &set)
	}
	if err := stage.Check(set, s); err != nil {
		return nil, errors.Join(err, x.discard(ctx, &set))
	}
	if stage.Kind == cfnexport.Complete {
		if err := x.noteSecrets(ctx, r.Route); err != nil {
			return nil, err
		}
		if err := x.swapPolicies(ctx, r.Route, s); err != nil {
			return nil, err
		}
	}
	return x.execute(ctx, stage, set)
}

// propose returns the stage's change set that an earlier run has left, or else a new one.
func (x *exporter) propose(ctx context.Context, r ExportRequest, stage *cfnexport.Stage, earlier map[string]*cfn.ChangeSet) (cfn.ChangeSet, error) {
	// An executed change set may keep its name, so each run has its own.
	prefix := x.name + "-" + stage.Name + "-run-"
	for _, name := range lists.SortedKeys(earlier) {
		if strings.HasPrefix(name, prefix) {
			return x.awaitChangeSet(ctx, earlier[name].ID) // A stage of this run may have made it obsolete.
		}
	}
	if x.halt.draining() != "" {
		return cfn.ChangeSet{}, errLetGoStopped
	}
	draft := stage.Draft
	draft.Stack = x.stack.Name
	draft.Name = prefix + x.lock.RunID
	draft.Parameters = r.Parameters
	var id, stack string
	err := x.call(ctx, x.stack.Name, resource.Call{Name: "CreateChangeSet", Detail: draft.Name, Run: func(ctx context.Context) (err error) {
		id, stack, err = x.service.Propose(ctx, draft)
		return err
	}})
	if err == nil {
		err = x.note(ctx, notedStack, stack)
	}
	if err != nil {
		return cfn.ChangeSet{}, err
	}
	return x.awaitChangeSet(ctx, id)
}

// execute executes a change set, and returns the stack once it has reached the stage.
func (x *exporter) execute(ctx context.Context, stage *cfnexport.Stage, set cfn.ChangeSet) (*cfn.Stack, error) {
	err := x.change(ctx, "ExecuteChangeSet", &cfn.Stack{Name: x.stack.Name, ID: set.ID}, func(ctx context.Context) error {
		err := x.service.ExecuteChangeSet(ctx, set.ID)
		x.executing = err == nil || !resource.DefinitelyNotExecuted(err)
		return err
	})
	if err != nil {
		return nil, err
	}
	s, err := x.awaitStack(ctx, stage.ReachedBy)
	if err != nil {
		return nil, err
	}
	x.executing = false
	x.hasExecuted = true
	if stage.ReachedBy(s) {
		return s, nil
	}
	x.rolledBack = true
	s = cmp.Or(s, &cfn.Stack{ID: x.noted[notedStack], Status: "deleted"})
	return nil, words.CFNExportUndone.With(stage.Name, s.Status, x.maskSecrets(x.causeOf(ctx, s)))
}

// causeOf says why a stack's last operation has failed.
func (x *exporter) causeOf(ctx context.Context, s *cfn.Stack) string {
	events, _, err := x.service.Events(ctx, s.ID, "")
	if e, found := inspect.FirstFailure(events); found && err == nil { // Otherwise the stack's own reason will do.
		return x.names.Of(e.LogicalID) + ": " + words.Join(" ", e.Reason, e.HookError)
	}
	return cmp.Or(s.Reason, words.CFNExportNoCause.With().String())
}

// noteSecrets journals each secret's version before an update can touch it.
func (x *exporter) noteSecrets(ctx context.Context, route *cfnexport.Route) error {
	for _, secret := range route.Secrets() {
		version, err := x.service.SecretVersion(ctx, secret.Physical)
		if err != nil {
			x.warn(words.CFNExportSecretUnread.With(secret.Name, err))
		}
		if err := x.note(ctx, notedSecret+secret.ID, cmp.Or(x.noted[notedSecret+secret.ID], version)); err != nil {
			return err
		}
	}
	return nil
}

// compareSecrets returns an error, once, for each secret that has a new value, because its consumers may still have the
// old value.
func (x *exporter) compareSecrets(ctx context.Context, route *cfnexport.Route) error {
	var changed []error
	for _, secret := range route.Secrets() {
		before := x.noted[notedSecret+secret.ID]
		if before == "" {
			continue
		}
		version, err := x.service.SecretVersion(ctx, secret.Physical)
		switch {
		case err != nil:
			x.warn(words.CFNExportSecretUnread.With(secret.Name, err))
		case version != before:
			changed = append(changed, words.CFNExportNewSecret.With(secret.Name, before), x.note(ctx, notedSecret+secret.ID, ""))
		}
	}
	return errors.Join(changed...)
}

// letGoOfRecords is the last step of an export. It removes the ownership tags, and replaces all records with tombstones
// in one commit.
func (x *exporter) letGoOfRecords(ctx context.Context, s *cfn.Stack, protect bool) error {
	if err := x.awaitExports(ctx, s); err != nil {
		return err
	}
	if err := x.journalMade(ctx, s); err != nil {
		return err
	}
	if protect && !s.Protected {
		if err := x.note(ctx, notedProtect, "yes"); err != nil {
			return err
		}
		if err := x.protect(ctx, s, true); err != nil {
			return err
		}
	}
	if err := x.note(ctx, notedTags, "removed"); err != nil {
		return err
	}
	if err := x.removeTags(ctx); err != nil {
		return err
	}
	if err := x.orphanMade(ctx, s); err != nil {
		return err
	}
	return x.journal.commit(ctx, lists.Map(x.records.Records(), func(r record.Record) change {
		tombstone := x.lastTombstone(&r, s)
		return change{rec: &r, step: record.StepDropped(r.ID), why: string(record.WhyHandedOver), drop: true, tomb: tombstone}
	})...)
}

// awaitExports waits until CloudFormation lists the stack's exported outputs, because the stacks that stay in Reclaim
// will read them there.
func (x *exporter) awaitExports(ctx context.Context, s *cfn.Stack) error {
	var exports []record.Output
	err := x.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(x.stack)
		exports = lists.Filter(record.LastOutputs(runs), func(o record.Output) bool { return o.Export != "" })
		return err
	})
	cloud, answers := x.env.Cloud.(resource.Answerer)
	if err != nil || len(exports) == 0 || !answers {
		return err
	}
	exports = lists.Map(exports, func(o record.Output) record.Output { return o.Decrypted(x.env.Sealer) })
	if err := x.acceptNewValues(ctx, s, exports); err != nil {
		return err
	}
	question := func(o record.Output) resource.Lookup {
		return resource.Lookup{Kind: resource.LookupExport, Name: o.Export}
	}
	shown := x.now().Add(crash.Scale(stackLag))
	return x.pollUntil(ctx, func() (bool, error) {
		listed, err := cloud.Answer(ctx, lists.Map(exports, question))
		lacking := lists.Filter(exports, func(o record.Output) bool {
			a := listed[question(o)]
			differs := !o.Value.HasHash() && a.Value.Reveal() != o.Value.Reveal()
			return !a.Found() || differs
		})
		if err == nil && len(lacking) > 0 && x.now().After(shown) {
			return false, words.CFNExportExportLacks.With(lacking[0].Export)
		}
		return len(lacking) == 0, err
	})
}

// acceptNewValues updates exported outputs to the values that CloudFormation has computed, for example from its own
// AWS::StackId. It refuses a new value for an output that another stack imports, because that would change the
// importer's next deploy.
func (x *exporter) acceptNewValues(ctx context.Context, s *cfn.Stack, exports []record.Output) error {
	for i, o := range exports {
		now, has := s.Outputs[o.Name]
		if !has || o.Value.HasHash() || now == o.Value.Reveal() {
			continue
		}
		uses, err := state.ReadUses(ctx, x.env.Store, x.stack)
		if err != nil {
			return err
		}
		importers := uses.Importers(x.stack, o)
		if len(importers) > 0 {
			return words.CFNExportExportInUse.With(o.Export, importers[0].Name)
		}
		x.warn(words.CFNExportExportNew.With(o.Export))
		exports[i].Value = value.Of(now)
	}
	return nil
}
