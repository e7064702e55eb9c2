package awssim

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	zoneType   = "AWS::Route53::HostedZone"
	recordType = "AWS::Route53::RecordSet"

	dnsDelay = 200 * time.Millisecond // until all name servers have a change; at AWS it is up to a minute
)

var zoneRoutes = []restRoute{
	{"POST", "2013-04-01/hostedzone", "CreateHostedZone", 0},
	{"GET", "2013-04-01/hostedzone/{Id}", "GetHostedZone", 0},
	{"DELETE", "2013-04-01/hostedzone/{Id}", "DeleteHostedZone", 0},
	{"GET", "2013-04-01/hostedzonesbyname", "ListHostedZonesByName", 0},
	{"GET", "2013-04-01/hostedzone/{Id}/rrset", "ListResourceRecordSets", 0},
	{"POST", "2013-04-01/hostedzone/{Id}/rrset", "ChangeResourceRecordSets", 0},
	{"GET", "2013-04-01/change/{Id}", "GetChange", 0},
}

func zoneOperations() []operation {
	id := []string{"Id"}
	return []operation{
		{"CreateHostedZone", []string{"Name"}, (*Server).createZone},
		{"GetHostedZone", id, on((*Server).zone, (*Server).getZone)},
		{"DeleteHostedZone", id, on((*Server).zone, (*Server).deleteZone)},
		{"ListHostedZonesByName", nil, (*Server).listZones},
		{"ListResourceRecordSets", id, on((*Server).zone, (*Server).listRecords)},
		{"ChangeResourceRecordSets", id, on((*Server).zone, (*Server).changeRecords)},
		{"GetChange", id, (*Server).getChange},
	}
}

func (s *Server) zone(c *call) (*Resource, *failure) {
	id := strings.TrimPrefix(c.str("Id"), "/hostedzone/")
	if r := s.resource(c, zoneType, id); r != nil && c.finds(r.Birth) {
		return r, nil
	}
	return nil, notFound("NoSuchHostedZone", "No hosted zone found with ID: %s", id)
}

func showZone(r *Resource) tree {
	return tree{
		"Id":              "/hostedzone/" + r.ID,
		"Name":            r.Model["Name"],
		"CallerReference": r.CreatedAt.Format(time.RFC3339Nano),
		"Config":          tree{"PrivateZone": r.Model["VPCs"] != nil},
	}
}

func (s *Server) createZone(c *call) (any, *failure) {
	name := c.need("Name", shape{min: 1, max: 1024})
	c.need("CallerReference", shape{min: 1, max: 128})
	if f := c.violations(); f != nil {
		return nil, f
	}
	r, f := s.createModel(c, zoneType, map[string]any{"Name": name}, nil)
	if f != nil {
		return nil, f
	}
	return reply{
		status: http.StatusCreated,
		root:   "CreateHostedZoneResponse",
		header: map[string]string{"Location": "https://route53.amazonaws.com/2013-04-01/hostedzone/" + r.ID},
		body: tree{
			"HostedZone":    showZone(r),
			"ChangeInfo":    changeInfo(c, "C"+randomID(roleIDAlphabet, 20), c.now, "PENDING"),
			"DelegationSet": tree{"NameServers": list{"NameServer", anyList(texts(r.Model["NameServers"]))}},
		},
	}, nil
}

func (s *Server) getZone(c *call, r *Resource) (any, *failure) {
	body := tree{
		"HostedZone":    showZone(r),
		"DelegationSet": tree{"NameServers": list{"NameServer", anyList(texts(r.Model["NameServers"]))}},
	}
	if vpcs, isPrivate := r.Model["VPCs"].([]any); isPrivate {
		body["VPCs"] = list{"VPC", vpcs}
	}
	return reply{root: "GetHostedZoneResponse", body: body}, nil
}

func (s *Server) deleteZone(c *call, r *Resource) (any, *failure) {
	if s.dropResource(c, r, c.now) != nil {
		return nil, reject("HostedZoneNotEmpty", "The specified hosted zone contains non-required resource record sets and so cannot be deleted.")
	}
	return reply{
		root: "DeleteHostedZoneResponse",
		body: tree{"ChangeInfo": changeInfo(c, "C"+randomID(roleIDAlphabet, 20), c.now, "PENDING")},
	}, nil
}

