package app

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Policy returns the IAM policy that planning or deploying some stacks needs, with that of a team store.
func (a *App) Policy(ctx context.Context, stacks []*Member, planOnly bool) (access.Policy, error) {
	usage := access.Usage{PlanOnly: planOnly, Export: a.Asked.ToCloudFormation}
	for _, m := range stacks {
		if err := a.addUsage(ctx, &usage, m.request); err != nil {
			return access.Policy{}, err
		}
	}
	location, _, err := a.StoreLocation()
	if err != nil {
		return access.Policy{}, err
	}
	forStore, err := a.NewStoreAdmin(a.storeOptions(StoreOptions{})).Permissions(location, planOnly)
	return access.NewPolicy(slices.Concat(a.Types.Permissions(usage), forStore)), err
}

// addUsage asks AWS only for what a template cannot tell by itself: the result of its macros, and its parts in S3.
func (a *App) addUsage(ctx context.Context, u *access.Usage, r request) error {
	t, err := a.resolveTarget(ctx, r)
	if err != nil {
		return err
	}
	g, err := a.bindOffline(t)
	if err != nil {
		return t.relabel(err)
	}
	if len(g.Unread) > 0 {
		w, err := a.openTemplate(ctx, t)
		if err != nil {
			return err
		}
		g = w.graph
	}

	u.Types = slices.Concat(u.Types, t.template.Types(), a.recordedTypes(ctx, t.name))
	u.Alarms = u.Alarms || a.watchesAlarms(ctx, t.name)
	u.InAWS = u.InAWS || t.cdk != nil
	for _, declared := range g.Resources {
		u.Types = append(u.Types, declared.Type)
	}
	uses := g.AccountUse()
	u.Parameters = u.Parameters || uses.Parameters
	u.Secrets = u.Secrets || uses.Secrets
	u.LocalCode = u.LocalCode || uses.LocalCode
	u.Macros = u.Macros || len(t.expansions) > 0
	for _, answer := range g.Answers {
		if answer.Kind == resource.LookupObject {
			u.Objects = append(u.Objects, answer.Name)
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

// watchesAlarms reports whether a stack has alarms in reclaim.yaml or in the store. Resolving its target has read the file, and
// recordedTypes reports an unreadable store.
func (a *App) watchesAlarms(ctx context.Context, name string) bool {
	listed, _ := a.listed(name)
	guards := listed.Guards.Guards
	for _, id := range a.named(ctx, name) {
		runs, _ := a.runs(ctx, id)
		guards = guards.And(record.StoredGuards(runs)...)
	}
	return len(guards.Under(record.GuardAlarms)) > 0
}

// recordedTypes returns the types that a stack has now. A deploy deletes those that have left its template.
func (a *App) recordedTypes(ctx context.Context, name string) (types []string) {
	ids, err := a.StackIDs(ctx)
	for _, id := range ids {
		if id.Name != name {
			continue
		}
		recorded, readErr := a.Records(ctx, id)
		err = errors.Join(err, readErr)
		for _, r := range recorded.Records {
			types = append(types, r.Type)
		}
	}
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		a.notify(words.PolicyWithoutStore.With(err))
	}
	return types
}
