package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

var manCommand = spec{
	use:     "man [COMMAND...]",
	short:   "Write manual pages",
	long:    `Prints the manual page of reclaim or of one command, in the format of man(1).`,
	example: `  reclaim man deploy | man -l -`,
	flags:   "dir",
	anyArgs: true,
	run:     (*session).man,
}

func (s *session) man(context.Context) error {
	c, rest, err := s.cmd.Root().Find(s.args)
	switch {
	case s.opt.out != "" && len(s.args) > 0:
		return errors.New("--dir writes all pages: leave the command out")
	case s.opt.out != "":
		return s.writeManPages(c, s.opt.out)
	case err != nil || len(rest) > 0:
		return fmt.Errorf("no command %s", strings.Join(s.args, " "))
	}
	if s.interactive() {
		s.printf("This prints a page for man(1). To read it: %s | man -l -", s.app.Line(append([]string{"man"}, s.args...)...))
		return nil
	}
	page, err := s.manPage(c)
	s.rep.result = manName(c)
	s.rep.text = string(page)
	return err
}

func (s *session) writeManPages(root *cobra.Command, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	var names []string
	for _, c := range visibleCommands(root) {
		name := manName(c) + ".1"
		page, err := s.manPage(c)
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, name), page, 0o644); err != nil {
			return err
		}
		names = append(names, name)
	}
	s.rep.result = names
	s.printf("wrote %s to %s", words.Count(len(names), "page"), dir)
	return nil
}

func visibleCommands(c *cobra.Command) []*cobra.Command {
	out := []*cobra.Command{c}
	for _, sub := range c.Commands() {
		if !sub.Hidden {
			out = append(out, visibleCommands(sub)...)
		}
	}
	return out
}

func manName(c *cobra.Command) string { return strings.ReplaceAll(c.CommandPath(), " ", "-") }

var indentedLines = lazy.Regexp(`(?m)(^  .*\n)+`)

// manPage renders one page. The library reads descriptions as Markdown, so tables go into code blocks.
func (s *session) manPage(c *cobra.Command) ([]byte, error) {
	header := &doc.GenManHeader{Source: "reclaim " + s.Build.Version, Manual: "Reclaim"}
	if built, err := time.Parse(time.RFC3339, s.Build.Date); err == nil {
		header.Date = &built
	}
	defer func(long string) { c.Long = long }(c.Long)
	description := cmp.Or(c.Long, c.Short) + "\n\n# EXIT STATUS\n" + exitHelp
	c.Long = indentedLines().ReplaceAllString(description, "\n```\n$0```\n\n")
	var page bytes.Buffer
	err := doc.GenMan(c, header, &page)
	return page.Bytes(), err
}
