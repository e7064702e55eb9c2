package move

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// Switch describes a stateful resource whose dependents, including outputs, switch to a new resource of the same type.
// The app loses access to the data, even if the old resource is not deleted (S74).
type Switch struct {
	Old record.Address
	New []record.Address // more than one if the successor is ambiguous
	// Leaves is set if the old resource is no longer in its template.
	Leaves bool
	// Auxiliary is set if the old resource holds only supporting data, such as logs. No change waits for it.
	Auxiliary bool
	// Unsure is set if the only evidence is that a resource in use is removed and another of its type is added.
	Unsure bool
}

// SurelyLeaves reports whether the old resource is removed from its template, and its dependents are known to switch.
func (s Switch) SurelyLeaves() bool { return s.Leaves && !s.Unsure }

// switchFinder compares the deployed dependencies with those in the current templates.
type switchFinder struct {
	env    Env
	stacks []*usedStack
	found  []Switch
}

// usedStack is a stack with indexes of its deployed dependencies.
type usedStack struct {
	Stack
	state   *state.Stack
	sources map[string][]record.Ref // by output name: the resources that the deployed output refers to
	recent  map[string]bool         // the runs since the last complete deploy
}

// findSwitches returns the stateful resources whose dependents switch to a new resource. It applies the strongest
// evidence first, and weaker evidence only to the resources that are still unpaired.
func findSwitches(env Env, stacks []Stack, matches []Match) []Switch {
	f := &switchFinder{env: env}
	for _, s := range stacks {
		if slices.ContainsFunc(s.Graph.Resources, func(r *template.Resource) bool { return containsData(r.Schema) }) {
			f.stacks = lists.Map(stacks, newUsedStack)
			break
		}
	}
	//seed:starts-empty
	if f.stacks == nil {
		return nil
	}
	unpaired := endsOf(lists.Filter(matches, func(m Match) bool { return m.Evidence == SameKey }))
	for _, m := range matches {
		goesToDeployed := m.Evidence == FormerAddress && !f.stack(m.New[0].Stack).isNew(m.New[0].ID)
		if goesToDeployed { // The record belongs at a former address, so no new resource replaces it.
			maps.Copy(unpaired, endsOf([]Match{m}))
		}
	}
	f.addLeftOver(f.matched(matches), unpaired)
	for _, pairs := range f.traces() {
		f.addLeftOver(pairs, unpaired)
	}
	// Equal properties may have paired a new resource with a different old one. An old resource that is still unpaired
	// gets a switch anyway if its dependents or its logical ID point to that new resource.
	isPaired := func(pair record.Move) bool {
		return unpaired[pair.From] || unpaired[pair.To] || slices.ContainsFunc(f.found, func(s Switch) bool { return s.Old == pair.From })
	}
	for _, pair := range slices.DeleteFunc(slices.Concat(f.bySameUser(), f.byDependentInOtherStack(), f.bySameID()), isPaired) {
		f.add(pair)
	}
	sure := len(f.found)
	f.addLeftOver(f.bySameType(), unpaired)
	for i := sure; i < len(f.found); i++ {
		f.found[i].Unsure = true
	}
	return f.found
}

// traces returns the pairs suggested by dependents and logical IDs, regardless of properties. It returns one list for
// each kind of evidence, strongest first.
func (f *switchFinder) traces() [][]record.Move {
	return [][]record.Move{f.bySameUser(), f.byDependentInOtherStack(), f.bySameID(), f.byNewImport(), f.byLikeUser()}
}

// tracedTo returns the new addresses that the strongest available evidence in traces pairs with old.
func tracedTo(traces [][]record.Move, old record.Address) []record.Address {
	for _, pairs := range traces {
		its := lists.Filter(pairs, func(pair record.Move) bool { return pair.From == old })
		if len(its) > 0 {
			return lists.Map(its, func(pair record.Move) record.Address { return pair.To })
		}
	}
	return nil
}

