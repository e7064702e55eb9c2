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

// A pipeline in a CDK app deploys its stacks through CloudFormation, which knows nothing of Reclaim's. So such a stack would exist twice,
// and Reclaim's copy would pass none of the pipeline's approvals (S5).

// checkPipeline refuses to create a stack that a pipeline deploys. It only warns if the stack has records, or if the user wants it all
// the same. s is nil for a plain template.
func (pl *Planner) checkPipeline(ctx context.Context, id record.StackID, runs []record.Execution, s *assembly.Stack) (warnings []words.Message, err error) {
	isCopy := s != nil && s.Name != id.Name // --stack has given it a name that the pipeline does not use.
	if s == nil || isCopy || s.Pipeline() == nil {
		return nil, nil
	}
	state, err := pl.Records(ctx, id)
	if err != nil {
		return nil, err
	}
	isManaged := len(state.Records)+len(state.Unreadable) > 0 && !record.CustodyOf(runs).IsLeftToCloudFormation()
	if !isManaged && !pl.Asked.IgnoreCloudFormation {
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

// StackOfKnownAssembly finds a stack in the assembly that its trial was begun from, or in the cdk.out of the current folder. It may be nil.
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
