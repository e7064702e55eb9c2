package route53

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const namespace = "https://route53.amazonaws.com/doc/2013-04-01/"

// isName reports whether a zone is given by its name: an ID has no dot.
func isName(zone string) bool { return strings.Contains(zone, ".") }

// zoneKey returns a zone's name as a key has it. A name of one word keeps its final dot, so that it differs from an ID.
func zoneKey(name value.Value) value.Value {
	if text, isKnown := name.Str(); isKnown && text != "" && !isName(text) {
		return value.Of(text + ".")
	}
	return name
}

// zoneID resolves a zone. As in CloudFormation, a name must match exactly one.
func (p *provider) zoneID(ctx context.Context, zone string) (string, error) {
	if !isName(zone) {
		return zone, nil
	}
	ids, reply, err := p.zonesNamed(ctx, zone)
	if err != nil {
		return "", err
	}
	if len(ids) == 1 {
		return ids[0], nil
	}
	kind := resource.NotFound
	why := "there is no hosted zone " + zone
	if len(ids) > 1 {
		kind = resource.Rejected
		why = "there are several hosted zones " + zone + "; choose one with HostedZoneId"
	}
	return "", &resource.Error{
		Kind:     kind,
		Op:       "ListHostedZonesByName",
		Executed: resource.No,
		ServedAt: reply.ServedAt,
		Err:      errors.New(why),
	}
}

// zonesNamed returns the IDs of the zones with a name.
func (p *provider) zonesNamed(ctx context.Context, zone string) ([]string, session.Reply, error) {
	answer, reply, err := p.client.Call(ctx, api.Request{
		Operation: "ListHostedZonesByName",
		Method:    http.MethodGet,
		Path:      "2013-04-01/hostedzonesbyname?" + url.Values{"dnsname": {zone}}.Encode(),
	})
	if err != nil {
		return nil, reply, err
	}
	var ids []string
	for _, z := range api.Items(answer["HostedZones"].Get("HostedZone")) {
		if dnsName(z.Fields().Text("Name")) == dnsName(zone) {
			ids = append(ids, strings.TrimPrefix(z.Fields().Text("Id"), "/hostedzone/"))
		}
	}
	return ids, reply, nil
}

// find returns the existing records of a key.
func (p *provider) find(ctx context.Context, key resource.Key) (found []value.Map, served time.Time, err error) {
	zone, err := p.zoneID(ctx, key["Zone"])
	if err != nil {
		return nil, served, err
	}
	for id := range strings.FieldsSeq(key["Records"]) {
		name, rest, _ := strings.Cut(id, "/")
		kind, _, _ := strings.Cut(rest, "/")
		query := url.Values{"name": {name}, "type": {kind}}
		for query != nil {
			answer, reply, err := p.client.Call(ctx, api.Request{
				Operation: listOp,
				Method:    http.MethodGet,
				Path:      "2013-04-01/hostedzone/" + url.PathEscape(zone) + "/rrset?" + query.Encode(),
			})
			if err != nil {
				return nil, served, err
			}
			served = reply.ServedAt
			query = next(answer, name, kind)
			for _, r := range api.Items(answer["ResourceRecordSets"].Get("ResourceRecordSet")) {
				if m := p.fromAPI(r.Fields()); idOf(m) == id {
					found = append(found, m)
					query = nil
				}
			}
		}
	}
	return found, served, nil
}

// next is the query for the next page, or nil if no more record of the name and type can come.
func next(answer value.Map, name, kind string) url.Values {
	if !answer["IsTruncated"].IsTrue() || dnsName(answer.Text("NextRecordName")) != name || answer.Text("NextRecordType") != kind {
		return nil
	}
	return url.Values{"name": {name}, "type": {kind}, "identifier": {answer.Text("NextRecordIdentifier")}}
}

// fromAPI is a record of an answer in the shape of a template.
func (p *provider) fromAPI(m value.Map) value.Map {
	if records, ok := m["ResourceRecords"]; ok {
		text := func(r value.Value) value.Value { return r.Get("Value") }
		m = m.With("ResourceRecords", native.MapItems(records.Get("ResourceRecord"), text))
	}
	if m["AliasTarget"].IsSet() {
		m = m.Without("TTL") // an alias has that of its target, and some responses say 0
	}
	fields := p.schema.Params
	if p.schema.Type == groupType {
		fields = p.schema.Param("RecordSets").Elem.Fields
	}
	record := native.Decode(&resource.Field{Type: resource.TObject, Fields: fields}, value.OfMap(m))
	return normalized(value.OfMap(native.Join(m, record.Fields()))).Fields() // a delete must repeat members that the schema lacks
}

func sameRecord(a, b value.Map) bool {
	return value.Equal(canonical(value.OfMap(a)), canonical(value.OfMap(b)))
}

// canonical drops empty values and sorts lists.
func canonical(v value.Value) value.Value {
	switch v.Kind() {
	case value.Object:
		m := value.Map{}
		for name, e := range v.Fields() {
			atDefault := name == "EvaluateTargetHealth" && !e.IsTrue()
			if !wire.Empty(e) && !atDefault {
				m[name] = canonical(e)
			}
		}
		return value.OfMap(m)
	case value.List:
		texts := wire.Strings(v)
		slices.Sort(texts)
		return value.Of(texts)
	}
	return value.Of(v.Reveal())
}

// recordChange is one entry of a batch.
type recordChange struct {
	action string
	record value.Map
}

// change sends a batch.
func (p *provider) change(ctx context.Context, zone string, changes []recordChange, comment string) (session.Reply, error) {
	id, err := p.zoneID(ctx, zone)
	if err != nil {
		return session.Reply{}, err
	}
	answer, reply, err := p.client.Call(ctx, api.Request{
		Operation: changeOp,
		Method:    http.MethodPost,
		Once:      true,
		Path:      "2013-04-01/hostedzone/" + url.PathEscape(id) + "/rrset/",
		Body:      batch(changes, comment),
	})
	if err == nil {
		err = p.awaitSync(ctx, answer)
	}
	return reply, err
}

// batch writes the XML body of a change. An alias must say whether it evaluates health, although templates need not.
func batch(changes []recordChange, comment string) []byte {
	var all []value.Value
	for _, c := range changes {
		r := c.record.Without("ResourceRecords")
		if texts := c.record["ResourceRecords"]; !wire.Empty(texts) {
			r = native.Put(r, "ResourceRecords.ResourceRecord", native.MapItems(texts, func(v value.Value) value.Value {
				return value.OfMap(value.Map{"Value": v})
			}))
		}
		if alias := r["AliasTarget"]; wire.Set(alias) {
			r = native.Put(r, "AliasTarget.EvaluateTargetHealth", value.Of(alias.Get("EvaluateTargetHealth").IsTrue()))
		}
		all = append(all, value.OfMap(value.Map{"Action": value.Of(c.action), "ResourceRecordSet": value.OfMap(r)}))
	}
	body := native.Put(nil, "ChangeBatch.Changes.Change", value.ListOf(all...))
	if comment != "" {
		body = native.Put(body, "ChangeBatch.Comment", value.Of(comment))
	}
	return api.XML("ChangeResourceRecordSetsRequest", namespace, body)
}
