package events

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// targetRenames are the members of EcsParameters that the API spells differently.
var targetRenames = map[string]string{
	"TagList":             "Tags",
	"PlacementStrategies": "PlacementStrategy",
	"AwsVpcConfiguration": "awsvpcConfiguration",
	"CapacityProvider":    "capacityProvider",
	"Weight":              "weight",
	"Base":                "base",
	"Type":                "type",
	"Expression":          "expression",
	"Field":               "field",
}

var listTargets = native.Op{
	Name:    "ListTargetsByRule",
	Items:   "Targets",
	Members: native.Rename("Name", "Rule"),
	Check: func(_, answer value.Map, _ session.Reply) error {
		if wire.Index(answer["Targets"], "Id")[""].IsSet() {
			return session.Invalid("ListTargetsByRule", "a target has no ID")
		}
		return nil
	},
}

// targetOp is a call with a list of entries that can fail one by one. The first failure's code classifies the error.
func (p *rule) targetOp(name, list string) native.Op {
	check := func(sent, answer value.Map, reply session.Reply) error {
		entries := answer["FailedEntries"].Items()
		total := len(sent[list].Items())
		count, _ := answer["FailedEntryCount"].Int()
		failed := max(int(count), len(entries))
		executed := resource.No
		switch {
		case failed == 0:
			return nil
		case len(entries) == 0:
			return session.Unacknowledged(name, reply, fmt.Sprintf("%d of %d targets failed; the response does not say which", failed, total))
		case failed < total:
			executed = resource.Yes
		}
		var texts []string
		for _, entry := range entries {
			e := entry.Fields()
			texts = append(texts, fmt.Sprintf("target %s: %s: %s", e.Text("TargetId"), e.Text("ErrorCode"), e.Text("ErrorMessage")))
		}
		return p.Client.EntryError(name, entries[0].Fields().Text("ErrorCode"), reply, executed, errors.New(strings.Join(texts, "; ")))
	}
	return native.Op{Name: name, Members: native.Rename("Name", "Rule"), Check: check}
}

func targetID(target value.Value) value.Value { return target.Get("Id") }

// targetSteps adds before it removes, so that no event is lost, unless the quota has no room for both.
func (p *rule) targetSteps(c resource.Change, _ []string) []native.Step {
	recorded := wire.Index(c.Recorded["Targets"], "Id")
	put, remove := native.ListChange(c, "Targets", targetID, func(desired, live value.Value) bool {
		return !differs(p.Schema().Param("Targets").Elem, desired, recorded[wire.Name(targetID(desired))], live)
	})
	var puts, removals []native.Step
	for batch := range slices.Chunk(put, targetsPerCall) {
		var ids []string
		for _, target := range batch {
			ids = append(ids, wire.Shown(targetID(target)))
		}
		puts = append(puts, native.Step{
			Detail:  "targets " + strings.Join(ids, ", "),
			Members: value.Map{"Targets": value.Of(batch)},
		})
	}
	op := p.targetOp("RemoveTargets", "Ids")
	op.None = []string{"ResourceNotFoundException"}
	for ids := range slices.Chunk(remove, targetsPerCall) {
		removals = append(removals, native.Step{
			Op:      op,
			Detail:  "targets " + strings.Join(lists.Map(ids, wire.Shown), ", "),
			Members: value.Map{"Ids": value.ListOf(ids...)},
		})
	}
	both := native.Join(wire.Index(c.Observed.Params["Targets"], "Id"), wire.Index(value.Of(put), "Id"))
	if len(both) > targetsPerRule {
		return slices.Concat(removals, puts)
	}
	return slices.Concat(puts, removals)
}

// Unmake implements resource.Provider. It removes the stack's targets from the rule. It fails instead if the rule has
// other targets, which would make the delete fail anyway (S26, S42).
func (p *rule) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if o == nil || wire.Empty(o.Params["Targets"]) {
		return nil, nil
	}
	c := resource.Change{Key: d.Key, Recorded: d.Recorded, Observed: o, Write: []string{"Targets"}}
	_, ours := native.ListChange(c, "Targets", targetID, value.Equal)
	others := wire.Index(o.Params["Targets"], "Id").Without(lists.Map(ours, wire.Name)...)
	if len(others) == 0 {
		return p.Sync(c)
	}
	e := session.NotSent(resource.InUse, "DeleteRule",
		"the rule has targets that this stack did not add; remove them, or keep the rule with a Retain policy")
	if !native.MapItems(d.Recorded["Targets"], targetID).HasSensitive() { // otherwise one of these IDs may be a secret
		for _, id := range others.Keys() {
			e.Blockers = append(e.Blockers, "target "+id)
		}
	}
	return nil, e
}

// nameTargets explains a delete that failed because of targets, which has the code of any bad value.
func (p *rule) nameTargets(ctx context.Context, err error, key resource.Key) error {
	return native.Retype(err, "ValidationException", func(e *resource.Error) {
		answer, err := p.All(ctx, listTargets, native.KeyParams(key))
		if err != nil {
			e.Blockers = []string{"perhaps a target: the list failed with " + string(resource.KindOf(err))}
			return
		}
		e.Kind = resource.InUse // even with none listed: DeleteRule learns of a removal late
		for _, t := range answer["Targets"].Items() {
			e.Blockers = append(e.Blockers, "target "+t.Fields().Text("Id")+" ("+t.Fields().Text("Arn")+")")
		}
	})
}

// differs reports whether a target must be written. It ignores members that are neither desired nor recorded, because
// the service or someone else set those.
func differs(f *resource.Field, desired, recorded, live value.Value) bool {
	if f.Type == resource.TObject && desired.Kind() == value.Object && live.Kind() == value.Object {
		return slices.ContainsFunc(f.Fields, func(m resource.Field) bool {
			return differs(&m, desired.Get(m.Name), recorded.Get(m.Name), live.Get(m.Name))
		})
	}
	return (wire.Set(desired) || wire.Set(recorded)) && !same(f, desired, live)
}

// same reports whether two values mean the same to the service.
func same(f *resource.Field, a, b value.Value) bool {
	return value.Equal(canonical(f, a), canonical(f, b))
}

// canonical gives values that mean the same to the service one spelling.
func canonical(f *resource.Field, v value.Value) value.Value {
	v = native.Encode(f, v)
	switch {
	case !wire.Set(v), value.Equal(v, f.Default), f.Equal == resource.EmptyIsNil && wire.Empty(v):
		return value.Value{}
	case f.Equal == resource.JSONDoc:
		return wire.Parsed(v)
	case f.Type == resource.TObject:
		m := value.Map{}
		for _, member := range f.Fields {
			m = m.With(member.Name, canonical(&member, v.Get(member.Name)))
		}
		return value.OfMap(m)
	case f.ItemKey != "":
		return value.OfMap(wire.Index(v, f.ItemKey))
	case f.Set:
		return value.Of(slices.Compact(slices.Sorted(slices.Values(wire.Strings(v)))))
	case f.Type == resource.TList:
		return native.MapItems(v, func(item value.Value) value.Value { return canonical(f.Elem, item) })
	}
	return v
}
