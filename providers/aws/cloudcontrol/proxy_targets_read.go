package cloudcontrol

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/snapshot"
	"reclaim/providers/aws/wire"
)

// Cloud Control can create the target group of an RDS proxy, but cannot read it: the handler gets only the group's ARN,
// and RDS needs the proxy's name. An update starts with such a read. So reads and updates use RDS's own API.

const (
	proxyTargetGroupType = "AWS::RDS::DBProxyTargetGroup"
	describeTargetGroups = "DescribeDBProxyTargetGroups"

	poolParam      = "ConnectionPoolConfigurationInfo"
	clustersParam  = "DBClusterIdentifiers"
	instancesParam = "DBInstanceIdentifiers"
)

// readProxyTargetGroup returns what the read handler should return for the target group with an ARN.
func (p *provider) readProxyTargetGroup(ctx context.Context, arn string) (*resource.Observation, error) {
	rds := api.Open(p.session, snapshot.RDS)
	group, err := findProxyTargetGroup(ctx, rds, arn)
	if err != nil {
		return nil, err
	}
	targets, _, err := describeAll(ctx, rds, "DescribeDBProxyTargets", "Targets", targetGroupAddress(group))
	if err != nil {
		return nil, err
	}
	tags, reply, err := rds.Call(ctx, api.Request{Operation: "ListTagsForResource", Members: value.Map{"ResourceName": value.Of(arn)}})
	if err != nil {
		return nil, err
	}
	model := native.Join(targetGroupAddress(group), value.Map{
		"TargetGroupArn": value.Of(arn),
		"Tags":           value.ListOf(api.Items(tags["TagList"].Get("Tag"))...),
		poolParam:        native.Decode(p.schema.Param(poolParam), group["ConnectionPoolConfig"]),
	})
	properties, err := encode(value.OfMap(native.Join(model, registeredDatabases(targets))).Plain())
	if err != nil {
		return nil, err
	}
	o, err := observe(p.schema, arn, properties, reply.ServedAt)
	if err != nil {
		return nil, err
	}
	o.Sources = map[string]string{"object": describeTargetGroups, "tags": "ListTagsForResource"}
	return o, nil
}

// findProxyTargetGroup searches the Region's proxies for a target group, because its ARN does not contain the proxy.
// The group is reported as missing only if the groups of every proxy could be read.
func findProxyTargetGroup(ctx context.Context, rds *api.Client, arn string) (value.Map, error) {
	proxies, reply, err := describeAll(ctx, rds, "DescribeDBProxies", "DBProxies", nil)
	if err != nil {
		return nil, err
	}
	var unreadable error
	for _, proxy := range proxies {
		groups, _, err := describeAll(ctx, rds, describeTargetGroups, "TargetGroups", value.Map{"DBProxyName": proxy["DBProxyName"]})
		unreadable = cmp.Or(unreadable, session.SkipGone(err))
		if i := slices.IndexFunc(groups, func(group value.Map) bool { return group.Text("TargetGroupArn") == arn }); i >= 0 {
			return groups[i], nil
		}
	}
	return nil, cmp.Or(unreadable, native.MissingAt(reply.ServedAt, describeTargetGroups, "no proxy has this target group"))
}

// describeAll returns the items of a list from all pages of an RDS operation.
func describeAll(ctx context.Context, rds *api.Client, operation, list string, in value.Map) (items []value.Map, last session.Reply, err error) {
	err = session.Pages(operation, "Marker", in, func(in value.Map) (string, error) {
		answer, reply, err := rds.Call(ctx, api.Request{Operation: operation, Members: in})
		if err != nil {
			return "", err
		}
		if !answer[list].IsSet() {
			return "", session.Invalid(operation, "the response has no "+list)
		}
		for _, item := range api.Items(answer[list]) {
			items = append(items, item.Fields())
		}
		last = reply
		return answer.Text("Marker"), nil
	})
	return items, last, err
}

// targetGroupAddress returns the members by which RDS's operations identify a target group.
func targetGroupAddress(group value.Map) value.Map {
	return wire.Pick(group, []string{"DBProxyName", "TargetGroupName"})
}

// registeredDatabases converts a proxy's targets to params. It leaves out the instances that RDS adds for a cluster.
func registeredDatabases(targets []value.Map) value.Map {
	var clusters, instances []value.Value
	for _, target := range targets {
		switch {
		case target.Text("Type") == "TRACKED_CLUSTER":
			clusters = append(clusters, target["RdsResourceId"])
		case target.Text("Type") == "RDS_INSTANCE" && target.Text("TrackedClusterId") == "":
			instances = append(instances, target["RdsResourceId"])
		}
	}
	return value.Map{clustersParam: value.ListOf(clusters...), instancesParam: value.ListOf(instances...)}
}
