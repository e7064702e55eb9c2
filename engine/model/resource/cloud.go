package resource

import (
	"context"
	"strings"
	"time"
)

// Cloud is the set of providers for one account and Region.
type Cloud interface {
	// Provider returns the provider of a type, or false if the type is not supported.
	Provider(typ string) (Provider, bool)
	// Verify returns the account, region and endpoint that calls go to now. It asks the service again after each
	// refresh of the credentials and is cheap otherwise (S2).
	Verify(ctx context.Context) (Scope, error)
	// Machine is the ID of this machine, part of the keys of local types.
	Machine() string
}

// Expirer is a Cloud that knows how long its credentials last.
type Expirer interface {
	// Expires returns when the current credentials expire, if known. It cannot tell whether they will be refreshed.
	Expires(ctx context.Context) (at time.Time, known bool)
	// Renew returns instructions for renewing the credentials, or "".
	Renew() string
	// AsksForCode reports whether expired credentials are renewed by asking the user for an MFA code.
	AsksForCode() bool
}

// Emulator is a Cloud whose endpoint may only emulate AWS.
type Emulator interface {
	// MayPretend reports whether calls for a type may not reach its service. A success then does not prove that an object
	// exists, and "not found" does not prove that it is gone.
	MayPretend(ctx context.Context, typ string) bool
}

// Learner is a Cloud that can fetch the current schema of a type.
type Learner interface {
	// Learn reports whether it found a better schema. An unknown type is not an error.
	Learn(ctx context.Context, typ string) (bool, error)
}

// Scope is the account and Region of a stack (S1). A stack with only local types has the Partition "local", and the
// machine's ID as its Account.
type Scope struct {
	Partition string `json:"partition"`          // "aws", "aws-cn", …, "local"
	Account   string `json:"account"`            // 12 digits, or the machine's ID
	Region    string `json:"region,omitempty"`   // "eu-west-1"; empty when local
	Endpoint  string `json:"endpoint,omitempty"` // host:port or a stable ID of a custom endpoint; "" for AWS
}

// LocalPartition is the partition of stacks that need no cloud.
const LocalPartition = "local"

// IsLocal reports whether the scope is a machine.
func (s Scope) IsLocal() bool { return s.Partition == LocalPartition }

// IsSimulated reports whether the scope is that of "reclaim sim".
func (s Scope) IsSimulated() bool { return strings.HasPrefix(s.Endpoint, "sim-") }

// String formats the scope as ACCOUNT/REGION, ACCOUNT/REGION+ENDPOINT or local/MACHINE.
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
