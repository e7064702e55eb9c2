package route53

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// A template gives a record's zone by its name or by its ID, and CloudFormation lets it switch between the two in place.
// A name stops being enough once somebody adds a private zone of the same name. So a new record's key gets the zone's ID.
// The keys of imports and of earlier versions have the name, and keep it for as long as it fits one zone.

var _ resource.Aligner = (*provider)(nil)

// Align implements resource.Aligner.
func (p *provider) Align(ctx context.Context, key resource.Key, recorded, desired value.Map) (resource.Key, value.Map, error) {
	have, want := key["Zone"], desired.Text("Zone")
	name := want
	if !isName(want) {
		name = have
	}
	if want == "" || want == have || !isName(name) {
		return key, desired, nil
	}
	ids, _, err := p.zonesNamed(ctx, name)
	switch {
	case err != nil:
		return key, desired, err
	case isName(want) && slices.Contains(ids, have):
		return key, inZone(desired, have), nil
	case isName(want) && len(ids) == 1:
		return key, inZone(desired, ids[0]), nil
	case !slices.Contains(ids, want): // The zone is another one, or is still to be created.
		return key, desired, nil
	case len(ids) == 1:
		return key, inZone(desired, have), nil
	}
	byID := resource.Key{"Zone": want, "Records": key["Records"]}
	if isThere, err := p.hasRecorded(ctx, byID, recorded); !isThere {
		return key, desired, err
	}
	return byID, desired, nil
}

// hasRecorded reports whether a key leads to records that are as recorded. A private zone often has a record of the same
// name as the public one, with another address.
func (p *provider) hasRecorded(ctx context.Context, key resource.Key, recorded value.Map) (bool, error) {
	found, _, err := p.find(ctx, key)
	isOther := func(r value.Map) bool {
		return !slices.ContainsFunc(p.records(recorded), func(ours value.Map) bool { return sameRecord(ours, r) })
	}
	return len(found) > 0 && !slices.ContainsFunc(found, isOther), err
}

// inZone returns params with a zone as a key spells it.
func inZone(params value.Map, zone string) value.Map {
	params = params.Without("HostedZoneId", "HostedZoneName").With("Zone", value.Of(zone))
	if isName(zone) {
		return params.With("HostedZoneName", value.Of(strings.TrimSuffix(zone, ".")))
	}
	return params.With("HostedZoneId", value.Of(zone))
}

// Within implements resource.Aligner.
func (p *provider) Within(params value.Map, key resource.Key) value.Map {
	if params == nil {
		return nil
	}
	if p.schema.Type == groupType {
		members := strings.Fields(key["Records"])
		kept := lists.Filter(params["RecordSets"].Items(), func(r value.Value) bool { return slices.Contains(members, idOf(r.Fields())) })
		params = params.With("RecordSets", value.ListOf(kept...))
	}
	return p.withKey(inZone(params, key["Zone"]))
}

// MayBeSamePlace implements resource.Aligner.
func (p *provider) MayBeSamePlace(ctx context.Context, a, b resource.Key) bool {
	name, id := a["Zone"], b["Zone"]
	if isName(name) == isName(id) {
		return strings.EqualFold(name, id)
	}
	if isName(id) {
		name, id = id, name
	}
	ids, _, err := p.zonesNamed(ctx, name)
	return err != nil || slices.Contains(ids, id)
}
