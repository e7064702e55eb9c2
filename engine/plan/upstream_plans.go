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

// Earlier holds the plans of other stacks that will be deployed first. A plan that uses their predicted values cannot
// run until the store has those values.
type Earlier []*Plan

// Answer returns the value that an export, output or SSM parameter will have after the plans have run. If the value is
// not known yet, the result's Version is the fingerprint of the plan that produces it.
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
			switch {
			case wanted && o.IsEncrypted():
				return o.AnswerFrom(p.Stack.Name), true
			case wanted && o.IsOffered():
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
	// Prefix the awaited IDs with the stack name, because the importing stack may use the same logical IDs.
	waits := allQualified(p.Stack.Name, v.Waits())
	return resource.Answer{Value: value.Wait(waits...), From: p.Stack.Name, Version: p.Fingerprint}
}

// AwaitedAddress parses a STACK:ID reference to a resource that an unknown value depends on. For a plain ID, the
// result's Stack is "".
func AwaitedAddress(awaited string) record.Address {
	parts := strings.Split(":"+awaited, ":") // Each stack that forwards the value has prepended its name.
	return record.Address{Stack: parts[len(parts)-2], ID: parts[len(parts)-1]}
}

// Source returns the plan item for a STACK:ID reference, or nil.
func (e Earlier) Source(awaited string) *Item {
	at := AwaitedAddress(awaited)
	for _, p := range e {
		if p.Stack.Name == at.Stack {
			return p.Item(at.ID, 0)
		}
	}
	return nil
}

// NameOf returns the display name for a STACK:ID reference, or the reference itself if the stack has no plan in e.
func (e Earlier) NameOf(awaited string) string {
	at := AwaitedAddress(awaited)
	for _, p := range e {
		if p.Stack.Name == at.Stack {
			return Qualified(at.Stack, p.Names().Of(at.ID))
		}
	}
	return awaited
}

// BringsNew reports whether the resource at a STACK:ID reference will get a new physical ID, because it is created for
// the first time or is replaced by creating first.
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

// ItemsOf returns the items of the stack's plan, or nil if e has no plan for the stack.
func (e Earlier) ItemsOf(stack record.StackID) []Item {
	for _, p := range e {
		if p.Stack == stack {
			return p.Items
		}
	}
	return nil
}

// Releases reports whether the given stack will not use the export or output q once its plan in e has run. It returns
// false if e has no plan for the stack.
func (e Earlier) Releases(stack record.StackID, q resource.Lookup) bool {
	asks := func(a resource.Answered) bool { return a.Lookup == q }
	return slices.ContainsFunc(e, func(p *Plan) bool { return p.Stack == stack && !slices.ContainsFunc(p.Basis.Answers, asks) })
}

// Ends reports whether e has a plan for the stack, and the export or output q will not exist after the plans have run.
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
