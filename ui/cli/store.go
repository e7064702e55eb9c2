package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var storeCommand = spec{
	use:         "store",
	short:       "Create, move and restore a team store in S3",
	subcommands: []spec{storeInitCommand, storeMoveCommand, storeRestoreCommand, storeUpgradeCommand},
}

type storeJSON struct {
	Store   string `json:"store"`
	Changed bool   `json:"changed"`
}

// onStore completes the spec of a store command. run gets the location of the current store.
func onStore(run func(s *session, ctx context.Context, admin workspace.StoreAdmin, location string) error, sp spec) spec {
	help := flagHelp{"yes": "do not ask for confirmation"}
	maps.Copy(help, sp.flagHelp)
	sp.flags += " yes"
	sp.flagHelp = help
	sp.writes = true
	sp.run = func(s *session, ctx context.Context) error {
		if slices.Contains(s.args, "") {
			return errors.New("the argument is empty. Specify a folder or s3://BUCKET/PREFIX")
		}
		admin, adminErr := s.app.Admin()
		location, _, err := s.app.StoreLocation()
		if err := cmp.Or(adminErr, err); err != nil {
			return err
		}
		return run(s, ctx, admin, location)
	}
	return sp
}

func (s *session) approveStore(ctx context.Context, format string, args ...any) error {
	if s.opt.Yes {
		return nil
	}
	what := fmt.Sprintf(format, args...)
	return s.require(ctx, "This will "+what+".", "yes", fmt.Errorf("nothing was changed. To %s, add --yes", what))
}

func (s *session) reportStore(location string, changed bool, ifChanged, otherwise string) {
	name := workspace.StoreName(location)
	s.rep.result = storeJSON{name, changed}
	if changed {
		s.printf(ifChanged, name)
	} else {
		s.printf(otherwise, name)
	}
}

func (s *session) reportTransfer(verb string, t record.Transfer) {
	s.rep.result = t
	s.printf("%s %s from %s to %s.", verb, words.Count(len(t.Stacks), "stack"), t.From, t.To)
	s.suggestStore()
}

func (s *session) suggestStore() {
	if location := s.arg(0); location != "" {
		s.printf("To use it, pass --store %s, or put this line in reclaim.yaml:", command.Quote(location))
		s.printf("  store: %q", location)
	}
}

var storeInitCommand = onStore((*session).storeInit, spec{
	use:   "init [URL]",
	short: "Create a team store",
	long: `Creates a store at s3://BUCKET/PREFIX, and the bucket if it is missing. It first
tests that the server lets only one of many writers win. An existing store or
bucket stays as it is.`,
	flags: "print",
})

func (s *session) storeInit(ctx context.Context, admin workspace.StoreAdmin, location string) error {
	location = cmp.Or(s.arg(0), location)
	if s.opt.printOnly {
		source, err := admin.Template(location)
		if err == nil {
			s.rep.result = json.RawMessage(source)
			s.rep.text = string(source) + "\n"
		}
		return err
	}
	if err := s.approveStore(ctx, "create a team store at %s, and its bucket if that is missing", workspace.StoreName(location)); err != nil {
		return err
	}
	created, err := admin.Init(ctx, location)
	if err == nil {
		s.reportStore(location, created, "Created the team store %s.", "%s is already a team store.")
		s.printf("The server passed the test of conditional writes.")
		s.suggestStore()
	}
	return err
}

var storeMoveCommand = onStore((*session).storeMove, spec{
	use:   "move DESTINATION",
	short: "Move all stacks to another store",
	long: `Moves every stack of the current store to s3://BUCKET/PREFIX or to a folder. The
destination is created if needed, and may be in use. No stack of the current
store may be locked. Afterwards, the old store only points to the new store.

If the move is interrupted, run it again.`,
})

func (s *session) storeMove(ctx context.Context, admin workspace.StoreAdmin, location string) error {
	if err := s.approveStore(ctx, "move all stacks from %s to %s", workspace.StoreName(location), workspace.StoreName(s.arg(0))); err != nil {
		return err
	}
	moved, err := admin.Move(ctx, location, s.arg(0))
	if err == nil {
		s.reportTransfer("Moved", moved)
	}
	return err
}

var storeRestoreCommand = onStore((*session).storeRestore, spec{
	use:   "restore DESTINATION",
	short: "Copy a team store as it was at an earlier time",
	long: `Replays the current team store up to --until into a new prefix or folder. It
changes neither the current store nor your resources. The new store does not
know what was deployed after that time.`,
	flags: "until",
})

func (s *session) storeRestore(ctx context.Context, admin workspace.StoreAdmin, location string) error {
	until, err := time.Parse(time.RFC3339, s.opt.until)
	if ago, agoErr := time.ParseDuration(s.opt.until); agoErr == nil && ago >= 0 {
		until = s.app.Now().Add(-ago).UTC()
	} else if err != nil {
		return errors.New("--until needs a time such as 2026-03-01T14:00:00Z, or 2h for two hours ago")
	}
	err = s.approveStore(ctx, "copy %s as of %s to %s", workspace.StoreName(location), until.Format(time.RFC3339), workspace.StoreName(s.arg(0)))
	if err != nil {
		return err
	}
	restored, err := admin.Restore(ctx, location, s.arg(0), until)
	if err == nil {
		s.reportTransfer("Restored", restored)
		s.printf("Each resource that a later run created has only a tombstone, which prevents a duplicate. Deploy from only one of the two stores.")
	}
	return err
}

var storeUpgradeCommand = onStore((*session).storeUpgrade, spec{
	use:   "upgrade",
	short: "Upgrade the store to this version's format",
	long: `A team store is never upgraded automatically, because older versions of reclaim
could no longer use it. Have everyone update first. No stack may be locked.

If a dead run still holds a lock, upgrade with --force and then recover.`,
	flags:    "force",
	flagHelp: flagHelp{"force": "upgrade although stacks are locked; a run that is still alive may stop"},
})

func (s *session) storeUpgrade(ctx context.Context, admin workspace.StoreAdmin, location string) error {
	if err := s.approveStore(ctx, "upgrade %s, which can lock out older versions", workspace.StoreName(location)); err != nil {
		return err
	}
	upgraded, err := admin.Upgrade(ctx, location, s.opt.force)
	if err == nil {
		s.reportStore(location, upgraded, "Upgraded %s.", "%s already has the newest format.")
	}
	return err
}
