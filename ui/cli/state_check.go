package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/record"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

type checkJSON struct {
	Store    string        `json:"store"`
	Findings []record.Flaw `json:"findings"`
}

func (s *session) stateCheckCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "check",
		Short: "Find damage and inconsistencies in the store",
		Long: `Reads the whole store and explains each problem and how to fix it. It changes
nothing. Exits 1 if it finds a problem.`,
		Args: s.checkArgs,
		RunE: s.reads(s.stateCheck),
	}
}

func (s *session) stateCheck(ctx context.Context, _ []string) error {
	c, err := s.app.CheckStore(ctx)
	if err != nil {
		return err
	}
	for _, f := range c.Flaws {
		s.rep.problem(Problem{Exit: deploy.ExitError, ID: f.ID, Message: string(f.Kind) + ": " + f.Text, shown: true})
	}
	checked := ""
	if c.Opened {
		checked = fmt.Sprintf("%s, %s, with their journal, locks, plans and decisions",
			text.Plural(c.Stacks, "stack", "stacks"), text.Plural(c.Records, "record", "records"))
	}
	location, _, err := s.app.StoreLocation()
	s.rep.result, s.rep.text = checkJSON{location, orEmpty(c.Flaws)}, "store "+clean.Clean(location)+"\n"+s.page().Flaws(c.Flaws, checked)
	return err
}
