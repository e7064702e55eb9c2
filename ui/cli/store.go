package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"reclaim/engine/command"
	"reclaim/engine/record"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

type storeJSON struct {
	Store   string `json:"store"`
	Changed bool   `json:"changed"`
}

// storeCall is one call of a store command.
type storeCall struct {
	*session
	admin    app.StoreAdmin
	location string // of the current store
	target   string // the argument
	yes      bool
}

func (s *session) storeCommand() *cobra.Command {
	c := &cobra.Command{Use: "store", Short: "Create, move and restore a team store in S3", Args: unknownCommand, RunE: needsSubcommand}
	c.AddCommand(s.storeInitCommand(), s.storeMoveCommand(), s.storeRestoreCommand(), s.storeUpgradeCommand())
	return c
}

func (s *session) storeSubcommand(c *cobra.Command, run func(*storeCall, context.Context) error) *cobra.Command {
	call := &storeCall{session: s}
	c.Flags().BoolVar(&call.yes, "yes", false, "do not ask")
	c.Args = s.checkArgs
	c.RunE = s.writes(func(ctx context.Context, args []string) (err error) {
		if call.target = arg(args, 0); len(args) > 0 && call.target == "" {
			return errors.New("the argument is empty. Name a folder or s3://BUCKET/PREFIX")
		}
		if call.admin, err = s.app.Admin(); err != nil {
			return err
		}
		if call.location, _, err = s.app.StoreLocation(); err != nil {
			return err
		}
		return run(call, ctx)
	})
	return c
}

func (c *storeCall) approve(ctx context.Context, format string, args ...any) error {
	if c.yes {
		return nil
	}
	what := fmt.Sprintf(format, args...)
	return c.require(ctx, "This will "+what+".", "yes", fmt.Errorf("nothing was changed. To %s, add --yes", what))
}

func (s *session) storeInitCommand() *cobra.Command {
	var template bool
	c := s.storeSubcommand(&cobra.Command{
		Use:   "init [URL]",
		Short: "Create a team store",
		Long: `Creates a store at s3://BUCKET/PREFIX, and the bucket if it is missing. It first
tests that the server lets only one of many writers win. An existing store or
bucket stays as it is.`,
	}, func(c *storeCall, ctx context.Context) error {
		if c.location = cmp.Or(c.target, c.location); template {
			return c.printTemplate()
		}
		return c.init(ctx)
	})
	c.Flags().BoolVar(&template, "print", false, "only print a template of the bucket and its access policies")
	return c
}

func (c *storeCall) printTemplate() error {
	template, err := c.admin.Template(c.location)
	if err == nil {
		c.rep.result, c.rep.text = json.RawMessage(template), string(template)+"\n"
	}
	return err
}

func (c *storeCall) init(ctx context.Context) error {
	if err := c.approve(ctx, "create a team store at %s, and its bucket if that is missing", app.StoreName(c.location)); err != nil {
		return err
	}
	created, err := c.admin.Init(ctx, c.location)
	if err != nil {
		return err
	}
	c.report(created, "Created the team store %s.", "%s is already a team store.")
	c.printf("The server passed the test of conditional writes.")
	if c.target != "" {
		c.suggestConfig(c.target)
	}
	return nil
}

func (c *storeCall) report(changed bool, ifChanged, otherwise string) {
	name := app.StoreName(c.location)
	c.rep.result = storeJSON{name, changed}
	if changed {
		c.printf(ifChanged, name)
	} else {
		c.printf(otherwise, name)
	}
}

func (c *storeCall) suggestConfig(location string) {
	c.printf("To use it, pass --store %s, or put this line in reclaim.yaml:", command.Quote(location))
	c.printf("  store: %q", location)
}

func (s *session) storeMoveCommand() *cobra.Command {
	return s.storeSubcommand(&cobra.Command{
		Use:   "move DESTINATION",
		Short: "Move all stacks to another store",
		Long: `Moves every stack of the current store to s3://BUCKET/PREFIX or to a folder. The
destination is created if needed, and may be in use. No stack of the current
store may be locked. Afterwards the old store only names the new one.

If the move is interrupted, run it again.`,
	}, (*storeCall).move)
}

func (c *storeCall) move(ctx context.Context) error {
	if err := c.approve(ctx, "move all stacks from %s to %s", app.StoreName(c.location), app.StoreName(c.target)); err != nil {
		return err
	}
	moved, err := c.admin.Move(ctx, c.location, c.target)
	if err == nil {
		c.reportTransfer("Moved", moved)
	}
	return err
}

func (c *storeCall) reportTransfer(verb string, t record.Transfer) {
	c.rep.result = t
	c.printf("%s %s from %s to %s.", verb, text.Plural(len(t.Stacks), "stack", "stacks"), t.From, t.To)
	c.suggestConfig(c.target)
}

func (s *session) storeRestoreCommand() *cobra.Command {
	var until string
	c := s.storeSubcommand(&cobra.Command{
		Use:   "restore DESTINATION",
		Short: "Copy a team store as it was at an earlier time",
		Long: `Replays the current team store up to --until into a new prefix or folder. It
changes neither the current store nor your resources. The new store does not
know what was deployed after that time.`,
	}, func(c *storeCall, ctx context.Context) error { return c.restore(ctx, until) })
	c.Flags().StringVar(&until, "until", "", "`TIME` such as 2026-03-01T14:00:00Z, or 2h for two hours ago")
	return c
}

func (c *storeCall) restore(ctx context.Context, typed string) error {
	until, err := time.Parse(time.RFC3339, typed)
	if ago, agoErr := time.ParseDuration(typed); agoErr == nil && ago >= 0 {
		until = c.app.Now().Add(-ago).UTC()
	} else if err != nil {
		return errors.New("--until needs a time such as 2026-03-01T14:00:00Z, or 2h for two hours ago")
	}
	err = c.approve(ctx, "copy %s as of %s to %s", app.StoreName(c.location), until.Format(time.RFC3339), app.StoreName(c.target))
	if err != nil {
		return err
	}
	restored, err := c.admin.Restore(ctx, c.location, c.target, until)
	if err == nil {
		c.reportTransfer("Restored", restored)
		c.printf("It does not know later runs, so check each plan for resources that already exist. Deploy from only one of the two stores.")
	}
	return err
}

func (s *session) storeUpgradeCommand() *cobra.Command {
	return s.storeSubcommand(&cobra.Command{
		Use:   "upgrade",
		Short: "Raise the store to this version's format",
		Long: `A team store never changes its format by itself, because older versions of
reclaim could no longer use it. Update everyone first. No stack may be locked.`,
	}, (*storeCall).upgrade)
}

func (c *storeCall) upgrade(ctx context.Context) error {
	if err := c.approve(ctx, "upgrade %s, which can lock out older versions", app.StoreName(c.location)); err != nil {
		return err
	}
	upgraded, err := c.admin.Upgrade(ctx, c.location)
	if err == nil {
		c.report(upgraded, "Upgraded %s.", "%s already has the newest format.")
	}
	return err
}

// storeHeading names the store, and says how old the copy of a team store is.
func (s *session) storeHeading() (string, error) {
	location, _, err := s.app.StoreLocation()
	if c := s.app.StoreCopy(); c != nil {
		location = fmt.Sprintf("%s, refreshed %s", c.URL, text.Age(s.app.Now(), c.AsOf))
	}
	return "store " + clean.Clean(location) + "\n", err
}
