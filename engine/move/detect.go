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

// Match groups removed resources with the new resources that they may have been renamed or moved to.
type Match struct {
	Old, New []record.Address
	Evidence Evidence
	Entry    string // the entry under moved: that targets the new resource but whose source has no record, if any
}

// Evidence is the reason to believe that a resource has moved.
type Evidence int

const (
	SameSettings      Evidence = iota
	SameKey                    // The new resource identifies the same physical resource.
	FormerAddress              // The record once had the new resource's address. No other evidence is proof.
	SameUsers                  // The dependents of the old resource switch to the new one.
	MissedEntry                // An entry under moved: leads to the new resource, and its source has no record.
	SameID                     // Another stack gains the logical ID, with equal create-only properties.
	OtherTags                  // Only the tags differ, as after an edit of the stack's tags.
	SameParts                  // The resources differ, but their child constructs have equal properties.
	OtherRevision              // Only the references to revisions differ, as for a service that is renamed with its task definition.
	RenamedAlong               // A custom resource has equal properties, and another resource's rename explains its new ID.
	MaybeRenamedAlong          // Like RenamedAlong, but the properties differ or the other rename is guessed.
	SameType                   // Only the type matches. Only MatchOrphans accepts such weak evidence.
)

// Guessed reports whether the evidence is indirect, rather than the record's history, its key or equal properties.
func (e Evidence) Guessed() bool {
	return slices.Contains([]Evidence{SameUsers, MissedEntry, SameID, OtherTags, SameParts, OtherRevision, MaybeRenamedAlong}, e)
}

// Certain reports whether the match has exactly one removed and one new resource.
func (m Match) Certain() bool { return len(m.Old) == 1 && len(m.New) == 1 }

// Env holds the dependencies of move detection.
type Env struct {
	Cloud  resource.Cloud
	Sealer value.Sealer
}

// side is a removed or a new resource, with the signatures by which it can be matched.
type side struct {
	at       record.Address
	stage    string
	key      string // type and resource.Schema.Claim of the key, or "" if unknown
	natural  string // type and resource.Schema.ClaimNatural, or ""
	name     string // see resource.Schema.UniqueName
	settings string // type and digest of its params, or "" if some are unknown
	unnamed  string // like settings, without a generated name; see unhashedOf
	place    string // type and digest of its resource.Schema.Footprint, or ""
	sameID   string // see idSignature
	untagged string // see untaggedOf
	pathless pathless

	revisionless string // see revisionlessOf
	idless       string // see idlessOf
}

// signatures lists the signatures by which two sides can match, strongest first. An empty signature never matches.
var signatures = []struct {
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
	{func(s side) string { return within(s.at.Stack, s.idless) }, SameSettings},
	{func(s side) string { return within(s.stage, s.place) }, SameSettings},
	{func(s side) string { return within(s.stage, s.sameID) }, SameID},
	{func(s side) string { return within(s.at.Stack, s.untagged) }, OtherTags},
	{func(s side) string { return within(s.at.Stack, s.revisionless) }, OtherRevision},
}

// within prefixes a signature, so that it matches only within one stack, stage or type. An empty signature stays empty.
func within(place, likeness string) string {
	if likeness == "" {
		return ""
	}
	return place + " " + likeness
}

