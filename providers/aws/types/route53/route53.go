// Package route53 provides AWS::Route53::RecordSet and RecordSetGroup.
//
// Each change is one atomic batch. A create never overwrites a record, and a delete names the exact record that it expects.
package route53

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const (
	recordType = "AWS::Route53::RecordSet"
	groupType  = "AWS::Route53::RecordSetGroup"

	changeOp = "ChangeResourceRecordSets"
	listOp   = "ListResourceRecordSets"
)

var service = api.Service{
	ID:     "Route 53",
	Host:   "route53",
	Speaks: api.RESTXML,
	Codes: map[string]resource.Kind{
		"NoSuchHostedZone":        resource.NotFound,
		"PriorRequestNotComplete": resource.Busy,
		"InvalidChangeBatch":      resource.Rejected,
	},
	Messages: map[string]resource.Kind{
		"is marked disabled for mutation": resource.Cooldown, // for some minutes, while accelerated recovery is switched
	},
}

func init() {
	open := func(c *api.Client, s *resource.Schema) resource.Provider { return &provider{s, c} }
	for _, name := range []string{recordType, groupType} {
		native.Define(name, service, func() *resource.Schema { return schemaOf(name) }, open)
	}
}

// schemaOf adapts the registry's schema. The key is two derived params: the zone, and the IDs of the records (see idOf).
func schemaOf(name string) *resource.Schema {
	known, ok := cloudcontrol.Described(name)
	if !ok {
		panic("the registry lacks " + name)
	}
	s := *known
	s.Params = slices.Clone(known.Params)
	s.TokenLife = 0
	s.Parent = nil
	s.Outputs = nil
	s.Identity = resource.Named
	s.Space = resource.PerAccount
	s.FoldKey = true
	s.MemberKind = "DNS record"
	s.Create = changeOp
	s.Delete = changeOp
	s.Serial = resource.Serial{Of: "AWS::Route53::HostedZone", By: []string{"Zone"}}
	s.Key = []string{"Zone", "Records"}
	s.Window = 30 * time.Second
	s.Deadlines = resource.Deadlines{Call: 30 * time.Second, Settle: time.Minute, Delete: time.Minute}
	s.Data = ""
	s.Derived = map[string][]string{
		"Zone":    {"HostedZoneId", "HostedZoneName"},
		"Records": {"Name", "Type", "SetIdentifier"},
	}
	s.DeriveKey = (&provider{schema: &s}).withKey
	s.Aliases = []resource.Alias{native.IDIsRef}
	s.Doc = "A DNS record of a hosted zone."
	s.Ref = "Name"
	if name == recordType {
		s.Exclusive = []resource.Exclusive{{Param: "Name", Within: []string{"Zone", "Name"}, Clash: oneIsCNAME}}
	}
	if name == groupType {
		s.Derived["Records"] = []string{"RecordSets"}
		s.Doc = "DNS records of one hosted zone that change together."
		s.Ref = "Records"
		s.Param("RecordSets").Set = true
		s.Param("RecordSets").Mode = resource.Mutable
		annotate(s.Param("RecordSets").Elem.Fields)
	}
	annotate(s.Params)
	for i := range s.Params {
		s.Params[i].Mode = resource.Mutable
		if slices.Contains(fixed, s.Params[i].Name) {
			s.Params[i].Mode = resource.Immutable
		}
	}
	s.Params = append(s.Params,
		resource.Field{
			Name: "Zone",
			Type: resource.TString,
			Mode: resource.KeyParam,
			Doc:  "ID or name of the hosted zone.",
		},
		resource.Field{
			Name: "Records",
			Type: resource.TString,
			Mode: resource.MemberParam,
			Doc:  "Name, type and set ID of each record.",
		})
	return &s
}

// oneIsCNAME reports whether two records cannot share a name: a CNAME tolerates no other type beside it.
func oneIsCNAME(a, b value.Map) bool {
	return (a.Text("Type") == "CNAME") != (b.Text("Type") == "CNAME")
}

// fixed lists the params whose change replaces a record. Type is not one: a CNAME can only replace an address within one batch.
var fixed = []string{"HostedZoneId", "HostedZoneName", "Name"}

