package cli

import (
	"context"
	"path/filepath"

	"github.com/spf13/cobra"

	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text"
)

func (s *session) validateCommand() *cobra.Command {
	var source sourceFlags
	c := &cobra.Command{
		Use:   "validate [FILE|STACK]",
		Short: "Check a template, offline",
		Long: `Checks a template against the schemas of its types and lists all problems at
once. It needs no store, network or credentials.` + cdkHelp,
		RunE:              s.reads(func(ctx context.Context, args []string) error { return s.validate(ctx, &source, args) }),
		ValidArgsFunction: s.completeTarget,
	}
	source.add(c.Flags())
	source.contextFlag(c.Flags())
	return c
}

type validJSON struct {
	File      string         `json:"file"`
	SHA256    string         `json:"sha256"`
	Resources []resourceJSON `json:"resources"` // dependencies first
	Outputs   []string       `json:"outputs"`
	// Notices list what Reclaim ignores. Lookups list what a plan will ask AWS.
	Notices []noticeJSON      `json:"notices"`
	Lookups []resource.Lookup `json:"lookups"`
}

type noticeJSON struct {
	words.Fact
	Message string `json:"message"`
	ID      string `json:"id,omitempty"`
	Line    int    `json:"line"`
	Column  int    `json:"column"`
}

type resourceJSON struct {
	ID        string   `json:"id"`
	Type      string   `json:"type"`
	Line      int      `json:"line"`
	Column    int      `json:"column"`
	DependsOn []string `json:"dependsOn"`
}

func (s *session) validate(ctx context.Context, source *sourceFlags, args []string) error {
	if r, ok := s.cdkRequest(source, args); ok {
		return s.validateCDK(ctx, source, r)
	}
	r, err := source.request(args)
	if err != nil {
		return err
	}
	return s.validateStack(ctx, r)
}

func (s *session) validateStack(ctx context.Context, r app.PlanRequest) error {
	file, g, err := s.app.Validate(ctx, r)
	if err != nil {
		return err
	}
	v := validJSON{File: file, SHA256: g.SHA256, Resources: []resourceJSON{}, Outputs: []string{}}
	for _, r := range g.Resources {
		v.Resources = append(v.Resources, resourceJSON{r.ID, r.Type, r.Line, r.Col, orEmpty(r.DependsOn)})
	}
	for _, o := range g.Outputs {
		v.Outputs = append(v.Outputs, o.Name)
	}
	v.Lookups = orEmpty(g.Lookups)
	v.Notices = []noticeJSON{}
	for _, n := range g.Notices {
		v.Notices = append(v.Notices, noticeJSON{n.Fact, n.String(), n.ID, n.Line, n.Col})
		s.note("%s:%d:%d: %s", file, n.Line, n.Col, n)
	}
	s.rep.result = v
	s.printf("valid: %s, %s, %s, sha256 %s", filepath.Base(file), text.Plural(len(v.Resources), "resource", "resources"),
		text.Plural(len(v.Outputs), "output", "outputs"), g.SHA256[:12])
	return nil
}
