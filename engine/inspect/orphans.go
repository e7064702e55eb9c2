package inspect

import (
	"context"
	"maps"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Presence says how sure it is that an orphan exists.
type Presence string

const (
	Exists   Presence = "exists"
	Probably Presence = "probably" // an object has its ID, but may be a later one
	Unknown  Presence = "unknown"  // it could not be read
)

// Orphan is an object that CloudFormation has let go of without deleting it.
type Orphan struct {
	Subject
	Stack    string    `json:"stack"`
	StackID  string    `json:"stackId"`
	Retained bool      `json:"retained"` // on purpose; else its delete failed
	Reason   string    `json:"reason,omitempty"`
	At       time.Time `json:"at"`
	Presence Presence  `json:"presence"`
	Collides bool      `json:"collides,omitempty"` // with the next create of its stack
	Remarks  []Remark  `json:"remarks,omitempty"`

	properties string // of its last event that has any
}

// Search is the result of Orphans.
type Search struct {
	Scope   resource.Scope `json:"scope"`
	Stacks  int            `json:"stacks"`         // whose events were read
	Since   time.Time      `json:"since,omitzero"` // the oldest of those events
	Orphans []Orphan       `json:"orphans"`
	Notes   []Remark       `json:"notes,omitempty"`
}

// Orphans searches the histories of the region's stacks, deleted ones too. If name is set, it takes only the stacks of that name or ID,
// and those nested in them.
func Orphans(ctx context.Context, env Env, name string) (*Search, error) {
	scope, err := env.Cloud.Verify(ctx)
	if err != nil {
		return nil, err
	}
	all, err := env.Stacks.Stacks(ctx)
	if err != nil {
		return nil, err
	}
	if name != "" {
		all = family(all, name)
		if len(all) == 0 {
			return nil, words.ImportNoStack.With(name)
		}
	}
	stacks := make([]*stack, len(all))
	schedule.Each(ctx, len(all), stacksAtOnce, func(i int) {
		s := &stack{Stack: all[i]}
		stacks[i] = s
		s.noteUnread("the events", s.readEvents(ctx, env.Stacks, func(cfn.Event) bool { return false }))
		if !s.Deleted() && slices.ContainsFunc(s.events, leavesObject) {
			resources, err := env.Stacks.Resources(ctx, s.ID)
			s.Resources = resources
			s.noteUnread("the list of resources", err)
		}
	})
	search := &Search{Scope: scope, Stacks: len(stacks)}
	var candidates []Orphan
	for _, s := range stacks {
		candidates = append(candidates, s.candidates()...)
		search.Notes = append(search.Notes, s.unread...)
		if len(s.events) > 0 && (search.Since.IsZero() || s.events[0].At.Before(search.Since)) {
			search.Since = s.events[0].At
		}
	}
	search.Orphans = confirmOrphans(ctx, env, scope, candidates)
	return search, ctx.Err()
}

// family returns the stacks of a name or ID, and all that are nested in them.
func family(all []*cfn.Stack, name string) []*cfn.Stack {
	members := slices.DeleteFunc(slices.Clone(all), func(s *cfn.Stack) bool { return s.Name != name && s.ID != name })
	for i := 0; i < len(members); i++ {
		for _, s := range all {
			if s.ParentID == members[i].ID && !slices.Contains(members, s) {
				members = append(members, s)
			}
		}
	}
	return members
}

// leavesObject reports whether an event says that a delete did not remove an object.
func leavesObject(e cfn.Event) bool {
	notDeleted := e.Status == "DELETE_FAILED" || e.Status == "DELETE_SKIPPED"
	return !e.OfStack && e.Physical != "" && notDeleted
}

// candidates returns the objects whose last event left them, and that the stack no longer has.
func (s *stack) candidates() (found []Orphan) {
	if s.Resources == nil && !s.Deleted() {
		return nil
	}
	for _, e := range s.events.newest(byObject) {
		if !leavesObject(e) || template.MakesNothing(e.Type) || s.keeps(e) {
			continue
		}
		own := s.events.of(e.LogicalID)
		created := own.last(func(c cfn.Event) bool {
			endsCreate := c.Status == "CREATE_COMPLETE" || c.Status == "CREATE_FAILED"
			sameObject := c.Physical == "" || c.Physical == e.Physical
			return endsCreate && sameObject && !c.At.After(e.At)
		})
		if nameWasTaken(created) { // The create failed on an existing object, which the stack does not own.
			continue
		}
		id := s.Path + e.LogicalID
		found = append(found, Orphan{Subject: Subject{ID: id, Name: id, Type: e.Type, Physical: e.Physical}, Stack: s.Name, StackID: s.ID,
			Retained: e.Status == "DELETE_SKIPPED", Reason: e.Reason, At: e.At,
			properties: own.last(func(c cfn.Event) bool { return c.Physical == e.Physical && c.Properties != "" }).Properties})
	}
	return found
}

// keeps reports whether the stack still has an event's object, or may yet try its delete again.
func (s *stack) keeps(e cfn.Event) bool {
	retrying := s.Busy() && e.Status == "DELETE_FAILED" && !e.At.Before(s.events.last(startsOperation).At)
	return retrying || slices.ContainsFunc(slices.Collect(maps.Values(s.Resources)), func(r cfn.Resource) bool {
		return r.Type == e.Type && r.Physical == e.Physical && s.believesIn(r)
	})
}

// confirmOrphans reads the candidates, and returns those that may still be orphans, newest first. Of two with one ID, the later one counts.
func confirmOrphans(ctx context.Context, env Env, scope resource.Scope, candidates []Orphan) []Orphan {
	slices.SortStableFunc(candidates, func(a, b Orphan) int { return b.At.Compare(a.At) })
	seen := map[[2]string]bool{}
	candidates = slices.DeleteFunc(candidates, func(o Orphan) bool {
		object := [2]string{o.Type, o.Physical}
		again := seen[object]
		seen[object] = true
		return again
	})
	schedule.Each(ctx, len(candidates), env.Parallel, func(i int) { candidates[i].Presence = candidates[i].read(ctx, env, scope) })
	return append([]Orphan{}, slices.DeleteFunc(candidates, func(o Orphan) bool { return o.Presence == ruledOut })...)
}

// ruledOut is the Presence of a candidate that is gone, or that somebody manages.
const ruledOut Presence = ""

// read finds out whether a candidate still exists.
func (o *Orphan) read(ctx context.Context, env Env, scope resource.Scope) Presence {
	unknown := func(why Remark) Presence {
		o.Remarks = append(o.Remarks, why)
		return Unknown
	}
	if o.Type == cfn.NestedType {
		nested, err := env.Stacks.Find(ctx, o.Physical)
		switch {
		case err != nil:
			return unknown(unreadable(err))
		case nested == nil || nested.Deleted():
			return ruledOut
		}
		return Exists
	}
	from, ok := reader(env, scope, o.Type)
	switch {
	case resource.IsCustom(o.Type):
		return unknown(remark(words.InspectOnlyHandler))
	case !ok:
		return unknown(remark(words.InspectNoReader))
	}
	found := locate(ctx, from, o.Physical, decide.Resolved{Desired: eventParams(env, o.Type, o.properties)})
	switch {
	case found.Gone:
		return ruledOut
	case found.Object == nil:
		return unknown(whyNotFound(found))
	}
	return o.identify(ctx, env, found.Object)
}

// identify tells the orphan from a later object with its ID, and from one that has found a new owner.
func (o *Orphan) identify(ctx context.Context, env Env, obs *resource.Observation) Presence {
	if obs.CreatedAt.After(o.At) || obs.Owner[resource.TagStore] != "" {
		return ruledOut
	}
	owner, err := env.Stacks.Owner(ctx, o.Type, o.Physical)
	switch {
	case owner != "" && owner != o.StackID:
		return ruledOut
	case err != nil:
		o.Remarks = append(o.Remarks, remark(words.InspectOwnerUnknown, err))
		return Probably
	case obs.CreatedAt.IsZero() && obs.Owner[resource.TagCloudFormation] != o.StackID:
		o.Remarks = append(o.Remarks, remark(words.InspectNoProof))
		return Probably
	}
	return Exists
}
