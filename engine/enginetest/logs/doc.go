// Package logs runs `reclaim logs` against the simulated cloud. It contains only tests. They import the whole program, which Go
// would compile a second time if they were beside the unit tests of engine/logtail.
package logs
