package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"github.com/spf13/cobra"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/support/command"
	"reclaim/ui/tui"
)

const exitHelp = `Exit codes:
  0        done
  1        error
  2        changes or drift found (only with --detailed-exitcode)
  3        some resources are uncertain
  4        a change is blocked, or the plan is stale
  5        the stack is locked
  6        the store could not be written
  130/143  interrupted
If several apply, the first of 6, 3, 5, 4, 1, 130/143, 2 wins.`

const rootIntro = `Reclaim deploys CloudFormation, CDK, SAM and Serverless Framework apps without
the CloudFormation service. Run it without a command to open the terminal UI.`

const rootExamples = `  reclaim demo              # take a tour, without an AWS account
  reclaim plan orders.yaml  # show what deploying a template would change
  reclaim deploy            # deploy the CDK app in this folder`

var rootCommand = spec{
	use:   "reclaim [FILE]",
	short: "Deploy CloudFormation templates, and recover deploys that were killed",
	long: rootIntro + `

"reclaim FILE" opens a template's plan in the terminal UI. For an app, pass its
folder, cdk.json or reclaim.yaml.

STACK is NAME or NAME@ACCOUNT/REGION. If several stacks share a name, choose one
with --region or --scope. By default, Reclaim uses the stack that has resources.`,
	example:     rootExamples,
	flags:       templateFlags + "context theme no-refresh ignore-cloudformation",
	writes:      true,
	run:         (*session).ui,
	subcommands: []spec{hiddenAs("force-unlock RUN", lockClearCommand)},
}

func (s *session) root() *cobra.Command {
	flags := s.flagSet()
	root := s.build(rootCommand, flags)
	root.Version = s.Build.Version
	root.SilenceUsage = true
	root.SilenceErrors = true
	root.DisableAutoGenTag = true
	root.SetErr(s.Stderr)
	root.SetGlobalNormalizationFunc(resolveFlagAlias)
	s.globalFlags(root.PersistentFlags())
	group := func(title string, specs ...spec) {
		root.AddGroup(&cobra.Group{ID: title, Title: title})
		for _, sp := range specs {
			c := s.build(sp, flags)
			c.GroupID = title
			root.AddCommand(c)
		}
	}
	group("Every day:", validateCommand, planCommand, showCommand, deployCommand, watchCommand, statusCommand, resourcesCommand, outputCommand,
		logsCommand, driftCommand, historyCommand, destroyCommand)
	group("When a run went wrong:", recoverCommand, rollbackCommand, lockCommand, orphansCommand)
	group("For stacks in CloudFormation:", reviewCommand, inspectCommand, importCommand, exportCommand)
	group("More:", initCommand, graphCommand, policyCommand,
		stateCommand, storeCommand, typesCommand, simCommand, demoCommand, manCommand, versionCommand)
	root.SetHelpCommandGroupID("More:")
	root.SetCompletionCommandGroupID("More:")
	return root
}

// ui opens the terminal UI, or line mode with --plain. A FILE, or a flag that selects what to plan, opens that plan first.
func (s *session) ui(ctx context.Context) error {
	s.app.StaysOpen = true
	first, err := s.firstPlan(ctx)
	switch {
	case err != nil:
		return err
	case s.json:
		return fmt.Errorf("--json needs a command, for example: %s", s.app.Line("status", "--json"))
	case first != nil && !s.interactive():
		return fmt.Errorf("the UI needs a terminal. Next: %s", s.app.Line("plan", cmp.Or(at(first.Targets, 0), first.Stack, "FILE")))
	case s.plain:
		return s.lineMode(ctx, first)
	}
	if !s.interactive() {
		return tui.ErrNoTerminal
	}
	o := tui.Options{Plan: first, InDemo: s.inDemo()}
	if self, err := os.Executable(); err == nil {
		o.Demo = func() *exec.Cmd { return exec.Command(self, "demo") }
	}
	return s.openScreen(ctx, o)
}

// openScreen runs the terminal UI.
func (s *session) openScreen(ctx context.Context, o tui.Options) error {
	o.In, _ = s.Stdin.(*os.File)
	o.Out, _ = s.Stdout.(*os.File)
	o.Theme = s.opt.theme
	o.NoColor = s.noColor
	err := tui.Run(ctx, s.app, o)
	s.rep.codes = append(s.rep.codes, s.interrupt.Code())
	if _, ok := errors.AsType[*tui.StoppedError](err); ok {
		return workspace.WithExit(deploy.ExitInterrupted, err)
	}
	return err
}

// firstPlan returns what the UI opens with, or nil. It reports a mistake in the arguments before the UI takes the screen.
func (s *session) firstPlan(ctx context.Context) (*command.Invocation, error) {
	inv, err := s.appInvocation(command.Plan)
	// The list's stacks are planned as they were last deployed, so these flags would be ignored there.
	hasSettings := inv.ConfigEnv != "" || len(inv.Context) > 0 || len(inv.Tags) > 0
	namesPlan := len(inv.Targets) > 0 || inv.Stack != "" || len(inv.Parameters) > 0 || (hasSettings && s.interactive())
	namesApp := namesPlan && inv.Stack == "" && s.app.Selector.NamesApp(inv)
	if err == nil && !namesApp {
		_, err = s.app.Selector.Select(ctx, inv, prepare.Use{OneTemplate: true})
	}
	if err != nil || !namesPlan {
		return nil, err
	}
	return &inv, nil
}

var versionCommand = spec{use: "version", short: "Show the version", run: (*session).version}

func (s *session) version(context.Context) error {
	b := s.Build
	s.rep.result = b
	s.printf("reclaim %s (%s/%s, %s)", b.Version, b.OS, b.Arch, b.Go)
	if b.Commit != "" {
		s.printf("commit %s %s", b.Commit, b.Date)
	}
	return nil
}
