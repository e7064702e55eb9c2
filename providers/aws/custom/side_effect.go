package custom

import (
	"context"
	"os"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// SideEffects implements resource.SideEffecter. Nothing tells what a handler does, so only Reclaim's own calls are named.
// None of them is ever withheld, since a template has such a resource only for their sake.
func (p *provider) SideEffects(_ context.Context, w resource.Work) []resource.SideEffect {
	hasHandler := !resource.HandledByReclaim(w.Desired) || !resource.HandledByReclaim(w.Recorded)
	if hasHandler {
		return answerBucketEffects()
	}
	switch p.schema.Type {
	case resource.WaitHandle:
		return createsBucket("signals")
	case defaultGroupType:
		return defaultGroupEffects(w)
	case retentionType:
		return retentionEffects(w)
	}
	return nil
}

// answerBucketEffects stand with the create, which is the first request that needs the bucket. The user's own bucket is never created.
func answerBucketEffects() []resource.SideEffect {
	if os.Getenv(bucketVariable) != "" {
		return nil
	}
	return createsBucket("custom resource responses")
}

func createsBucket(purpose string) []resource.SideEffect {
	return []resource.SideEffect{{With: resource.WithCreate, Does: words.CreatesOwnBucket.With(purpose).String(), Routine: true}}
}

func defaultGroupEffects(w resource.Work) []resource.SideEffect {
	group := w.Desired["DefaultSecurityGroupId"]
	closes := words.ClosesDefaultGroup.With(groupName(group)).String()
	opens := words.OpensDefaultGroup.With(groupName(w.Recorded["DefaultSecurityGroupId"])).String()
	inNewVpc := group.HasUnknown()
	return []resource.SideEffect{
		{With: resource.WithCreate, Does: closes, Routine: inNewVpc},
		{With: resource.WithUpdate, Does: closes, Routine: true},
		{With: resource.WithDelete, Does: opens, Routine: true},
	}
}

func groupName(id value.Value) string {
	if text, known := id.Str(); known && !id.Sensitive() {
		return text
	}
	return words.ItsGroup.With().String()
}

func retentionEffects(w resource.Work) []resource.SideEffect {
	sets := words.SetsRetention.With().String()
	stays := words.RetentionStays.With().String()
	if deletesLogGroup(w.Desired) {
		stays = ""
	}
	effects := []resource.SideEffect{
		{With: resource.WithCreate, Does: sets, Stays: stays, Routine: true},
		{With: resource.WithUpdate, Does: sets, Routine: true},
	}
	if deletesLogGroup(w.Recorded) {
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Does: words.DeletesLogGroup.With().String(), Routine: true})
	}
	return effects
}

func deletesLogGroup(properties value.Map) bool {
	return len(retentionSteps(resource.CustomRequest{Type: resource.DeleteRequest, Properties: properties})) > 0
}
