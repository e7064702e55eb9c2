package move

import (
	"context"
	"iter"
	"maps"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// Match has removed and new resources that nothing tells apart.
type Match struct {
	Old, New []record.Address
	Evidence Evidence
	Entry    string // of MissedEntry: the entry under moved:
}

// Evidence is what speaks for a move.
type Evidence int

const (
	SameSettings  Evidence = iota
	SameKey                // The new resource names the very object.
	FormerAddress          // The record has moved away from the new resource's address. Only this is a proof.
	SameUsers              // The users of the old resource switch to the new one.
	MissedEntry            // An entry under moved: leads to the new resource, and its source has no record.
	SameID                 // Another stack has gained the logical ID, and an update would turn the one into the other.
	OtherTags              // Only the tags differ, which an edit of the stack changes on all resources.
	SameParts              // The resources differ, but the parts of their constructs are alike.
	SameType               // Nothing else explains the two. Only MatchOrphans goes by so little.
)

// Guessed reports whether neither the record nor the settings tie the resources together.
func (e Evidence) Guessed() bool {
	return slices.Contains([]Evidence{SameUsers, MissedEntry, SameID, OtherTags, SameParts}, e)
}

// Certain reports whether each of the two resources fits only the other.
func (m Match) Certain() bool { return len(m.Old) == 1 && len(m.New) == 1 }

// Env is what detection needs from outside.
type Env struct {
	Cloud  resource.Cloud
	Sealer value.Sealer
}

// side is a removed or a new resource, with all that it can be recognized by.
type side struct {
	at       record.Address
	stage    string
	key      string // its claim, or "" if unknown
	natural  string // the claim of its natural key, or ""
	name     string // see resource.Schema.UniqueName
	settings string // type and digest of its params, or "" if some are unknown
	unnamed  string // like settings, without a generated name; see unhashedOf
	place    string // type and digest of its resource.Schema.Footprint, or ""
	namesake string // see namesakeOf
	untagged string // see untaggedOf
	pathless pathless
}

// likenesses are the ways in which two sides can be alike, strongest first. An empty text is like nothing.
var likenesses = []struct {
	of       func(side) string
	evidence Evidence
}{
	{func(s side) string { return s.key }, SameKey},
	{func(s side) string { return s.natural }, SameKey},
	{func(s side) string { return s.name }, SameKey},
	{func(s side) string { return within(s.at.Stack, s.settings) }, SameSettings},
	{func(s side) string { return within(s.at.Stack, s.unnamed) }, SameSettings},
	{func(s side) string { return within(s.stage, s.settings) }, SameSettings},
	{func(s side) string { return within(s.stage, s.unnamed) }, SameSettings},
	{func(s side) string { return within(s.at.Stack, s.pathless.withLastPart) }, SameSettings},
	{func(s side) string { return within(s.at.Stack, s.pathless.settings) }, SameSettings},
	{func(s side) string { return within(s.stage, s.place) }, SameSettings},
	{func(s side) string { return within(s.stage, s.namesake) }, SameID},
	{func(s side) string { return within(s.at.Stack, s.untagged) }, OtherTags},
}

// within limits a likeness to one stack, stage or type.
func within(place, likeness string) string {
	if likeness == "" {
		return ""
	}
	return place + " " + likeness
}

// detect pairs the records that their templates have lost with the resources that have no record.
//
// A new resource can be compared only once it is known what its references mean. So each round resolves the templates as if the
// certain pairs of the round before had moved, until that finds no others.
func (d *detector) detect(ctx context.Context) []Match {
	proven := d.returns()
	matches := proven
	for range len(d.removed) + len(proven) {
		matches = d.splitByOwner(d.splitByConstruct(match(proven, d.removed, d.added(ctx))))
		assumed := map[record.Address]*record.Record{}
		for _, m := range lists.Filter(matches, Match.Certain) {
			assumed[m.New[0]] = d.current[m.Old[0]]
		}
		if maps.Equal(assumed, d.assumed) {
			break
		}
		d.assumed = assumed
	}
	return d.judgeByOwners(matches)
}

// returns pairs each record that its template has lost with the latest of its former addresses that a template has again.
// A reverted rename looks like this, whatever else was edited.
func (d *detector) returns() (matches []Match) {
	for _, r := range d.left {
		for _, m := range d.wayBack(r, map[*record.Record]bool{}) {
			i := slices.IndexFunc(matches, func(other Match) bool { return other.New[0] == m.To })
			if i < 0 {
				i = len(matches)
				matches = append(matches, Match{New: []record.Address{m.To}, Evidence: FormerAddress})
			}
			if !slices.Contains(matches[i].Old, m.From) {
				matches[i].Old = append(matches[i].Old, m.From)
			}
		}
	}
	return matches
}

// wayBack returns the move of a record to a former address. If another record has that, it must go back too.
func (d *detector) wayBack(r *record.Record, tried map[*record.Record]bool) []record.Move {
	if tried[r] {
		return nil
	}
	tried[r] = true
	for _, was := range slices.Backward(r.MovedFrom) {
		if !d.declares(was.From, r.Type) {
			continue
		}
		back := record.Move{From: r.Address(), To: was.From}
		holder := d.current[was.From]
		if holder == nil {
			return []record.Move{back}
		}
		if further := d.wayBack(holder, tried); further != nil {
			return append(further, back)
		}
	}
	return nil
}

// declares reports whether a template has a resource of a type at an address.
func (d *detector) declares(at record.Address, typ string) bool {
	r := d.declared(at)
	return r != nil && r.Type == typ
}

// declared returns the resource that a template has at an address, or nil.
func (d *detector) declared(at record.Address) *template.Resource {
	i := slices.IndexFunc(d.stacks, func(s Stack) bool { return s.ID.Name == at.Stack })
	if i < 0 {
		return nil
	}
	return d.stacks[i].Graph.Resource(at.ID)
}

// detector finds the moves that the templates suggest.
type detector struct {
	env     Env
	stacks  []Stack
	current map[record.Address]*record.Record // the current version of each resource
	left    []*record.Record                  // the records with an object that their templates have lost
	removed []side                            // those of them that can be recognized by likeness
	types   map[string]bool                   // the types of those
	assumed map[record.Address]*record.Record // the records that the last round paired, by their new address
	trees   map[string]*constructTree         // by stack; see tree
}

func newDetector(env Env, stacks []Stack) *detector {
	d := &detector{env: env, stacks: stacks, current: map[record.Address]*record.Record{}, types: map[string]bool{},
		trees: map[string]*constructTree{}}
	for _, s := range stacks {
		versions := state.New(s.Records, nil)
		for i := range s.Records {
			r := &s.Records[i]
			if !versions.IsCurrent(r.Ref()) {
				continue
			}
			d.current[r.Address()] = r
			p, known := env.Cloud.Provider(r.Type)
			if !known || s.Graph.Resource(r.ID) != nil || !hasObject(r) {
				continue
			}
			d.left = append(d.left, r)
			if KeepsItsObject(p.Schema()) || (p.Schema().Revision && d.isNewElsewhere(r)) {
				d.removed = append(d.removed, removedSide(r, p.Schema(), s.Stage))
				d.types[r.Type] = true
			}
		}
	}
	return d
}

// isNewElsewhere reports whether another stack's template has gained a record's logical ID.
func (d *detector) isNewElsewhere(r *record.Record) bool {
	return slices.ContainsFunc(d.stacks, func(s Stack) bool {
		return d.declares(s.address(r.ID), r.Type) && !slices.ContainsFunc(s.Records, func(other record.Record) bool { return other.ID == r.ID })
	})
}

// asRevision limits a side to those with its logical ID and settings. A function's version goes along to another stack, but a new
// logical ID asks for a new one.
func (s side) asRevision() side {
	return side{at: s.at, stage: s.stage, settings: within(s.at.ID, s.settings)}
}

func hasObject(r *record.Record) bool { return !r.Refused() && !r.DeleteBegun() }

// KeepsItsObject is false for the types whose new logical ID is how a template asks for a new object.
func KeepsItsObject(schema *resource.Schema) bool {
	return !schema.Revision && !resource.IsCustom(schema.Type)
}

func removedSide(r *record.Record, schema *resource.Schema, stage string) side {
	params := state.SentParams(r)
	s := side{
		at:       r.Address(),
		stage:    stage,
		key:      within(r.Type, r.Claim),
		natural:  within(r.Type, schema.ClaimNatural(r.Stack.Scope, schema.Place(params))),
		name:     schema.UniqueName(params),
		settings: digest(r.Type, params),
		place:    placeOf(schema, params),
		pathless: pathlessOf(schema, params),
	}
	if schema.Revision {
		return s.asRevision()
	}
	// The name of an object that was imported or taken over may have been generated by another tool.
	if made := r.Made(); schema.Name != nil && (made == nil || made.Name != "") {
		params = params.Without(schema.Name.Param)
		s.unnamed = unhashedOf(schema, params)
	}
	s.namesake = namesakeOf(r.ID, schema, params)
	s.untagged = untaggedOf(schema, params)
	return s
}

// namesakeOf is a likeness that outlasts an edit, and the tags and parameters of another stack. It is "" unless data is at stake.
func namesakeOf(id string, schema *resource.Schema, sealed value.Map) string {
	if !holdsData(schema) {
		return ""
	}
	return within(id, digest(schema.Type, schema.CreateOnly(sealed)))
}

// unhashedOf is like a side's settings, without derived values. An import cannot record the hash of a function's inline code.
func unhashedOf(schema *resource.Schema, sealed value.Map) string {
	return digest(schema.Type, sealed.Without(slices.Collect(maps.Keys(schema.Derived))...))
}

// untaggedOf is like a side's settings, without the tags. It is "" unless data is at stake.
func untaggedOf(schema *resource.Schema, sealed value.Map) string {
	if !holdsData(schema) {
		return ""
	}
	return digest(schema.Type, sealed.Without(schema.TagParam))
}

func placeOf(schema *resource.Schema, sealed value.Map) string {
	footprint := schema.Footprint(sealed)
	if footprint == nil {
		return ""
	}
	return digest(schema.Type, footprint)
}

func digest(typ string, sealed value.Map) string {
	if value.OfMap(sealed).HasUnknown() {
		return ""
	}
	sum := value.DigestMap(sealed)
	return typ + " " + string(sum[:])
}

// added returns the resources without a record that have the type of a removed one.
func (d *detector) added(ctx context.Context) (sides []side) {
	for _, s := range d.stacks {
		for r, params := range d.unrecorded(ctx, &s) {
			if !d.types[r.Type] {
				continue
			}
			sealed := d.env.Sealer.SealMap(params)
			added := side{
				at:       s.address(r.ID),
				stage:    s.Stage,
				natural:  within(r.Type, r.Schema.ClaimNatural(s.ID.Scope, r.Schema.Place(params))),
				name:     r.Schema.UniqueName(sealed),
				settings: digest(r.Type, sealed),
				place:    placeOf(r.Schema, sealed),
				namesake: namesakeOf(r.ID, r.Schema, sealed),
				untagged: untaggedOf(r.Schema, sealed),
				pathless: pathlessOf(r.Schema, sealed),
			}
			if r.Schema.Name != nil {
				added.unnamed = unhashedOf(r.Schema, sealed)
			}
			if key, known := r.Schema.KeyOf(params, d.env.Cloud.Machine()); known {
				added.key = within(r.Type, r.Schema.Claim(s.ID.Scope, key))
			}
			if r.Schema.Revision {
				added = added.asRevision()
			}
			sides = append(sides, added)
		}
	}
	return sides
}

// unrecorded yields the resources of a template that have no record, with their params. References get their values from the records.
func (d *detector) unrecorded(ctx context.Context, s *Stack) iter.Seq2[*template.Resource, value.Map] {
	return func(yield func(*template.Resource, value.Map) bool) {
		known := plan.NewKnown()
		for _, r := range s.Graph.Resources {
			if rec := d.current[s.address(r.ID)]; rec != nil {
				known.Set(r.ID, r.Schema, plan.Readable(rec.Params), plan.Readable(rec.Output))
				continue
			}
			params, err := resolve(r, known)
			if err != nil { // the plan reports it
				continue
			}
			params = resource.Normalized(ctx, d.env.Cloud, r.Type, params)
			if !yield(r, params) {
				return
			}
			known.Set(r.ID, r.Schema, params, nil)
			if rec := d.assumed[s.address(r.ID)]; rec != nil {
				known.Set(r.ID, r.Schema, plan.Readable(rec.Params), plan.Readable(rec.Output))
			}
		}
	}
}

// resolve returns a resource's params. If the recorded attributes do not fit, it takes their lists as unknown, since the same deploy may
// add to them: a subnet selects from the IPv6 ranges that its VPC is about to get.
func resolve(r *template.Resource, known *plan.Known) (value.Map, error) {
	params, err := r.Resolve(known.Attribute)
	if err == nil {
		return params, nil
	}
	return r.Resolve(func(id, attribute string) (value.Value, bool) {
		v, isKnown := known.Attribute(id, attribute)
		return v, isKnown && v.Kind() != value.List
	})
}

// match adds to the proven matches, by grouping the other sides by their strongest likeness. Each is in one match at most.
func match(proven []Match, removed, added []side) []Match {
	matches := slices.Clone(proven)
	matched := endsOf(proven)
	for _, likeness := range likenesses {
		groups := map[string]*Match{}
		var order []*Match
		for _, s := range removed {
			like := likeness.of(s)
			if like == "" || matched[s.at] {
				continue
			}
			if groups[like] == nil {
				groups[like] = &Match{Evidence: likeness.evidence}
				order = append(order, groups[like])
			}
			groups[like].Old = append(groups[like].Old, s.at)
		}
		for _, s := range added {
			if m := groups[likeness.of(s)]; m != nil && !matched[s.at] {
				m.New = append(m.New, s.at)
			}
		}
		for _, m := range order {
			if len(m.New) == 0 {
				continue
			}
			matches = append(matches, *m)
			for _, at := range slices.Concat(m.Old, m.New) {
				matched[at] = true
			}
		}
	}
	return matches
}

// endsOf returns the addresses in some matches.
func endsOf(matches []Match) map[record.Address]bool {
	ends := map[record.Address]bool{}
	for _, m := range matches {
		for _, at := range slices.Concat(m.Old, m.New) {
			ends[at] = true
		}
	}
	return ends
}
