package ci

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Policy returns the IAM policy that planning or deploying some stacks needs, including access to a team store.
func (ci *CI) Policy(ctx context.Context, stacks []*prepare.Member, planOnly bool) (access.Policy, error) {
	usage, store, err := ci.usageAndStore(ctx, stacks)
	if err != nil {
		return access.Policy{}, err
	}
	usage.PlanOnly = planOnly
	usage.Export = ci.Asked.ToCloudFormation
	return ci.policyFor(usage, store)
}

// usageAndStore returns what some stacks use of an account, and the location of their store.
func (ci *CI) usageAndStore(ctx context.Context, stacks []*prepare.Member) (usage access.Usage, store string, err error) {
	var names []string
	for _, m := range stacks {
		t, err := ci.selector.ResolveTarget(ctx, m.Request)
		if err == nil {
			err = ci.addUsage(ctx, &usage, t)
		}
		if err != nil {
			return usage, "", err
		}
		for _, warning := range ci.selector.OldSAMBuild(ctx, t, words.PolicyOfOldBuild) {
			ci.TellOnce(warning)
		}
		names = append(names, t.Name)
	}
	ci.addGeneratedNames(&usage, names)
	store, _, err = ci.StoreLocation()
	return usage, store, err
}

// policyFor puts the store's statements first, so that Policy.Split never moves them to another part as an app grows.
// IAM updates the parts one by one, and a deploy that is running meanwhile must still be able to record its changes.
func (ci *CI) policyFor(usage access.Usage, store string) (access.Policy, error) {
	forStore, err := ci.storeAdmin().Permissions(store, usage.PlanOnly)
	return access.NewPolicy(slices.Concat(forStore, ci.Types.Permissions(usage))), err
}

// storeAdmin is for the operations that send no request, and so also work with --offline.
func (ci *CI) storeAdmin() workspace.StoreAdmin {
	return ci.NewStoreAdmin(ci.StoreOptions(workspace.StoreOptions{}))
}

// addUsage adds the resource types and AWS features that one stack uses to u. It calls AWS only for macros, for
// remote parts of the template, and for schemas that are not built in.
func (ci *CI) addUsage(ctx context.Context, u *access.Usage, t *prepare.Target) error {
	g, err := ci.selector.Binder.BindWithCurrentSchemas(ctx, t)
	if err != nil {
		return t.Relabel(err)
	}
	if len(g.Unread) > 0 {
		err = ci.OpenStoreOrScratch() // OpenTemplate would otherwise create a store.
		if err != nil {
			return err
		}
		w, err := ci.selector.Binder.OpenTemplate(ctx, t)
		if err != nil {
			return err
		}
		g = w.Graph
	}

	records := ci.recordsOf(ctx, t.Name)
	inUse := lists.Map(records, func(r record.Record) string { return r.Type })
	for _, declared := range g.Resources {
		inUse = append(inUse, declared.Type)
	}
	// This type stands for a nested template or a macro's output, whose resources Reclaim deploys itself. Its actions
	// would let a deployer change every CloudFormation stack, including a pipeline's setup stack.
	u.Types = lists.Without(slices.Concat(u.Types, t.Template.Types(), inUse), cfn.NestedType)
	ci.fetchActions(ctx, lists.Without(inUse, cfn.NestedType), t)
	ci.addDeclaredNames(u, g)
	ci.addRecordedNames(u, records)
	listed, err := ci.Listed(t.Name)
	if err != nil {
		return err
	}
	u.Alarms = u.Alarms || ci.watchesAlarms(ctx, t.Name, listed.Guards.Guards)
	file, err := ci.Project()
	if err != nil {
		return err
	}
	u.AssetList = u.AssetList || (!file.SkipsAssetList && len(g.BootstrapKeys()) > 0)
	u.InAWS = u.InAWS || t.CDK != nil
	uses := g.AccountUse()
	u.Parameters = u.Parameters || uses.Parameters
	for _, name := range uses.ParameterNames {
		u.AddName(resource.ParameterType, name)
	}
	u.BootstrapVersions = append(u.BootstrapVersions, uses.BootstrapVersions...)
	u.Secrets = u.Secrets || uses.Secrets
	u.LocalCode = u.LocalCode || uses.LocalCode
	u.Macros = u.Macros || len(t.Expansions) > 0
	for _, answer := range g.Answers {
		switch answer.Kind {
		case resource.LookupObject:
			u.Objects = append(u.Objects, answer.Name)
		case resource.LookupApplication:
			arn, _ := answer.Application()
			u.Applications = append(u.Applications, arn)
		}
	}
	for _, file := range g.Assets {
		if file.Store == asset.Bucket(g.Scope) {
			u.LocalCode = true
			continue
		}
		file = file.In(resource.Scope{Partition: "*", Account: "*", Region: "*"})
		u.Uploads = append(u.Uploads, access.Upload{Store: file.Store, Image: file.Image != nil, Role: file.Role})
	}
	return nil
}

// fetchActions fetches the missing schemas of some types, because a schema lists its type's IAM actions. A private type
// may exist in only one of the targets' Regions. A failure is only a warning, because the type may be out of use.
func (ci *CI) fetchActions(ctx context.Context, types []string, targets ...*prepare.Target) {
	for _, inRegion := range lists.GroupBy(targets, (*prepare.Target).FallbackRegion) {
		ci.selector.Binder.FetchUnknownTypes(ctx, inRegion[0], types)
	}
	for _, typ := range ci.Types.Unknown(types) {
		ci.TellOnce(words.PolicyUnknownTypes.With(typ))
	}
}

// watchesAlarms reports whether a stack has alarms among its listed guards or in the store. The store is optional,
// because the policy is often written before the user has access to it.
func (ci *CI) watchesAlarms(ctx context.Context, name string, guards record.Guards) bool {
	for _, id := range optional.Value(ci.StacksNamed(ctx, name)) {
		guards = guards.And(record.StoredGuards(optional.Value(ci.Runs(ctx, id)))...)
	}
	return len(guards.Under(record.GuardAlarms)) > 0
}

// recordsOf returns the recorded resources in all stacks with the given name. The policy must cover
// them, because a deploy deletes the resources that were removed from the template.
func (ci *CI) recordsOf(ctx context.Context, name string) (records []record.Record) {
	ids, err := ci.StackIDs(ctx)
	for _, id := range ids {
		if id.Name != name {
			continue
		}
		recorded, readErr := ci.Records(ctx, id)
		err = errors.Join(err, readErr)
		records = append(records, recorded.Records...)
	}
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		ci.Tell(words.PolicyWithoutStore.With(err))
	}
	return records
}
