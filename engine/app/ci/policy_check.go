package ci

import (
	"context"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/access"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// DeployedSetup reads a setup stack's template from CloudFormation. The repository's copy would not show whether an
// administrator has deployed it.
func (ci *CI) DeployedSetup(ctx context.Context, stack string) (setup pipeline.Setup, _ error) {
	text, err := ci.deployedTemplate(ctx, stack)
	if err == nil {
		setup, err = pipeline.ParseSetup(text)
	}
	if err != nil {
		return setup, words.PolicyCheckUnreadable.With(stack, err)
	}
	return setup, nil
}

func (ci *CI) deployedTemplate(ctx context.Context, stack string) ([]byte, error) {
	env, err := ci.Inspector(ctx)
	if err != nil {
		return nil, err
	}
	_, err = env.Cloud.Verify(ctx)
	if err != nil {
		return nil, err
	}
	return env.Stacks.Template(ctx, stack)
}

// CheckPolicy compares what some stacks need with what a setup template grants to the pipeline's roles.
func (ci *CI) CheckPolicy(ctx context.Context, setup pipeline.Setup, stacks []*prepare.Member) (pipeline.Check, error) {
	usage, store, err := ci.usageAndStore(ctx, stacks)
	if err != nil {
		return pipeline.Check{}, err
	}
	needed, err := ci.rolePolicies(usage, store)
	if err != nil {
		return pipeline.Check{}, err
	}
	check := setup.Compare(needed, ci.Types.PlannerMay)
	if len(check.Excess) > 0 { // The jobs discard the page of a check that passes, but their logs show this warning.
		ci.Tell(words.PolicyPlannerExcess.With(setup.Name, strings.Join(check.Excess, ", ")))
	}
	return check, nil
}

// rolePolicies returns what both roles of a pipeline need.
func (ci *CI) rolePolicies(usage access.Usage, store string) (pipeline.Policies, error) {
	needed := pipeline.Policies{}
	for _, role := range pipeline.Roles {
		usage.PlanOnly = role == pipeline.Planner
		policy, err := ci.policyFor(usage, store)
		if err != nil {
			return nil, err
		}
		needed[role] = policy.Statement
	}
	return needed, nil
}
