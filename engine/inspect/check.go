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
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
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

	notFound bool // and not known to be gone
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
	key := make([]byte, 32)
	rand.Read(key)
	sealer, err := value.NewSealer(key)
	if err != nil {
		return nil, err
	}
	found := &Findings{Resources: []Resource{}}
	problems := make([][]Remark, len(in.stacks))
	schedule.Each(ctx, len(in.stacks), stacksAtOnce, func(i int) { problems[i] = in.prepare(ctx, in.stacks[i]) })
	found.Notes = slices.Concat(problems...)
	var candidates []Orphan
	for _, s := range in.stacks {
		c := &checker{Inspection: in, stack: s, sealer: sealer, known: plan.NewKnown()}
		found.Resources = append(found.Resources, c.checkAll(ctx)...)
		candidates = append(candidates, c.leftovers()...)
	}
	found.Forgotten = confirmOrphans(ctx, in.env, in.Scope, candidates)
	found.Resources = slices.DeleteFunc(found.Resources, func(r Resource) bool {
		return r.State == InTheWay && slices.ContainsFunc(found.Forgotten, func(o Orphan) bool { return o.ID == r.ID && o.Collides })
	})
	if in.top().Stable() {
		found.Import = in.importOutlook(found)
	}
	return found, ctx.Err()
}