// annotate adds to the fields of a record what the registry does not say.
func annotate(fields []resource.Field) {
	for i := range fields {
		f := &fields[i]
		switch f.Name {
		case "ResourceRecords":
			f.Set = true
		case "Comment": // of the change, not of the record
			f.WriteOnly = true
		}
	}
}

// provider implements resource.Provider, resource.Expander and resource.Aligner.
type provider struct {
	schema *resource.Schema
	client *api.Client
}

// Schema implements resource.Provider.
func (p *provider) Schema() *resource.Schema { return p.schema }

// Expand implements resource.Expander. It derives the key, and normalizes names as a read does.
func (p *provider) Expand(_ context.Context, params value.Map) (value.Map, error) {
	params = p.withKey(params)
	if !wire.Set(params["Zone"]) {
		return nil, session.NotSent(resource.Rejected, "read "+p.schema.Type, "a record needs HostedZoneId or HostedZoneName")
	}
	return params, nil
}

func (p *provider) withKey(params value.Map) value.Map {
	params = normalized(value.OfMap(params)).Fields()
	zone := params["HostedZoneId"]
	if !wire.Set(zone) {
		zone = zoneKey(params["HostedZoneName"])
	}
	params = params.With("Zone", zone)
	var ids []string
	for _, r := range p.records(params) {
		if waits := value.OfMap(wire.Pick(r, []string{"Name", "Type", "SetIdentifier"})).Waits(); len(waits) > 0 {
			return params.With("Records", value.Wait(waits...))
		}
		ids = append(ids, idOf(r))
	}
	slices.Sort(ids)
	return params.With("Records", value.Of(strings.Join(ids, " ")))
}

// records returns the records of either type, without the params that only say where and why they are written.
func (p *provider) records(params value.Map) []value.Map {
	if p.schema.Type == recordType {
		return []value.Map{params.Without("HostedZoneId", "HostedZoneName", "Comment", "Zone", "Records")}
	}
	var out []value.Map
	for _, r := range params["RecordSets"].Items() {
		out = append(out, r.Fields().Without("HostedZoneId", "HostedZoneName", "Comment"))
	}
	return out
}

// idOf identifies a record in its zone: "www.example.com/A", plus "/blue" for a set identifier.
func idOf(r value.Map) string {
	id := r.Text("Name") + "/" + r.Text("Type")
	if set := r.Text("SetIdentifier"); set != "" {
		id += "/" + strings.ReplaceAll(set, " ", "_")
	}
	return id
}

// dnsName normalizes a name: lower case, no final dot, and a literal asterisk.
func dnsName(name string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.ToLower(name), "."), `\052`, "*")
}

// normalized has every name and zone in one spelling.
func normalized(v value.Value) value.Value {
	if v.Kind() == value.List {
		return native.MapItems(v, normalized)
	}
	if v.Kind() != value.Object {
		return v
	}
	m := v.Fields()
	for name, e := range m {
		text, ok := e.Str()
		switch {
		case !ok:
			e = normalized(e)
		case name == "Name" || name == "DNSName" || name == "HostedZoneName":
			e = value.Of(dnsName(text))
		case name == "HostedZoneId":
			e = value.Of(strings.TrimPrefix(text, "/hostedzone/"))
		}
		m = m.With(name, e)
	}
	return value.OfMap(m)
}

// Read implements resource.Provider. A group exists as long as one of its records does.
func (p *provider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	found, served, err := p.find(ctx, key)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, native.MissingAt(served, listOp, "the zone has no such record")
	}
	o := &resource.Observation{
		Key:      key,
		Params:   value.Map{"Zone": value.Of(key["Zone"]), "Records": value.Of(key["Records"])},
		Output:   value.Map{},
		ServedAt: served,
		Ready:    true,
		Gaps:     map[value.Path]resource.Gap{"Comment": {Kind: resource.GapWriteOnly}},
		Sources:  map[string]string{"object": listOp},
	}
	if isName(key["Zone"]) {
		o.Params["HostedZoneName"] = value.Of(strings.TrimSuffix(key["Zone"], "."))
	} else {
		o.Params["HostedZoneId"] = value.Of(key["Zone"])
	}
	if p.schema.Type == groupType {
		var all []value.Value
		for _, r := range found {
			all = append(all, value.OfMap(r))
		}
		o.Params["RecordSets"] = value.ListOf(all...)
		return o, nil
	}
	maps.Copy(o.Params, found[0])
	return o, nil
}

