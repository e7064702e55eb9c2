package app

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// NextAfterRollout is NextAfterPlan for all stacks.
func (sg Suggester) NextAfterRollout(ctx context.Context, r *Rollout, file string) []string {
	var next []string
	changes := false
	for _, s := range r.Planned() {
		next = append(next, sg.recoverCommands(ctx, s.Change.Plan)...)
		changes = changes || s.changes()
	}
	moves, looksMoved := moveArgs(plansOf(r.Planned())...)
	onlyUserCanChoose := looksMoved && len(moves) == 0
	hasWork := changes || looksMoved
	canRun := r.Err() == nil && !onlyUserCanChoose
	if hasWork && canRun {
		next = append(next, sg.RolloutCommand(ctx, r, file))
	}
	return next
}

// RolloutCommand returns the command that runs a rollout, with the approvals that its plans need.
// file is where its plans were written, or "".
func (sg Suggester) RolloutCommand(ctx context.Context, r *Rollout, file string) string {
	plans := lists.Map(r.Planned(), func(s *Step) *plan.Plan { return sg.withOpenSuggestions(ctx, s.Change.Plan) })
	merged := r.Selected().Merged()
	if moves, looksMoved := moveArgs(plans...); looksMoved { // a saved plan cannot get more moves
		return sg.lineMoving(slices.Concat([]string{"deploy"}, sg.rolloutArgs(r), moves), merged)
	}
	args := []string{"deploy", "--plan", file}
	if file == "" {
		args = append([]string{string(merged.Verb)}, sg.rolloutArgs(r)...)
	} else {
		args = append(args, r.each("--parameters", func(s *Step) []string {
			_, given := sg.sourceArgs(s.Change.Plan)
			return s.Change.Plan.Secrets(given)
		})...)
	}
	takeOvers := r.each("--take-over", func(s *Step) []string { return takeOverValues(s.Change.Plan.TakeOvers()) })
	return sg.lineAllowing(append(args, takeOvers...), merged)
}

// rolloutArgs repeat the request for a rollout in the same folder.
func (sg Suggester) rolloutArgs(r *Rollout) []string {
	expansions := map[string][]byte{}
	for _, s := range r.Planned() {
		maps.Copy(expansions, s.Change.Plan.Template.Expansions)
	}
	isSecret := func(text string) bool {
		return slices.ContainsFunc(r.Planned(), func(s *Step) bool { return s.Change.conceals(text) })
	}
	return slices.Concat(sg.selectionArgs(r),
		command.Each("--context", printableContext(r.selection.context, isSecret)),
		r.each("--parameters", func(s *Step) []string { return s.Change.Plan.Template.Given }),
		r.each("--reset-parameter", func(s *Step) []string { return s.Change.Plan.Template.Reset }),
		r.each("--only", func(s *Step) []string { return s.Only }),
		command.Each("--move", r.selection.moves), sg.cloudFormationArgs(expansions), sg.protectionArgs(), sg.declareArgs(),
		refreshArgs(sg.app.NoRefresh), sg.parallelArgs())
}

// selectionArgs name a rollout's stacks as the request did. A stack keeps its --stack, which accepts its source.
func (sg Suggester) selectionArgs(r *Rollout) []string {
	if named := sg.app.Named; named != "" {
		return byFlag(r.selection.args, named, nil)
	}
	return r.selection.args
}

func (c *Change) conceals(text string) bool {
	return c.workspace != nil && c.workspace.graph != nil && c.workspace.graph.Conceals(text)
}

// each puts a flag before each value of each planned step, and names the step in it.
func (r *Rollout) each(flag string, valuesOf func(*Step) []string) (args []string) {
	for _, s := range r.Planned() {
		for _, v := range valuesOf(s) {
			args = append(args, flag, plan.Qualified(s.Path, v))
		}
	}
	return args
}

// ReplanCommand returns the command that plans a rollout again. It does no I/O.
func (sg Suggester) ReplanCommand(r *Rollout) string {
	return sg.app.Line(append([]string{"plan"}, sg.rolloutArgs(r)...)...)
}