// prepare reads what only the check needs of a stack.
func (in *Inspection) prepare(ctx context.Context, s *stack) (notes []Remark) {
	if err := s.readAllEvents(ctx, in.env.Stacks); err != nil {
		notes = append(notes, notRead("the older events of "+s.Name, err))
	}
	s.answerLookups(ctx, in.env, in.Scope)
	if s.unbound != nil && len(s.Template) > 0 {
		notes = append(notes, remark(words.InspectUnbound, s.Name, firstProblem(s.unbound)))
	}
	deleting := len(in.top().operation) > 0 && in.top().operation[0].Status == "DELETE_IN_PROGRESS"
	s.Importers = map[string][]string{}
	for _, export := range s.Exports {
		users, err := in.env.Stacks.Importers(ctx, export)
		s.Importers[export] = users
		if err != nil {
			notes = append(notes, notRead("the users of the export "+export, err))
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
	letGo := r.Status == "DELETE_COMPLETE" || r.Status == "DELETE_SKIPPED" || (r.Status == "DELETE_FAILED" && s.Stable())
	return r.Physical != "" && r.Status != "CREATE_FAILED" && !letGo && !s.Deleted() && s.Status != "ROLLBACK_COMPLETE"
}

// facts gives what was read, and else the physical ID as the value of Ref.
func (c *checker) facts(id, attr string) (value.Value, bool) {
	if physical := c.stack.Resources[id].Physical; attr == "" && physical != "" {
		return value.Of(physical), true
	}
	return c.known.Facts(id, attr)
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
		if res, err := decide.Resolve(ctx, p, r, c.facts, c.stack.Name, "", nil); err == nil {
			return res
		}
	}
	return decide.Resolved{}
}

func (c *checker) checkObject(ctx context.Context, r *Resource, id string, cause Cause) {
	from, ok := reader(c.env, c.Scope, r.Type)
	if !ok {
		r.uncheck(words.InspectNoReader)
		return
	}
	schema := from.Provider.Schema()
	res := c.resolve(ctx, from.Provider, id)
	before, tried := c.fromEvents(id, r.Type)
	wanted := res
	if wanted.Desired == nil {
		wanted.Desired = before
	}
	need := resource.NeedOf(ctx)
	need.Obstacles = cause.Kind == DeleteFailed
	found := locate(resource.Needing(ctx, need), from, r.Physical, wanted)
	declared := res.Desired
	if found.Object != nil && declared != nil {
		declared = planner.AsDeployed(schema, res, found.Object)
		c.known.Set(id, schema, declared, schema.Conceal(found.Object.Output, declared))
	}
	if res.Generated { // the events lack the name, which is no difference
		declared = declared.Without(schema.Name.Param)
	}
	compared := sides{schema: schema, before: before, tried: tried, sealer: c.sealer, hides: c.hider(declared, before, tried)}
	if before == nil {
		compared.before = declared
	}
	r.HasTried = tried != nil
	switch {
	case found.Object == nil && !found.Gone:
		r.Remarks = append(r.Remarks, whyNotFound(found))
		r.State = Unchecked
		r.notFound = true
		compared.compare(r, nil)
	case found.Gone:
		r.State = Gone
		compared.compare(r, nil)
	case compared.before == nil:
		r.uncheck(words.InspectNoSettings)
	default:
		compared.compare(r, found.Object)
	}
	if updating := strings.HasPrefix(c.stack.Status, "UPDATE_") && !c.stack.Stable(); updating && before == nil && len(r.Fields) > 0 {
		r.Remarks = append(r.Remarks, unconfirmed(words.InspectWhichOne))
	}
	switch cause.Kind {
	case RollbackFailed:
		r.explainSkip()
	case DeleteFailed:
		r.explainDelete(from.Provider, found.Object)
	}
}

// fromEvents returns a resource's params before an update that did not succeed, and as that tried them. Either may be nil.
func (c *checker) fromEvents(id, typ string) (before, tried value.Map) {
	if succeeded(c.top().Stack) {
		return nil, nil
	}
	forward, _ := c.stack.operation.aroundRollback()
	update := forward.of(id).last(func(e cfn.Event) bool { return strings.HasPrefix(e.Status, "UPDATE_") && e.Properties != "" })
	if tried = eventParams(c.env, typ, update.Properties); tried == nil {
		return nil, nil
	}
	earlier := c.stack.events[:len(c.stack.events)-len(c.stack.operation)]
	completed := earlier.of(id).last(func(e cfn.Event) bool { return strings.HasSuffix(e.Status, "_COMPLETE") && e.Properties != "" })
	return eventParams(c.env, typ, completed.Properties), tried
}

// hider hides a whole param if any side has a secret in it, because the read may have that secret at another place of a list.
// Without the template's params nothing says where the secrets are.
func (c *checker) hider(declared, before, tried value.Map) func(param string) bool {
	return func(param string) bool {
		secret := declared[param].HasSecret() || before[param].HasSecret() || tried[param].HasSecret()
		return declared == nil || secret || (declared[param].HasUnknown() && c.stack.mayHaveSecrets())
	}
}

// reader returns false for a type that cannot be read in the cloud.
func reader(env Env, scope resource.Scope, typ string) (resource.Reader, bool) {
	p, ok := env.Cloud.Provider(typ)
	return resource.Reader{Cloud: env.Cloud, Provider: p, Scope: scope}, ok && !p.Schema().Local && !resource.IsCustom(typ)
}

// locate does not trust a name that the physical ID lacks: it may be that of a failed replacement, or have a ? for another character.
func locate(ctx context.Context, from resource.Reader, physical string, res decide.Resolved) planner.Located {
	rule := from.Provider.Schema().Name
	if rule != nil && !res.Desired[rule.Param].IsSet() {
		res.Generated = true
	}
	found := planner.Locate(ctx, from, physical, res)
	if found.Object != nil || rule == nil || res.Generated {
		return found
	}
	if name, known := res.Desired[rule.Param].Str(); known && strings.Contains(physical, name) {
		return found
	}
	res.Generated = true
	return planner.Locate(ctx, from, physical, res)
}

func whyNotFound(found planner.Located) Remark {
	if found.Err != nil {
		return remark(words.InspectUnreadable, found.Err)
	}
	return remark(words.InspectNotFound)
}

// explainSkip says what a skip of the resource would leave to repair.
func (r *Resource) explainSkip() {
	switch r.State {
	case AsBefore:
		r.say(words.InspectSkipSafe)
	case Gone:
		r.say(words.InspectSkipGone)
	case AsTried, Differs:
		wrong := lists.Filter(r.Fields, func(f Field) bool { return f.notBefore })
		r.say(words.InspectSkipDiffers, strings.Join(lists.Map(wrong, func(f Field) string { return string(f.Path) }), ", "))
	}
}

// explainDelete says whether a delete would still fail, by the checks that Reclaim makes before its own (S42).
func (r *Resource) explainDelete(p resource.Provider, obs *resource.Observation) {
	if r.State == Gone {
		r.say(words.InspectDeleteGone)
	}
	if obs == nil {
		return
	}
	blockers := lists.Map(obs.Obstacles, func(o resource.Obstacle) error { return o.Err })
	// Unmake only plans calls, and sends none.
	if _, err := p.Unmake(resource.Delete{Key: obs.Key, Expect: obs.Identity, Recorded: obs.Params, Consent: true}, obs); err != nil {
		blockers = append(blockers, err)
	}
	for _, why := range slices.Compact(lists.Map(blockers, error.Error)) {
		r.say(words.InspectBlocked, why)
	}
	if len(blockers) == 0 {
		r.say(words.InspectNoBlocker)
	}
}

// createFailed reports whether the next deploy creates the stack's resources again.
func (in *Inspection) createFailed() bool {
	return slices.Contains([]string{"CREATE_FAILED", "ROLLBACK_COMPLETE", "ROLLBACK_FAILED"}, in.top().Status)
}

// checkName reports whether an object has the name that the template fixes for a resource that is still to be created.
func (c *checker) checkName(ctx context.Context, r *Resource, id string) bool {
	declared := c.declaration(id)
	if declared == nil || !c.createFailed() || !c.fixesName(id) {
		return false
	}
	from, ok := reader(c.env, c.Scope, declared.Type)
	if !ok {
		return false
	}
	params := declared.Sketch(c.facts)
	name := params[declared.Schema.Name.Param]
	r.Type = declared.Type
	r.Physical = ""
	var read resource.ReadResult
	if key, keyed := declared.Schema.KeyOf(params, ""); keyed {
		read = from.Read(ctx, key)
	} else if place := declared.Schema.Place(params); place[declared.Schema.Name.Param] != "" && !name.HasUnknown() {
		read = from.Find(ctx, resource.Query{Key: place, Like: params})
	}
	switch {
	case read.Err != nil:
		r.uncheck(words.InspectUnreadable, read.Err)
	case len(read.Found) > 0:
		r.State = InTheWay
		r.Physical = declared.Schema.Physical(read.Found[0].Key)
		r.say(words.InspectInTheWay, r.Physical)
	}
	return r.State != ""
}

// fixesName reports whether the template names a resource that CloudFormation would otherwise name.
func (c *checker) fixesName(id string) bool {
	r := c.declaration(id)
	return r != nil && r.Schema.Name != nil && r.Sketch(c.facts)[r.Schema.Name.Param].IsSet()
}

// leftovers returns the stack's candidates for orphans, and says of a failed create's whether they block the next one.
func (c *checker) leftovers() []Orphan {
	candidates := c.stack.candidates()
	for i := range candidates {
		o := &candidates[i]
		o.Name = c.names.Of(o.ID)
		id := strings.TrimPrefix(o.ID, c.stack.Path)
		switch {
		case !c.createFailed() || c.declaration(id) == nil:
		case c.fixesName(id):
			o.Collides = true
			o.Remarks = append(o.Remarks, remark(words.InspectCollides))
		case c.declaration(id).Schema.Name != nil:
			o.Remarks = append(o.Remarks, remark(words.InspectOnlyCosts))
		}
	}
	return candidates
}
