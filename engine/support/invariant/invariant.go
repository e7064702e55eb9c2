// Package invariant checks calls that can fail only through a bug in the caller, such as encoding a string as JSON.
// Never use it for a call that depends on the user's input, a file or the network.
package invariant

// Must returns the result of a call, and panics if the call has failed.
func Must[T any](result T, err error) T {
	Check(err)
	return result
}

// Check panics if err is not nil.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}
