package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/macro"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

// Cloud is the engine's cloud plus what assets, macros, CDK apps and imports need.
type Cloud interface {
	resource.Cloud
	resource.Expirer
	resource.Learner
	assembly.Resolver
	// Caller returns the ARN of the signed-in user or role, once Verify has run.
	Caller() string
	Publisher() asset.Publisher
	Macros() macro.Service
	CloudFormation() cfn.Service
	// ReadOnly makes the cloud refuse all but reads from now on.
	ReadOnly() cfn.Reader
	InCloudFormation(ctx context.Context, stack string) (bool, error)
	OwnerInCloudFormation(ctx context.Context, typ, physical string) (string, error)
}

// CloudConfig selects the cloud. The AWS SDK's own configuration provides the rest.
type CloudConfig struct {
	Region, Profile string
	Role            string        // the ARN of a role to assume, or ""
	Machine         string        // this machine's ID, part of the keys of local types
	MinWindow       time.Duration // see Options.VisibilityDelay
	Timeouts        map[string]time.Duration
	Pace            *pace.Control // the same for every cloud of the process
}

// A workspace has what the engine needs to work on one stack.
type workspace struct {
	store     Store
	sealer    value.Sealer
	cloud     Cloud
	stack     record.StackID
	graph     *template.Graph // nil without a template
	earlier   plan.Earlier
	others    []string // the stacks that are rolled back together with it
	ignores   project.Ignores
	guards    record.GivenGuards // besides those of reclaim.yaml
	publisher asset.Publisher    // nil until first used; see uploader.publisher
	backup    string             // path of the first copy that backUp made
}

// newWorkspace leaves the sealer to openNamed if the stack has no scope yet.
func (a *App) newWorkspace(ctx context.Context, id record.StackID) (*workspace, error) {
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	w := &workspace{store: st, stack: id}
	if err := a.refreshCopy(ctx); err != nil {
		return w, err
	}
	if id.Scope != (resource.Scope{}) {
		w.sealer, err = st.SealerOf(ctx, id)
	}
	return w, err
}

func (a *App) planEnv(w *workspace) decide.Env {
	return decide.Env{Store: w.store, Cloud: w.cloud, Sealer: w.sealer, Now: a.Now, Parallel: a.Parallel, Flags: a.flags(),
		Earlier: w.earlier, Ignored: w.ignores.For, Guards: a.givenGuards(w)}
}

func (a *App) gatherer(w *workspace) *recovery.Gatherer {
	return &recovery.Gatherer{Parallel: a.Parallel, Store: w.store, Cloud: w.cloud, Sealer: w.sealer, Now: a.Now}
}

// UnreachableError means that the credentials do not work, or are not for the stack's account and region (S2).
type UnreachableError struct{ error }

// Unwrap returns the cause.
func (e UnreachableError) Unwrap() error { return e.error }

// connect opens a recorded stack and checks that calls go to its account and region.
func (a *App) connect(ctx context.Context, id record.StackID) (*workspace, error) {
	w, err := a.openOffline(ctx, id)
	scope := a.localScope()
	if err == nil && !id.Scope.IsLocal() {
		scope, err = verify(ctx, w.cloud)
	}
	switch {
	case err != nil:
		return nil, err
	case scope == id.Scope:
		return w, nil
	case id.Scope.IsLocal():
		return nil, UnreachableError{words.StackOfOtherMachine.With(id, scope.Account)}
	}
	return nil, wrongScope(id, scope)
}

func wrongScope(id record.StackID, actual resource.Scope) error {
	return UnreachableError{words.StackOfOtherScope.With(id, actual, project.ScopeHint)}
}

func verify(ctx context.Context, cloud Cloud) (resource.Scope, error) {
	scope, err := cloud.Verify(ctx)
	if err != nil {
		return scope, UnreachableError{fmt.Errorf("verify the account and region: %w", err)}
	}
	return scope, nil
}

// openOffline opens a recorded stack in its own region. It calls AWS only to learn where the profile of a cdk.json leads.
func (a *App) openOffline(ctx context.Context, id record.StackID) (*workspace, error) {
	w, err := a.newWorkspace(ctx, id)
	if err != nil {
		return nil, err
	}
	w.ignores, err = a.ignores(id.Name)
	if err != nil {
		return nil, err
	}
	if id.Scope.IsLocal() {
		w.cloud, err = a.openCloud(ctx, project.Stack{}, "", nil)
		return w, err
	}
	listed, err := a.listed(id.Name)
	switch {
	case err != nil:
		return nil, err
	case a.Region != "" && id.Scope.Region != "" && a.Region != id.Scope.Region:
		return nil, words.OtherRegion.With(id, id.Scope.Region, a.Region)
	case listed.CheckScope(id.Scope) != nil: // it describes another stack of this name
		listed = project.Stack{}
	}
	if a.Profile+listed.Profile == "" {
		listed.Profile = a.profileOfRecorded(ctx, id, listed)
	}
	a.showToTracer(ctx, w)
	w.cloud, err = a.openCloud(ctx, listed, id.Scope.Region, a.Types.anyCloudType())
	return w, err
}

