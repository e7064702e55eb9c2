// Package cli implements Reclaim's commands and line mode. It parses flags, calls package app, and prints the result.
//
// A command's text, JSON and exit code all come from one value, its reply. It asks questions only on a terminal.
package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

// App is what the commands need from outside. Package main provides it.
type App struct {
	app.Env
	Build          Build
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	Terminal       Terminal
	// Signals starts delivering interrupts, until the returned function is called.
	Signals func() (<-chan os.Signal, func())
	Sim     func(SimConfig) (Sim, error)
	Stacks  fs.FS // example templates for the demo
}

// Terminal describes the standard streams.
type Terminal struct {
	In, Out, Err bool // the stream is a terminal
	Width        int  // of stdout; 0 if it is no terminal
	Together     bool // stdout and stderr go to the same place
}

// A session is one invocation of the program.
type session struct {
	*App
	app *app.App

	json, plain, noColor bool
	theme                string

	out         *bufio.Writer   // keeps its first error, so a closed pipe neither ends a run nor passes for success
	help        strings.Builder // what cobra prints itself
	command     string          // as --json names it, such as "state list"
	ran         bool            // the command's body was reached
	rep         reply
	exit        *int // set by a command that has already printed its reply
	wroteEvents bool // the --events file has a run of this command
	interrupt   *interrupts
	prompter    *prompter // nil before the first question
}

func (a *App) newSession() *session {
	s := &session{App: a, out: bufio.NewWriter(a.Stdout), interrupt: &interrupts{stderr: a.Stderr}}
	s.app = &app.App{Env: a.Env, Options: app.Options{ReadOnly: true}, Notify: func(m string) { s.note("%s", m) }}
	return s
}

// Run runs one command line and returns its exit code.
func (a *App) Run(ctx context.Context, args []string) int {
	s := a.newSession()
	defer s.app.Close()
	signals, stop := a.Signals()
	defer stop()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go s.interrupt.listen(ctx, signals, cancel)

	root := s.root()
	args = doubleDashes(args)
	root.SetArgs(args)
	root.PersistentPreRunE = func(c *cobra.Command, _ []string) error { return missingValue(c, args) }
	cmd, err := root.ExecuteContextC(ctx)
	if !s.ran {
		s.command = commandName(cmd)
		// Parsing may have stopped before --json. Words that a shell is completing are not flags.
		s.json = (s.json || slices.Contains(args, "--json")) && !strings.HasPrefix(s.command, cobra.ShellCompRequestCmd)
		if s.rep.text = s.help.String(); s.rep.text != "" {
			s.rep.result = s.rep.text
		}
	}
	return s.finish(err)
}

func commandName(cmd *cobra.Command) string {
	_, name, _ := strings.Cut(cmd.CommandPath(), " ")
	return name
}

type (
	body    = func(ctx context.Context, args []string) error
	runFunc = func(*cobra.Command, []string) error
)

// reads wraps the body of a command that never writes to the store.
func (s *session) reads(run body) runFunc {
	return func(cmd *cobra.Command, args []string) error {
		s.command, s.ran = commandName(cmd), true
		return run(cmd.Context(), withStackFlag(cmd, args))
	}
}

// writes wraps the body of a command that may write to the store.
func (s *session) writes(run body) runFunc {
	return s.reads(func(ctx context.Context, args []string) error {
		s.app.ReadOnly = false
		return run(ctx, args)
	})
}

// stack resolves a stack's name and makes it the subject of the reply.
func (s *session) stack(ctx context.Context, typed string) (record.StackID, error) {
	id, err := s.app.FindStack(ctx, typed)
	if err == nil {
		s.rep.stack = id.String()
	}
	return id, err
}

// stackOrAll is like stack, but returns all stacks for "".
func (s *session) stackOrAll(ctx context.Context, typed string) ([]record.StackID, error) {
	if typed == "" {
		return s.app.StackIDs(ctx)
	}
	id, err := s.stack(ctx, typed)
	return []record.StackID{id}, err
}

// arg returns an optional argument.
func arg(args []string, i int) string {
	if i < len(args) {
		return args[i]
	}
	return ""
}

// page returns the layout for stdout.
func (s *session) page() text.Page {
	color := s.Terminal.Out && !s.json && !s.plain && !s.noColor && s.Getenv("NO_COLOR") == "" && s.Getenv("TERM") != "dumb"
	return text.Page{Width: s.Terminal.Width, Words: s.plain, Color: color, Now: s.Clock.Now()}
}

// unfolded returns the layout for a command with --all.
func (s *session) unfolded(all bool) text.Page {
	pg := s.page()
	pg.All = all
	return pg
}

// interactive reports whether there is somebody to ask.
func (s *session) interactive() bool { return s.Terminal.In && s.Terminal.Out && !s.json }

// note writes a message to stderr.
func (s *session) note(format string, args ...any) {
	fmt.Fprintln(s.Stderr, "reclaim: "+strings.Join(clean.Lines(fmt.Sprintf(format, args...)), "\n"))
}