// Create implements resource.Provider. The batch fails if any record exists.
func (p *provider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if err := wire.Whole(changeOp, c.Params); err != nil {
		return resource.Created{}, err
	}
	var changes []recordChange
	for _, r := range p.records(c.Params) {
		changes = append(changes, recordChange{"CREATE", r})
	}
	reply, err := p.change(ctx, c.Key["Zone"], changes, c.Params.Text("Comment"))
	if err != nil {
		return resource.Created{}, wire.Conceal(p.refused(ctx, err, c.Key), c.Params)
	}
	return resource.Created{Key: c.Key, Output: value.Map{}, ServedAt: reply.ServedAt}, nil
}

// refused classifies the error of a create. "Exists" needs a read that finds a record, and a missing zone may not be visible yet.
func (p *provider) refused(ctx context.Context, err error, key resource.Key) error {
	e, ok := errors.AsType[*resource.Error](err)
	if !ok || e.Executed != resource.No {
		return err
	}
	typed := *e
	switch {
	case strings.Contains(e.Error(), "already exists"):
		if found, _, err := p.find(ctx, key); err == nil && len(found) > 0 {
			typed.Kind = resource.AlreadyExists
		}
	case e.Kind == resource.NotFound:
		typed.Kind = resource.NotReady
	}
	return &typed
}

// Sync implements resource.Provider: one batch that removes the records that left the template, and writes the others.
func (p *provider) Sync(c resource.Change) ([]resource.Call, error) {
	params := slices.DeleteFunc(slices.Clone(c.Write), func(name string) bool {
		return name == "Zone" || slices.Contains(fixed, name)
	})
	if len(params) == 0 {
		return nil, nil
	}
	return []resource.Call{{
		Name:   changeOp,
		Detail: c.Desired.Text("Records"),
		Params: params,
		Run:    func(ctx context.Context) error { return p.update(ctx, c) },
	}}, nil
}

// update sends the batch of Sync. It reads the records that leave, because a delete must repeat them exactly.
func (p *provider) update(ctx context.Context, c resource.Change) error {
	if err := wire.Whole(changeOp, c.Desired); err != nil {
		return err
	}
	leaving, _ := p.schema.Beyond(c.Key, resource.Key{"Records": c.Desired.Text("Records")})
	if c.KeepsMembers {
		delete(leaving, "Records")
	}
	old, _, err := p.find(ctx, leaving)
	if err != nil {
		return err
	}
	var changes []recordChange
	for _, r := range old {
		changes = append(changes, recordChange{"DELETE", r})
	}
	for _, r := range p.records(c.Desired) {
		changes = append(changes, recordChange{"UPSERT", r})
	}
	_, err = p.change(ctx, c.Key["Zone"], changes, c.Desired.Text("Comment"))
	return wire.Conceal(err, c.Desired)
}

// Unmake implements resource.Provider.
func (p *provider) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

// Delete implements resource.Provider. It deletes the records as read, if they match what we recorded (S20).
func (p *provider) Delete(ctx context.Context, d resource.Delete) error {
	found, served, err := p.find(ctx, d.Key)
	if err != nil {
		return err
	}
	if len(found) == 0 {
		return native.MissingAt(served, changeOp, "the zone has no such record")
	}
	recorded := map[string]value.Map{}
	for _, r := range p.records(d.Recorded) {
		recorded[idOf(r)] = r
	}
	var changes []recordChange
	for _, r := range found {
		if !sameRecord(recorded[idOf(r)], r) {
			return session.NotSent(resource.IdentityMismatch, changeOp, idOf(r)+" is not what was recorded; nothing was deleted")
		}
		changes = append(changes, recordChange{"DELETE", r})
	}
	_, err = p.change(ctx, d.Key["Zone"], changes, "")
	return err
}
