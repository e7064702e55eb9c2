// Package route53 provides AWS::Route53::RecordSet and RecordSetGroup.
//
// Each change is one atomic batch. A create never overwrites a record, and a delete names the exact record that it expects.
package route53

import (
	"context"
	"errors"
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
	single = "AWS::Route53::RecordSet"
	group  = "AWS::Route53::RecordSetGroup"

	change = "ChangeResourceRecordSets"
	list   = "ListResourceRecordSets"
)

var service = api.Service{ID: "Route 53", Host: "route53", Speaks: api.RESTXML, Codes: map[string]resource.Kind{
	"NoSuchHostedZone": resource.NotFound, "PriorRequestNotComplete": resource.Busy, "InvalidChangeBatch": resource.Rejected,
}, Messages: map[string]resource.Kind{
	"is marked disabled for mutation": resource.Cooldown, // for some minutes, while accelerated recovery is switched
}}

func init() {
	open := func(c *api.Client, s *resource.Schema) resource.Provider { return &provider{s, c} }
	for _, name := range []string{single, group} {
		native.Define(name, service, func() *resource.Schema { return schemaOf(name) }, open)
	}
}

func schemaOf(name string) *resource.Schema {
	known, ok := cloudcontrol.Described(name)
	if !ok {
		panic("the registry lacks " + name)
	}
	s := *known
	s.Params, s.TokenLife, s.Parent, s.Outputs = slices.Clone(known.Params), 0, nil, nil
	s.Identity, s.Space, s.FoldKey, s.Create, s.Delete = resource.Named, resource.PerAccount, true, change, change
	s.Serial = resource.Serial{Of: "AWS::Route53::HostedZone", By: []string{"Zone"}}
	s.Key = []string{"Zone", "Records"}
	s.Window, s.Deadlines = 30*time.Second, resource.Deadlines{Call: 30 * time.Second, Settle: time.Minute, Delete: time.Minute}
	s.Data = ""
	s.Derived = map[string][]string{"Zone": {"HostedZoneId", "HostedZoneName"}, "Records": {"Name", "Type", "SetIdentifier"}}
	s.Unsupported = map[string]string{"Id": "only CloudFormation provides it"}
	s.Doc, s.Ref = "A DNS record of a hosted zone.", "Name"
	if name == single {
		s.Exclusive = []resource.Exclusive{{Param: "Name", Within: []string{"Zone", "Name"}, Clash: oneIsCNAME}}
	}
	if name == group {
		s.Derived["Records"] = []string{"RecordSets"}
		s.Doc, s.Ref = "DNS records of one hosted zone that change together.", "Records"
		s.Param("RecordSets").Set, s.Param("RecordSets").Mode = true, resource.Mutable
		annotate(s.Param("RecordSets").Elem.Fields)
	}
	annotate(s.Params)
	for i := range s.Params {
		if s.Params[i].Mode = resource.Mutable; slices.Contains(fixed, s.Params[i].Name) {
			s.Params[i].Mode = resource.Immutable
		}
	}
	s.Params = append(s.Params,
		resource.Field{Name: "Zone", Type: resource.TString, Mode: resource.KeyParam, Doc: "ID or name of the hosted zone."},
		resource.Field{Name: "Records", Type: resource.TString, Mode: resource.MemberParam, Doc: "Name, type and set ID of each record."})
	return &s
}

// oneIsCNAME reports whether two records cannot share a name: a CNAME tolerates no other type beside it.
func oneIsCNAME(a, b value.Map) bool {
	return (a.Text("Type") == "CNAME") != (b.Text("Type") == "CNAME")
}

// fixed lists the params whose change replaces a record. Type is not one: a CNAME can only replace an address within one batch.
var fixed = []string{"HostedZoneId", "HostedZoneName", "Name"}

// annotate adds what the registry does not.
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

// provider implements resource.Provider and resource.Expander.
type provider struct {
	schema *resource.Schema
	client *api.Client
}

// Schema implements resource.Provider.
func (p *provider) Schema() *resource.Schema { return p.schema }

