package cli

import (
	"cmp"
	"context"
	"strings"

	"reclaim/engine/support/command"
)

// deletesInUse is the help of --allow-unguarded for the commands that only delete.
const deletesInUse = "allow deleting `ID` although it is still in use"

var destroyCommand = spec{
	use:   "destroy STACK",
	short: "Delete a stack's resources",
	long: `Deletes the stack's resources, newest first, following each DeletionPolicy. It
needs no template. Reclaim reads each resource first, and skips it if it is not
the resource that was recorded. On a terminal, you confirm by typing the stack's
name. A script deletes data with --allow-data-loss ID, or keeps the data and
still finishes with --decide ID=let-go.

"destroy --throwaway NAME@ACCOUNT/REGION" implies --yes, --scope and
--allow-delete '*'. If the stack was first deployed with --throwaway, this also
deletes the data in resources that the stack created. With * in NAME, it
destroys all matching throwaway stacks.

After "import --keep-stack", destroy deletes no resource. It removes Reclaim's
records and tags, and leaves the stack to CloudFormation.

A stack that this store never deployed is removed together with its plans. If
its last plan found that another store deployed it, the exit code is 4.` + appHelp,
	example: `  reclaim destroy orders
  reclaim destroy cdk.out 'Test/*'
  reclaim destroy orders --allow-delete '*' --allow-data-loss Table
  reclaim destroy --throwaway 'pr-7-*@123456789012/eu-west-1'`,
	flags: deleteFlags + "allow-probably-yours allow-unguarded decide all-or-nothing only throwaway context ignore-protection full-wait timeout resume take-lock",
	flagHelp: flagHelp{
		"allow-unguarded": deletesInUse,
		"decide":          "keep a resource in AWS, unmanaged, instead of deleting it: `ID=let-go`",
		"resume":          "take a dead run's lock, then destroy",
		"throwaway":       "destroy `STACK`, or all throwaway stacks that match a pattern, without asking",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).destroy,
}

func (s *session) destroy(ctx context.Context) error {
	namesThrowaway := s.opt.Throwaway != "" && len(s.args) == 0
	namesApp, err := s.app.Selector.DestroysApp(ctx, s.invocation(command.Destroy))
	if err != nil {
		return err
	}
	if !namesThrowaway && !namesApp {
		if err := s.checkArgs(s.cmd); err != nil {
			return err
		}
	}
	if s.opt.Throwaway != "" { // It stands for --yes and --scope.
		_, scope, _ := strings.Cut(s.opt.Throwaway, "@")
		s.app.Scope = cmp.Or(s.app.Scope, scope)
		s.opt.Yes = true
	}
	return s.change(ctx, command.Destroy)
}
