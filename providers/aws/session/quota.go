package session

import "reclaim/engine/support/pace"

// A Quota is a rate that several operations of a service never exceed together on AWS. The zero value is no quota.
// Most operations need none, because a throttle slows their own lane.
type Quota struct {
	Name    string // tells the quotas of one service apart
	Ceiling pace.Ceiling
}

// Quotas returns the quota that an operation counts against.
type Quotas func(operation string) Quota

// ReadAndChangeQuotas returns the quotas of a service that has one limit for all reads and one for all changes.
func ReadAndChangeQuotas(ofReads, ofChanges pace.Ceiling) Quotas {
	return func(operation string) Quota {
		if reads(operation) {
			return Quota{Name: "reads", Ceiling: ofReads}
		}
		return Quota{Name: "changes", Ceiling: ofChanges}
	}
}

// LambdaQuotas are those of "Lambda quotas" in the developer guide: all operations share 15 requests a second, except
// for invocations, GetFunction and GetPolicy.
func LambdaQuotas(operation string) Quota {
	switch operation {
	case "Invoke", "GetFunction", "GetPolicy":
		return Quota{}
	}
	return Quota{Name: "control plane", Ceiling: pace.Ceiling{PerSecond: 15, Burst: 15}}
}
