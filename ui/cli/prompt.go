package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"reclaim/ui/text/clean"
)

// A prompter reads lines in the background, so that a signal can end a question.
// It reads only on request: what the user types during a run is meant for the shell.
type prompter struct {
	request chan struct{}
	lines   chan string
	eof     bool
}

func newPrompter(in io.Reader) *prompter {
	p := &prompter{request: make(chan struct{}, 1), lines: make(chan string)}
	go func() {
		defer close(p.lines)
		scanner := bufio.NewScanner(in)
		for range p.request {
			if !scanner.Scan() {
				return
			}
			p.lines <- scanner.Text()
		}
	}()
	return p
}

// ask reads one line. The end of input counts as an empty line.
func (s *session) ask(ctx context.Context, prompt string) (string, error) {
	if s.prompter == nil {
		s.prompter = newPrompter(s.Stdin)
	}
	s.flushText()
	fmt.Fprint(s.Stderr, s.page().Wrap(prompt)+" ")
	select {
	case s.prompter.request <- struct{}{}:
	default: // a cancelled question is still waiting, or the input has ended
	}
	select {
	case line, more := <-s.prompter.lines:
		s.prompter.eof = !more
		return strings.TrimSpace(line), nil
	case <-ctx.Done():
		fmt.Fprintln(s.Stderr)
		return "", ctx.Err()
	}
}

// confirm reports whether the user types exactly want.
func (s *session) confirm(ctx context.Context, question, want string) (bool, error) {
	line, err := s.ask(ctx, fmt.Sprintf("%s\n  type %s to approve; anything else skips it: ", clean.Clean(question), clean.Clean(want)))
	return err == nil && line == want, err
}

// require is like confirm, but returns refused unless the user approves.
func (s *session) require(ctx context.Context, question, want string, refused error) error {
	if !s.interactive() {
		return refused
	}
	if yes, err := s.confirm(ctx, question, want); yes || err != nil {
		return err
	}
	return refused
}

// confirmSome returns the IDs that the user approves. One unknown ID approves nothing, since it may be a typo for another.
func (s *session) confirmSome(ctx context.Context, question, all string, ids []string) ([]string, error) {
	if len(ids) == 1 {
		if yes, err := s.confirm(ctx, question, all); !yes {
			return nil, err
		}
		return ids, nil
	}
	line, err := s.ask(ctx, fmt.Sprintf("%s\n  type %s for all, or some IDs; anything else skips them: ", clean.Clean(question), all))
	if line == all {
		return ids, nil
	}
	picked := strings.FieldsFunc(line, func(r rune) bool { return r == ',' || r == ' ' })
	for _, id := range picked {
		if !slices.Contains(ids, id) {
			fmt.Fprintf(s.Stderr, "  %s is not in the list; all are skipped\n", clean.Clean(id))
			return nil, nil
		}
	}
	return picked, err
}
