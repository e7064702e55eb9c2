package cli

import (
	"context"
	"errors"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var rollbackCommand = spec{
	use:   "rollback STACK|RUN [STAGE]",
	short: "Undo the last release of a stack, or an earlier run",
	long: `Puts back what was live before the release, as a plan that you review. Old
values are restored, and resources that the release deleted are created again,
but without their data.

On a terminal, name a stack, a CDK stage or an app to undo the last release that
changed it. For a stack in a stage, other stages stay as they are.

With --yes, --json, an --allow flag or CI set, or without a terminal, name a RUN
instead. Add --release to roll back every stack that RUN's release changed, or a
STAGE to roll back only that stage's stacks. A job that knows no RUN passes
--release with the names of its stacks. That undoes the last release of those
stacks, and of any that are deployed together with them. With a RUN after the
names, it undoes that run's release and all later ones, the newest first.

--yes also deletes the release's revisions. For 24 hours after the release, it
deletes new wiring too, such as a function, a role or a route. Any other delete
or replacement, and each loss of data, needs its own flag.

Afterwards the release is held: a deploy that would change these stacks sends
nothing until the release is reverted or fixed. --why tells your colleagues why.

To restore a secret that the release has changed, pass its earlier value.

If a rollback is interrupted, run it again. "reclaim history STACK" lists runs.`,
	example: `  reclaim rollback shop --why 'checkout returns 500'
  reclaim rollback e-5c6b32bd --release --yes --scope $SCOPE
  reclaim rollback e-5c6b32bd --allow-delete Jobs --allow-data-loss Jobs`,
	flags: deleteFlags + "release recreate undo-updates allow-overwrite allow-replace allow-revisions allow-unguarded " +
		"allow-probably-yours parameters only timeout resume take-lock why",
	flagHelp: flagHelp{
		"allow-unguarded": "allow changing `ID` although it is still in use or would reboot, or despite a guard that was just removed from reclaim.yaml",
		"why":             "`REASON` for the rollback, which status and each held deploy show",
		"resume":          "take a dead run's lock, then roll back",
		"parameters":      "the earlier value of a secret: `NAME=VALUE`, or file://FILE",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	if len(s.args) > 1 && s.arg(1) == "" { // An unset shell variable must not mean every stage.
		return errors.New("expected a STAGE, got an empty argument")
	}
	if s.namesStacksAndRun() {
		return s.rollBackSeries(ctx)
	}
	if s.opt.Release && s.arg(0) != "" {
		if err := s.chooseReleaseOfNames(ctx); err != nil {
			return err
		}
	}
	if err := s.checkArgs(s.cmd); err != nil {
		return err
	}
	return s.rollBackChosen(ctx)
}

// rollBackChosen rolls back what the arguments name. They have been checked, or come from a menu of line mode.
func (s *session) rollBackChosen(ctx context.Context) error {
	s.opt.Release = s.opt.Release || len(s.args) > 1
	impliesUndoing := s.opt.Release || s.opt.recreate
	if impliesUndoing && !s.opt.UndoesUpdates() {
		return errors.New("--undo-updates=false cannot be combined with --release or --recreate")
	}
	isReviewed := s.interactive() && !s.opt.Yes
	if s.opt.UndoUpdates == nil && (impliesUndoing || isReviewed) { // These override reclaim.yaml.
		s.opt.UndoUpdates = new(true)
	}
	isSureToAsk := s.interactive() && s.Getenv("CI") == "" && s.opt.Allow.IsEmpty()
	if isSureToAsk && len(s.args) == 1 {
		if err := s.chooseLastRelease(ctx); err != nil {
			return err
		}
	}
	err := s.change(ctx, command.Rollback)
	if errors.Is(err, prepare.ErrReleaseIsGone) {
		s.printf("%s", err)
		s.rep.result = newSelection(&prepare.Selection{OfApp: true}).result
		return nil
	}
	return err
}

// chooseLastRelease replaces an argument that names a stack, a stage or an app with "RUN [STAGE] --release".
func (s *session) chooseLastRelease(ctx context.Context) error {
	last, err := s.app.Selector.LastReleaseOf(ctx, s.arg(0))
	if last == nil || err != nil {
		return err
	}
	return s.chooseRelease(ctx, last)
}

// chooseReleaseOfNames is chooseLastRelease for --release, which also works without a terminal. It names the release,
// because no question may follow.
func (s *session) chooseReleaseOfNames(ctx context.Context) error {
	last, err := s.app.Selector.LastReleaseOfAll(ctx, s.args)
	if last == nil || err != nil {
		return err
	}
	age := words.Age(s.app.Now(), last.Began)
	s.note("%s", words.RollbackOfLast.With(workspace.ShortList(s.args), s.page().ReleaseName(last), age, last.Owner.User))
	return s.chooseRelease(ctx, last)
}

// chooseRelease replaces the arguments with those that roll back the release of a deploy.
func (s *session) chooseRelease(ctx context.Context, last *record.Run) error {
	s.args = []string{last.ID}
	if last.Release == nil || len(s.opt.Only) > 0 || !s.opt.UndoesUpdates() {
		return nil
	}
	s.opt.Release = true
	run, err := s.app.StackInfo.RunOfWholeRelease(ctx, last.Stack, last.ID, last.Release.Stage)
	s.args = command.StageRollback(run, last.Release.Stage).Targets
	return err
}

// sayWhatRollsBack names the release directly above a rollback's first question, because the user may only have named a stack.
func (s *session) sayWhatRollsBack(r *prepare.PlanSet) {
	if undone := r.RolledBackDeploy(); undone != nil {
		age := words.Age(s.app.Now(), undone.Began)
		s.printf("%s", words.RollbackSubject.With(s.page().ReleaseName(undone), age, strings.Join(prepare.Paths(r.Selection.Members), ", ")))
	}
}
