package inspect

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// An Inspection is a stack with its nested stacks, as far as they were read.
type Inspection struct {
	Diagnosis

	env    Env
	stacks []*stack // parents first
	names  *names.Table

	withoutEvents bool                 // see Open
	leaves        func(id string) bool // see Compare; may be nil
}

// stack is one stack of an Inspection.
type stack struct {
	*cfn.Stack
	events    history
	nextPage  string          // the token of the older events
	readAll   bool            // there are no older events
	operation history         // the events since the top stack's last operation began
	graph     *template.Graph // nil if the template cannot be parsed
	unbound   error           // what Reclaim refuses of it. The graph is then a lenient one
	unread    []Remark        // what could not be read
}

// rereads is how often a stack is read again because its status has changed meanwhile.
const rereads = 2

// Diagnose reads a stack's last operation, and finds the causes and the commands. A nested stack leads to its top stack.
func Diagnose(ctx context.Context, env Env, name string) (*Inspection, error) {
	in := &Inspection{env: env}
	top, err := in.findTop(ctx, name)
	if err != nil {
		return nil, err
	}
	var refused []Cause
	for try := 0; ; try++ {
		refused, err = in.readTop(ctx, top)
		if err != nil {
			return nil, err
		}
		now := in.movedOn(ctx)
		if now == nil {
			break
		}
		if try == rereads {
			in.Notes = append(in.Notes, remark(words.InspectMoving))
			break
		}
		top = now
	}
	in.readNested(ctx)
	in.bindAll()
	for _, s := range in.stacks {
		in.Notes = append(in.Notes, s.unread...)
	}
	in.Stack = top.Name
	in.ID = top.ID
	in.Status = top.Status
	in.ReadAt = env.Now()
	in.Causes = append(in.causes(), refused...)
	if len(in.Causes) == 0 && !succeeded(top) && !top.Busy() {
		in.Notes = append(in.Notes, remark(words.InspectNoCause, top.Status))
	}
	in.Steps = in.steps()
	return in, ctx.Err()
}

func (in *Inspection) top() *stack { return in.stacks[0] }

// IsStuck reports whether CloudFormation would refuse an update of the stack now.
func (in *Inspection) IsStuck() bool { return !in.top().Stable() }

// find also learns the scope. It returns nil for a stack that CloudFormation does not know.
func (in *Inspection) find(ctx context.Context, name string) (*cfn.Stack, error) {
	var verifying sync.WaitGroup
	var scopeErr error
	verifying.Go(func() { in.Scope, scopeErr = in.env.Cloud.Verify(ctx) })
	named, err := in.env.Stacks.Find(ctx, name)
	verifying.Wait()
	return named, cmp.Or(scopeErr, err)
}

func (in *Inspection) findTop(ctx context.Context, name string) (*cfn.Stack, error) {
	named, err := in.find(ctx, name)
	if err != nil {
		return nil, err
	}
	if named == nil {
		return nil, words.ImportNoStack.With(name)
	}
	if named.IsAssetList() {
		return nil, words.AssetListIsNoApp.With(named.Name)
	}
	top := named
	for top.ParentID != "" {
		parent, err := in.env.Stacks.Find(ctx, cmp.Or(top.RootID, top.ParentID))
		if err != nil {
			return nil, err
		}
		if parent == nil || (parent.Deleted() && !top.Deleted()) { // it has outlived its parent
			break
		}
		top = parent
	}
	if top != named {
		in.Notes = append(in.Notes, remark(words.InspectShowsRoot, named.Name))
	}
	return top, nil
}

// readTop reads the top stack, and returns the causes in its change sets.
func (in *Inspection) readTop(ctx context.Context, top *cfn.Stack) ([]Cause, error) {
	s := &stack{Stack: top}
	in.stacks = []*stack{s}
	var sets []cfn.FailedChangeSet
	var setsErr error
	var listing sync.WaitGroup
	listing.Go(func() { sets, setsErr = in.env.Stacks.FailedChangeSets(ctx, top.ID) })
	err := s.read(ctx, in.env.Stacks, startsOperation)
	listing.Wait()
	if err != nil {
		return nil, err
	}
	s.operation = s.events[max(s.events.lastIndex(startsOperation), 0):]
	s.noteUnread("the change sets", setsErr)
	return in.refusals(ctx, sets), nil
}

