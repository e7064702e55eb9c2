package lookup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// ContextActions are the IAM actions for looking up VPCs, hosted zones and keys. They omit images and SSM parameters,
// whose results a team must commit, because a newer image replaces an instance.
var ContextActions = []string{
	"ec2:DescribeRouteTables", "ec2:DescribeSubnets", "ec2:DescribeVpcs", "ec2:DescribeVpnGateways", "kms:ListAliases",
	"route53:GetHostedZone", "route53:ListHostedZonesByName",
}

// ContextValue implements assembly.Resolver.
func (r *Reader) ContextValue(ctx context.Context, l assembly.Lookup) (any, error) {
	r, err := r.in(ctx, l.Props.Region)
	if err != nil {
		return nil, err
	}
	switch l.Provider {
	case assembly.ZonesProvider:
		return r.availableZones(ctx)
	case assembly.ImageProvider:
		return r.newestImage(ctx, l.Props.Owners, l.Props.Filters)
	case assembly.VPCProvider:
		return withQuery(ctx, l, r.vpc)
	case assembly.HostedZoneProvider:
		return withQuery(ctx, l, r.hostedZone)
	case assembly.KeyProvider:
		return withQuery(ctx, l, r.key)
	case assembly.ParameterProvider:
		q := resource.Lookup{Kind: resource.LookupParameter, Name: l.Props.ParameterName}
		answers, err := r.Answer(ctx, []resource.Lookup{q})
		if !answers[q].Value.IsSet() {
			return nil, err
		}
		return answers[q].Value.Reveal(), nil
	}
	return nil, errors.ErrUnsupported
}

// withQuery decodes a lookup's props, and passes them to find.
func withQuery[Q any](ctx context.Context, l assembly.Lookup, find func(context.Context, Q) (any, error)) (any, error) {
	var query Q
	err := json.Unmarshal(l.Query, &query)
	if err != nil {
		return nil, fmt.Errorf("read the lookup's options: %w", err)
	}
	return find(ctx, query)
}

// onlyMatch returns the single result of a search. The error for several results lists their idMember.
func onlyMatch(found []value.Map, what, idMember string) (value.Map, error) {
	const maxListed = 5
	switch len(found) {
	case 0:
		return nil, assembly.NoMatchError{Kind: what}
	case 1:
		return found[0], nil
	}
	ids := lists.Map(found, func(m value.Map) string { return m.Text(idMember) })
	return nil, words.LookupSeveralMatches.With(what, words.Some(ids, maxListed))
}

// objectsIn returns the items of a list of objects in a response.
func objectsIn(list value.Value) []value.Map { return lists.Map(api.Items(list), value.Value.Fields) }

// hasItem reports whether a list in a response has an object whose member equals text.
func hasItem(list value.Value, member, text string) bool {
	return slices.ContainsFunc(objectsIn(list), func(item value.Map) bool { return item.Text(member) == text })
}

type keyQuery struct{ AliasName string }

// key returns the ID of the KMS key that has an alias, or nil if there is no such alias.
func (r *Reader) key(ctx context.Context, q keyQuery) (any, error) {
	var aliases []value.Map
	err := session.Pages("ListAliases", "Marker", value.Map{}, func(in value.Map) (string, error) {
		reply, _, err := r.call(ctx, kms, api.Request{Operation: "ListAliases", Members: in})
		aliases = append(aliases, objectsIn(reply["Aliases"])...)
		return reply.Text("NextMarker"), err
	})
	at := slices.IndexFunc(aliases, func(alias value.Map) bool { return alias.Text("AliasName") == q.AliasName })
	if err != nil || at < 0 {
		return nil, err
	}
	id := aliases[at].Text("TargetKeyId")
	if id == "" { // An alias such as alias/aws/s3 has no key until its first use.
		return nil, assembly.NoMatchError{Kind: "key"}
	}
	return map[string]string{"keyId": id}, nil
}

func (r *Reader) availableZones(ctx context.Context) ([]string, error) {
	reply, _, err := r.call(ctx, ec2, api.Request{Operation: "DescribeAvailabilityZones"})
	names := []string{}
	for _, zone := range api.Items(reply["availabilityZoneInfo"]) {
		if zone.Fields().Text("zoneState") == "available" {
			names = append(names, zone.Fields().Text("zoneName"))
		}
	}
	return names, err
}

// newestImage returns the ID of the newest machine image that fits, or nil if none does.
func (r *Reader) newestImage(ctx context.Context, owners []string, filters map[string][]string) (any, error) {
	var list []any
	for _, name := range slices.Sorted(maps.Keys(filters)) {
		list = append(list, map[string]any{"Name": name, "Value": filters[name]})
	}
	members := value.Map{"Owner": value.Of(owners), "Filter": value.Of(list)}
	reply, _, err := r.call(ctx, ec2, api.Request{Operation: "DescribeImages", Members: members})
	images := api.Items(reply["imagesSet"])
	if len(images) == 0 {
		return nil, err
	}
	newest := slices.MaxFunc(images, func(a, b value.Value) int {
		return cmp.Compare(a.Fields().Text("creationDate"), b.Fields().Text("creationDate"))
	})
	return newest.Fields().Text("imageId"), nil
}
