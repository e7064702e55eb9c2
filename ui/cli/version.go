package cli

import (
	"context"

	"github.com/spf13/cobra"
)

// Build identifies this program.
type Build struct {
	Version string `json:"version"`
	Commit  string `json:"commit,omitempty"`
	Date    string `json:"date,omitempty"`
	Go      string `json:"go"`
	OS      string `json:"os"`
	Arch    string `json:"arch"`
}

func (s *session) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Show the version",
		Args:  s.checkArgs,
		RunE: s.reads(func(context.Context, []string) error {
			b := s.Build
			s.rep.result = b
			s.printf("reclaim %s (%s/%s, %s)", b.Version, b.OS, b.Arch, b.Go)
			if b.Commit != "" {
				s.printf("commit %s %s", b.Commit, b.Date)
			}
			return nil
		}),
	}
}