// withRivals extends each match of equal properties with other new resources that the old resource's dependents or
// logical ID point to. The match is then ambiguous, and the user must choose (S67).
func withRivals(env Env, stacks []Stack, matches []Match) []Match {
	alike := lists.Where(matches, func(m *Match) bool { return m.Evidence == SameSettings })
	if len(alike) == 0 {
		return matches
	}
	f := &switchFinder{env: env, stacks: lists.Map(stacks, newUsedStack)}
	traces := f.traces()
	abroad := [][]record.Move{f.bySameID(), f.byNewImport()}
	matched := endsOf(matches)
	for _, m := range alike {
		for _, old := range m.Old {
			rivals := tracedTo(traces, old)
			traceAgrees := slices.ContainsFunc(rivals, func(at record.Address) bool { return slices.Contains(m.New, at) })
			if traceAgrees { // A dependent may use a similar new resource and also follow the old one to another stack.
				rivals = tracedTo(abroad, old)
			}
			for _, at := range rivals {
				if !matched[at] && f.stack(at.Stack).isNew(at.ID) {
					m.New = append(m.New, at)
					matched[at] = true
				}
			}
		}
	}
	return matches
}

// addLeftOver adds each pair, unless its source or target is already in a switch or is listed in unpaired.
func (f *switchFinder) addLeftOver(pairs []record.Move, unpaired map[record.Address]bool) {
	taken := maps.Clone(unpaired)
	for _, s := range f.found {
		taken[s.Old] = true
		for _, at := range s.New {
			taken[at] = true
		}
	}
	for _, pair := range pairs {
		if !taken[pair.From] && !taken[pair.To] {
			f.add(pair)
		}
	}
}

func containsData(schema *resource.Schema) bool { return schema.DataBearing && KeepsItsObject(schema) }

func newUsedStack(s Stack) *usedStack {
	u := &usedStack{Stack: s, state: state.New(s.Records, nil), recent: map[string]bool{}}
	if last := plan.LastWithOutputs(s.Runs); last != nil {
		u.sources = sourcesOf(last, s.Records)
	}
	for _, run := range slices.Backward(s.Runs) {
		if run.Complete() {
			break
		}
		u.recent[run.ID] = true
	}
	return u
}

// sourcesOf returns the resources that each of a run's outputs refers to. Imports by earlier versions of Reclaim did
// not store them, so in that case they are inferred from the output values.
func sourcesOf(run *record.Run, records []record.Record) map[string][]record.Ref {
	if run.OutputSources != nil {
		return run.OutputSources
	}
	sources := map[string][]record.Ref{}
	for _, o := range run.Outputs {
		named := lists.Where(records, func(r *record.Record) bool { return state.Mentions(o.Value, r) })
		sources[o.Name] = lists.Map(named, (*record.Record).Ref)
	}
	return sources
}

func (f *switchFinder) stack(name string) *usedStack {
	return f.stacks[slices.IndexFunc(f.stacks, func(s *usedStack) bool { return s.ID.Name == name })]
}

func (f *switchFinder) add(pair record.Move) {
	i := slices.IndexFunc(f.found, func(s Switch) bool { return s.Old == pair.From })
	if i < 0 {
		s := f.stack(pair.From.Stack)
		old := s.state.Peek(pair.From.ID)
		i = len(f.found)
		f.found = append(f.found, Switch{Old: pair.From, Leaves: s.Graph.Resource(old.ID) == nil, Auxiliary: f.isAuxiliary(s, old)})
	}
	if !slices.Contains(f.found[i].New, pair.To) {
		f.found[i].New = append(f.found[i].New, pair.To)
	}
}

// isNew reports whether a stateful resource has yet to be created, or was created since the last complete deploy and
// has never moved.
func (s *usedStack) isNew(id string) bool {
	declared := s.Graph.Resource(id)
	if declared == nil || !containsData(declared.Schema) {
		return false
	}
	r := s.state.Peek(id)
	return r == nil || (r.Made() != nil && s.recent[r.Made().Maker()] && len(r.MovedFrom) == 0)
}

// hasMovedIn reports whether a resource has come from another address with its data, and so does not start empty.
func (s *usedStack) hasMovedIn(id string) bool {
	r := s.state.Peek(id)
	return r != nil && len(r.MovedFrom) > 0
}

// withData returns the addresses of the referenced records that have the given type and an object.
func (s *usedStack) withData(refs []record.Ref, typ string) (found []record.Address) {
	for _, ref := range refs {
		if r := s.state.Peek(ref.ID); r != nil && r.Type == typ && hasObject(r) {
			found = append(found, r.Address())
		}
	}
	return found
}

