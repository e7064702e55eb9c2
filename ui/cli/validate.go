package cli

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

func (s *session) validateCommand() *cobra.Command {
	var src source
	c := &cobra.Command{
		Use:   "validate FILE|STACK",
		Short: "Find the problems of a template, offline",
		Long: `Reads the template and checks it against the types it names, without a store, network or credentials. All that is
wrong with it is listed at once, in the order of the file; a file whose syntax is broken has only that listed.`,
		RunE:              s.run(func(ctx context.Context, args []string) error { return s.validate(ctx, &src, args) }),
		ValidArgsFunction: s.targetArgs,
	}
	src.nameFlags(c.Flags())
	return c
}

// validJSON is the result of validate.
type validJSON struct {
	File      string         `json:"file"`
	SHA256    string         `json:"sha256"`
	Resources []resourceJSON `json:"resources"` // what others wait for comes first
	Outputs   []string       `json:"outputs"`
	// Notices are what the template asks for and does not get, Lookups what a plan will ask the account.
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

func (s *session) validate(ctx context.Context, src *source, args []string) error {
	at, err := s.target(ctx, src, args)
	if err != nil {
		return err
	}
	_, g, err := s.bound(at.file, at.name, at.params)
	for _, typ := range s.newerTypes(err) {
		if _, known := s.Types.Lookup(typ); !known {
			s.note("%s is not known offline; plan asks AWS for it", typ)
		}
	}
	if err != nil {
		return err
	}
	v := validJSON{File: at.file, SHA256: g.SHA256, Resources: []resourceJSON{}, Outputs: []string{}}
	for _, r := range g.Resources {
		v.Resources = append(v.Resources, resourceJSON{r.ID, r.Type, r.Line, r.Col, emptyNotNull(r.DependsOn)})
	}
	for _, o := range g.Outputs {
		v.Outputs = append(v.Outputs, o.Name)
	}
	v.Lookups = emptyNotNull(g.Lookups)
	v.Notices = []noticeJSON{}
	for _, n := range g.Notices {
		v.Notices = append(v.Notices, noticeJSON{n.Fact, n.String(), n.ID, n.Line, n.Col})
		s.note("%s:%d:%d: %s", at.file, n.Line, n.Col, n)
	}
	s.rep.result = v
	s.rep.text = fmt.Sprintf("valid: %s, %s, %s, sha256 %s\n", filepath.Base(at.file), text.Plural(len(v.Resources), "resource", "resources"),
		text.Plural(len(v.Outputs), "output", "outputs"), g.SHA256[:12])
	return nil
}
