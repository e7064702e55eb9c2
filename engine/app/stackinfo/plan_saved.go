package stackinfo

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// FingerprintPrefix matches what a user may type to name a saved plan.
var FingerprintPrefix = lazy.Regexp(`^[0-9a-f]{4,}$`)

// LoadPlan reads a plan from a file, or from the store by the start of its fingerprint.
func (si *Reader) LoadPlan(ctx context.Context, name string) (*plan.Plan, error) {
	b, err := fileutil.ReadAtMost(name, plan.MaxFileSize)
	if errors.Is(err, fs.ErrNotExist) && FingerprintPrefix().MatchString(name) {
		return si.Read(ctx, func(v record.View) (*plan.Plan, error) { return plan.Find(v, name) })
	}
	if errors.Is(err, fs.ErrNotExist) && record.IsRunID(name) {
		return nil, words.RunIsNoPlan.With(name, si.Line("history", name))
	}
	if err != nil {
		return nil, fmt.Errorf("read plan: %w", err)
	}
	p, err := plan.Decode(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return p, nil
}

// LastPlan returns the newest saved plan of the given stacks, or nil.
func (si *Reader) LastPlan(ctx context.Context, ids ...record.StackID) (*plan.Plan, error) {
	return si.Read(ctx, func(v record.View) (newest *plan.Plan, _ error) {
		for _, id := range ids {
			p, err := plan.Last(v, id)
			if err != nil {
				return nil, err
			}
			if p != nil && (newest == nil || p.MadeAt.After(newest.MadeAt)) {
				newest = p
			}
		}
		return newest, nil
	})
}

// StalePlan refuses a saved plan, and names the command that makes it again.
func (si *Reader) StalePlan(p *plan.Plan, why words.Message) error {
	return workspace.BlockedBy(StalePlanError{words.SavedPlanStale.With(why, si.PlanCommand(p)), why})
}

// StalePlanError refuses an outdated saved plan. Why has the reason alone, so that a plan set can suggest a different
// command.
type StalePlanError struct {
	words.Message
	Why words.Message
}

func (e StalePlanError) Unwrap() error { return e.Message }

// CheckTemplateUnchanged refuses a saved plan whose template file is gone or was edited.
func (si *Reader) CheckTemplateUnchanged(p *plan.Plan) error {
	b, err := os.ReadFile(p.Template.Path)
	if err != nil {
		return workspace.BlockedBy(words.PlanNeedsTemplate.With(err, si.Line("plan", "FILE", "--stack", p.Stack.Name)))
	}
	if fileutil.Digest(b) != p.Template.SHA256 {
		return si.StalePlan(p, words.TemplateChanged.With(p.Template.Path))
	}
	return nil
}