// detect matches records that are no longer in their templates with declared resources that have no record.
//
// A new resource can be compared only once its references are resolved. Each round therefore resolves the templates as
// if the previous round's certain matches had moved, until the matches stop changing.
func (d *detector) detect(ctx context.Context) []Match {
	proven := d.matchFormerAddresses()
	matches := proven
	for range len(d.left) + len(proven) {
		matches = d.splitByOwner(d.splitByConstruct(match(proven, d.removed, d.added(ctx))))
		matches = append(matches, d.matchCustom(ctx, matches)...)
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

// matchFormerAddresses matches each removed record with its most recent former address that a template declares again. This detects
// a reverted rename, even if properties were edited too.
func (d *detector) matchFormerAddresses() (matches []Match) {
	for _, r := range d.left {
		for _, m := range d.reverseMoves(r, map[*record.Record]bool{}) {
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

// reverseMoves returns the moves that return a record to a former address, or nil. If another record occupies that address,
// that record must be able to move back too.
func (d *detector) reverseMoves(r *record.Record, tried map[*record.Record]bool) []record.Move {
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
		if further := d.reverseMoves(holder, tried); further != nil {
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
	current map[record.Address]*record.Record // the current generation of each resource
	left    []*record.Record                  // records that have an object but are no longer in their templates
	removed []side                            // the records in left that can be matched by signature
	types   map[string]bool                   // the resource types in removed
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
			if KeepsItsObject(p.Schema()) || (p.Schema().Revision && d.isNewInOtherStack(r)) {
				d.removed = append(d.removed, removedSide(r, p.Schema(), s.Stage, d.usesRecordedRevision(r, versions)))
				d.types[r.Type] = true
			}
		}
	}
	return d
}

// isNewInOtherStack reports whether another stack's template has gained a record's logical ID.
func (d *detector) isNewInOtherStack(r *record.Record) bool {
	return slices.ContainsFunc(d.stacks, func(s Stack) bool {
		return d.declares(s.address(r.ID), r.Type) && !slices.ContainsFunc(s.Records, func(other record.Record) bool { return other.ID == r.ID })
	})
}

// asRevision restricts a side to matching on both logical ID and properties. A Lambda version can move to another stack
// with its function, but a new logical ID requests a new version.
func (s side) asRevision() side {
	return side{at: s.at, stage: s.stage, settings: within(s.at.ID, s.settings)}
}

func hasObject(r *record.Record) bool { return !r.Refused() && !r.DeleteBegun() }

// KeepsItsObject reports whether a resource of this type is meant to survive a change of logical ID. For revisions and
// custom resources, a new logical ID is how a template requests a new object; matchCustom finds the exceptions.
func KeepsItsObject(schema *resource.Schema) bool {
	return !schema.Revision && !resource.IsCustom(schema.Type)
}

func removedSide(r *record.Record, schema *resource.Schema, stage string, usesRevision func(value.Value) bool) side {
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
	s.sameID = idSignature(r.ID, schema, params)
	s.untagged = untaggedOf(schema, params)
	s.revisionless = revisionlessOf(schema, params, usesRevision)
	s.idless = idlessOf(r.ID, schema, params)
	return s
}

// idSignature returns a signature of the logical ID and the create-only properties, which is unaffected by edits to tags
// or other mutable properties. It returns "" for types that hold no data.
func idSignature(id string, schema *resource.Schema, sealed value.Map) string {
	if !containsData(schema) {
		return ""
	}
	return within(id, digest(schema.Type, schema.CreateOnly(sealed)))
}

// unhashedOf returns a signature of the params without derived values, because an import cannot record the hash of a
// function's inline code.
func unhashedOf(schema *resource.Schema, sealed value.Map) string {
	return digest(schema.Type, sealed.Without(slices.Collect(maps.Keys(schema.Derived))...))
}

// untaggedOf returns a signature of the params without tags. It returns "" for types that hold no data.
func untaggedOf(schema *resource.Schema, sealed value.Map) string {
	if !containsData(schema) {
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

// added returns a side for each new resource that has the same type as a removed resource.
func (d *detector) added(ctx context.Context) (sides []side) {
	if len(d.types) == 0 {
		return nil
	}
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
				sameID:   idSignature(r.ID, r.Schema, sealed),
				untagged: untaggedOf(r.Schema, sealed),
				pathless: pathlessOf(r.Schema, sealed),
			}
			added.revisionless = revisionlessOf(r.Schema, sealed, d.usesDeclaredRevision(&s, r))
			if r.SAMOrigin() != "" {
				added.idless = idlessOf(r.ID, r.Schema, sealed)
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
				known.SetRecorded(r.ID, r.Schema, rec)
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
				known.SetRecorded(r.ID, r.Schema, rec)
			}
		}
	}
}

// resolve returns a resource's params. If resolving fails, it retries with list attributes treated as unknown, because
// the same deploy may extend them. For example, a subnet may select an IPv6 range that its VPC is about to get.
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

// match returns the proven matches, plus the remaining sides grouped by their strongest common signature. Each side is
// in at most one match.
func match(proven []Match, removed, added []side) []Match {
	matches := slices.Clone(proven)
	matched := endsOf(proven)
	for _, likeness := range signatures {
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

// endsOf returns the set of all old and new addresses in the matches.
func endsOf(matches []Match) map[record.Address]bool {
	ends := map[record.Address]bool{}
	for _, m := range matches {
		for _, at := range slices.Concat(m.Old, m.New) {
			ends[at] = true
		}
	}
	return ends
}
