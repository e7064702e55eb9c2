package resource

import (
	"context"
	"time"
)

// Cloud is a set of providers bound to one verified place.
type Cloud interface {
	// Provider returns the provider of a type; false when the type is not supported.
	Provider(typ string) (Provider, bool)
	// Verify returns the account, region and endpoint that calls go to now. It asks the service again after each
	// refresh of the credentials and is cheap otherwise (S2).
	Verify(ctx context.Context) (Scope, error)
	// Machine is the ID of this machine, part of the keys of local types.
	Machine() string
}

// Expirer is a Cloud that knows how long its credentials last.
type Expirer interface {
	// Expires returns when the current credentials run out, if known. Whether they can be renewed then is not visible here.
	Expires(ctx context.Context) (at time.Time, known bool)
	// Renew says how to renew the credentials, or "" if there are none.
	Renew() string
}

// Learner is a Cloud that can fetch the current schema of a type.
type Learner interface {
	// Learn reports whether it found a better schema. An unknown type is not an error.
	Learn(ctx context.Context, typ string) (bool, error)
}

// Scope is where a stack lives (S1). A stack of local types only has Partition "local" and the machine's ID as
// Account.
type Scope struct {
	Partition string `json:"partition"`          // "aws", "aws-cn", …, "local"
	Account   string `json:"account"`            // 12 digits, or the machine's ID
	Region    string `json:"region,omitempty"`   // "eu-west-1"; empty when local
	Endpoint  string `json:"endpoint,omitempty"` // host:port or a stable ID when it is not AWS's own
}

// LocalPartition is the partition of stacks that need no cloud.
const LocalPartition = "local"

// IsLocal reports whether the scope is a machine.
func (s Scope) IsLocal() bool { return s.Partition == LocalPartition }

// String is the display form: 123456789012/eu-west-1, with +endpoint where it is not AWS's own; local/<machine>.
func (s Scope) String() string {
	if s.IsLocal() {
		return "local/" + s.Account
	}
	t := s.Account + "/" + s.Region
	if s.Endpoint != "" {
		t += "+" + s.Endpoint
	}
	return t
}
