package note

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// CompareWithLastDeploy compares the plan's source and parameters with those of the last deploy.
func CompareWithLastDeploy(ctx context.Context, d *pass.Draft) error {
	p := d.Plan
	var last *record.Run
	var previous, ofTrial value.Map
	var halfImported bool
	var source []byte
	err := d.Env.Store.Read(ctx, func(v record.View) error {
		runs, err := d.State.Runs()
		halfImported = record.CustodyOf(runs).IsOnTrial() && !d.Request.Importing
		last = record.LastWithParameters(runs)
		ofTrial = custody.LeftByTrial(runs)
		mayLosePolicies := !d.Stack.Scope.IsLocal() // Local types have no such policies, and unpacking is slow.
		if mayLosePolicies && last != nil && last.Basis.Source != "" {
			var sourceErr error
			source, sourceErr = v.Source(d.Stack, last.Basis.Source)
			err = cmp.Or(err, record.SkipDamaged(sourceErr)) // The source is only needed for a note, so ignore damage.
		}
		if err == nil && len(p.Template.Parameters) > 0 {
			previous, err = plan.LastParameters(v, runs)
		}
		if err == nil && last != nil {
			err = compareParameters(v, &p.Template, last)
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("read the last deploy of %s: %w", d.Stack, err)
	}
	if halfImported {
		custody.NoteTrial(d, p)
	}
	p.Basis.AppStacks = d.Request.AppStacks
	if d.Request.Stored != nil && last != nil { // A stored template has no app, so keep the last list of stacks.
		p.Basis.AppStacks = last.Basis.AppStacks
	}
	checkSource(d, p, last)
	noteParameters(d, p, last, previous)
	if !d.Request.Importing && d.Request.Stored == nil { // Neither an import nor a rollback deploys the user's own inputs.
		custody.NoteTrialParameters(p, ofTrial)
	}
	noteLostPolicies(d, p, source)
	return nil
}

// compareParameters stores in now which parameters have changed since the run last. Default values are stored only in
// that run's plan. If the plan is pruned or damaged, defaults are assumed to be unchanged.
func compareParameters(v record.View, now *plan.TemplateRef, last *record.Run) error {
	if len(now.Origins) == 0 && len(last.Basis.Parameters) == 0 {
		return nil
	}
	p, err := plan.LoadUsable(v, last.Plan)
	if err != nil {
		return err
	}
	if p != nil {
		now.CompareParameters(p.Template)
		return nil
	}
	former := last.Basis.Parameters
	for name, origin := range now.Origins {
		if origin == plan.FromDefault && !former[name].IsSet() {
			former = former.With(name, now.Parameters[name])
		}
	}
	now.CompareParameters(plan.TemplateRef{Parameters: former})
	return nil
}

// noteParameters stores the explicitly set parameters in the plan. It adds notes about parameters that keep their
// previous values or revert to their defaults.
func noteParameters(d *pass.Draft, p *plan.Plan, last *record.Run, previous value.Map) {
	now := p.Template.Parameters
	if len(now) == 0 {
		return
	}
	p.Basis.Parameters = value.Map{}
	var reset []string
	for _, name := range now.Keys() {
		if slices.Contains(d.Request.Set, name) {
			p.Basis.Parameters[name] = now[name]
		} else if previous[name].IsSet() && !value.Equal(previous[name], now[name]) {
			if now[name].HasSensitive() { // It may have become NoEcho since, so the note must not show the old value.
				previous = previous.With(name, now[name])
			}
			reset = append(reset, name)
		}
	}
	p.Basis.Encrypted = Encrypted(d.Graph, p.Basis.Parameters, d.Env.Sealer)
	kept := words.ParametersKept
	if last != nil && last.Verb == record.VerbImport {
		kept = words.ParametersImported
	}
	if len(p.Template.Kept) > 0 {
		p.Note(kept.With(plan.Assignments(now, p.Template.Kept)))
	}
	if len(reset) > 0 {
		p.Note(words.ParametersLeft.With(plan.Assignments(previous, reset)))
	}
}

// Encrypted encrypts the values of the set parameters that are listed in g.ImpliedSecrets, for record.Basis.Encrypted.
func Encrypted(g *template.Graph, set value.Map, sealer value.Sealer) map[string][]byte {
	encrypted := map[string][]byte{}
	for _, name := range g.ImpliedSecrets {
		if set[name].Sensitive() && sealer.HasKey() {
			encrypted[name] = sealer.Encrypt(g.Parameters[name].Reveal())
		}
	}
	if len(encrypted) == 0 {
		return nil
	}
	return encrypted
}
