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

// Stack is a template with the records of its stack.
type Stack struct {
	ID      record.StackID
	Graph   *template.Graph
	Records []record.Record
	// Path is its name in a CDK app, which --move takes too. It may be "".
	Path string
	// Stage keeps the environments of one app apart: equal settings suggest a move only between stacks of one stage.
	Stage string
	// JustMoved has the IDs that took part in a move since the stack's last complete deploy. Only a typed move needs them.
	JustMoved []string
}

func (s *Stack) address(id string) record.Address { return record.Address{Stack: s.ID.Name, ID: id} }

// Match has removed and new resources that nothing tells apart.
type Match struct {
	Old, New []record.Address
	// SameKey is set if the new resources name the very object. Otherwise they only have its settings.
	SameKey bool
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
	settings string // type and digest of its params, or "" if some are unknown
	unnamed  string // like settings, without a generated name
}

// likenesses are the ways in which two sides can be alike, strongest first. An empty text is like nothing.
var likenesses = []struct {
	of      func(side) string
	sameKey bool
}{
	{func(s side) string { return s.key }, true},
	{func(s side) string { return s.natural }, true},
	{func(s side) string { return within(s.at.Stack, s.settings) }, false},
	{func(s side) string { return within(s.at.Stack, s.unnamed) }, false},
	{func(s side) string { return within(s.stage, s.settings) }, false},
	{func(s side) string { return within(s.stage, s.unnamed) }, false},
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
	var matches []Match
	for range len(d.removed) {
		matches = match(d.removed, d.added(ctx))
		assumed := map[record.Address]*record.Record{}
		for _, m := range lists.Filter(matches, Match.Certain) {
			assumed[m.New[0]] = d.current[m.Old[0]]
		}
		if maps.Equal(assumed, d.assumed) {
			break
		}
		d.assumed = assumed
	}
	return matches
}

// detector finds the moves that the templates suggest.
type detector struct {
	env     Env
	stacks  []Stack
	current map[record.Address]*record.Record // the current version of each resource
	removed []side                            // the records that their templates have lost
	types   map[string]bool                   // the types of those
	assumed map[record.Address]*record.Record // the records that the last round paired, by their new address
}

func newDetector(env Env, stacks []Stack) *detector {
	d := &detector{env: env, stacks: stacks, current: map[record.Address]*record.Record{}, types: map[string]bool{}}
	for _, s := range stacks {
		versions := state.New(s.Records, nil)
		for i := range s.Records {
			r := &s.Records[i]
			if !versions.IsCurrent(r.Ref()) {
				continue
			}
			d.current[r.Address()] = r
			p, known := env.Cloud.Provider(r.Type)
			removed := s.Graph.Resource(r.ID) == nil
			hasObject := !r.Refused() && !r.DeleteBegun()
			movable := known && KeepsItsObject(p.Schema())
			if removed && hasObject && movable {
				d.removed = append(d.removed, removedSide(r, p.Schema(), s.Stage))
				d.types[r.Type] = true
			}
		}
	}
	return d
}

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
		settings: digest(r.Type, params),
	}
	// The name of an object that was imported or taken over may have been generated by another tool.
	if made := r.Made(); schema.Name != nil && (made == nil || made.Name != "") {
		s.unnamed = digest(r.Type, params.Without(schema.Name.Param))
	}
	return s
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
			added := side{
				at:       s.address(r.ID),
				stage:    s.Stage,
				natural:  within(r.Type, r.Schema.ClaimNatural(s.ID.Scope, r.Schema.Place(params))),
				settings: digest(r.Type, d.env.Sealer.SealMap(params)),
			}
			added.unnamed = added.settings
			if key, known := r.Schema.KeyOf(params, d.env.Cloud.Machine()); known {
				added.key = within(r.Type, r.Schema.Claim(s.ID.Scope, key))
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
			params, err := r.Resolve(known.Facts)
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

// match groups the sides by their strongest likeness. Each is in one match at most.
func match(removed, added []side) (matches []Match) {
	matched := map[record.Address]bool{}
	for _, likeness := range likenesses {
		groups := map[string]*Match{}
		var order []*Match
		for _, s := range removed {
			like := likeness.of(s)
			if like == "" || matched[s.at] {
				continue
			}
			if groups[like] == nil {
				groups[like] = &Match{SameKey: likeness.sameKey}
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
