package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/value"
)

// CloudConfig selects the cloud. The AWS SDK's own configuration provides the rest.
type CloudConfig struct {
	Region, Profile string
	Machine         string        // this machine's ID, part of the keys of local types
	MinWindow       time.Duration // see Options.VisibilityDelay
	Timeouts        map[string]time.Duration
}

// A workspace has what the engine needs to work on one stack.
type workspace struct {
	store   Store
	sealer  value.Sealer
	cloud   resource.Cloud
	stack   record.StackID
	graph   *template.Graph // nil without a template
	earlier plan.Earlier
}

// newWorkspace leaves the sealer to locate if the stack has no scope yet.
func (a *App) newWorkspace(ctx context.Context, id record.StackID) (*workspace, error) {
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	w := &workspace{store: st, stack: id}
	if err = a.refreshCopy(ctx); err == nil && id.Scope != (resource.Scope{}) {
		w.sealer, err = st.SealerOf(ctx, id)
	}
	return w, err
}

func (a *App) planEnv(w *workspace) plan.Env {
	return plan.Env{Store: w.store, Cloud: w.cloud, Sealer: w.sealer, Now: a.Now, Parallel: a.Parallel, Flags: a.flags(),
		Earlier: w.earlier}
}

func (a *App) gatherer(w *workspace) *recovery.Gatherer {
	return &recovery.Gatherer{Parallel: a.Parallel, Store: w.store, Cloud: w.cloud, Sealer: w.sealer, Now: a.Now}
}

// UnreachableError means that the credentials do not work, or are not for the stack's account and region (S2).
type UnreachableError struct{ error }

// Unwrap returns the cause.
func (e UnreachableError) Unwrap() error { return e.error }

// chooseScope ends errors about the wrong account or region.
const chooseScope = "Check --profile, --region and AWS_ENDPOINT_URL"

// connect opens a recorded stack and checks that calls go to its account and region.
func (a *App) connect(ctx context.Context, id record.StackID) (*workspace, error) {
	w, err := a.openOffline(ctx, id)
	if err != nil {
		return nil, err
	}
	if id.Scope.IsLocal() {
		if machine := a.MachineID(); id.Scope.Account != machine {
			return nil, UnreachableError{fmt.Errorf("stack %s belongs to another machine; this one is %s", id, machine)}
		}
		return w, nil
	}
	scope, err := verify(ctx, w.cloud)
	if err != nil {
		return nil, err
	}
	if scope != id.Scope {
		return nil, wrongScope(id, scope)
	}
	return w, nil
}

func wrongScope(id record.StackID, actual resource.Scope) error {
	return UnreachableError{fmt.Errorf("the stack is %s, but calls go to %s. %s", id, actual, chooseScope)}
}

func verify(ctx context.Context, cloud resource.Cloud) (resource.Scope, error) {
	scope, err := cloud.Verify(ctx)
	if err != nil {
		return scope, UnreachableError{fmt.Errorf("verify the account and region: %w", err)}
	}
	return scope, nil
}

// openOffline opens a recorded stack in its own region, without any call.
func (a *App) openOffline(ctx context.Context, id record.StackID) (*workspace, error) {
	w, err := a.newWorkspace(ctx, id)
	if err != nil {
		return nil, err
	}
	if id.Scope.IsLocal() {
		w.cloud, err = a.openCloud(ctx, nil, "", nil)
		return w, err
	}
	config, err := a.stackConfig(id.Name)
	if err != nil {
		return nil, err
	}
	if config.check(id.Scope) != nil {
		config = nil // it describes another stack of this name
	}
	if a.Region != "" && id.Scope.Region != "" && a.Region != id.Scope.Region {
		return nil, fmt.Errorf("%s is in %s, but --region says %s. Leave --region out", id, id.Scope.Region, a.Region)
	}
	w.cloud, err = a.openCloud(ctx, config, id.Scope.Region, a.Types.anyCloudType())
	return w, err
}

// openCloud takes profile and region from the flags, then from reclaim.yaml. region is the fallback.
func (a *App) openCloud(ctx context.Context, config *stackConfig, region string, types []string) (resource.Cloud, error) {
	c := CloudConfig{Region: cmp.Or(a.Region, config.region(), region), Profile: a.Profile,
		Machine: a.MachineID(), MinWindow: a.VisibilityDelay,
		Timeouts: a.Timeouts}
	if c.Profile == "" && config != nil {
		c.Profile = config.profile
	}
	cloud, err := a.OpenCloud(ctx, c, types)
	if err != nil {
		return nil, fmt.Errorf("connect to AWS: %w", err)
	}
	return cloud, nil
}

// locate opens the cloud for a template's types and sets the stack's scope.
func (a *App) locate(ctx context.Context, w *workspace, region string, types []string) error {
	ids, err := a.StackIDs(ctx)
	if err != nil {
		return err
	}
	// A stack stays in AWS even if its template now has only local types: its old resources must be deleted there.
	if slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == w.stack.Name && !id.Scope.IsLocal() }) {
		types = slices.Concat(types, a.Types.anyCloudType())
	}
	config, err := a.stackConfig(w.stack.Name)
	if err != nil {
		return err
	}
	if w.cloud, err = a.openCloud(ctx, config, region, types); err != nil {
		return err
	}
	if a.Types.allLocal(types) {
		w.stack.Scope = a.localScope()
	} else if w.stack.Scope, err = verify(ctx, w.cloud); err != nil {
		return err
	}
	if w.sealer, err = w.store.SealerOf(ctx, w.stack); err != nil {
		return err
	}
	return config.check(w.stack.Scope)
}

func (a *App) localScope() resource.Scope {
	return resource.Scope{Partition: resource.LocalPartition, Account: a.MachineID()}
}

// ScopeMatches reports whether typed names the scope, with or without its endpoint.
func ScopeMatches(typed string, scope resource.Scope) bool {
	return typed == scope.String() || !scope.IsLocal() && typed == scope.Account+"/"+scope.Region
}
