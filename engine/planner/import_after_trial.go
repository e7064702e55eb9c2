package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file handles a second import of a stack. During a trial (import --keep-stack), Reclaim deploys to the resources
// while the CloudFormation stack still exists. Ending the trial drops the records, and leaves a tombstone for each.
//
// For example, a trial deployed new code to a function, and CloudFormation's template still has the old code. A read
// cannot return code, so the second import would record the old code as deployed. recallTrial takes the trial's value
// from the tombstone instead, and recallMoves does the same for renames.

// handoverTombstones returns the tombstones of the objects that a stack exported or returned to CloudFormation, newest
// first.
func handoverTombstones(ctx context.Context, st record.Store, stack record.StackID) (tombstones []record.Tombstone, _ error) {
	err := st.Read(ctx, func(v record.View) error {
		all, err := v.Tombstones(stack)
		tombstones = lists.Filter(all, func(t record.Tombstone) bool { return t.Why == record.WhyHandedOver })
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the tombstones of %s: %w", stack, err)
	}
	slices.SortFunc(tombstones, func(a, b record.Tombstone) int { return cmp.Compare(b.Seq, a.Seq) })
	return tombstones, nil
}

// followsTrial reports whether an ended trial has deployed to a stack's resources.
func followsTrial(ctx context.Context, st record.Store, stack record.StackID) (bool, error) {
	var deployed *record.Run
	err := st.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(stack)
		_, deployed = record.LastTrialWithDeploy(runs)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("read the history of %s: %w", stack, err)
	}
	return deployed != nil, nil
}

func isTombstoneOf(tombstone record.Tombstone, rec *record.Record) bool {
	return tombstone.Type == rec.Type && tombstone.Key.Equal(rec.Key) && !tombstone.Identity.Differs(rec.Identity)
}

// recallMoves restores a re-imported object's move history from its tombstone, because a template may still use a
// former address (S72). If CloudFormation's logical ID differs from Reclaim's last one, as after a rename during a
// trial, the import is recorded as one more move.
func (im *importer) recallMoves(rec *record.Record) {
	i := slices.IndexFunc(im.handedOver, func(t record.Tombstone) bool {
		hasPast := len(t.DroppedFrom) > 0
		return hasPast && isTombstoneOf(t, rec)
	})
	if i < 0 {
		return
	}
	tombstone := im.handedOver[i]
	rec.MovedFrom = lists.Map(tombstone.MovedFrom, record.Departure.BeforeImport)
	if last := tombstone.LastAddress(); last != rec.Address() {
		byImport := record.Departure{From: last, RunID: tombstone.DroppedBy(), Construct: tombstone.Construct, Back: rec.WasAt(rec.Address())}
		rec.MovedFrom = append(rec.MovedFrom, byImport)
	}
}

// recallTrial records the values that an ended trial deployed instead of the template's values, unless a read shows a
// later change. The plan then shows an update rather than drift.
func (im *importer) recallTrial(rec *record.Record, schema *resource.Schema, desired value.Map, obs *resource.Observation) {
	i := slices.IndexFunc(im.handedOver, func(t record.Tombstone) bool { return isTombstoneOf(t, rec) })
	if i < 0 || len(im.handedOver[i].Params) == 0 { // An export stores no params, because CloudFormation gets the deployed template.
		return
	}
	deployed := im.handedOver[i].Params
	// compared shows where the template differs from the object, and sinceTrial where the trial's values do.
	compared := diff.Compare(diff.Input{Schema: schema, Desired: desired, Recorded: deployed, Observed: obs, Sealer: im.env.Sealer, Deployed: true})
	sinceTrial := diff.Compare(diff.Input{Schema: schema, Desired: deployed, Recorded: deployed, Observed: obs, Sealer: im.env.Sealer, Deployed: true})
	for _, f := range compared.Fields {
		name := f.Path.Top()
		isUnseenUpdate := f.Verdict == diff.Changed && !f.Immutable
		hasDrifted := slices.ContainsFunc(sinceTrial.Fields, func(f diff.Field) bool { return f.Path.Top() == name && f.Verdict == diff.Differs })
		bothSetIt := f.Desired.IsSet() && f.Recorded.IsSet()
		differsInPlace := f.Verdict == diff.Differs && !f.Immutable
		isSeenUpdate := differsInPlace && bothSetIt && !hasDrifted
		switch {
		case !isUnseenUpdate && !isSeenUpdate, overwrittenSince(schema, name, deployed, obs):
		case deployed[name].IsSet():
			rec.Params = rec.Params.With(name, deployed[name])
		default:
			rec.Params = rec.Params.Without(name)
		}
	}
}

// overwrittenSince reports whether a hash proves that a param no longer has its deployed value, as after an update by CloudFormation.
func overwrittenSince(schema *resource.Schema, param string, deployed value.Map, obs *resource.Observation) bool {
	for hash, sources := range schema.Derived {
		then, wasKnown := deployed[hash].Str()
		now, isKnown := obs.Params[hash].Str()
		if slices.Contains(sources, param) && wasKnown && isKnown && then != now {
			return true
		}
	}
	return false
}