// listZones starts at the given name and continues past it, so the caller must compare.
func (s *Server) listZones(c *call) (any, *failure) {
	zones := s.resources(c, zoneType)
	slices.SortStableFunc(zones, func(a, b *Resource) int {
		return strings.Compare(dnsOrder(models.Text(a.Model, "Name")), dnsOrder(models.Text(b.Model, "Name")))
	})
	from := dnsName(c.str("dnsname"))
	shown := []any{}
	for _, r := range zones {
		if c.sees(r.Birth) && (from == "." || dnsOrder(models.Text(r.Model, "Name")) >= dnsOrder(from)) {
			shown = append(shown, showZone(r))
		}
	}
	return reply{
		root: "ListHostedZonesByNameResponse",
		body: tree{
			"HostedZones": list{"HostedZone", shown},
			"DNSName":     c.str("dnsname"),
			"IsTruncated": false,
			"MaxItems":    100,
		},
	}, nil
}

// dnsName normalizes as Route 53 does: lower case, a final dot, and an escaped asterisk.
func dnsName(name string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.ToLower(name), ".")+".", "*", `\052`)
}

// dnsOrder reverses the labels, so that names sort by the last one first.
func dnsOrder(name string) string {
	parts := strings.Split(strings.TrimSuffix(name, "."), ".")
	slices.Reverse(parts)
	return strings.Join(parts, ".")
}

func recordID(zone string, record map[string]any) string {
	return strings.Join([]string{
		zone,
		dnsName(models.Text(record, "Name")),
		models.Text(record, "Type"),
		models.Text(record, "SetIdentifier"),
	}, "|")
}

func badBatch(format string, args ...any) *failure {
	return reject("InvalidChangeBatch", "["+format+"]", args...)
}

func (s *Server) changeRecords(c *call, zone *Resource) (any, *failure) {
	batch, _ := c.params["ChangeBatch"].(map[string]any)
	changes := several(batch["Changes"], "Change")
	if len(changes) == 0 {
		return nil, reject("InvalidInput", "1 validation error detected: Value null at 'changeBatch.changes' failed to satisfy constraint")
	}
	return s.applyBatch(c, zone, changes...)
}

// applyBatch carries out changes atomically.
func (s *Server) applyBatch(c *call, zone *Resource, changes ...any) (any, *failure) {
	records := map[string]*Resource{}
	for _, r := range s.resources(c, recordType) {
		if r.Model["HostedZoneId"] == any(zone.ID) {
			records[r.ID] = r
		}
	}
	for _, e := range changes {
		change, _ := e.(map[string]any)
		if f := s.changeRecord(c, zone, records, change); f != nil {
			return nil, f
		}
	}
	s.state.Resources = slices.DeleteFunc(s.state.Resources, func(r *Resource) bool {
		return r.Type == recordType && r.Model["HostedZoneId"] == any(zone.ID)
	})
	for _, id := range sortedKeys(records) {
		s.state.Resources = append(s.state.Resources, records[id])
	}
	id := "C" + randomID(roleIDAlphabet, 20)
	if zone.Parts == nil {
		zone.Parts = properties{}
	}
	zone.Parts["change "+id] = c.now.Format(time.RFC3339Nano)
	return reply{
		root: "ChangeResourceRecordSetsResponse",
		body: tree{"ChangeInfo": changeInfo(c, id, c.now, "PENDING")},
	}, nil
}

// changeRecord changes one record in a copy of the zone.
func (s *Server) changeRecord(c *call, zone *Resource, records map[string]*Resource, change map[string]any) *failure {
	wanted, _ := change["ResourceRecordSet"].(map[string]any)
	name := dnsName(models.Text(wanted, "Name"))
	kind := models.Text(wanted, "Type")
	suffix := models.Text(zone.Model, "Name")
	if name != suffix && !strings.HasSuffix(name, "."+suffix) {
		return badBatch("RRSet with DNS name %s is not permitted in zone %s", name, suffix)
	}
	if wanted["AliasTarget"] == nil && (wanted["TTL"] == nil || wanted["ResourceRecords"] == nil) {
		return reject("InvalidInput", "Invalid request: Expected exactly one of [AliasTarget, all of [TTL, and ResourceRecords], or "+
			"TrafficPolicyInstanceId], but found none in Change with [Action=%s, Name=%s, Type=%s, SetIdentifier=null]",
			models.Text(change, "Action"), name, kind)
	}
	id := recordID(zone.ID, wanted)
	known := records[id]
	action := models.Text(change, "Action")
	switch {
	case action == "CREATE" && known != nil:
		return badBatch("Tried to create resource record set [name='%s', type='%s'] but it already exists", name, kind)
	case action == "DELETE" && known == nil:
		return badBatch("Tried to delete resource record set [name='%s', type='%s'] but it was not found", name, kind)
	case action == "DELETE" && string(mustJSON(known.Parts)) != string(mustJSON(wanted)):
		return badBatch("Tried to delete resource record set [name='%s', type='%s'] but the values provided do not match the "+
			"current values", name, kind)
	case action == "DELETE":
		delete(records, id)
		return nil
	}
	for _, other := range records {
		sameName := other.Model["Name"] == any(name) && other.ID != id
		oneIsCNAME := (other.Model["Type"] == any("CNAME")) != (kind == "CNAME")
		if sameName && oneIsCNAME {
			return badBatch("RRSet of type %s with DNS name %s is not permitted because a conflicting RRSet of type %s with the "+
				"same DNS name already exists in zone %s",
				kind, name, other.Model["Type"], suffix)
		}
	}
	records[id] = &Resource{
		Birth:   c.born(),
		Account: c.account,
		Type:    recordType,
		ID:      id,
		Parts:   wanted,
		Model: properties{
			"HostedZoneId":  zone.ID,
			"Name":          name,
			"Type":          kind,
			"SetIdentifier": models.Text(wanted, "SetIdentifier"),
		},
	}
	return nil
}

