package prepare

import (
	"context"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// A CDK pipeline deploys its stacks through CloudFormation, which does not know about Reclaim's stacks. Deploying such
// a stack with Reclaim would create a duplicate, and would bypass the pipeline's approvals (S5).

// checkPipeline refuses to deploy a stack that a CDK pipeline deploys. It only warns if the user passed
// --ignore-cloudformation. s is nil for a plain template.
func (pl *Planner) checkPipeline(id record.StackID, s *assembly.Stack) (warnings []words.Message, err error) {
	isCopy := s != nil && s.Name != id.Name // --stack has given it a name that the pipeline does not use.
	if s == nil || isCopy || s.Pipeline() == nil {
		return nil, nil
	}
	if !pl.Asked.IgnoreCloudFormation {
		return nil, words.PipelineCreates.With(DeployedByPipeline(s)).AsRefusal()
	}
	return []words.Message{words.PipelineToo.With(DeployedByPipeline(s))}, nil
}

// DeployedByPipeline says which pipeline deploys a stack.
func DeployedByPipeline(s *assembly.Stack) words.Message {
	if s.Pipeline().Template == s.Template {
		return words.PipelineUpdatesItself.With(s.Name)
	}
	return words.PipelineDeploys.With(s.Name, s.Pipeline().Path)
}

// StackOfKnownAssembly looks up a stack in the assembly that it was last deployed from, or else in ./cdk.out. It
// returns nil if the stack is not found.
func (pl *Planner) StackOfKnownAssembly(ctx context.Context, id record.StackID) (*assembly.Stack, error) {
	last, err := pl.LastDeploy(ctx, id)
	if err != nil {
		return nil, err
	}
	dir := fileutil.Absolute(project.CDKOutput)
	if last.Basis.CDK.Stack != "" {
		dir = assembly.Root(last.Template)
	}
	all := optional.Value(assembly.Read(dir)) // Most folders have no assembly.
	if all == nil {
		return nil, nil
	}
	return StackIn(all, id), nil
}

// StackIn returns the stack of an assembly that has an ID's name, account and region, or nil.
func StackIn(all *assembly.Assembly, id record.StackID) *assembly.Stack {
	i := slices.IndexFunc(all.Stacks, func(s *assembly.Stack) bool { return s.Name == id.Name && s.CheckScope(id.Scope) == nil })
	if i < 0 {
		return nil
	}
	return all.Stacks[i]
}
