package cli

import (
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var validateCommand = spec{
	use:   "validate [FILE|STACK]",
	short: "Check a template, offline",
	long: `Checks a template against the schemas of its types and lists all problems at
once. It needs no store, network, credentials or parameter values.` + appHelp,
	flags:   templateFlags + "context",
	anyArgs: true,
	run:     (*session).validate,
}

type validJSON struct {
	File      string         `json:"file"`
	SHA256    string         `json:"sha256"`
	Resources []resourceJSON `json:"resources"` // dependencies first
	Outputs   []string       `json:"outputs"`
	// Notices list what Reclaim ignores. Lookups list what a plan will ask AWS.
	Notices []noticeJSON      `json:"notices"`
	Lookups []resource.Lookup `json:"lookups"`
	// MissingParameters have no value and no default, so a first plan needs them.
	MissingParameters []string `json:"missingParameters"`
}

type noticeJSON struct {
	words.Message
	Text   string `json:"message"`
	ID     string `json:"id,omitempty"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}

type resourceJSON struct {
	ID        string   `json:"id"`
	Type      string   `json:"type"`
	Line      int      `json:"line"`
	Column    int      `json:"column"`
	DependsOn []string `json:"dependsOn"`
}

func (s *session) validate(ctx context.Context) error {
	sel, err := s.selectStacks(ctx, command.Plan, prepare.Use{Offline: true})
	if err != nil {
		return err
	}
	return s.eachStack(sel, func(m *prepare.Member) error { return s.validateStack(ctx, m) })
}

func (s *session) validateStack(ctx context.Context, m *prepare.Member) error {
	file, g, err := s.app.Selector.Validate(ctx, m)
	if err != nil {
		return err
	}
	v := validJSON{File: file, SHA256: g.SHA256, Resources: []resourceJSON{}, Outputs: []string{},
		Notices: []noticeJSON{}, Lookups: orEmpty(g.Lookups), MissingParameters: orEmpty(g.Missing)}
	for _, r := range g.Resources {
		v.Resources = append(v.Resources, resourceJSON{r.ID, r.Type, r.Line, r.Col, orEmpty(r.DependsOn)})
	}
	for _, o := range g.Outputs {
		v.Outputs = append(v.Outputs, o.Name)
	}
	for _, n := range slices.Concat(g.Notices, g.UnmetNotices()) {
		v.Notices = append(v.Notices, noticeJSON{n.Message, n.String(), n.ID, n.Line, n.Col})
		s.note("%s:%d:%d: %s", file, n.Line, n.Col, n)
	}
	s.rep.result = v
	s.printf("valid: %s, %s, %s, sha256 %s", filepath.Base(file), words.Count(len(v.Resources), "resource"),
		words.Count(len(v.Outputs), "output"), g.SHA256[:12])
	return nil
}