func changeInfo(c *call, id string, at time.Time, status string) tree {
	return tree{"Id": "/change/" + id, "Status": status, "SubmittedAt": at.UTC().Format("2006-01-02T15:04:05.000Z")}
}

func (s *Server) getChange(c *call) (any, *failure) {
	id := strings.TrimPrefix(c.str("Id"), "/change/")
	for _, zone := range s.resources(c, zoneType) {
		at, err := time.Parse(time.RFC3339Nano, models.Text(zone.Parts, "change "+id))
		if err != nil {
			continue
		}
		status := "PENDING"
		if !c.now.Before(at.Add(s.scaled(dnsDelay))) {
			status = "INSYNC"
		}
		return reply{root: "GetChangeResponse", body: tree{"ChangeInfo": changeInfo(c, id, at, status)}}, nil
	}
	return nil, notFound("NoSuchChange", "A change with the specified change ID does not exist.")
}

// listRecords starts at a name and type and continues past them. Every zone has NS and SOA records.
func (s *Server) listRecords(c *call, zone *Resource) (any, *failure) {
	const soa = "ns-1.awsdns-1.com. awsdns-hostmaster.amazon.com. 1 7200 900 1209600 86400"
	name := models.Text(zone.Model, "Name")
	shown := []tree{
		{
			"Name":            name,
			"Type":            "NS",
			"TTL":             172800,
			"ResourceRecords": list{"ResourceRecord", valuesXML(texts(zone.Model["NameServers"]))},
		},
		{
			"Name":            name,
			"Type":            "SOA",
			"TTL":             900,
			"ResourceRecords": list{"ResourceRecord", valuesXML([]string{soa})},
		},
	}
	for _, r := range s.resources(c, recordType) {
		if r.Model["HostedZoneId"] != any(zone.ID) || !c.sees(r.Birth) {
			continue
		}
		record, _ := echo(map[string]any(r.Parts)).(tree)
		record["Name"] = r.Model["Name"]
		shown = append(shown, record)
	}
	order := func(t tree) string { return dnsOrder(t["Name"].(string)) + " " + t["Type"].(string) }
	slices.SortStableFunc(shown, func(a, b tree) int { return strings.Compare(order(a), order(b)) })
	limit := number(c.params["maxitems"])
	if limit < 1 || limit > 300 {
		limit = 300
	}
	from := dnsOrder(dnsName(c.str("name"))) + " " + c.str("type")
	out := tree{"IsTruncated": false, "MaxItems": limit}
	var found []any
	for _, record := range shown {
		if c.str("name") != "" && order(record) < from {
			continue
		}
		if len(found) == limit {
			out["IsTruncated"] = true
			out["NextRecordName"] = record["Name"]
			out["NextRecordType"] = record["Type"]
			break
		}
		found = append(found, record)
	}
	out["ResourceRecordSets"] = list{"ResourceRecordSet", found}
	return reply{root: "ListResourceRecordSetsResponse", body: out}, nil
}

func valuesXML(values []string) []any {
	var out []any
	for _, v := range values {
		out = append(out, tree{"Value": v})
	}
	return out
}

// echo converts the result of readXML back, keeping repeated elements.
func echo(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := tree{}
		for k, e := range v {
			out[k] = echo(e)
		}
		return out
	case []any:
		out := flat{}
		for _, e := range v {
			out = append(out, echo(e))
		}
		return out
	}
	return v
}
