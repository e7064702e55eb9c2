package crossstack

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file finds a plan's effects on the stacks that use its outputs (S62). For example, the stack data exports a
// queue's ARN as "jobs", the stack api imports it, and data's plan replaces the queue:
//   - With Fn::ImportValue, api is a "follower": the export may change only in a deploy that updates api too.
//   - With Fn::GetStackOutput, the use is "weak": the output may change, and only the old queue stays (guard/in_use.go).
//
// A state.Use is one such use by one stack. Impacts lists the effects, and ReviewUsers turns them into notes and
// refusals. guard.KeepForOthers blocks the delete of an object that another stack still imports.
//
// A "trial" is an unfinished import from CloudFormation, during which CloudFormation still has the stack. A destroy
// ends the trial: it drops Reclaim's records, and deletes no resource.

// An Impact is a plan's effect on a value that another stack uses. Impacts are not saved with the plan, because a
// deploy of the other stack may change them at any time.
type Impact struct {
	state.Use
	Changes    bool   // the output is removed or gets a new value
	Removes    bool   // an object that the value refers to is removed or replaced
	GoesFirst  string // that object's name, if it is deleted before the other stack can be updated
	DeletedFor string // the name of the resource that requires this early delete
	Returns    bool   // an output will have the same value afterwards
	Repairs    bool   // the value's object is gone, and recreating it may change the value
	GivenBack  bool   // the plan ends a trial, and CloudFormation continues to output the value
}

// NeedsFollower reports whether the plan may run only in a deploy that also updates the importer.
func (i Impact) NeedsFollower() bool { return i.Changes && !i.IsWeak() }

// Breaks reports whether an imported value's object is deleted before the importer can be updated, and the value does
// not become valid again.
func (i Impact) Breaks() bool { return i.GoesFirst != "" && !i.Returns && !i.IsWeak() }

// Refusal returns the message that explains why the plan cannot run while the importing stack uses the value.
func (i Impact) Refusal(p *plan.Plan) words.Message {
	name, importer := i.Lookup.Name, i.By.Name
	planned, stays := i.In(p.Outputs)
	switch {
	case p.Verb == plan.VerbDestroy:
		return words.StackImported.With(name, importer).AsRefusal()
	case i.Breaks():
		return words.ImportDeletedFirst.With(i.Lookup, importer, i.GoesFirst, i.DeletedFor).AsRefusal()
	case !stays:
		return words.ExportInUse.With(name, importer).AsRefusal()
	}
	for _, s := range p.Suggestions() { // If a rename is the cause, a move avoids it.
		isCause := s.To.Stack == p.Stack.Name && slices.Contains(plan.Awaited(planned.Value), s.To.ID)
		if isCause && s.Certain {
			flag := command.Shell("--move", s.Typed.String())
			return words.ExportMovesByRename.With(name, importer, s.Typed.From.In(p.Stack.Name), flag).AsRefusal()
		}
	}
	return words.ExportMoves.With(name, importer).AsRefusal()
}

// Impacts returns a plan's effects on the values that other stacks currently use.
func Impacts(ctx context.Context, store record.Store, p *plan.Plan) (impacts []Impact, _ error) {
	sealer, err := sealerOfOutputs(ctx, store, p)
	if err != nil {
		return nil, err
	}
	err = store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(p.Stack)
		if err != nil {
			return err
		}
		changesNothing := p.Unchanged() && p.HasTemplate() && !p.OnlyOutputsChange(runs)
		if changesNothing {
			return nil
		}
		uses, err := state.UsesOf(v, p.Stack)
		if len(uses) == 0 || err != nil {
			return err
		}
		records, _, err := v.Records(p.Stack)
		for i := range uses {
			if planned, _ := uses[i].In(p.Outputs); uses[i].Of == p.Stack && planned.Seals(uses[i].Value, sealer) {
				uses[i].SealAs(planned)
			}
		}
		impacts = impactsOn(uses, p, records)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read who uses the outputs of %s: %w", p.Stack, err)
	}
	return impacts, nil
}

