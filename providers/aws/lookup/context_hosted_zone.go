package lookup

import (
	"context"
	"net/http"
	"net/url"
	"path"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

type hostedZoneQuery struct {
	DomainName  string
	PrivateZone bool
	VpcID       string
}

// hostedZone returns the ID and the name of the only hosted zone that matches a query.
func (r *Reader) hostedZone(ctx context.Context, q hostedZoneQuery) (any, error) {
	named, err := r.hostedZonesNamed(ctx, strings.TrimSuffix(q.DomainName, ".")+".")
	if err != nil {
		return nil, err
	}
	var found []value.Map
	for _, zone := range named {
		matches, err := r.hostedZoneMatches(ctx, zone, q)
		if err != nil {
			return nil, err
		}
		if matches {
			found = append(found, zone)
		}
	}
	zone, err := onlyMatch(found, "hosted zone", "Id")
	if err != nil {
		return nil, err
	}
	return map[string]string{"Id": zone.Text("Id"), "Name": zone.Text("Name")}, nil
}

// hostedZonesNamed returns the zones with a name. Route 53's list starts at that name, and continues with other names.
func (r *Reader) hostedZonesNamed(ctx context.Context, name string) ([]value.Map, error) {
	const operation, startID = "ListHostedZonesByName", "hostedzoneid"
	var zones []value.Map
	err := session.Pages(operation, startID, value.Map{}, func(page value.Map) (string, error) {
		query := url.Values{"dnsname": {name}}
		if page[startID].IsSet() {
			query.Set(startID, page.Text(startID))
		}
		reply, err := r.getFromRoute53(ctx, operation, "hostedzonesbyname?"+query.Encode())
		zones = append(zones, objectsIn(reply["HostedZones"].Get("HostedZone"))...)
		if reply.Text("NextDNSName") != name {
			return "", err
		}
		return reply.Text("NextHostedZoneId"), err
	})
	return lists.Filter(zones, func(zone value.Map) bool { return zone.Text("Name") == name }), err
}

func (r *Reader) hostedZoneMatches(ctx context.Context, zone value.Map, q hostedZoneQuery) (bool, error) {
	isPrivate := zone["Config"].Fields().Text("PrivateZone") == "true"
	switch {
	case isPrivate != q.PrivateZone:
		return false, nil
	case q.VpcID == "":
		return true, nil
	}
	reply, err := r.getFromRoute53(ctx, "GetHostedZone", "hostedzone/"+url.PathEscape(path.Base(zone.Text("Id"))))
	return hasItem(reply["VPCs"].Get("VPC"), "VPCId", q.VpcID), err
}

func (r *Reader) getFromRoute53(ctx context.Context, operation, at string) (value.Map, error) {
	reply, _, err := r.call(ctx, route53, api.Request{Operation: operation, Method: http.MethodGet, Path: "2013-04-01/" + at})
	return reply, err
}
