package resource

import "context"

// A RebootReader is the Provider of a type that RebootsOnUpdate.
type RebootReader interface {
	// AwaitsReboot reports whether an object has a setting that takes effect only when the object reboots.
	AwaitsReboot(ctx context.Context, key Key) (bool, error)
}