// sealerOfOutputs returns the sealer for a plan's encrypted outputs. It reads no key if the plan has none.
func sealerOfOutputs(ctx context.Context, store record.Store, p *plan.Plan) (value.Sealer, error) {
	if !slices.ContainsFunc(p.Outputs, record.Output.IsEncrypted) {
		return value.Sealer{}, nil
	}
	return store.SealerOf(ctx, p.Stack)
}

func impactsOn(uses state.Uses, p *plan.Plan, records []record.Record) (impacts []Impact) {
	leaving := LeavingVersions(p, records)
	early := p.EarlyDeletes()
	for _, u := range uses {
		if GivesBack(p, u) {
			impacts = append(impacts, Impact{Use: u, GivenBack: true})
			continue
		}
		i := Impact{Use: u, Changes: changesOutput(p, &u), Returns: returns(p, u.Value), Repairs: repairsOutput(p, &u)}
		if i.Changes {
			// Treat the output as already ended. Names then also matches an object whose name the output spells
			// without a Ref, as "!Sub arn:…:${Name}" does.
			u = state.AsEnded(u)
		}
		for _, l := range lists.Filter(leaving, func(l LeavingVersion) bool { return u.Names(l.Record) }) {
			i.Removes = true
			if successor := early[l.Item]; successor != nil {
				i.GoesFirst = p.Names().Typed(l.Item.ID)
				i.DeletedFor = p.Names().Typed(successor.ID)
			}
		}
		if EndsExportAgain(p, u) && !i.Removes {
			continue
		}
		if i.Changes || i.Removes || i.Repairs {
			impacts = append(impacts, i)
		}
	}
	return impacts
}

// EndsExportAgain reports whether a plan removes an export by returning to a rollback that had already removed it, and
// after which the importer kept the value. The importer then keeps that value again, and needs no update (S62):
//
//  1. A release adds an export to the stack data, and a topic that imports it to the stack web.
//  2. A rollback removes the export. Nobody approves the topic's delete, so web keeps the value.
//  3. The next release adds the export again.
//  4. p rolls that release back. Its target (Basis.AsOf) is the rollback of step 2, which web's use has outlasted.
func EndsExportAgain(p *plan.Plan, u state.Use) bool {
	_, stays := u.In(p.Outputs)
	return !stays && slices.Contains(u.OutlastedRollbacks, p.Basis.AsOf)
}

// A LeavingVersion is a record that an item removes or replaces.
type LeavingVersion struct {
	Item   *plan.Item
	Record *record.Record
}

// LeavingVersions returns those of some records that a plan removes or replaces.
func LeavingVersions(p *plan.Plan, records []record.Record) (all []LeavingVersion) {
	byID := map[string][]*record.Record{}
	for i := range records {
		byID[records[i].ID] = append(byID[records[i].ID], &records[i])
	}
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.CanRun() && it.MovesTo.ID == "" }) {
		for _, r := range slices.Concat(byID[it.ID], byID[it.MovedFrom.ID]) {
			isRemoved := it.Removal && r.Gen == it.Gen
			isReplaced := it.Action == action.Replace && r.Physical == it.Old
			if isRemoved || isReplaced {
				all = append(all, LeavingVersion{it, r})
			}
		}
	}
	return all
}

func repairsOutput(p *plan.Plan, u *state.Use) bool {
	planned, stays := u.In(p.Outputs)
	return stays && u.Of == p.Stack && isRecreated(p, planned.Value)
}

func changesOutput(p *plan.Plan, u *state.Use) bool {
	setsOutputs := p.HasTemplate() || p.DestroysStack()
	if !setsOutputs || u.Of != p.Stack || u.OutputStatus == state.Ended {
		return false
	}
	planned, stays := u.In(p.Outputs)
	return !stays || !(value.Equal(planned.Value, u.Value) || isRecreated(p, planned.Value))
}

// returns reports whether a plan will output the old value again. An unknown output is assumed to do so if the old
// value, such as an ARN or URL, ends with the name that the replacement keeps.
func returns(p *plan.Plan, was value.Value) bool {
	text, _ := was.Str()
	keepsName := func(id string) bool {
		it := p.Item(id, 0)
		if it == nil || it.Physical == "" {
			return false
		}
		name := state.OwnName(it.Physical)
		return name != "" && strings.HasSuffix(text, name)
	}
	return slices.ContainsFunc(p.Outputs, func(o plan.Output) bool {
		return value.Equal(o.Value, was) || slices.ContainsFunc(plan.Awaited(o.Value), keepsName)
	})
}

