package app

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"reclaim/engine/asset"
	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/value"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

var fingerprintPrefix = regexp.MustCompile(`^[0-9a-f]{4,}$`)

// LoadPlan reads a plan from a file, or from the store by its fingerprint. A prefix finds only a stack's last plan.
func (a *App) LoadPlan(ctx context.Context, name string) (*plan.Plan, error) {
	b, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) && fingerprintPrefix.MatchString(name) {
		return read(ctx, a, func(v record.View) (*plan.Plan, error) { return planByFingerprint(v, name) })
	}
	if err != nil {
		return nil, fmt.Errorf("read plan: %w", err)
	}
	p, err := plan.Decode(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return p, nil
}

func planByFingerprint(v record.View, prefix string) (*plan.Plan, error) {
	ids, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	fingerprint := prefix
	for _, id := range ids {
		last, err := v.LastPlan(id)
		if err != nil {
			return nil, err
		}
		if strings.HasPrefix(last, prefix) {
			fingerprint = last
		}
	}
	p, err := savedPlan(v, fingerprint)
	if err == nil && p == nil {
		err = fmt.Errorf("no plan %s in this store. For an older plan, give all 64 digits of its fingerprint", prefix)
	}
	return p, err
}

// LastPlan returns the newest saved plan of the given stacks, or nil.
func (a *App) LastPlan(ctx context.Context, ids ...record.StackID) (*plan.Plan, error) {
	return read(ctx, a, func(v record.View) (newest *plan.Plan, _ error) {
		for _, id := range ids {
			p, err := lastPlan(v, id)
			if err != nil {
				return nil, err
			}
			if p != nil && (newest == nil || p.MadeAt.After(newest.MadeAt)) {
				newest = p
			}
		}
		return newest, nil
	})
}

func lastPlan(v record.View, id record.StackID) (*plan.Plan, error) {
	fingerprint, err := v.LastPlan(id)
	if err != nil {
		return nil, err
	}
	return savedPlan(v, fingerprint)
}

// savedPlan returns nil if the store does not have the plan.
func savedPlan(v record.View, fingerprint string) (*plan.Plan, error) {
	if fingerprint == "" {
		return nil, nil
	}
	b, ok, err := v.Plan(fingerprint)
	if err != nil || !ok {
		return nil, err
	}
	return plan.Decode(b)
}

// Reopen binds a saved deploy plan. It checks that template, parameters, store, account and region are still the plan's.
// r provides what a plan file cannot: secret Parameters, and the consent to TakeOver.
func (a *App) Reopen(ctx context.Context, p *plan.Plan, r PlanRequest) (*Change, error) {
	if p.Verb != plan.VerbDeploy {
		return nil, fmt.Errorf("plan %s is for a %s. Next: %s", text.Short(p.Fingerprint), p.Verb, a.Line(verbArgs(p)...))
	}
	t, err := a.targetOfPlan(p, p.Template.Parameters)
	if err != nil {
		return nil, err
	}
	t.basis, t.region = &p.Basis, "" // a plan file must not choose where calls go
	t.expansions = p.Template.Expansions
	if t.params, err = readParameters(r.Parameters); err != nil {
		return nil, err
	}
	if err := a.checkTemplateUnchanged(p); err != nil {
		return nil, err
	}
	w, err := a.openTemplate(ctx, t)
	if err != nil {
		return nil, err
	}
	if was := p.Basis.CDK.Stack; was != "" && was != t.cdk.basis().Stack {
		return nil, Blocked("%w", words.AssemblyMoved.With(t.file, was))
	}
	if err := cmp.Or(a.checkPlanFits(p, w), a.CheckUnlocked(ctx, w.stack)); err != nil {
		return nil, err
	}
	changed, err := plan.Overtaken(ctx, a.planEnv(w), p)
	for _, fact := range changed {
		a.notify("%s", fact)
	}
	return &Change{Plan: p, workspace: w, params: t.params, takeOver: r.TakeOver}, err
}

func (a *App) targetOfPlan(p *plan.Plan, params value.Map) (*target, error) {
	t := &target{file: p.Template.Path, name: p.Stack.Name, region: p.Stack.Scope.Region,
		params: map[string]string{}, inherited: readableParameters(params), planned: p.SetParameters()}
	config, err := a.stackConfig(t.name)
	if config != nil && config.template == t.file {
		t.listed = config.parameters // may have the secrets
	}
	return t, err
}

func (a *App) stalePlan(p *plan.Plan, format string, args ...any) error {
	return Blocked("the plan is stale: %w. Next: %s", fmt.Errorf(format, args...), a.Line(a.planArgs(p)...))
}

func (a *App) checkTemplateUnchanged(p *plan.Plan) error {
	b, err := os.ReadFile(p.Template.Path)
	if err != nil {
		return a.stalePlan(p, "its template cannot be read: %w", err)
	}
	if digest(b) != p.Template.SHA256 {
		return a.stalePlan(p, "the template %s has changed", p.Template.Path)
	}
	return nil
}

func digest(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }

func (a *App) checkPlanFits(p *plan.Plan, w *workspace) error {
	if p.StoreID != w.store.ID() {
		return Blocked("the plan was made with another store (ID %s; %s has ID %s). Name that store with --store, or plan again",
			p.StoreID, w.store.Dir(), w.store.ID())
	}
	if p.Stack != w.stack {
		return Blocked("the plan is for %s, but calls go to %s. %s", p.Stack, w.stack.Scope, chooseScope)
	}
	now := w.sealer.SealMap(w.graph.Parameters)
	for _, name := range now.Keys() {
		switch planned := p.Template.Parameters[name]; {
		case value.Equal(now[name], planned):
		case now[name].HasSensitive():
			return Blocked("parameter %s (NoEcho) differs from the plan's. Plans do not store secrets: give it again with --parameters %s",
				name, command.Secret(name))
		default:
			return a.stalePlan(p, "parameter %s was %s and is now %s", name, planned, now[name])
		}
	}
	if w.graph.Sources != p.Template.Sources {
		return a.stalePlan(p, "a nested template, local code or a stack tag has changed")
	}
	return nil
}

// IsPlanFile reports whether a file starts like a saved plan.
var IsPlanFile = asset.IsPlanFile