// Expand implements resource.Expander. It derives the key, and normalizes names as a read does.
func (p *provider) Expand(_ context.Context, params value.Map) (value.Map, error) {
	params = normalized(value.OfMap(params)).Fields()
	zone := params["HostedZoneId"]
	if !wire.Set(zone) {
		zone = params["HostedZoneName"]
	}
	if !wire.Set(zone) {
		return nil, session.NotSent(resource.Rejected, "read "+p.schema.Type, "a record needs HostedZoneId or HostedZoneName")
	}
	params = params.With("Zone", zone)
	var ids []string
	for _, r := range p.records(params) {
		if waits := value.OfMap(wire.Pick(r, []string{"Name", "Type", "SetIdentifier"})).Waits(); len(waits) > 0 {
			return params.With("Records", value.Wait(waits...)), nil
		}
		ids = append(ids, idOf(r))
	}
	slices.Sort(ids)
	return params.With("Records", value.Of(strings.Join(ids, " "))), nil
}

func (p *provider) records(params value.Map) []value.Map {
	if p.schema.Type == single {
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
		return nil, native.MissingAt(served, list, "the zone has no such record")
	}
	o := &resource.Observation{Key: key, Params: value.Map{"Zone": value.Of(key["Zone"]), "Records": value.Of(key["Records"])},
		Output: value.Map{}, ServedAt: served,
		Ready: true, Gaps: map[value.Path]resource.Gap{"Comment": {Kind: resource.GapWriteOnly}}, Sources: map[string]string{"object": list}}
	o.Params["HostedZoneId"] = value.Of(key["Zone"])
	if isName(key["Zone"]) {
		delete(o.Params, "HostedZoneId")
		o.Params["HostedZoneName"] = value.Of(key["Zone"])
	}
	if p.schema.Type == group {
		var all []value.Value
		for _, r := range found {
			all = append(all, value.OfMap(r))
		}
		o.Params["RecordSets"] = value.ListOf(all...)
		return o, nil
	}
	for name, v := range found[0] {
		o.Params[name] = v
	}
	return o, nil
}

// Create implements resource.Provider. The batch fails if any record exists.
func (p *provider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if err := wire.Whole(change, c.Params); err != nil {
		return resource.Created{}, err
	}
	var changes []recordChange
	for _, r := range p.records(c.Params) {
		changes = append(changes, recordChange{"CREATE", r})
	}
	reply, err := p.change(ctx, c.Key["Zone"], changes, c.Params.Text("Comment"))
	if e, ok := errors.AsType[*resource.Error](err); ok && e.Executed == resource.No {
		typed := *e
		switch {
		case strings.Contains(e.Error(), "already exists"):
			if found, _, err := p.find(ctx, c.Key); err == nil && len(found) > 0 {
				typed.Kind = resource.AlreadyExists
			}
		case e.Kind == resource.NotFound:
			typed.Kind = resource.NotReady
		}
		err = &typed
	}
	if err != nil {
		return resource.Created{}, wire.Conceal(err, c.Params)
	}
	return resource.Created{Key: c.Key, Output: value.Map{}, ServedAt: reply.ServedAt}, nil
}

// Sync implements resource.Provider: one batch that removes the records that left the template, and writes the others.
func (p *provider) Sync(c resource.Change) ([]resource.Call, error) {
	params := slices.DeleteFunc(slices.Clone(c.Write), func(name string) bool { return name == "Zone" || slices.Contains(fixed, name) })
	if len(params) == 0 {
		return nil, nil
	}
	return []resource.Call{{Name: change, Detail: c.Desired.Text("Records"), Params: params, Run: func(ctx context.Context) error {
		if err := wire.Whole(change, c.Desired); err != nil {
			return err
		}
		leaving, _ := p.schema.Beyond(c.Key, resource.Key{"Records": c.Desired.Text("Records")})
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
	}}}, nil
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
		return native.MissingAt(served, change, "the zone has no such record")
	}
	recorded := map[string]value.Map{}
	for _, r := range p.records(d.Recorded) {
		recorded[idOf(r)] = r
	}
	var changes []recordChange
	for _, r := range found {
		if !sameRecord(recorded[idOf(r)], r) {
			return session.NotSent(resource.IdentityMismatch, change, idOf(r)+" is not what was recorded; nothing was deleted")
		}
		changes = append(changes, recordChange{"DELETE", r})
	}
	_, err = p.change(ctx, d.Key["Zone"], changes, "")
	return err
}
