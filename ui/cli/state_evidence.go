package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
	"reclaim/ui/text"
)

type loggedEvidenceJSON struct {
	Evidence []record.Evidence `json:"evidence"`
	Next     []string          `json:"next"`
}

func (s *session) stateEvidenceCommand() *cobra.Command {
	var from string
	c := &cobra.Command{
		Use:   "evidence",
		Short: "Read results that could not be stored from a job's log",
		Long: `A run that loses its team store prints what AWS had just created. This reads
those lines back, so that recover can use them. Other lines are ignored, and
reading a log twice adds nothing.`,
		Args: s.checkArgs,
		RunE: s.writes(func(ctx context.Context, _ []string) error { return s.stateEvidence(ctx, from) }),
	}
	c.Flags().StringVar(&from, "from", "", "the job's log `FILE`")
	return c
}

func (s *session) stateEvidence(ctx context.Context, from string) error {
	if from == "" {
		return errors.New("name the job's log with --from FILE")
	}
	log, err := os.Open(from)
	if err != nil {
		return err
	}
	defer log.Close()
	st, err := s.app.Store()
	if err != nil {
		return err
	}
	var j loggedEvidenceJSON
	if j.Evidence, err = st.ImportLog(ctx, log); err != nil {
		return fmt.Errorf("%s: %w", from, err)
	}
	s.printf("The store now has the evidence for %s.", text.Plural(len(j.Evidence), "resource", "resources"))
	for _, e := range j.Evidence {
		if next := s.app.Line("recover", s.app.ShortName(ctx, e.Stack)); !slices.Contains(j.Next, next) {
			j.Next = append(j.Next, next)
			s.printf("next: %s", next)
		}
	}
	s.rep.result = j
	return nil
}
