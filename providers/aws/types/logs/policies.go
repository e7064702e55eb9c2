package logs

import (
	"context"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// unknownToEmulators is how ministack refuses an operation that it lacks. AWS has no such error for these reads.
var unknownToEmulators = []string{"InvalidOperationException"}

// isStandard reports whether a group has the one class that can have indexes.
func isStandard(g value.Map) bool {
	return g.Text("logGroupClass") == "" || g.Text("logGroupClass") == "STANDARD"
}

// describeIndexes leaves out the account's policy, which the service shows for a group that has none of its own.
var describeIndexes = native.Op{
	Name:     "DescribeIndexPolicies",
	Optional: true,
	None:     unknownToEmulators,
	Members:  func(m value.Map) value.Map { return value.Map{"logGroupIdentifiers": value.ListOf(m["logGroupName"])} },
	Pick: func(answer, _ value.Map) value.Map {
		own := native.First(answer["indexPolicies"], func(policy value.Map) bool { return policy.Text("source") != "ACCOUNT" })
		if own == nil {
			return value.Map{}
		}
		return value.Map{indexPolicies: value.ListOf(own["policyDocument"])}
	},
}

var putIndexes = native.Op{
	Name: "PutIndexPolicy",
	Members: func(m value.Map) value.Map {
		return value.Map{"logGroupIdentifier": m["logGroupName"], "policyDocument": m[native.Lower(indexPolicies)].Items()[0]}
	},
}

// policyQuery returns the members that ask for the resource policy of the group in params.
func policyQuery(ctx context.Context, c *api.Client, params value.Map) (value.Map, error) {
	scope, err := c.Session.Verify(ctx)
	arn := strings.Join([]string{"arn", scope.Partition, "logs", scope.Region, scope.Account, "log-group", params.Text("LogGroupName")}, ":")
	return value.Map{"resourceArn": value.Of(arn), "policyScope": value.Of("RESOURCE")}, err
}

// groupPolicy picks a group's policy. An emulator may list those of the account instead.
func groupPolicy(answer value.Map) value.Map {
	return native.First(answer["resourcePolicies"], func(policy value.Map) bool { return policy.Text("resourceArn") != "" })
}

const describePolicies = "DescribeResourcePolicies"

func describePolicy(c *api.Client) native.Op {
	return native.Op{
		Name:     describePolicies,
		Optional: true,
		None:     unknownToEmulators,
		Fill:     func(ctx context.Context, params value.Map) (value.Map, error) { return policyQuery(ctx, c, params) },
		Pick: func(answer, _ value.Map) value.Map {
			return value.Map{}.With(resourcePolicy, groupPolicy(answer)["policyDocument"])
		},
	}
}

// changePolicy reads the policy's revision right before the call, because the service demands it unless there is no policy yet.
func changePolicy(c *api.Client, operation string) native.Op {
	return native.Op{
		Name:    operation,
		Members: native.Rename(native.Lower(resourcePolicy), "policyDocument"),
		Fill: func(ctx context.Context, params value.Map) (value.Map, error) {
			query, err := policyQuery(ctx, c, params)
			if err != nil {
				return nil, err
			}
			answer, _, err := c.Call(ctx, api.Request{Operation: describePolicies, Members: query})
			return wire.Compact(value.Map{
				"resourceArn":        query["resourceArn"],
				"expectedRevisionId": groupPolicy(answer)["revisionId"],
				resourcePolicy:       params[resourcePolicy],
			}), err
		},
	}
}
