package exposure

import (
	"slices"

	"reclaim/engine/support/lazy"
)

// dataAction matches the actions that read, write or delete what an application stores. Sending a message or writing a
// log touches no existing data.
var dataAction = lazy.Regexp(`(?i)^(` +
	`dynamodb:(\w+Item|Query|Scan|PartiQL\w+|GetRecords|DeleteTable|(Batch|Get|Put|Update|Delete)\w*\*)` +
	`|s3:(Get|Put|Delete)(Object\w*\*?|\*)` +
	`|secretsmanager:(\w+SecretValue|Get\*)` +
	`|sqs:(ReceiveMessage|PurgeQueue)` +
	`|kinesis:(GetRecords|SubscribeToShard|Get\*)` +
	`|cassandra:(Select|Modify)|timestream:(Select|WriteRecords)` +
	`|(rds-data:|rds-db:|redshift-data:|neptune-db:|es:ESHttp|elasticfilesystem:Client|cognito-idp:Admin).*` +
	`)$`)

// GrantsDataAccess reports whether the change lets its subject read or change the data in its Resources.
func (c Change) GrantsDataAccess() bool {
	grants := c.Kind == Statement && !c.Deny && !c.Removed
	return grants && len(c.Principals) == 0 && slices.ContainsFunc(c.Actions, dataAction().MatchString)
}
