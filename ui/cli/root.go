package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/template"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

// globals are the flags that every command takes.
type globals struct {
	store, region, profile string
	window                 time.Duration
	theme                  string
	json, plain, noColor   bool
}

// session is one call of the program.
type session struct {
	*App
	globals
	out       *stdout
	help      strings.Builder // what cobra prints by itself: help, version, completion
	command   string          // as --json names it: "hold show"
	ran       bool            // a command ran, so its reply counts
	where     where
	rep       reply
	interrupt *interrupts
	backup    string // path of the copy that was made before something was deleted
	exit      *int   // set by a command that has answered already: the code to end with
	asking    *asker // nil before the first question
}

// Run runs one command line and returns its exit code.
func (a *App) Run(ctx context.Context, args []string) int {
	s := &session{App: a, out: newStdout(a.Stdout)}
	signals, stop := a.Signals()
	defer stop()
	ctx, in, cancel := watch(ctx, signals, a.Stderr)
	defer cancel()
	s.interrupt = in
	root := s.root()
	root.SetArgs(args)
	root.PersistentPreRunE = func(c *cobra.Command, _ []string) error { return missingValue(c, args) }
	cmd, err := root.ExecuteContextC(ctx)
	if !s.ran {
		s.command = commandName(cmd)
		// Flags after the mistake were not read. The words that a shell completes are no flags of this call.
		s.json = (s.json || slices.Contains(args, "--json")) && !strings.HasPrefix(s.command, cobra.ShellCompRequestCmd)
		if s.rep.text = s.help.String(); s.rep.text != "" {
			s.rep.result = s.rep.text
		}
	}
	return s.finish(err)
}

// commandName is the name without the program's: "hold show".
func commandName(cmd *cobra.Command) string {
	_, name, _ := strings.Cut(cmd.CommandPath(), " ")
	return name
}

// finish prints the reply and returns the code that it says.
func (s *session) finish(err error) int {
	if s.exit != nil {
		if err != nil {
			s.note("%v", err)
			return deploy.ExitError
		}
		return *s.exit
	}
	if err != nil {
		s.rep.fail(err, s.interrupt.Code())
	}
	if s.json {
		if err := s.rep.printJSON(s.out, s.command); err != nil && s.out.err == nil {
			s.rep.fail(err, 0)
		}
	} else {
		io.WriteString(s.out, s.rep.text)
	}
	err = s.out.Flush() // the text comes before the problems that follow from it
	if !s.json {
		s.rep.printProblems(s.Stderr)
	}
	if err != nil {
		s.rep.problem(Problem{Exit: deploy.ExitError, Message: err.Error()})
		fmt.Fprintf(s.Stderr, "reclaim: write the answer: %v\n", err)
	}
	return deploy.FirstExit(s.rep.exits())
}

// fail adds what err says: each problem of a template for itself.
func (r *reply) fail(err error, interrupted int) {
	if ps, ok := errors.AsType[template.Problems](err); ok {
		for _, p := range ps {
			r.problem(problemOf(p))
		}
		return
	}
	p := Problem{Exit: exitOf(err, interrupted), Message: err.Error()}
	if f, ok := errors.AsType[words.Fact](err); ok {
		p.Code = f.Code
	}
	if interrupted != 0 && p.Exit == interrupted {
		p.Message = "interrupted"
	}
	r.problem(p)
}

func problemOf(p template.Problem) Problem {
	return Problem{Exit: deploy.ExitError, Code: p.Code, Count: p.Count, Message: p.Message(), File: p.File, Line: p.Line, Column: p.Col}
}

// run makes a cobra RunE of a command's body.
func (s *session) run(body func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		s.command, s.ran, s.where = commandName(cmd), true, whereOf(cmd)
		return body(cmd.Context(), args)
	}
}

func (s *session) root() *cobra.Command {
	root := &cobra.Command{
		Use:   "reclaim",
		Short: "Deploy a stack of cloud resources, and find out what became of a deploy that was killed",
		Long: `Reclaim deploys a stack of cloud resources and writes each create down before it is sent.
After a crash it says what was tried, what the cloud really holds, and what can be done.

Without a command it opens the full-screen interface. STACK is NAME or NAME@ACCOUNT/REGION.
Among stacks of one name --region and --scope choose; without them, one that was destroyed or only planned does not count.

Exit codes:
` + exitTable() + exitOrder,
		SilenceUsage:  true,
		SilenceErrors: true,
		Args:          onlyCommands,
		Version:       s.Build.Version,
		RunE:          s.run(s.ui),
	}
	root.SetIn(s.Stdin)
	root.SetOut(&s.help)
	root.SetFlagErrorFunc(wrongFlag)
	root.SetErr(s.Stderr)
	f := root.PersistentFlags()
	f.StringVar(&s.store, "store", "", "folder of the store (default: RECLAIM_STORE, or the nearest .reclaim upwards)")
	f.StringVar(&s.region, "region", "", "AWS region")
	f.StringVar(&s.profile, "profile", "", "AWS profile")
	f.DurationVar(&s.window, "window", 0, "least consistency window of cloud types, such as 2m: before it has passed, absent means not visible yet; it raises their own (see types), never lowers it")
	f.BoolVar(&s.json, "json", false, "print one JSON value on stdout, notes on stderr")
	f.BoolVar(&s.plain, "plain", false, "for screen readers: lines of words, without colours and marks; without a command, the interface as numbered questions")
	f.BoolVar(&s.noColor, "no-color", false, "no colours (also: any non-empty NO_COLOR)")
	root.Flags().StringVar(&s.theme, "theme", "auto", "colours of the full-screen interface: auto, dark, light, none or the name of a theme file")
	group(root, "Every day:", s.validateCommand(), s.planCommand(), s.showCommand(), s.deployCommand(), s.statusCommand(), s.outputCommand(),
		s.driftCommand(), s.historyCommand(), s.destroyCommand())
	group(root, "When a run went wrong:", s.recoverCommand(), s.rollbackCommand(), s.holdCommand(), s.orphansCommand())
	group(root, "More:", s.stateCommand(), s.typesCommand(), s.simCommand(), s.demoCommand(), s.manCommand(), s.versionCommand())
	root.SetHelpCommandGroupID("More:")
	root.SetCompletionCommandGroupID("More:")
	s.completeFlags(root)
	return root
}

// group adds commands that the help lists under a title.
func group(root *cobra.Command, title string, list ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, c := range list {
		c.GroupID = title
	}
	root.AddCommand(list...)
}

// page is the layout of this call's text.
func (s *session) page() text.Page {
	pg := text.Page{Width: s.Terminal.Width, Words: s.plain, Now: s.Clock.Now()}
	pg.Color = s.Terminal.Out && !s.json && !s.plain && !s.noColor && s.Getenv("NO_COLOR") == "" && s.Getenv("TERM") != "dumb"
	return pg
}

// asks reports whether a person is there to be asked.
func (s *session) asks() bool { return s.Terminal.In && s.Terminal.Out && !s.json }

// note writes a line for a person to stderr.
func (s *session) note(format string, args ...any) {
	fmt.Fprintf(s.Stderr, "reclaim: "+format+"\n", args...)
}
