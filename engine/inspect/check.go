package inspect

import (
	"cmp"
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Resource is what a read shows of one resource.
type Resource struct {
	Subject
	Status   string   `json:"status,omitempty"` // in CloudFormation
	State    State    `json:"state"`
	HasTried bool     `json:"hasTried,omitempty"` // the events say what a failed operation tried
	Fields   []Field  `json:"fields,omitempty"`
	Gaps     []Gap    `json:"gaps,omitempty"`
	Remarks  []Remark `json:"remarks,omitempty"`
	Log      []string `json:"log,omitempty"` // of a handler that has not answered

	// These are for a forecast.
	Object   *resource.Observation `json:"-"` // nil unless it was found
	Declared value.Map             `json:"-"` // the template's params, as deployed
	Opened   []exposure.Change     `json:"-"` // the access that its drift has opened
	// Closed is the access that undoing the drift would open again.
	Closed []exposure.Change `json:"-"`
	// StrayPolicyType is the type of its object's access policy, if no resource of the stack declares that.
	StrayPolicyType string    `json:"-"`
	Blockers        []Blocker `json:"-"` // what would keep it from being deleted, where that was asked

	sides    sides                  // what the object was compared with
	policy   *attachedPolicy        // nil if it has none
	edited   []resource.Observation // see readCopies
	notFound bool                   // the search found nothing, but that does not prove that it is gone
}

func (r *Resource) say(code words.Code, args ...any) {
	r.Remarks = append(r.Remarks, remark(code, args...))
}

func (r *Resource) uncheck(why words.Code, args ...any) {
	r.State = Unchecked
	r.say(why, args...)
}

// Check reads the resources and the older events. It leaves the Diagnosis as it is, so that a screen can draw that meanwhile.
func (in *Inspection) Check(ctx context.Context) (*Findings, error) {
	found := &Findings{}
	problems := make([][]Remark, len(in.stacks))
	schedule.Each(ctx, len(in.stacks), stacksAtOnce, func(i int) { problems[i] = in.prepare(ctx, in.stacks[i]) })
	found.Notes = slices.Concat(problems...)
	var candidates []Orphan
	found.Resources, candidates = in.checkStacks(ctx)
	found.Forgotten = confirmOrphans(ctx, in.env, in.Scope, candidates)
	found.Resources = slices.DeleteFunc(found.Resources, func(r Resource) bool {
		return r.State == InTheWay && slices.ContainsFunc(found.Forgotten, func(o Orphan) bool { return o.ID == r.ID && o.Collides })
	})
	if in.top().Stable() {
		found.Import = in.importOutlook(found)
	}
	return found, ctx.Err()
}

// checkStacks reads all resources, and returns them with the candidates for orphans.
func (in *Inspection) checkStacks(ctx context.Context) (resources []Resource, candidates []Orphan) {
	resources = []Resource{}
	sealer := NewSealer()
	for _, s := range in.stacks {
		c := &checker{Inspection: in, stack: s, sealer: sealer, known: plan.NewKnown()}
		resources = append(resources, c.checkAll(ctx)...)
		candidates = append(candidates, c.leftovers()...)
	}
	in.markAdditions(resources)
	return resources, candidates
}

// NewSealer returns one with a key of its own, for work without a store.
func NewSealer() value.Sealer {
	key := make([]byte, 32)
	rand.Read(key)
	return invariant.Must(value.NewSealer(key)) // It refuses only a shorter key.
}

// olderEvents limits how many events from before the last operation a check reads. Pages of events must be read one at
// a time, and an old stack has hundreds of pages.
const olderEvents = 2000

// prepare reads what only the check needs of a stack.
func (in *Inspection) prepare(ctx context.Context, s *stack) (notes []Remark) {
	enough := func(cfn.Event) bool { return len(s.events) >= len(s.operation)+olderEvents }
	if err := s.readEvents(ctx, in.env.Stacks, enough); err != nil {
		notes = append(notes, notRead("the older events of "+s.Name, err))
	} else if !s.readAll {
		notes = append(notes, remark(words.InspectOlderUnread, s.Name, words.Stamp(s.events[0].At)))
	}
	s.answerLookups(ctx, in.env, in.Scope)
	if s.unbound != nil && len(s.Template) > 0 {
		notes = append(notes, remark(words.InspectUnbound, s.Name, firstProblem(s.unbound)))
	}
	deleting := in.top().operation.isDelete()
	s.Importers = map[string][]string{}
	for _, export := range s.Exports {
		users, err := in.env.Stacks.Importers(ctx, export)
		s.Importers[export] = users
		if err != nil {
			notes = append(notes, notRead("the stacks that import the output "+export, err))
		} else if deleting && len(users) > 0 {
			notes = append(notes, remark(words.InspectExportUsed, export, strings.Join(users, ", ")))
		}
	}
	return notes
}

func firstProblem(err error) string {
	first, _, _ := strings.Cut(strings.ReplaceAll(err.Error(), remoteFolder, ""), "\n")
	return first
}

// checker reads the resources of one stack.
type checker struct {
	*Inspection
	stack  *stack
	sealer value.Sealer
	known  *plan.Known
}

// checkAll goes in the template's order, since a key may be made of another resource's attributes.
func (c *checker) checkAll(ctx context.Context) (all []Resource) {
	after := map[string][]string{}
	for id := range c.stack.Resources {
		after[id] = nil
	}
	for _, r := range c.stack.declared() {
		after[r.ID] = r.DependsOn
	}
	for _, cause := range c.Causes {
		if _, listed := after[cause.logicalID]; cause.stack == c.stack && !listed {
			after[cause.logicalID] = nil
		}
	}
	nodes := lists.Map(slices.Sorted(maps.Keys(after)), func(id string) schedule.Node { return schedule.Node{Name: id, After: after[id]} })
	var mu sync.Mutex
	schedule.Run(ctx, nodes, c.env.Parallel, func(ctx context.Context, id string) {
		r, ok := c.check(ctx, id)
		mu.Lock()
		defer mu.Unlock()
		if ok {
			all = append(all, r)
		}
	})
	slices.SortFunc(all, func(a, b Resource) int { return cmp.Compare(a.ID, b.ID) })
	return all
}

// check returns false for a resource of which there is nothing to say.
func (c *checker) check(ctx context.Context, id string) (Resource, bool) {
	listed := c.stack.Resources[id]
	cause := c.lastCause(id)
	if listed.Type == "" || cause.Kind == DeleteFailed {
		listed = cfn.Resource{Type: cause.Type, Physical: cause.Physical, Status: cause.Status}
	}
	r := Resource{Subject: c.subject(c.stack, id, listed), Status: listed.Status}
	exists := c.stack.believesIn(listed) && !slices.ContainsFunc(c.stack.operation.of(id), nameWasTaken)
	switch {
	case listed.Type == cfn.NestedType || template.MakesNothing(listed.Type):
		return r, false
	case cause.Kind == Waiting && hasHandler(listed.Type):
		c.checkHandler(ctx, &r, cause)
	case !exists:
		ok := c.checkName(ctx, &r, id)
		return r, ok
	case resource.IsCustom(listed.Type):
		r.uncheck(words.InspectOnlyHandler)
	default:
		c.checkObject(ctx, &r, id, cause)
	}
	return r, true
}

// lastCause returns the zero Cause for a resource without one.
func (c *checker) lastCause(id string) (last Cause) {
	for _, cause := range c.Causes {
		if cause.stack == c.stack && cause.logicalID == id && cause.Kind != CleanupFailed {
			last = cause
		}
	}
	return last
}

// believesIn reports whether the stack takes a listed resource to exist, and to be its own.
func (s *stack) believesIn(r cfn.Resource) bool {
	if s.Deleted() || s.Status == "ROLLBACK_COMPLETE" {
		return false
	}
	switch r.Status {
	case "CREATE_FAILED", "DELETE_COMPLETE", "DELETE_SKIPPED":
		return false
	case "DELETE_FAILED":
		if s.Stable() { // the delete was part of a cleanup, after which CloudFormation forgets the resource
			return false
		}
	}
	return r.Physical != ""
}

// attributes gives what was read, and else the physical ID as the value of Ref.
func (c *checker) attributes(id, attr string) (value.Value, bool) {
	if physical := c.stack.Resources[id].Physical; attr == "" && physical != "" {
		return value.Of(physical), true
	}
	return c.known.Attribute(id, attr)
}

// declaration returns nil for a resource that the bound template lacks.
func (c *checker) declaration(id string) *template.Resource {
	if c.stack.graph == nil {
		return nil
	}
	return c.stack.graph.Resource(id)
}

// resolve returns the template's params, which are nil if they are not known.
func (c *checker) resolve(ctx context.Context, p resource.Provider, id string) decide.Resolved {
	if r := c.declaration(id); r != nil && r.Type == p.Schema().Type {
		if res, err := decide.Resolve(ctx, p, r, c.attributes, c.stack.Name, "", nil); err == nil {
			return res
		}
	}
	return decide.Resolved{}
}
