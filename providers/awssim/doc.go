// Package awssim is a simulated AWS: one loopback HTTP server that speaks each service's protocol.
//
// Call [New] and [Server.Listen], and point AWS_ENDPOINT_URL at the result. [Server.AddFault] breaks requests, [Server.Do] acts as
// a stranger, and [Server.State] and [Server.Log] show what really happened. Every response has the header X-Reclaim-Sim.
//
// Cloud Control serves every registry type, and services.go lists the services with their own operations. Both see the same objects,
// except IAM roles, Lambda functions, log groups, rules, tables and HTTP APIs, which have dedicated structs.
//
// It must be at least as strict as AWS: real codes, statuses and paging, no extra data, and a refusal when in doubt.
// docs/dev/simulated-cloud.md lists where it guesses.
//
// Start with exchange.go, which takes a request from the wire to its handler, and with operation.go. dlm.go is a small service.
//
// # Types without their own operations
//
// Package models has what their handlers do, as data. handlers.go has the rest, which takes a calculation or other objects.
// Each VPC comes with a main route table, a default group and a default ACL, which are listed but not in the state.
// [Config.Strangers] turns the empty account into a used one.
//
// # Credentials
//
// Any signature passes, but one is required, because it gives region and service. An access key of AKIA and 12 digits selects that
// account. One that starts with EXPIRED is expired, and one with DENIED may only call GetCallerIdentity. For AssumeRole, the role must
// trust the caller's account, ARN or "*"; conditions count as met. Sessions expire, chained ones within an hour.
//
// # Services
//
// Responses have a Date and a request ID, and DynamoDB's a checksum. Lists page by key and refuse unknown tokens. Config.Scale
// multiplies the delays. [Config.LikeAWS] gives the cloud the durations and rate limits of timing.txt.
//
//   - IAM validates trust policies (2,048 characters). A trusted role must exist, and shows as its unique ID once deleted. The limits are
//     10,240 inline characters, 10 attached policies, 50 tags and 1,000 roles. AWS's managed policies are those of 2026, without the
//     service-linked ones. Customer policies have one version.
//   - Logs keeps events as counts and times. Class DELIVERY has a fixed retention.
//   - API Gateway allows 600 APIs, each with 10 authorizers and 10 stages. A deployment freezes routes and integrations.
//   - A function is Pending for 2 s, an update takes 1 s, and a new role 5 s. Archives are only hashed, and Invoke returns null.
//     In a used account, an event source is refused for 5 s after the role got a policy.
//     A function outlives its role. Runtimes are those of 2026. Versions and aliases come only from Cloud Control.
//   - A version of a function or state machine, and a deployment of a REST API, freeze what they copy. See [State.ServedBy].
//   - EventBridge checks patterns, schedules and roles.
//   - A table's changes take 3 to 6 s, where AWS may take hours. Items have no conditions, filters, queries or batches.
//   - A deleted topic's subscriptions stay readable for a minute. A new topic of that name does not get them.
//
// Nothing is delivered or run. [Server.RouteRequest], [Server.TargetsOf] and [Server.MayInvoke] say what would happen, and
// [Server.HandleCustomResources] stands in for a function's code. Only a stranger can set aws: tags and create service-linked roles.
//
// # Faults
//
// [FaultKind] lists what a test can break. Three faults are always on: overlapping changes to an API are refused, overlapping changes
// to permissions all succeed but only the first is kept, and a new table shows no tags for a second.
// [Config.Pessimistic] adds refusals that AWS might have.
package awssim
