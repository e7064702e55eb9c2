package resource

import "reclaim/engine/model/value"

// A Replica describes a database that stays read-only when its template drops the source, until somebody promotes it.
type Replica struct {
	Source value.Path // the param that names the source
	// IsReplicating reports whether a read shows a database that has not been promoted.
	IsReplicating func(*Observation) bool
	// PromoteCommand returns the AWS CLI's command that promotes a database, without the Region.
	PromoteCommand func(Key) []string
}