// uses reports whether a record or deployed output of the stack uses r. Dependencies are recorded only within a stack,
// so it searches the params if r is in another stack or has moved in from one.
func (s *usedStack) uses(r *record.Record) bool {
	namesIt := func(user record.Record) bool {
		return user.Address() != r.Address() && state.Mentions(value.OfMap(user.Params), r)
	}
	if r.Stack != s.ID {
		return slices.ContainsFunc(s.Records, namesIt)
	}
	if r.MovedIn() && slices.ContainsFunc(s.Records, namesIt) {
		return true
	}
	for _, refs := range s.sources {
		if slices.ContainsFunc(refs, func(ref record.Ref) bool { return ref.ID == r.ID }) {
			return true
		}
	}
	return len(s.state.Dependents(r.Ref())) > 0
}

// leaving returns the stateful resources that are in use but were removed from the template.
func (f *switchFinder) leaving(s *usedStack) []*record.Record {
	return lists.Where(s.Records, func(r *record.Record) bool {
		if s.Graph.Resource(r.ID) != nil || !s.state.IsCurrent(r.Ref()) || !hasObject(r) {
			return false
		}
		p, known := f.env.Cloud.Provider(r.Type)
		return known && containsData(p.Schema()) && slices.ContainsFunc(f.stacks, func(other *usedStack) bool { return other.uses(r) })
	})
}

// matched returns the pairs that move detection has already found for removed stateful resources.
func (f *switchFinder) matched(matches []Match) (pairs []record.Move) {
	for _, s := range f.stacks {
		for _, old := range f.leaving(s) {
			for _, m := range lists.Filter(matches, func(m Match) bool { return slices.Contains(m.Old, old.Address()) }) {
				news := lists.Filter(m.New, func(at record.Address) bool { return f.stack(at.Stack).isNew(at.ID) })
				pairs = append(pairs, lists.Map(news, func(to record.Address) record.Move { return record.Move{From: old.Address(), To: to} })...)
			}
		}
	}
	return pairs
}

// user is a dependent: a resource or output in a template that refers to a new stateful resource.
type user struct {
	kind     string       // the dependent's resource type, or "" for an output
	uses     []string     // its dependencies in the current template
	fresh    []string     // the new stateful resources whose values it uses
	deployed bool         // whether the dependent is already deployed
	used     []record.Ref // its dependencies at the last deploy
	params   value.Map    // its last deployed params
}

// usersOfNew returns the dependents of a stack's new stateful resources.
func (s *usedStack) usersOfNew() (users []user) {
	for _, r := range s.Graph.Resources {
		if !slices.ContainsFunc(r.DependsOn, s.isNew) {
			continue
		}
		u := user{kind: r.Type, uses: r.DependsOn}
		u.fresh = lists.Filter(lists.Map(r.Uses(), func(use template.Use) string { return use.ID }), s.isNew)
		if rec := s.state.Peek(r.ID); rec != nil {
			u.deployed = true
			u.used = rec.DependsOn
			u.params = rec.Params
		}
		users = append(users, u)
	}
	for _, o := range s.outputs() {
		used, deployed := s.sources[o.Name]
		uses := plan.Awaited(o.Value)
		users = append(users, user{uses: uses, fresh: lists.Filter(uses, s.isNew), deployed: deployed, used: used})
	}
	return users
}

// bySameUser pairs a resource that a dependent stops using with a new resource of the same type that it starts using.
func (f *switchFinder) bySameUser() (pairs []record.Move) {
	for _, s := range f.stacks {
		for _, u := range s.usersOfNew() {
			for _, id := range u.fresh {
				for _, old := range s.withData(u.used, s.Graph.Resource(id).Type) {
					if !slices.Contains(u.uses, old.ID) {
						pairs = append(pairs, record.Move{From: old, To: s.address(id)})
					}
				}
			}
		}
	}
	return pairs
}

// byDependentInOtherStack is like bySameUser, for an old resource that is in a different stack than its dependent, or came from
// one.
func (f *switchFinder) byDependentInOtherStack() (pairs []record.Move) {
	f.eachLeavingAndStack(func(from *usedStack, old *record.Record, to *usedStack) {
		for _, u := range to.usersOfNew() {
			if (to != from || old.MovedIn()) && state.Mentions(value.OfMap(u.params), old) {
				pairs = append(pairs, to.successors(old, u.fresh)...)
			}
		}
	})
	return pairs
}

