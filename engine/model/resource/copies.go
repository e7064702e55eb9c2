package resource

import (
	"slices"

	"reclaim/engine/model/value"
)

// Copies says what a snapshot copies when it is created. A snapshot is a revision with Schema.Captures, such as a function's version.
type Copies struct {
	// Types are the types of the copied resources.
	Types []string
	// Except names the params of those resources that stay outside the snapshot, such as tags.
	Except []string
	// Fetched is the param that names the place from which the service has copied a resource's code, or "". A snapshot
	// does not need that place again.
	Fetched value.Path
	// Route is the entry of Types that defines an API's routes, or "".
	Route string
	// Automatic is the switch with which a stage gets every change without a snapshot in the template. It may be zero.
	Automatic AutoDeploy
}

// AutoDeploy names a boolean param of a stage's type.
type AutoDeploy struct{ Type, Param string }

// Includes reports whether a snapshot copies the value at a path.
func (c Copies) Includes(path value.Path) bool { return !slices.Contains(c.Except, path.Top()) }
