package cli

import (
	"context"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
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

func (s *session) root() *cobra.Command {
	var source sourceFlags
	root := &cobra.Command{
		Use:   "reclaim [FILE]",
		Short: "Deploy CloudFormation templates, and recover deploys that were killed",
		Long: `Reclaim deploys CloudFormation templates without the CloudFormation service.
It records each request before it sends it, so a killed deploy can be recovered.

"reclaim" alone opens the terminal UI. "reclaim FILE" opens that template's plan.

STACK is NAME or NAME@ACCOUNT/REGION. If several stacks have one name, --region
and --scope choose; without them, the one that has resources is meant.

` + exitHelp,
		SilenceUsage:      true,
		SilenceErrors:     true,
		DisableAutoGenTag: true,
		Args:              commandOrFile,
		Version:           s.Build.Version,
		RunE: s.writes(func(ctx context.Context, args []string) error {
			s.app.StaysOpen = true
			return s.ui(ctx, &source, args)
		}),
	}
	root.SetIn(s.Stdin)
	root.SetOut(&s.help)
	root.SetErr(s.Stderr)
	root.SetFlagErrorFunc(unknownFlag)
	root.SetGlobalNormalizationFunc(resolveFlagAlias)
	s.globalFlags(root.PersistentFlags())
	source.add(root.Flags())
	root.Flags().StringVar(&s.theme, "theme", "auto", "colours of the UI: auto, dark, light, none or a theme's `NAME`")

	addGroup(root, "Every day:", s.validateCommand(), s.planCommand(), s.showCommand(), s.deployCommand(), s.statusCommand(),
		s.outputCommand(), s.driftCommand(), s.historyCommand(), s.destroyCommand())
	addGroup(root, "When a run went wrong:", s.recoverCommand(), s.rollbackCommand(), s.lockCommand(), s.orphansCommand())
	addGroup(root, "More:", s.importCommand(), s.graphCommand(), s.stateCommand(), s.storeCommand(), s.typesCommand(), s.simCommand(),
		s.demoCommand(), s.manCommand(), s.versionCommand())
	root.SetHelpCommandGroupID("More:")
	root.SetCompletionCommandGroupID("More:")
	root.AddCommand(hiddenAs("hold", s.lockCommand()), hiddenAs("force-unlock RUN", s.lockClearCommand()))
	eachCommand(root, addStackFlag)
	eachCommand(root, s.completeFlags)
	return root
}

func (s *session) globalFlags(f *pflag.FlagSet) {
	f.StringVar(&s.app.StorePath, "store", "", "`PATH` or s3:// URL (default: $RECLAIM_STORE, reclaim.yaml, .reclaim)")
	f.BoolVar(&s.app.Offline, "offline", false, "read a team store from this machine's copy")
	f.StringVar(&s.app.Region, "region", "", "AWS `REGION`")
	f.StringVar(&s.app.Profile, "profile", "", "AWS `PROFILE`")
	f.DurationVar(&s.app.VisibilityDelay, "visibility-delay", 0, "give AWS at least this `TIME` to show a new resource, such as 2m")
	f.BoolVar(&s.json, "json", false, "print one JSON value")
	f.BoolVar(&s.plain, "plain", false, "for screen readers: words instead of signs, numbered questions")
	f.BoolVar(&s.noColor, "no-color", false, "no colours (or set $NO_COLOR)")
}

func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, c := range commands {
		c.GroupID = title
	}
	root.AddCommand(commands...)
}

func eachCommand(c *cobra.Command, visit func(*cobra.Command)) {
	visit(c)
	for _, sub := range c.Commands() {
		eachCommand(sub, visit)
	}
}