// successors pairs old with each resource in ids that has the same type.
func (s *usedStack) successors(old *record.Record, ids []string) (pairs []record.Move) {
	for _, id := range ids {
		if r := s.Graph.Resource(id); r != nil && r.Type == old.Type {
			pairs = append(pairs, record.Move{From: old.Address(), To: s.address(id)})
		}
	}
	return pairs
}

// bySameID pairs a resource that leaves its stack with a new one that has its logical ID in another stack.
func (f *switchFinder) bySameID() (pairs []record.Move) {
	f.eachLeavingAndStack(func(_ *usedStack, old *record.Record, to *usedStack) {
		if to.isNew(old.ID) {
			pairs = append(pairs, to.successors(old, []string{old.ID})...)
		}
	})
	return pairs
}

// byNewImport pairs a removed resource with a resource of the same type that one of its dependent stacks starts to
// import.
func (f *switchFinder) byNewImport() (pairs []record.Move) {
	f.eachLeavingAndStack(func(_ *usedStack, old *record.Record, to *usedStack) {
		for _, importer := range lists.Filter(f.stacks, func(s *usedStack) bool { return s.uses(old) }) {
			pairs = append(pairs, to.successors(old, slices.DeleteFunc(importer.newlyImported(to), to.hasMovedIn))...)
		}
	})
	return pairs
}

// newlyImported returns the logical IDs behind the outputs of stack from that the template of s reads, and that its
// last complete deploy did not read.
func (s *usedStack) newlyImported(from *usedStack) (ids []string) {
	for _, o := range s.importsFrom(&from.Stack, s.deployedAnswers()) {
		ids = append(ids, plan.Awaited(o.Value)...)
	}
	return ids
}

// deployedAnswers returns the lookup results, such as imported values, of the stack's last complete deploy.
func (s *usedStack) deployedAnswers() []resource.Answered {
	for _, run := range slices.Backward(s.Runs) {
		if run.Complete() {
			return run.Basis.Answers
		}
	}
	return nil
}

// byLikeUser pairs resources whose dependents are renamed or moved too, as when all are put into a new construct. A
// dependent of the old resource must be removed. A new dependent of the same type must use the new resource, or be in a
// stack that starts to import it.
func (f *switchFinder) byLikeUser() (pairs []record.Move) {
	f.eachLeavingAndStack(func(from *usedStack, old *record.Record, to *usedStack) {
		kinds := from.leavingUsers(old)
		for _, other := range lists.Filter(f.stacks, func(s *usedStack) bool { return s != from }) {
			for _, r := range lists.Where(other.Records, func(r *record.Record) bool { return other.Graph.Resource(r.ID) == nil }) {
				kinds[r.Type] = kinds[r.Type] || state.Mentions(value.OfMap(r.Params), old)
			}
		}
		for _, u := range to.usersOfNew() {
			if !u.deployed && kinds[u.kind] {
				pairs = append(pairs, to.successors(old, u.fresh)...)
			}
		}
		for _, importer := range lists.Filter(f.stacks, func(s *usedStack) bool { return s.gainsAnyOf(kinds) }) {
			pairs = append(pairs, to.successors(old, lists.Filter(importer.newlyImported(to), to.isNew))...)
		}
	})
	return pairs
}

// gainsAnyOf reports whether the template declares an undeployed resource of one of the given types.
func (s *usedStack) gainsAnyOf(types map[string]bool) bool {
	return slices.ContainsFunc(s.Graph.Resources, func(r *template.Resource) bool { return types[r.Type] && s.state.Peek(r.ID) == nil })
}

// bySameType pairs each removed resource that is in use with each new resource of its type that has a dependent.
func (f *switchFinder) bySameType() (pairs []record.Move) {
	f.eachLeavingAndStack(func(_ *usedStack, old *record.Record, to *usedStack) {
		for _, u := range to.usersOfNew() {
			pairs = append(pairs, to.successors(old, slices.DeleteFunc(u.fresh, to.hadEarlierObject))...)
		}
	})
	return pairs
}

// hadEarlierObject reports whether a resource was replaced or recreated, in which case it is not another resource's
// successor.
func (s *usedStack) hadEarlierObject(id string) bool {
	r := s.state.Peek(id)
	return r != nil && r.Gen > 1
}

