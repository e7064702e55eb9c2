package cloudcontrol

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/snapshot"
	"reclaim/providers/aws/wire"
)

const registerTargets = "RegisterDBProxyTargets"

// proxyTargetsUpdate makes every edit of an RDS proxy's target group through RDS's API.
type proxyTargetsUpdate struct{}

func (proxyTargetsUpdate) takes(*provider, resource.Change, string) bool { return true }

func (proxyTargetsUpdate) calls(p *provider, c resource.Change) (calls []resource.Call, _ error) {
	if err := wire.Whole("ModifyDBProxyTargetGroup", wire.Pick(c.Desired, c.Write)); err != nil {
		return nil, err
	}
	add := func(operation, param string, address value.Map, member string, v value.Value) {
		if !slices.Contains(c.Write, param) || wire.Empty(v) {
			return
		}
		if c.Desired[param].HasSensitive() { // The secret must not reach a trace.
			v = v.AsSensitive()
		}
		request := api.Request{Operation: operation, Members: address.With(member, v)}
		run := func(ctx context.Context) error {
			return wire.Conceal(p.changeProxyTargetGroup(ctx, request), c.Desired)
		}
		calls = append(calls, resource.Call{Name: operation, Detail: param, Params: []string{param}, Run: run})
	}
	live := c.Observed.Params
	group := targetGroupAddress(live)
	add("ModifyDBProxyTargetGroup", poolParam, group, "ConnectionPoolConfig", poolConfiguration(c))
	// A proxy serves one database, so the old database must leave before the new one is registered.
	for _, param := range []string{clustersParam, instancesParam} {
		add("DeregisterDBProxyTargets", param, group, param, databasesNotIn(live[param], c.Desired[param]))
	}
	for _, param := range []string{clustersParam, instancesParam} {
		add(registerTargets, param, group, param, databasesNotIn(c.Desired[param], live[param]))
	}
	arn := value.Map{"ResourceName": value.Of(p.schema.Physical(c.Key))}
	set, removed := wire.TagChange(wire.Tags(c.Desired["Tags"]), wire.Tags(c.Recorded["Tags"]), wire.Tags(live["Tags"]))
	add("RemoveTagsFromResource", "Tags", arn, "TagKeys", value.Of(removed))
	add("AddTagsToResource", "Tags", arn, "Tags", api.Named("Tag", wire.TagList(set)))
	return calls, nil
}

// poolDefaults are sent for settings that have left the template. The defaults of the two percentages depend on the
// database engine, so those settings keep their values.
var poolDefaults = value.Map{
	"ConnectionBorrowTimeout": value.Of(120),
	"InitQuery":               value.Of(""),
	"SessionPinningFilters":   value.ListOf(),
}

// poolConfiguration returns the connection pool settings to send.
func poolConfiguration(c resource.Change) value.Value {
	resets := wire.Pick(poolDefaults, c.Recorded[poolParam].Fields().Keys())
	pool := native.Join(resets, c.Desired[poolParam].Fields())
	if !wire.Set(pool["MaxConnectionsPercent"]) { // RDS requires it beside MaxIdleConnectionsPercent.
		pool["MaxConnectionsPercent"] = c.Observed.Params[poolParam].Get("MaxConnectionsPercent")
	}
	if filters := pool["SessionPinningFilters"]; wire.Set(filters) && wire.Empty(filters) {
		pool["SessionPinningFilters"] = value.Of("") // The query protocol writes an empty list as an empty string.
	}
	return value.OfMap(pool)
}

// databasesNotIn returns the identifiers of a list that another list lacks. RDS ignores their case.
func databasesNotIn(list, other value.Value) value.Value {
	return value.ListOf(lists.Filter(list.Items(), func(id value.Value) bool {
		return !slices.ContainsFunc(wire.Strings(other), func(otherID string) bool { return strings.EqualFold(id.Reveal(), otherID) })
	})...)
}

// changeProxyTargetGroup sends one request. After a registration, it waits while RDS connects the proxy to the
// database, because dependent resources may use the proxy at once.
func (p *provider) changeProxyTargetGroup(ctx context.Context, request api.Request) error {
	rds := api.Open(p.session, snapshot.RDS)
	_, reply, err := rds.Call(ctx, request)
	if err != nil || request.Operation != registerTargets || resource.WaitOptionsOf(ctx).Enough != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(resource.AfterAccepted(ctx), crash.Scale(p.schema.Deadlines.Settle))
	defer cancel()
	for n := 0; pace.AwaitPoll(ctx, n) == nil; n++ {
		targets, _, err := describeAll(ctx, rds, "DescribeDBProxyTargets", "Targets", targetGroupAddress(request.Members))
		if err != nil && (session.Gone(err) || endsPolling(ctx, err)) {
			return unanswered(err)
		}
		if err == nil && !slices.ContainsFunc(targets, isConnecting) {
			return nil
		}
	}
	return uncertain(registerTargets, reply, words.ProxyTargetsPending.With())
}

func isConnecting(target value.Map) bool {
	health := target["TargetHealth"].Fields()
	return health.Text("State") == "REGISTERING" || health.Text("Reason") == "PENDING_PROXY_CAPACITY"
}
