package cli

import (
	"context"
	"errors"

	"reclaim/engine/app/ci"
	"reclaim/engine/pipeline"
)

var initCommand = spec{
	use:   "init github|gitlab [STACK...]",
	short: "Write a pipeline for GitHub Actions or GitLab CI",
	long: `Writes the workflows, a CloudFormation template with their IAM roles and the
store's bucket, and any missing settings of reclaim.yaml. It then prints the
steps that remain. Run it in your app's folder. The workflows and the template
go to the repository's root.

Run it again when the app gains a resource type. It remembers its arguments,
regenerates the template, and never overwrites a workflow that you have edited.

Run it once for each environment. With --after, an environment deploys a commit
only after another has. Environments in one account need different stacks, and
share their store.

It creates no store, and changes nothing in AWS, except to expand SAM and macros
with --transform. To use an existing team store, pass --store.`,
	example: `  reclaim init github --scope 123456789012/eu-west-1
  reclaim init gitlab Dev --environment dev --scope 210987654321/eu-west-1
  reclaim init gitlab Prod --after dev --scope 123456789012/eu-west-1`,
	flags: "scope repository environment after context config-env transform",
	flagHelp: flagHelp{
		"scope":      "`ACCOUNT/REGION` that the pipeline deploys to; separate several with commas",
		"context":    "pass `KEY=VALUE` to the CDK app in the jobs; the value is committed",
		"config-env": "deploy the SAM app with `ENV` of samconfig.toml",
	},
	completes: "github|gitlab STACK",
	anyArgs:   true,
	run:       (*session).initPipeline,
}

func (s *session) initPipeline(ctx context.Context) error {
	if len(s.args) == 0 {
		return errors.New("init writes a team's pipeline, and needs github or gitlab. " +
			"To deploy from this machine, no setup is needed: start with the plan command")
	}
	if err := oneOf("init", s.arg(0), string(pipeline.GitHub), string(pipeline.GitLab)); err != nil {
		return err
	}
	result, err := s.app.CI.InitPipeline(ctx, ci.InitRequest{
		System:      pipeline.System(s.arg(0)),
		Environment: s.opt.environment,
		After:       s.opt.after,
		Repository:  s.opt.repository,
		Stacks:      s.args[1:],
	})
	if err != nil {
		return err
	}
	s.rep.result = result
	s.rep.text = s.page().Pipeline(result)
	return nil
}
