package prepare

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/input/samconfig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The user has deployed notes-prod with --config-env prod, edits a parameter in samconfig.toml, and runs
// "reclaim deploy notes-prod". That must deploy the edit, so a stack keeps the environment of its last deploy that had
// one. A kept environment never chooses the stack or the Region, because the command has already done so.
//
// The stack's account is known only once its template is loaded, which needs the environment. So guessStack picks among
// the stacks of that name, and the target is resolved again if another one is opened.

// A guessedStack is the stack whose past deploys a target follows. It is zero if the store has none of that name.
type guessedStack struct {
	id   record.StackID
	runs []record.Run
}

// guessStack sets t.guess. region is the one that samconfig.toml gives the target, or "".
func (sl *Selector) guessStack(ctx context.Context, t *Target, r Request, region string) error {
	t.guess = &guessedStack{}
	ids := []record.StackID{cmp.Or(r.opened, t.recorded)}
	if ids[0].IsZero() {
		sameNamed, err := sl.StacksNamed(ctx, t.Name)
		if err != nil {
			return err
		}
		region = cmp.Or(sl.Region, t.region, region, sl.ShellRegion())
		ids = lists.Or(lists.Filter(sameNamed, func(id record.StackID) bool { return id.Scope.Region == region }), sameNamed)
	}
	for _, id := range ids {
		runs, err := sl.Runs(ctx, id)
		if err := record.SkipDamaged(err); err != nil { // Planning reports the damage, if this is the stack.
			return err
		}
		t.guess = &guessedStack{id, runs}
		if lastConfigEnv(runs) != "" {
			break
		}
	}
	return nil
}

// errWrongGuess means that a target must be resolved again for the stack that was opened.
var errWrongGuess = errors.New("the stack is not the one whose settings were read")

// followsOtherStack reports whether a target has the settings of another stack than the opened one, whose runs it has.
func (t *Target) followsOtherStack(opened record.StackID) bool {
	if t.guess == nil || t.guess.id == opened {
		return false
	}
	return lastConfigEnv(t.guess.runs) != "" || lastConfigEnv(t.runs) != ""
}

// keepConfigEnv applies the environment of the stack's last deploy that had one. It reports whether it has done so.
func (sl *Selector) keepConfigEnv(ctx context.Context, t *Target, r Request) (bool, error) {
	t.noteStoreError(sl.findOwnEnvs(ctx, t))
	path := configFor(t.File)
	if path == "" {
		return false, nil
	}
	t.noteStoreError(sl.guessStack(ctx, t, r, ""))
	asked := lastWithConfigEnv(t.guess.runs)
	if asked == nil {
		return false, nil
	}
	sl.noteSettings(path) // before it is read, so that the repair of a broken file is noticed
	c, err := samconfig.Read(path, asked.ConfigEnv)
	if _, isGone := errors.AsType[samconfig.NoEnvError](err); isGone {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	isForOtherStack := c.Stack != "" && c.Stack != t.Name && asked.Stack == ""
	if isForOtherStack {
		return false, nil
	}
	sl.Tell(words.UsingConfigEnv.With(c.Env, fileutil.Relative(path)))
	t.isConfigKept = true
	sl.useSAMConfig(t, c)
	t.noteStoreError(sl.findOverrides(ctx, t))
	if c.Tags != nil {
		t.keptTagArgs, err = sl.lastTagArgs(ctx, t.guess.runs)
		t.noteStoreError(err)
	}
	return true, nil
}

// configFor returns the samconfig.toml that --config-env means for a template, or "".
func configFor(file string) string {
	return cmp.Or(samconfig.Beside(fileutil.Absolute(file)), samconfig.In(fileutil.WorkingDir()))
}

// credentialVariables are set in a shell that has chosen its credentials, as that of a pipeline has.
var credentialVariables = []string{"AWS_PROFILE", "AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE",
	"AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI", "CI"}

// mayUseKeptProfile reports whether the profile of a kept environment applies. The stack's account must be certain, or
// the profile would choose it.
func (sl *Selector) mayUseKeptProfile(t *Target) bool {
	hasCredentials := slices.ContainsFunc(credentialVariables, func(name string) bool { return sl.Getenv(name) != "" })
	return !hasCredentials && !cmp.Or(t.recorded, t.plannedFor).IsZero()
}