// openCloud takes profile, role and region from the flags, then from reclaim.yaml. region is the fallback.
func (a *App) openCloud(ctx context.Context, listed project.Stack, region string, types []string) (Cloud, error) {
	config := CloudConfig{
		Region:    cmp.Or(a.Region, listed.Region, region),
		Profile:   cmp.Or(a.Profile, listed.Profile),
		Role:      cmp.Or(a.Role, listed.Role),
		Machine:   a.MachineID(),
		MinWindow: a.VisibilityDelay,
		Timeouts:  a.Timeouts,
		Pace:      a.sharedPace(),
	}
	open := func() (Cloud, error) {
		cloud, err := a.OpenCloud(ctx, config, types)
		if err != nil {
			return nil, fmt.Errorf("connect to AWS: %w", err)
		}
		return cloud, nil
	}
	shared := sharedCloudsOf(ctx)
	if shared == nil || a.Types.allLocal(types) {
		return open()
	}
	return shared.get(ctx, cloudKey{profile: config.Profile, role: config.Role, region: config.Region}, open)
}

// openCloudOf is openCloud for a stack that may be new. What was chosen from its cdk.json comes last.
func (a *App) openCloudOf(ctx context.Context, stack string, listed project.Stack, region string, types []string) (Cloud, error) {
	chosen := a.routeOf(stack, listed)
	listed.Profile = cmp.Or(listed.Profile, chosen.profile)
	return a.openCloud(ctx, listed, cmp.Or(region, chosen.region), types)
}

// sharedPace makes --parallel one limit for all stacks, accounts and roles.
func (a *App) sharedPace() *pace.Control {
	a.pacing.Do(func() { a.pace = pace.New(cmp.Or(a.Parallel, pace.DefaultParallel)) })
	return a.pace
}

// locate opens the cloud for a template's types, and finds the scope that its stack would have. It needs no store.
func (a *App) locate(ctx context.Context, name, region string, types []string) (cloud Cloud, id record.StackID, _ error) {
	id = record.StackID{Name: name, Scope: a.localScope()}
	listed, err := a.listed(name)
	if err == nil {
		cloud, err = a.openCloudOf(ctx, name, listed, region, types)
	}
	if err == nil && !a.Types.allLocal(types) {
		id.Scope, err = verify(ctx, cloud)
	}
	return cloud, id, cmp.Or(err, listed.CheckScope(id.Scope))
}

// openNamed opens a stack that may be new, wherever calls go to.
func (a *App) openNamed(ctx context.Context, name, region string, types []string) (*workspace, error) {
	w, openErr := a.newWorkspace(ctx, record.StackID{})
	ids, err := a.StackIDs(ctx)
	if err := cmp.Or(openErr, err); err != nil {
		return nil, err
	}
	exists := func(local bool) bool {
		return slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name && id.Scope.IsLocal() == local })
	}
	w.ignores, err = a.ignores(name)
	if err != nil {
		return nil, err
	}
	// A stack stays in AWS even if its template now has only local types: its old resources must be deleted there.
	// A template that creates nothing is one for AWS too, unless it empties a local stack.
	if exists(false) || (len(types) == 0 && !exists(true)) {
		types = slices.Concat(types, a.Types.anyCloudType())
	}
	w.cloud, w.stack, err = a.locate(ctx, name, region, types)
	if err == nil {
		w.sealer, err = w.store.SealerOf(ctx, w.stack)
	}
	return w, err
}

func (a *App) localScope() resource.Scope {
	return resource.Scope{Partition: resource.LocalPartition, Account: a.MachineID()}
}

// Inspector opens the cloud for package inspect, so that it refuses all but reads. It uses neither a store nor reclaim.yaml.
func (a *App) Inspector(ctx context.Context) (inspect.Env, error) {
	cloud, err := a.openCloud(ctx, project.Stack{}, "", a.Types.anyCloudType())
	if err != nil {
		return inspect.Env{}, err
	}
	return a.inspectorOf(cloud), nil
}

func (a *App) inspectorOf(cloud Cloud) inspect.Env {
	return inspect.Env{Stacks: cloud.ReadOnly(), Cloud: cloud, Schemas: a.Types.Lookup, Profile: a.Profile,
		Parallel: cmp.Or(a.Parallel, plan.DefaultParallel), Now: a.Now}
}
