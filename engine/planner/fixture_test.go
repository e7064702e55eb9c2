package planner

import "reclaim/engine/enginetest/fakes"

var (
	now   = fakes.Now
	stack = fakes.Stack

	named    = fakes.Named
	withData = fakes.WithData
	upsert   = fakes.Upsert
	assigned = fakes.Assigned
)
