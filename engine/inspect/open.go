package inspect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// This file has what a forecast needs of a stack: its templates and its resources, without its history.

// Open reads a stack with its policy and its nested stacks. If CloudFormation has deployed none of that name, the result has only its scope.
func Open(ctx context.Context, env Env, name string) (*Inspection, error) {
	in := &Inspection{env: env, withoutEvents: true}
	top, err := in.find(ctx, name)
	switch {
	case err != nil:
		return nil, err
	case top == nil, top.Deleted(), top.Status == "REVIEW_IN_PROGRESS":
		return in, nil
	case top.ParentID != "":
		return nil, words.ReviewNested.With(top.Name, cfn.NameOf(cmp.Or(top.RootID, top.ParentID)))
	}
	s := &stack{Stack: top, readAll: true}
	in.stacks = []*stack{s}
	var reading sync.WaitGroup
	reading.Go(func() { s.Policy, s.PolicyErr = env.Stacks.Policy(ctx, top.ID) })
	err = s.read(ctx, env.Stacks, startsOperation)
	reading.Wait()
	in.readNested(ctx)
	for _, s := range in.stacks {
		if len(s.unread) > 0 { // Without a template or a list, all of a stack would seem new.
			err = cmp.Or(err, errors.New(s.unread[0].Text))
		}
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	return in, nil
}

// Stacks returns the stack and its nested stacks, parents first.
func (in *Inspection) Stacks() []*cfn.Stack {
	return lists.Map(in.stacks, func(s *stack) *cfn.Stack { return s.Stack })
}

// Believed returns the resources that CloudFormation takes to exist, by their IDs after those of their nested stacks.
func (in *Inspection) Believed() map[string]cfn.Resource {
	believed := map[string]cfn.Resource{}
	for _, s := range in.stacks {
		for id, r := range s.Resources {
			if s.believesIn(r) {
				believed[s.Path+id] = r
			}
		}
	}
	return believed
}

// Compare reads the resources of an opened stack. Of those that leave it, it also finds out what would keep them from being deleted.
func (in *Inspection) Compare(ctx context.Context, leaves func(id string) bool) ([]Resource, error) {
	in.bindAll()
	in.leaves = leaves
	schedule.Each(ctx, len(in.stacks), stacksAtOnce, func(i int) { in.stacks[i].answerLookups(ctx, in.env, in.Scope) })
	resources, _ := in.checkStacks(ctx)
	return resources, ctx.Err()
}

// Occupant returns the physical ID of the object that has the name which some params give a new resource, or "".
func (in *Inspection) Occupant(ctx context.Context, typ string, params value.Map) (string, error) {
	from, ok := reader(in.env, in.Scope, typ)
	if !ok {
		return "", nil
	}
	schema := from.Provider.Schema()
	var read resource.ReadResult
	if key, keyed := schema.KeyOf(params, ""); keyed {
		read = from.Read(ctx, key)
	} else {
		read = in.sameName(ctx, from, params)
	}
	if read.Err != nil || len(read.Found) == 0 {
		return "", read.Err
	}
	return schema.Physical(read.Found[0].Key), nil
}

// sameName searches as a deploy does before a create, and returns the objects beside which a new one cannot exist.
func (in *Inspection) sameName(ctx context.Context, from resource.Reader, params value.Map) resource.ReadResult {
	schema := from.Provider.Schema()
	hasNewParent := slices.ContainsFunc(schema.Parent, func(name string) bool { return params[name].HasUnknown() })
	if hasNewParent || schema.Contested(params, params) == "" {
		return resource.ReadResult{}
	}
	// With a stack in the query, the search leaves other people's secrets unread.
	read := from.Find(ctx, resource.Query{Stack: "none", Resource: "none", Key: schema.Place(params), Like: params, Memo: &resource.Memo{}})
	read.Found = lists.Filter(read.Found, func(c resource.Candidate) bool { return c.ByKey || schema.Contested(c.Params, params) != "" })
	return read
}

// AddTo tells a mask about the stacks' templates, resources and parameters.
func (in *Inspection) AddTo(mask *redact.Mask) {
	for _, s := range in.stacks {
		mask.AddCloudFormationStack(s.Stack)
		mask.AddDeployedTemplate(s.graph)
	}
}
