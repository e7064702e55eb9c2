package plan

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Earlier are plans of other stacks that will be deployed first. A plan that relies on them is refused as long as the store disagrees.
type Earlier []*Plan

// Answer returns the export, output or SSM parameter that one of the plans will leave.
// If its value is not known yet, the answer's Version is the fingerprint of that plan.
func (e Earlier) Answer(sc resource.Scope, q resource.Lookup) (resource.Answer, bool) {
	sc.Region = cmp.Or(q.Region, sc.Region)
	if q.Kind == resource.LookupParameter {
		return e.parameter(sc, q.Name)
	}
	for _, p := range e {
		for _, o := range p.Outputs {
			export := q.Kind == resource.LookupExport && o.Export == q.Name
			output := q.Kind == resource.LookupOutput && p.Stack.Name == q.Name && o.Name == q.Output
			wanted := (export || output) && p.Stack.Scope == sc
			if wanted && !o.Value.HasHash() {
				return p.answer(o.Value), true
			}
		}
	}
	return resource.Answer{}, false
}

func (p *Plan) answer(v value.Value) resource.Answer {
	if !v.HasUnknown() {
		return resource.Answer{Value: v, From: p.Stack.Name}
	}
	// The importer may have a resource of the same logical ID, which the value does not wait for.
	waits := allQualified(p.Stack.Name, v.Waits())
	return resource.Answer{Value: value.Wait(waits...), From: p.Stack.Name, Version: p.Fingerprint}
}

// AwaitedAddress returns the resource that an answer waits for, given as STACK:ID. Its stack is "" for a plain ID.
func AwaitedAddress(awaited string) record.Address {
	parts := strings.Split(":"+awaited, ":") // Each stack that passes the value on has put its name in front.
	return record.Address{Stack: parts[len(parts)-2], ID: parts[len(parts)-1]}
}

// Source returns the item of a resource that an answer waits for, or nil.
func (e Earlier) Source(awaited string) *Item {
	at := AwaitedAddress(awaited)
	for _, p := range e {
		if p.Stack.Name == at.Stack {
			return p.Item(at.ID, 0)
		}
	}
	return nil
}

// NameOf returns what people call a resource that an answer waits for.
func (e Earlier) NameOf(awaited string) string {
	at := AwaitedAddress(awaited)
	for _, p := range e {
		if p.Stack.Name == at.Stack {
			return Qualified(at.Stack, p.Names().Of(at.ID))
		}
	}
	return awaited
}

// BringsNew reports whether a resource that an answer waits for will be an object under another name than any before it.
func (e Earlier) BringsNew(awaited string) bool {
	at := AwaitedAddress(awaited)
	isNew := func(it *Item) bool {
		isFirst := it.Action == action.Create && it.Rev == 0 && len(it.DeletesFirst) == 0
		isSuccessor := it.Action == action.Replace && it.Order == CreateFirst
		return it.ID == at.ID && (isFirst || isSuccessor)
	}
	return slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack.Name == at.Stack && p.Any(isNew) })
}

// Deletes reports whether one of the plans deletes a record's object.
func (e Earlier) Deletes(r *record.Record) bool {
	return slices.ContainsFunc(e.ItemsOf(r.Stack), func(it Item) bool { return it.Action == action.Delete && it.Ref() == r.Ref() })
}

// ItemsOf returns the items of a stack's plan, or nil if it is not among them.
func (e Earlier) ItemsOf(stack record.StackID) []Item {
	for _, p := range e {
		if p.Stack == stack {
			return p.Items
		}
	}
	return nil
}

// Releases reports whether a stack will have stopped asking for an export or output.
func (e Earlier) Releases(stack record.StackID, q resource.Lookup) bool {
	asks := func(a resource.Answered) bool { return a.Lookup == q }
	return slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack == stack && !slices.ContainsFunc(p.Basis.Answers, asks) })
}

// Ends reports whether the plan of a stack no longer has an export or output.
func (e Earlier) Ends(sc resource.Scope, stack string, q resource.Lookup) bool {
	_, stays := e.Answer(sc, q)
	sc.Region = cmp.Or(q.Region, sc.Region)
	return !stays && slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack == record.StackID{Name: stack, Scope: sc} })
}

// Awaits returns a stack that must be deployed before this plan's values are known, or "".
func (p *Plan) Awaits() string {
	for _, a := range p.Basis.Answers {
		if a.Value.HasUnknown() {
			return a.From
		}
	}
	return ""
}
