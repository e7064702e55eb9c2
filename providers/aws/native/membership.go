package native

import (
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Membership is a type that adds members to a list of another object, such as users to a group. Its key is that owner and then its
// members (S43), so it never sees those of others. The create adds the first member, and Sync the rest.
type Membership struct {
	List Op // gets the owner
	// Listed returns the members that one page of List shows.
	Listed      func(page value.Map) []string
	Add, Remove func(owner, member string) api.Request
	// Written is the param that templates write, if the key's list is derived from it; Item is the field of its items that names a member.
	Written, Item string
}

// Open is an Opener.
func (t Membership) Open(c *api.Client, s *resource.Schema) resource.Provider {
	return &membership{Membership: t, table: Type{Client: c, Schema: s}, owner: s.Key[0], members: s.Key[1]}
}

type membership struct {
	Membership
	table          Type
	owner, members string // the two params of the key
}

func (p *membership) describe() {
	s := p.Schema()
	s.Create = p.Add("", "").Operation
	s.Delete = p.Remove("", "").Operation
	s.Unsent = p.unsent
}

// Schema implements resource.Provider.
func (p *membership) Schema() *resource.Schema { return p.table.Schema }

// Expand implements resource.Expander. It derives the key's list.
func (p *membership) Expand(_ context.Context, params value.Map) (value.Map, error) {
	written := params[p.Written]
	switch {
	case !written.IsSet():
		return params, nil
	case written.Kind() != value.List:
		return params.With(p.members, written), nil // it is not known yet
	}
	return params.With(p.members, MapItems(written, func(item value.Value) value.Value {
		if item.Kind() != value.Object {
			return item
		}
		return item.Get(p.Item)
	})), nil
}

// lists names the params that list the members.
func (p *membership) lists() []string {
	if p.Written == "" {
		return []string{p.members}
	}
	return []string{p.members, p.Written}
}

// unsent names the params that the create cannot finish, because it adds only one member.
func (p *membership) unsent(params value.Map) []string {
	if len(params[p.members].Items()) <= 1 {
		return nil
	}
	return p.lists()
}

// among reports whether all has member, in the way that the service compares names.
func (p *membership) among(all []string, member string) bool {
	return slices.ContainsFunc(all, func(other string) bool {
		return other == member || (p.Schema().FoldKey && strings.EqualFold(other, member))
	})
}

// present returns those of the key's members that the owner has.
func (p *membership) present(ctx context.Context, key resource.Key) (members []string, served time.Time, err error) {
	var listed []string
	err = p.table.pages(ctx, p.List, value.Map{p.owner: value.Of(key[p.owner])}, func(page value.Map, reply session.Reply) (bool, error) {
		listed = append(listed, p.Listed(page)...)
		served = reply.ServedAt
		return false, nil
	})
	if err != nil {
		return nil, served, err
	}
	members = slices.DeleteFunc(strings.Fields(key[p.members]), func(member string) bool {
		return !p.among(listed, member)
	})
	if len(members) == 0 {
		return nil, served, MissingAt(served, p.List.Name, "it lists none of them")
	}
	return members, served, nil
}

// Read implements resource.Provider. The object exists as long as one of its members does.
func (p *membership) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	members, served, err := p.present(ctx, key)
	if err != nil {
		return nil, err
	}
	params := value.Map{p.owner: value.Of(key[p.owner]), p.members: value.Of(members)}
	if p.Written != "" {
		params[p.Written] = MapItems(params[p.members], func(member value.Value) value.Value {
			return wire.Object(p.Item, member)
		})
	}
	return &resource.Observation{
		Key:      key,
		Params:   params,
		Output:   value.Map{},
		ServedAt: served,
		Ready:    true,
		Gaps:     map[value.Path]resource.Gap{},
		Sources:  map[string]string{"object": p.List.Name},
	}, nil
}

// Create implements resource.Provider.
func (p *membership) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	members := strings.Fields(c.Key[p.members])
	if len(members) == 0 {
		return resource.Created{}, Rejected(p.Schema().Create, p.members+" is empty")
	}
	reply, err := p.add(ctx, c.Key, members[0])
	if err != nil {
		return resource.Created{}, err
	}
	return resource.Created{Key: c.Key, ServedAt: reply.ServedAt, Unsent: p.unsent(c.Params)}, nil
}

// add sends one member. If that or the owner is not found, it may not be visible yet.
func (p *membership) add(ctx context.Context, key resource.Key, member string) (session.Reply, error) {
	reply, err := sendOnce(ctx, p.table.Client, p.Add(key[p.owner], member))
	if session.Gone(err) {
		session.Typed(err).Kind = resource.NotReady
	}
	return reply, err
}

// Sync implements resource.Provider. Additions come first, so that a mistyped member fails before any other is removed.
func (p *membership) Sync(c resource.Change) (calls []resource.Call, err error) {
	want, known := p.Schema().KeyOf(c.Desired, "")
	if !known {
		want = c.Key // a plan does not know all members yet
	}
	written := slices.DeleteFunc(p.lists(), func(name string) bool { return !slices.Contains(c.Write, name) })
	for member := range strings.FieldsSeq(want[p.members]) {
		if len(written) == 0 || p.among(wire.Strings(c.Observed.Params[p.members]), member) {
			continue
		}
		calls = append(calls, resource.Call{
			Name:   p.Schema().Create,
			Detail: member,
			Params: written,
			Run: func(ctx context.Context) error {
				_, err := p.add(ctx, c.Key, member)
				return err
			},
		})
	}
	if len(c.Recorded) == 0 { // nothing is recorded as ours (S26)
		return calls, nil
	}
	leaving, _ := p.Schema().Beyond(c.Key, want)
	return append(calls, p.removals(c.Key, strings.Fields(leaving[p.members]), written)...), nil
}

// removals returns one call for each member to remove. A member that is gone already counts as removed.
// written are the params that list the members, if an update changes them.
func (p *membership) removals(key resource.Key, members, written []string) (calls []resource.Call) {
	for _, member := range members {
		calls = append(calls, resource.Call{
			Name:   p.Schema().Delete,
			Detail: member,
			Params: written,
			Run: func(ctx context.Context) error {
				_, err := sendOnce(ctx, p.table.Client, p.Remove(key[p.owner], member))
				return session.SkipGone(err)
			},
		})
	}
	return calls
}

// Unmake implements resource.Provider. It removes all members but the last, which Delete removes.
func (p *membership) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if o == nil {
		return nil, nil
	}
	members := wire.Strings(o.Params[p.members])
	return p.removals(d.Key, members[:len(members)-1], nil), nil
}

// Delete implements resource.Provider. A member has no identity and no settings, so a record that names it is all the evidence (S20).
func (p *membership) Delete(ctx context.Context, d resource.Delete) error {
	members, _, err := p.present(ctx, d.Key)
	if err != nil {
		return err
	}
	if len(d.Recorded) == 0 {
		return changed(p.Schema().Delete)
	}
	_, err = sendOnce(ctx, p.table.Client, p.Remove(d.Key[p.owner], members[len(members)-1]))
	return err
}
