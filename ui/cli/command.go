package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/input/asset"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/pipeline"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A spec declares a command.
type spec struct {
	use                  string // its name and arguments; [NAME] is optional
	aliases              []string
	short, long, example string
	flags                string // names from flagSet
	flagHelp             flagHelp
	completes            string // placeholders for completion, where those of use do not fit
	anyArgs              bool   // run checks the arguments itself
	writes               bool   // it may write to the store
	onlyPlans            bool   // it changes no record, and can do without saving its plans
	needsLatest          bool   // scripts use what it prints, so an old copy of a team store will not do
	hidden               bool
	run                  body
	subcommands          []spec
}

type (
	body = func(*session, context.Context) error
	// flagHelp says what a shared flag means for one command.
	flagHelp map[string]string
)

// build makes the cobra command of a spec.
func (s *session) build(sp spec, flags *pflag.FlagSet) *cobra.Command {
	c := &cobra.Command{Use: sp.use, Aliases: sp.aliases, Short: sp.short, Long: sp.long, Example: sp.example, Hidden: sp.hidden,
		ValidArgsFunction: s.completeArgs(sp)}
	for name := range strings.FieldsSeq(sp.flags) {
		flag := *flags.Lookup(name)
		flag.Name, _, _ = strings.Cut(name, ":") // NAME:COMMAND defines a flag whose type differs in one command.
		flag.Usage = cmp.Or(sp.flagHelp[name], flag.Usage)
		c.Flags().AddFlag(&flag)
	}
	if strings.Trim(at(strings.Fields(sp.use), 1), "[]") == "STACK" && c.Flags().Lookup("stack") == nil {
		c.Flags().String("stack", "", "") // the aws CLI's --stack-name
		c.Flags().Lookup("stack").Hidden = true
	}
	// cobra keeps each flag's completion in a global map for good, and with it the whole session.
	if strings.HasPrefix(at(s.typed, 0), cobra.ShellCompRequestCmd) {
		s.completeFlags(c)
	}
	c.Args = func(c *cobra.Command, args []string) error {
		s.setArgs(c, args)
		if sp.anyArgs {
			return nil
		}
		return s.checkArgs(c)
	}
	c.RunE = func(c *cobra.Command, _ []string) error {
		s.cmd = c
		s.app.ReadOnly = !sp.writes && !s.opt.accept // drift only reads, unless it accepts
		s.app.OnlyPlans = sp.onlyPlans
		s.app.NeedsLatest = sp.needsLatest
		s.app.Asked = s.opt.As(c.Name())
		s.app.Parallel = cmp.Or(s.opt.Parallel, plan.DefaultParallel)
		s.job = pipeline.CurrentJob(s.Getenv)
		s.startMask()
		if sp.run == nil {
			return fmt.Errorf("%s needs a subcommand: %s", c.CommandPath(), strings.Join(subcommands(c), ", "))
		}
		if err := checkOverwrite("--events", s.opt.events, asset.IsEventFile); err != nil {
			return err
		}
		if s.app.Role != "" && !project.IsRole(s.app.Role) {
			return fmt.Errorf("--role-arn %s: expected the ARN of a role, such as %s", s.app.Role, project.RoleExample)
		}
		if err := s.startTrace(); err != nil {
			return err
		}
		s.allowSignInPrompts(c.Context())
		return sp.run(s, c.Context())
	}
	for _, sub := range sp.subcommands {
		c.AddCommand(s.build(sub, flags))
	}
	return c
}

// setArgs turns a hidden --stack into the first argument, and lets one --parameters take several values.
func (s *session) setArgs(c *cobra.Command, args []string) {
	if f := c.Flags().Lookup("stack"); f != nil && f.Hidden && f.Changed {
		args = append([]string{f.Value.String()}, args...)
	}
	s.args, s.opt.Parameters = splitParameters(args, s.opt.Parameters, params.IsArgument)
	s.opt.Parameters = slices.Concat(lists.Map(s.opt.Parameters, s.splitSAMPairs)...)
}

// arg returns an optional argument.
func (s *session) arg(i int) string { return at(s.args, i) }

// at returns an element of a list, or "" if the list is too short.
func at(list []string, i int) string {
	if i < len(list) {
		return list[i]
	}
	return ""
}

// onStack makes the body of a command whose first argument is a recorded stack.
func onStack(run func(*session, context.Context, record.StackID) error) body {
	return func(s *session, ctx context.Context) error {
		id, err := s.stack(ctx, s.arg(0))
		if err != nil {
			return err
		}
		return run(s, ctx, id)
	}
}

const inferredHelp = `

STACK can also be a template file, a CDK stage such as Prod, or a pattern such
as 'Prod/*'. With only one stack, you can leave it out.`

// onInferredStack is onStack for a command that changes nothing, and so may infer its stack.
func onInferredStack(run func(*session, context.Context, record.StackID) error) body {
	return func(s *session, ctx context.Context) error {
		if s.hasEmptyStack() {
			return errEmptyStack
		}
		id, err := s.app.StackInfo.InferStack(ctx, s.arg(0))
		if err != nil {
			return err
		}
		s.rep.stack = id.String()
		return run(s, ctx, id)
	}
}

// onInferredStacks is onInferredStack for a command that also takes a pattern or a stage.
func onInferredStacks(run func(*session, context.Context, []record.StackID) error) body {
	return func(s *session, ctx context.Context) error {
		if s.hasEmptyStack() {
			return errEmptyStack
		}
		ids, err := s.app.StackInfo.InferStacks(ctx, s.arg(0))
		if err != nil {
			return err
		}
		s.noteSubject(ids)
		return run(s, ctx, ids)
	}
}

var errEmptyStack = errors.New("expected a STACK, got an empty argument")

// hasEmptyStack reports an unset shell variable, which must not mean "the only stack".
func (s *session) hasEmptyStack() bool { return len(s.args) > 0 && s.args[0] == "" }

// noteSubject makes a single stack the subject of the reply.
func (s *session) noteSubject(ids []record.StackID) {
	if len(ids) == 1 {
		s.rep.stack = ids[0].String()
	}
}

// stack resolves a stack's name and makes it the subject of the reply.
func (s *session) stack(ctx context.Context, typed string) (record.StackID, error) {
	id, err := s.app.FindStack(ctx, typed)
	if err == nil {
		s.rep.stack = id.String()
	}
	return id, err
}

// stackOrAll returns the stacks that a word means, or all stacks for "".
func (s *session) stackOrAll(ctx context.Context, typed string) ([]record.StackID, error) {
	if typed == "" {
		return s.app.StackIDs(ctx)
	}
	ids, err := s.app.FindStacks(ctx, typed)
	s.noteSubject(ids)
	return ids, err
}

func commandName(cmd *cobra.Command) string {
	_, name, _ := strings.Cut(cmd.CommandPath(), " ")
	return name
}

func subcommands(c *cobra.Command) (names []string) {
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() {
			names = append(names, sub.Name())
		}
	}
	return names
}
