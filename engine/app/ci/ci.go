// Package ci sets up a team's deploys from CI. It derives the IAM policy that a stack needs from the stack's template
// and records (policy.go), and writes a pipeline whose roles have that policy (pipeline.go).
package ci

import (
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
)

// CI derives IAM policies, and writes pipelines.
type CI struct {
	*workspace.Workspace
	selector *prepare.Selector
}

// New returns a CI that uses the given workspace and selector.
func New(ws *workspace.Workspace, sl *prepare.Selector) *CI {
	return &CI{Workspace: ws, selector: sl}
}
