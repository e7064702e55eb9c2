package move

import (
	"strings"

	"reclaim/engine/model/names"
)

// This file lets one moved: entry serve every stage of a CDK app. For example, the function Worker moves from Dev/Data to
// Dev/Api. The CDK has named its event source after the queue's whole path, with a hash, so even that name differs in Prod:
//
//	*/Data:Worker2A3B4C5D=*/Api:Worker2A3B4C5D
//	*/Data:Worker/SqsEventSource:*DataJobs=*/Api:Worker/SqsEventSource:*DataJobs

// anyStage stands for the stage in the stack of an entry, and in the construct path of its resource.
const anyStage = "*"

// InStageOf returns the pairs for a stack in the stage that has this construct path. The path is "" for a stack outside
// any stage, which ignores the entries that are for every stage.
func InStageOf(stage string, pairs []Pair) (own []Pair) {
	for _, p := range pairs {
		switch {
		case !p.FromProject || !(p.Old.isOfAnyStage() || p.New.isOfAnyStage()):
			own = append(own, p)
		case stage != "":
			own = append(own, Pair{Old: p.Old.inStage(stage), New: p.New.inStage(stage), FromProject: true})
		}
	}
	return own
}

func (n Name) isOfAnyStage() bool { return strings.HasPrefix(n.Stack, anyStage+"/") }

func (n Name) inStage(stage string) Name {
	if !n.isOfAnyStage() {
		return n
	}
	n.Stack = stage + strings.TrimPrefix(n.Stack, anyStage)
	if n.Resource != everything && strings.Contains(n.Resource, anyStage) {
		n.Resource = strings.ReplaceAll(n.Resource, anyStage, names.AsID(stage))
		n.IsStem = true
	}
	return n
}

// A Stage is a stage of a CDK app, by the construct paths of itself and of its stacks.
type Stage struct {
	Path   string
	Stacks []string
}

// NameInEvery returns the name that a resource has in every stage. stack is one of s.Stacks, id is the resource's
// logical ID, and path is its construct path within that stack.
func (s Stage) NameInEvery(stack, id, path string) Name {
	name := Name{Stack: anyStage + strings.TrimPrefix(stack, s.Path), Resource: id}
	stem := names.Stem(path)
	for _, other := range s.Stacks {
		if names.IsNamedAfter(path, other) {
			stem = strings.ReplaceAll(stem, names.AsID(other), anyStage+names.AsID(strings.TrimPrefix(other, s.Path)))
			name.Resource = stem
		}
	}
	return name
}

// idsIn returns the logical IDs that the name's resource can mean.
func (n Name) idsIn(table *names.Table) []string {
	if n.IsStem {
		return table.LookupStem(n.Resource)
	}
	return table.Lookup(n.Resource)
}
