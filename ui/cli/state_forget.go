package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/ui/app"
	"reclaim/ui/text"
)

type forgottenJSON struct {
	deploy.Outcome
	Forgotten text.Forgets `json:"forgotten"`
	Backup    string       `json:"backup"`
}

func (s *session) stateForgetCommand() *cobra.Command {
	var r app.ForgetRequest
	var allow string
	c := &cobra.Command{
		Use:   "forget STACK ID",
		Short: "Remove a resource from the store, as a last resort",
		Long: `Removes a record or note, even a damaged one. The resource stays in AWS, and
Reclaim no longer tracks it. The store is backed up first, and the journal
records who did it and why.

Try "reclaim recover" or "reclaim orphans resolve" first: they check AWS.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames, s.resourceIDs),
		RunE: s.writes(func(ctx context.Context, args []string) (err error) {
			r.ID = args[1]
			if r.Stack, err = s.stack(ctx, args[0]); err != nil {
				return err
			}
			return s.stateForget(ctx, r, allow)
		}),
	}
	f := c.Flags()
	genFlag(f, &r.Gen)
	f.BoolVar(&r.Note, "note", false, "forget the resource's notes instead of its record")
	f.StringVar(&allow, "allow-forget", "", "allow forgetting `ID`; required without a terminal")
	f.StringVar(&r.Why, "why", "", "`REASON` for the journal")
	return c
}

func (s *session) stateForget(ctx context.Context, r app.ForgetRequest, allow string) error {
	f, err := s.app.PrepareForget(ctx, r)
	if err != nil {
		return err
	}
	s.rep.result, s.rep.text = forgottenJSON{Forgotten: f.Forgets}, s.page().Forgets(f.Forgets)
	switch {
	case allow == "" && !s.interactive():
		err = noTerminal(command.Shell("--allow-forget", f.ID))
	case allow == "":
		err = s.require(ctx, fmt.Sprintf("Forget %s %s for good?", f.What, f.ID), f.ID, errNotApproved)
	case allow != f.ID:
		err = fmt.Errorf("--allow-forget names %s, not %s. Nothing was changed", allow, f.ID)
	}
	if err != nil {
		return err
	}
	return s.forget(ctx, f, "")
}

func (s *session) forget(ctx context.Context, f *app.Forgetting, eventsFile string) error {
	r, err := s.execute(eventsFile, func(ctl app.Control) (app.Result, error) { return s.app.Forget(ctx, f, ctl) })
	if r.Execution != "" {
		s.rep.result = forgottenJSON{r.Outcome, f.Forgets, r.Backup}
	}
	return err
}
