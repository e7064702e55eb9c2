package planner

import (
	"context"

	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file fills in the parts of a plan that no item has: its stack, its inputs and its outputs.

// labelItems completes the labels and the expected calls of the items.
func (m *maker) labelItems() {
	items := m.plan.Items
	for i := range items {
		it := &items[i]
		m.label(it)
		if s := m.subjects[it.Ref()]; s != nil {
			s.SpareRemovals(it, m.itemsByStack(items))
		}
	}
}

// describeStack says when and in which store the plan is made, and notes the condition of the stack.
func (m *maker) describeStack() {
	p := m.plan
	p.StoreID = m.state.Stores[0]
	p.MadeAt = m.env.Now().UTC()
	if m.throwaway() {
		p.Note(words.IsThrowaway.With(m.stack.Name))
		p.IsThrowaway = true
	}
	for _, b := range m.state.Bad {
		p.Note(words.BadRecord.With(b.Key, b.Reason))
	}
	if h := m.state.Lock; h != nil {
		p.Locked = true
		p.Note(words.PlanLocked.With(h.Execution, h.Verb, h.Owner.User, h.Owner.Host, h.Owner.PID))
	}
}

// addEarlyNotes adds the notes of the caller, and those that earlier passes have put beside them.
func (m *maker) addEarlyNotes() { m.plan.Note(m.opts.Notes...) }

// describeInputs stores the template, the lookups and the options from which the plan is made.
func (m *maker) describeInputs() {
	p := m.plan
	p.Template = m.templateRef()
	p.Selected = m.opts.Selected
	p.ChangedRoutes = m.opts.ChangedRoutes
	p.Basis = basis(m.env, m.graph)
	p.Basis.CDK = m.opts.CDK
	p.Basis.Throwaway = m.throwaway()
	p.Basis.Tags = m.opts.Tags
	p.Basis.Overridden = m.opts.Overridden
	p.NoRefresh = m.opts.NoRefresh
	p.AsksCloudFormation = m.opts.InCloudFormation != nil && !m.stack.Scope.IsLocal()
	if m.opts.NoRefresh && m.reading != nil {
		p.Note(words.NoRefresh.With())
	}
}

// describeUploads stores the hashes of the assets that the deploy will upload.
func (m *maker) describeUploads() {
	if m.opts.Uploads == nil {
		return
	}
	hashes, notes := m.opts.Uploads(m.plan)
	m.plan.Template.Assets = hashes
	m.plan.Note(notes...)
}

// describeOtherStacks names the stacks that this one may be under a new name, and the one whose values it awaits.
func (m *maker) describeOtherStacks() {
	p := m.plan
	if m.opts.RenamedFrom != nil && !m.opts.Move.None {
		p.RenamedFrom = m.opts.RenamedFrom(p)
	}
	if first := p.Awaits(); first != "" {
		p.Note(words.PlanAwaits.With(first))
	}
}

// describeStoredSource takes the source's metadata from the run that has stored it, instead of the current checkout.
func (m *maker) describeStoredSource() {
	if m.opts.Stored != nil {
		m.opts.Stored.describe(m.plan)
	}
	if m.opts.Finishes != nil {
		m.opts.Finishes.describe(m.plan)
	}
}

// resolveOutputs finds the outputs that the stack will have after the deploy. An output that cannot be resolved is an
// error, except in an earlier deploy's template: nobody can correct a stored template, and a rollback must still be
// able to restore it.
func (m *maker) resolveOutputs(context.Context) (err error) {
	if m.opts.Stored == nil {
		m.outputs, err = m.graph.ResolveOutputs(m.attributesFor(nil))
		return err
	}
	m.outputs, _ = m.graph.ResolveEachOutput(m.attributesFor(nil)) // The run reports each failure.
	return nil
}

// addOutputs puts the resolved outputs into the plan, without their secrets.
func (m *maker) addOutputs() { m.plan.Outputs = plan.AppendOutputs(nil, m.outputs, m.env.Sealer) }

// noteSearch warns of the creates that may duplicate an existing object.
func (m *maker) noteSearch() { m.plan.Note(m.searchNotes...) }

// templateRef says which template and inputs the plan is made from.
func (m *maker) templateRef() plan.TemplateRef {
	ref := m.opts.Template
	ref.Path = m.graph.Path
	ref.SHA256 = m.graph.SHA256
	ref.Sources = m.graph.Sources
	ref.Parameters = m.env.Sealer.SealMap(m.graph.Parameters)
	return ref
}

// label sets an item's Construct and HandsOver from the template, or else from its record. A run stores them even if
// the resource is unchanged.
func (m *maker) label(it *plan.Item) {
	if m.inTemplate(it.ID) {
		r := m.graph.Resource(it.ID)
		it.Construct = r.Construct()
		it.HandsOver = r.HandedOver()
	} else if r := m.state.Generation(it.Ref()); r != nil {
		it.Construct = r.Construct
		it.HandsOver = r.HandsOver
	}
}
