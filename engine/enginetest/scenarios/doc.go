// Package scenarios runs the real application against the simulated cloud, on a simulated clock, and checks what the
// cloud has afterwards. It contains only tests. The start of a file's name gives its topic:
//
//   - add_first: live code has its own variables and grants at every moment, and a plain revoke never waits (S98).
//   - drift: which outside changes a deploy keeps, and what its plan says about the others (S66).
//   - empty: with only --yes, no edit gives the app an empty table, a new key or a second schedule (S74).
//   - expired: credentials that expire during a wait.
//   - explanations: a plan without its sentences needs the same approvals, and does the same.
//   - export: exports to CloudFormation.
//   - grants: the heading of each kind of grant, on a new resource and on an existing one.
//   - in_use: nothing that a record refers to is deleted, and no DNS record or setting of another is changed (S95, S96).
//   - leaks: no private value reaches a pull request's comment or a CI log (S32).
//   - lookups: a CDK lookup without a result lets no wrong value reach the cloud, and stops no unrelated stack (S52).
//   - outage: a release outlasts a short outage.
//   - outbound: a killed or refused edit leaves a security group neither cut off nor open (S75).
//   - overtaken: a plan sends nothing if another run has changed its stack meanwhile (S17).
//   - overwrite: a plan marks what would overwrite a deploy that its checkout lacks, and nothing else (S94).
//   - replace: a replacement reads its secrets before it changes anything (S22).
//   - request: a failed or unfinished request never becomes "deployed" (S88).
//   - required: the tags that an organization requires on Reclaim's own change sets and buckets.
//   - rollback: rollbacks to an earlier deploy, their order and what they leave (S24), and deploys of a stored source.
//   - signin: keys that expire during a deploy, and prompts for MFA codes.
//   - stop: a stopping run finishes each resource that it has begun, and leaves the others alone (S40).
//   - switches: plans, forecasts and comments rank each property that gets switched off.
//
// The topics share one package, because each test package costs a link of the whole program. world_test.go has what
// they have in common. Package edits rolls back random edits, and package crashtest kills exports and rollbacks.
package scenarios