// leavingUsers returns the types of old's dependents that were removed from the template. The type "" means an output.
func (s *usedStack) leavingUsers(old *record.Record) map[string]bool {
	kinds := map[string]bool{}
	for _, ref := range s.state.Dependents(old.Ref()) {
		if s.Graph.Resource(ref.ID) == nil {
			kinds[s.state.Generation(ref).Type] = true
		}
	}
	outputs := s.outputs()
	for name, refs := range s.sources {
		dropped := !slices.ContainsFunc(outputs, func(o template.ResolvedOutput) bool { return o.Name == name })
		if dropped && slices.Contains(s.withData(refs, old.Type), old.Address()) {
			kinds[""] = true
		}
	}
	return kinds
}

// eachLeavingAndStack calls visit for each removed stateful resource that is in use, once for each stack in the same
// stage.
func (f *switchFinder) eachLeavingAndStack(visit func(from *usedStack, old *record.Record, to *usedStack)) {
	for _, from := range f.stacks {
		for _, old := range f.leaving(from) {
			for _, to := range f.stacks {
				if to.Stage == from.Stage {
					visit(from, old, to)
				}
			}
		}
	}
}

// isAuxiliary reports whether a resource has an auxiliary type, or is used only as a log destination. A key
// that protects data is not auxiliary.
func (f *switchFinder) isAuxiliary(s *usedStack, old *record.Record) bool {
	if p, known := f.env.Cloud.Provider(old.Type); known && p.Schema().Auxiliary {
		mayProtect := p.Schema().EncryptsData && !state.Disposable(old)
		return !mayProtect || !f.protectsData(s, old)
	}
	var users []Use
	for _, ref := range s.state.Dependents(old.Ref()) {
		r := s.state.Generation(ref)
		p, known := f.env.Cloud.Provider(r.Type)
		if !known {
			return false
		}
		users = append(users, Use{Schema: p.Schema(), Params: r.Params})
	}
	return OnlyLogsTo(old.Type, state.IdentifiersOf(old), users)
}

// A Use is a dependent's type and params.
type Use struct {
	Schema *resource.Schema
	Params value.Map
}

// OnlyLogsTo reports whether a resource with this type and these identifiers is a log destination, and nothing else,
// to its dependents. It ignores the resource's own parts, such as its policy, and custom resources.
func OnlyLogsTo(typ string, sink state.Identifiers, users []Use) (receivesLogs bool) {
	for _, u := range users {
		isPart := u.Schema.Type != typ && state.Service(u.Schema.Type) == state.Service(typ)
		switch {
		case u.onlyLogsTo(sink):
			receivesLogs = true
		case !isPart && !resource.IsCustom(u.Schema.Type) && sink.InDependent(value.OfMap(u.Params)):
			return false
		}
	}
	return receivesLogs
}

// onlyLogsTo reports whether the dependent refers to sink only as a log destination.
func (u Use) onlyLogsTo(sink state.Identifiers) bool {
	namesSink := func(text string) bool {
		return slices.ContainsFunc(sink, func(id string) bool { return strings.Contains(text, id) })
	}
	count := func(v value.Value) int { return len(lists.Filter(state.Scalars(v), namesSink)) }
	asLogs := 0
	for _, path := range u.Schema.LogsTo {
		v := value.OfMap(u.Params)
		for name := range strings.SplitSeq(path, ".") {
			v = v.Get(name)
		}
		asLogs += count(v)
	}
	return asLogs > 0 && asLogs == count(value.OfMap(u.Params))
}

// protectsData reports whether a resource that stays in its template needs a key of the stack s to read its data. The
// resource may name the key or one of its aliases.
func (f *switchFinder) protectsData(s *usedStack, key *record.Record) bool {
	dependents := lists.Map(s.state.Dependents(key.Ref()), s.state.Generation)
	aliases := lists.Filter(dependents, func(r *record.Record) bool { return state.Service(r.Type) == state.Service(key.Type) })
	names := append(aliases, key)
	for _, other := range f.stacks {
		needsKey := func(r record.Record) bool {
			declared := other.Graph.Resource(r.ID)
			if declared == nil {
				return false
			}
			bound := declared.Schema.KeyBound(r.Params)
			namesKey := slices.ContainsFunc(names, func(name *record.Record) bool { return state.Mentions(bound, name) })
			return namesKey && !f.isAuxiliary(other, &r)
		}
		if slices.ContainsFunc(other.Records, needsKey) {
			return true
		}
	}
	return false
}
