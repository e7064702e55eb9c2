package cli

import (
	"context"
	"encoding/json"
	"errors"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/model/access"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var policyCommand = spec{
	use:   "policy [FILE|STACK]",
	short: "Print the IAM policy that a deploy needs",
	long: `Prints the IAM policy for planning, deploying, recovering and destroying a
template, including its uploads and a team store. It calls AWS only to read a
team store or remote templates, to expand macros, and to fetch the schemas of
newer and private types.

For a CDK app, pass its folder or cdk.out, then stacks such as Api or 'Prod/*'.
They share one policy.

With --check, it compares the policy with the roles in the deployed setup stack
of "reclaim init", and lists the permissions that are missing.`,
	example: `  reclaim policy orders.yaml > deploy.json
  reclaim policy cdk.out --plan-only`,
	flags:     templateFlags + "context transform plan-only to-cloudformation check:policy",
	flagHelp:  flagHelp{"to-cloudformation": "also allow an export to CloudFormation"},
	anyArgs:   true,
	writes:    true, // the result of a macro
	onlyPlans: true,
	run:       (*session).policy,
}

type policyJSON struct {
	Policy access.Policy `json:"policy"`
	// Parts allow the same, and each fits into one managed policy.
	Parts []access.Policy `json:"parts"`
}

func (s *session) policy(ctx context.Context) error {
	if s.opt.setupStack != "" {
		return s.checkPolicy(ctx)
	}
	planOnly := s.opt.planOnly
	if planOnly && s.opt.ToCloudFormation {
		return errors.New("an export changes things, so use --plan-only or --to-cloudformation, not both")
	}
	sel, err := s.selectStacks(ctx, command.Plan, prepare.Use{Offline: true})
	if err != nil {
		return err
	}
	policy, err := s.app.CI.Policy(ctx, sel.Members, planOnly)
	if err != nil {
		return err
	}
	text, err := json.MarshalIndent(policy, "", "  ")
	if err != nil {
		return err
	}
	parts := policy.Split()
	switch {
	case len(policy.Statement) == 0:
		s.note("nothing here needs AWS")
	case len(parts) > 1 && !s.json:
		s.note("this policy has %d characters, but a managed policy allows only %d. With --json, result.parts splits it into %d smaller policies",
			policy.Size(), access.MaxSize, len(parts))
	}
	s.rep.result = policyJSON{policy, parts}
	s.rep.text = escapeJSON(string(text)) + "\n"
	return nil
}

func (s *session) checkPolicy(ctx context.Context) error {
	if s.opt.planOnly || s.opt.ToCloudFormation {
		return errors.New("--check compares both roles of a pipeline, so omit --plan-only and --to-cloudformation")
	}
	setup, err := s.app.CI.DeployedSetup(ctx, s.opt.setupStack)
	if err != nil {
		return err
	}
	sel, err := s.selectStacks(ctx, command.Plan, prepare.Use{Offline: true, Scope: setup.Home()})
	if err != nil {
		return err
	}
	check, err := s.app.CI.CheckPolicy(ctx, setup, sel.Members)
	if err != nil {
		return err
	}
	s.rep.result = check
	s.rep.text = s.page().PolicyCheck(check)
	if len(check.Missing) > 0 {
		failed := words.PolicyCheckFailed.With(check.SetupStack)
		s.rep.problem(Problem{Exit: deploy.ExitBlocked, Code: failed.Code, Message: failed.String(), shown: true})
	}
	return nil
}
