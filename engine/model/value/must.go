package value

// mustSucceed returns the result of a call that can fail only through a bug in this package.
// It repeats invariant.Must, because value imports no other package of the engine.
func mustSucceed[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}