// isRecreated reports whether a value is unknown only because deleted resources are created again. Refusing to change
// such an output would not protect the importing stacks, because the objects that they use are already gone.
func isRecreated(p *plan.Plan, planned value.Value) bool {
	ids := plan.Awaited(planned)
	recreated := func(id string) bool {
		return p.Any(func(it *plan.Item) bool {
			// Rev is 0 if there is no record, and then nothing shows that the earlier object is gone.
			hadObject := it.Gen > 1 && it.Rev > 0
			creates := it.Action == action.Create || it.Finding != nil
			return it.ID == id && hadObject && creates
		})
	}
	return len(ids) > 0 && !slices.ContainsFunc(ids, func(id string) bool { return !recreated(id) })
}

// refusalAmong returns the error for a plan that is refused because another stack imports a value. The error is
// i.Refusal(p). For a destroy, it also lists any further importing stacks, so that the user sees them all at once.
func (i Impact) refusalAmong(p *plan.Plan, all []Impact) error {
	others := lists.Filter(all, func(other Impact) bool { return other.By != i.By && other.NeedsFollower() })
	if len(others) == 0 || p.Verb != plan.VerbDestroy { // A rollback may include some of the importers.
		return i.Refusal(p)
	}
	names := lists.Unique(lists.Map(others, func(other Impact) string { return other.By.Name }))
	return fmt.Errorf("%w. %w", i.Refusal(p), words.OtherImporters.With(words.Some(names, pass.MaxNamed)))
}

// ReviewUsers adds notes about the other stacks that a plan affects. It refuses a destroy or rollback that would change
// a value imported by a stack that is not updated with it. For an ordinary deploy, package app makes that decision.
//
// A rollback to an earlier template is planned as a deploy, and gets its own verb only later. So the plans differ thus:
//
//	                     p.Verb    d.Request.Stored   d.Verb
//	an ordinary deploy   deploy    nil                Deploy
//	deploy --as-of       deploy    set                Deploy
//	a rollback           deploy    set                Restore
//	a destroy            destroy   nil                Destroy
func ReviewUsers(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	if d.Request.Exporting { // This plan never runs. The export reports any differences itself.
		return nil
	}
	impacts, err := Impacts(ctx, d.Env.Store, p)
	var unprotected []string
	// A stack is not affected if its own plan runs before this one, and stops using ("releases") the value.
	impacts = lists.Filter(impacts, func(i Impact) bool { return !d.Env.Earlier.Releases(i.By, i.Lookup) })
	for _, i := range impacts {
		isOutside := !slices.Contains(d.Request.Others, i.By.Name)
		// The user can still add the importer to a deploy. A rollback must include the importer already.
		canBeFollowed := p.Verb == plan.VerbDeploy && (!d.RestoresTemplate() || !isOutside)
		goesBackAlone := d.Request.Stored != nil && isOutside && i.NeedsFollower()
		switch {
		case i.GivenBack: // The trial ends. CloudFormation keeps the output, but does not know who uses it in Reclaim.
			unprotected = append(unprotected, i.By.Name)
		case d.EndsTrial() && i.NeedsFollower(): // The trial ends, and only Reclaim has the imported value.
			finish := decide.ImportCommand(d.Env.Flags, d.Stack, d.State.TrialImporters...)
			return words.TrialExportUsed.With(i.Lookup.Name, i.By.Name, finish).AsRefusal()
		case goesBackAlone: // An earlier template would change the export, and the importer would stay as it is.
			return refuseRollback(ctx, d, p.Basis.AsOf, record.Output{Export: i.Lookup.Name, Value: i.Value}, i.By)
		case p.Verb == plan.VerbDestroy && i.NeedsFollower() && importsFrom(ctx, d, i.By):
			// The two stacks import from each other, so neither can be destroyed first.
			return words.ImportCycle.With(i.Lookup.Name, i.By.Name, d.Stack.Name).AsRefusal()
		case !canBeFollowed && (i.NeedsFollower() || i.Breaks()):
			// A destroy or rollback would take away the imported value or its object.
			return i.refusalAmong(p, impacts)
		case i.GoesFirst != "": // The object is deleted before its replacement is created.
			pass.NoteOnce(p, i.Interruption(i.GoesFirst))
		case i.NeedsFollower() && isOutside: // The deploy lacks the importer. The note says what changes the export.
			pass.NoteOnce(p, words.ExportCause.With(i.Lookup, causeOf(d, p, i), i.By.Name))
		case i.Changes && isOutside: // A weak use, which keeps the old value until its stack is deployed.
			pass.NoteOnce(p, words.WeakUserOutside.With(i.Lookup, i.By.Name))
		}
	}
	if len(unprotected) > 0 {
		slices.Sort(unprotected)
		pass.NoteOnce(p, words.CFNExportUsersStay.With(words.Some(slices.Compact(unprotected), pass.MaxNamed)))
	}
	return err
}