// movedOn returns the top stack as it is now if its events are ahead of the status that was read. Otherwise it returns nil.
func (in *Inspection) movedOn(ctx context.Context) *cfn.Stack {
	top := in.top()
	if newest := top.events.last(ofStack); newest.Status == "" || newest.Status == top.Status {
		return nil
	}
	now := optional.Value(in.env.Stacks.Find(ctx, top.ID)) // if this fails, what was read stands
	if now == nil || now.Status == top.Status {
		return nil
	}
	return now
}

// began is when the last operation started.
func (in *Inspection) began() time.Time {
	if operation := in.top().operation; len(operation) > 0 {
		return operation[0].At
	}
	return time.Time{}
}

// readNested adds the nested stacks, level by level.
func (in *Inspection) readNested(ctx context.Context) {
	seen := map[string]bool{in.top().ID: true}
	for level := in.stacks; len(level) > 0; {
		var children []*stack
		for _, parent := range level {
			nested := parent.nested()
			for _, id := range slices.Sorted(maps.Keys(nested)) {
				if !seen[id] {
					seen[id] = true
					child := &cfn.Stack{ID: id, Name: cfn.NameOf(id), Path: parent.Path + nested[id] + "/"}
					children = append(children, &stack{Stack: child, readAll: in.withoutEvents})
				}
			}
		}
		schedule.Each(ctx, len(children), stacksAtOnce, func(i int) { in.readChild(ctx, children[i]) })
		in.stacks = append(in.stacks, children...)
		level = children
	}
}

// nested returns the logical IDs of the nested stacks by their stack IDs. The events still have those that a rollback has deleted.
func (s *stack) nested() map[string]string {
	nested := map[string]string{}
	for id, r := range s.Resources {
		if r.Type == cfn.NestedType && r.Physical != "" {
			nested[r.Physical] = id
		}
	}
	for _, e := range s.operation {
		if e.Type == cfn.NestedType && e.Physical != "" && !e.OfStack {
			nested[e.Physical] = e.LogicalID
		}
	}
	return nested
}

func (in *Inspection) readChild(ctx context.Context, s *stack) {
	found, err := in.env.Stacks.Find(ctx, s.ID)
	if found == nil {
		s.readAll = true
		s.noteUnread("the nested stack", cmp.Or(err, error(words.ImportNoStack.With(s.Name))))
		return
	}
	found.Path = s.Path
	s.Stack = found
	earlier := func(e cfn.Event) bool { return e.At.Before(in.began()) }
	s.noteUnread("the events", s.read(ctx, in.env.Stacks, earlier))
	s.operation = s.events[s.events.lastIndex(earlier)+1:]
}

// read reads resources and template, and events back to one that is enough. Only an error in the events is returned.
func (s *stack) read(ctx context.Context, from cfn.Reader, enough func(cfn.Event) bool) error {
	var reading sync.WaitGroup
	var resourcesErr, templateErr error
	reading.Go(func() { s.Resources, resourcesErr = from.Resources(ctx, s.ID) })
	reading.Go(func() { s.Template, templateErr = from.Template(ctx, s.ID) })
	err := s.readEvents(ctx, from, enough)
	reading.Wait()
	s.noteUnread("the list of resources", resourcesErr)
	s.noteUnread("the template", cmp.Or(templateErr, s.UnmangleLogic()))
	return err
}

// readEvents goes on from where the last call stopped.
func (s *stack) readEvents(ctx context.Context, from cfn.Reader, enough func(cfn.Event) bool) error {
	for !s.readAll {
		page, next, err := from.Events(ctx, s.ID, s.nextPage)
		if err != nil {
			return err
		}
		slices.Reverse(page)
		s.events = append(page, s.events...)
		s.nextPage = next
		s.readAll = next == ""
		if slices.ContainsFunc(page, enough) {
			break
		}
	}
	return nil
}

func (s *stack) noteUnread(what string, err error) {
	if err != nil {
		s.unread = append(s.unread, notRead(what+" of "+s.Name, err))
	}
}

// byID returns a stack of the inspection, or nil.
func (in *Inspection) byID(id string) *stack {
	if i := slices.IndexFunc(in.stacks, func(s *stack) bool { return s.ID == id }); i >= 0 {
		return in.stacks[i]
	}
	return nil
}

func (in *Inspection) subject(s *stack, id string, r cfn.Resource) Subject {
	return Subject{ID: s.Path + id, Name: in.names.Of(s.Path + id), Type: r.Type, Physical: r.Physical}
}
