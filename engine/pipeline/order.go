package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file lets one environment deploy after another. For example, production has After "dev". The deploy job of dev
// uploads an artifact that names its commit, and a job of production reads it before the plan job starts.
//
// Neither CI system tells that commit by itself. On GitHub, a workflow that follows another starts at the branch's
// newest commit, and reports that commit to a third workflow. On both, a job also succeeds if it deploys only a part.
// Sources: workflow_run in GitHub's "Events that trigger workflows", and Azure/azure-rest-api-specs#36477.

// longestGitHubChain is how many workflows GitHub runs in a row: the first, and three that follow it.
const longestGitHubChain = 4

// CheckOrder returns an error unless the CI system can start the environment, and those that follow it, in their order.
func (s Spec) CheckOrder(others []Spec) error {
	if s.After == "" {
		return nil
	}
	after := map[string]string{s.Environment: s.After}
	for _, other := range others {
		if other.System == s.System {
			after[other.Environment] = other.After
		}
	}
	if s.Environment == Preview || s.After == Preview {
		return words.InitAfterPreview.With()
	}
	if _, exists := after[s.After]; !exists {
		return words.InitAfterUnknown.With(s.After, s.System)
	}
	for last := range after {
		chain := []string{last}
		for earlier := after[last]; earlier != ""; earlier = after[earlier] {
			if slices.Contains(chain, earlier) {
				return words.InitAfterItself.With(s.After, s.Environment)
			}
			chain = append(chain, earlier)
		}
		if s.System == GitHub && len(chain) > longestGitHubChain {
			return words.InitLongChain.With(s.After, longestGitHubChain)
		}
	}
	return nil
}

// Follow finds the environment After among the others. If it has the same store, the deploy job passes its stacks in
// --promote-from. Otherwise the jobs rely on its rollback job, which withdraws the mark of a rolled-back commit.
func (s *Spec) Follow(others []Spec) {
	s.AfterStacks = nil
	for _, other := range others {
		if other.System == s.System && other.Environment == s.After && SameStore(other.Store, s.Store) {
			s.AfterStacks = lists.Unique(slices.Concat(other.StackNames, other.Stacks)) // A stage covers its later stacks too.
		}
	}
}

// DeployWorkflow returns the path of the workflow that plans and deploys.
func (s Spec) DeployWorkflow() string { return s.workflows()[0].path }

// ReportsCommit reports whether a version of the DeployWorkflow tells other environments which commit it has deployed.
func (s Spec) ReportsCommit(workflow string) bool {
	return strings.Contains(workflow, "deployed-"+s.Environment+"-")
}

// WaitsIn reports whether a version of the DeployWorkflow waits for the environment After.
func (s Spec) WaitsIn(workflow string) bool {
	starter := "Deploy " + s.After + "]"
	if s.System == GitLab {
		starter = "reclaim-deploy-" + s.After + "]"
	}
	return strings.Contains(workflow, starter)
}

// A Stage is one stage of a CDK app.
type Stage struct {
	Path  string // such as Prod
	Scope string // the value of --scope for its stacks
}

// stageOrder has the usual parts of stages' names, in the order in which a release reaches those stages. The first
// match counts, so PreProd precedes Prod.
var stageOrder = []string{"dev", "alpha", "test", "qa", "beta", "gamma", "uat", "stag", "non", "pre", "prod", "prd", "live"}

func (s Stage) rank() int {
	return slices.IndexFunc(stageOrder, func(part string) bool { return strings.Contains(strings.ToLower(s.Path), part) })
}

// StageStep returns the commands that give each of several stages its own environment. The last becomes production.
// flags are the user's other flags, which every command repeats.
func (s Spec) StageStep(stages []Stage, flags []string) Step {
	slices.SortStableFunc(stages, func(a, b Stage) int { return cmp.Compare(a.rank(), b.rank()) })
	var lines []string
	var earlier string
	for i, stage := range stages {
		environment := slug(strings.ToLower(stage.Path), len(stage.Path))
		switch {
		case i == len(stages)-1:
			environment = Production
		case slices.Contains([]string{"", Production, Preview}, environment):
			environment = slug("stage-"+environment, len("stage-")+len(environment))
		}
		lines = append(lines, command.Shell(slices.Concat(
			[]string{"reclaim", "init", string(s.System), stage.Path, "--environment", environment},
			command.Optional("--after", earlier), []string{"--scope", stage.Scope}, flags)...))
		earlier = environment
	}
	paths := lists.Map(stages, func(stage Stage) string { return stage.Path })
	return NewStep(words.InitStages.With(strings.Join(paths, ", ")), lines...)
}