// importsFrom reports whether the planned stack imports a value from exporter, directly or through other stacks.
func importsFrom(ctx context.Context, d *pass.Draft, exporter record.StackID) bool {
	reached := []record.StackID{exporter}
	for i := 0; i < len(reached); i++ {
		uses := optional.Value(state.ReadUses(ctx, d.Env.Store, reached[i])) // An error only affects which message is shown.
		for _, u := range uses {
			if !u.IsWeak() && !slices.Contains(reached, u.By) {
				reached = append(reached, u.By)
			}
		}
	}
	return slices.Contains(reached, d.Stack)
}

// causeOf returns the names of the resources whose changes alter an output, for use in a message.
func causeOf(d *pass.Draft, p *plan.Plan, i Impact) string {
	planned, stays := i.In(p.Outputs)
	ids := plan.Awaited(planned.Value)
	for _, it := range lists.Where(p.Items, (*plan.Item).CanRun) {
		canBeCause := stays || it.Removal // An update can change an output's value, but cannot take the output away.
		if r := d.State.Current(it.ID); canBeCause && r != nil && i.Names(r) {
			ids = append(ids, it.ID)
		}
	}
	if len(ids) == 0 {
		return words.EditOfOutputs.With().String()
	}
	return words.Some(slices.Compact(slices.Sorted(slices.Values(lists.Map(ids, p.Names().Typed)))), 3)
}

// keptImports returns the values that a stack still uses although their stacks no longer output them, or will not after
// this deploy. An Fn::GetStackOutput value is included only while its object has a record.
func keptImports(ctx context.Context, env decide.Env, stack record.StackID) (kept state.Uses, _ error) {
	isPast := func(u state.Use) bool {
		return u.OutputStatus != state.Offered || env.Earlier.Ends(stack.Scope, u.Of.Name, u.Lookup)
	}
	err := env.Store.Read(ctx, func(v record.View) error {
		uses, err := state.UsesBy(v, stack)
		for _, u := range lists.Filter(uses, isPast) {
			records, _, err := v.Records(u.Of)
			if err != nil {
				return err
			}
			if !u.IsWeak() || len(lists.Where(records, u.Names)) > 0 {
				kept = append(kept, u)
			}
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the imports of %s: %w", stack, err)
	}
	return kept, nil
}

// NoteKeptImports adds a note for each value that the plan reuses from an earlier deploy because the other stack no
// longer outputs it.
func NoteKeptImports(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	if !slices.ContainsFunc(p.Basis.Answers, resource.Answered.IsFromStack) {
		return nil
	}
	kept, err := keptImports(ctx, d.Env, d.Stack)
	for _, u := range kept {
		if _, isComing := d.Env.Earlier.Answer(d.Stack.Scope, u.Lookup); !isComing && u.IsAmong(p.Basis.Answers) {
			pass.NoteOnce(p, words.ImportKept.With(u.Lookup, u.Of.Name))
		}
	}
	return err
}

// GivesBack reports whether a plan ends a trial, and CloudFormation continues to provide the value that u uses.
func GivesBack(p *plan.Plan, u state.Use) bool {
	return p.DestroysStack() && u.Of == p.Stack && u.OutlastsTrial
}
