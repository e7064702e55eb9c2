package resource

import (
	"context"

	"reclaim/engine/model/value"
)

// Reboots describes a type whose update ends with a reboot if the object then awaits one.
type Reboots struct {
	// Group is the param that names the object's own parameter group. An object that gets another group awaits a reboot.
	Group string
	// IsPostponed reports whether an update to these params leaves the reboot to the user.
	IsPostponed func(params value.Map) bool
}

// A RebootReader is the Provider of a type with Reboots.
type RebootReader interface {
	// AwaitsReboot reports whether an object has a setting that takes effect only when the object reboots.
	AwaitsReboot(ctx context.Context, key Key) (bool, error)
}
