package inspect

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
)

// Overview lists the region's stacks that are in trouble.
type Overview struct {
	Scope    resource.Scope `json:"scope"`
	Troubled []Summary      `json:"troubled"`
	Healthy  []Summary      `json:"healthy"`
}

// Summary is one top stack.
type Summary struct {
	Stack  string `json:"stack"`
	ID     string `json:"stackId"`
	Status string `json:"status"`
	Reason string `json:"reason,omitempty"`
}

// List sorts the region's top stacks into those that are stuck, busy or rolled back, and the rest. The most urgent come first.
func List(ctx context.Context, env Env) (*Overview, error) {
	scope, err := env.Cloud.Verify(ctx)
	if err != nil {
		return nil, err
	}
	all, err := env.Stacks.Stacks(ctx)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(all, func(a, b *cfn.Stack) int {
		return cmp.Or(cmp.Compare(urgency(b), urgency(a)), cmp.Compare(a.Name, b.Name))
	})
	o := &Overview{Scope: scope, Troubled: []Summary{}, Healthy: []Summary{}}
	for _, s := range all {
		summary := Summary{Stack: s.Name, ID: s.ID, Status: s.Status, Reason: s.Reason}
		switch {
		case s.Deleted() || s.ParentID != "":
		case succeeded(s):
			o.Healthy = append(o.Healthy, summary)
		default:
			o.Troubled = append(o.Troubled, summary)
		}
	}
	return o, nil
}

// urgency is highest for a stack that is stuck, and lowest for one that can be updated.
func urgency(s *cfn.Stack) int {
	switch {
	case s.Stable():
		return 0
	case s.Busy():
		return 1
	}
	return 2
}

// succeeded reports whether a stack's status is that of an operation that reached its goal.
func succeeded(s *cfn.Stack) bool {
	return slices.Contains([]string{"CREATE_COMPLETE", "UPDATE_COMPLETE", "IMPORT_COMPLETE", "DELETE_COMPLETE"}, s.Status)
}
