package prepare

import (
	"slices"
	"sync"

	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/support/optional"
)

// This file lets the stacks of an app share a parameter file. For example, prod.json sets Stage and Size. The stack api
// declares both, and data only Stage. ShareParameters gives the file to both stacks, so that data is not deployed with
// its default stage. omitOthersParameters then keeps Size from data. A name that no stack declares remains an error.

// ShareParameters groups the values of --parameters by member. fallbacks are further tests for ByStack.
func (s *Selection) ShareParameters(args []string, fallbacks ...func(*Member, string) bool) (map[*Member][]string, error) {
	takesPart := func(m *Member, arg string) bool { return m.gainsFrom(arg, nil) }
	tests := append([]func(*Member, string) bool{(*Member).Takes, takesPart}, fallbacks...)
	shares, err := s.ByStack("--parameters", args, true, tests...)
	if err != nil {
		return nil, err
	}
	for _, m := range s.Members {
		for _, arg := range args {
			if !slices.Contains(shares[m], arg) && m.gainsFrom(arg, shares[m]) {
				shares[m] = append(shares[m], arg)
			}
		}
	}
	return shares, nil
}

// gainsFrom reports whether arg names a file with a parameter that the member declares, and that its own arguments do
// not set. So a stack that has a file of its own does not get another stack's too.
func (m *Member) gainsFrom(arg string, own []string) bool {
	_, files, err := params.Read([]string{arg})
	if err != nil || len(files) == 0 || files[0].IsForOneTemplate() { // Planning explains a bad value.
		return false
	}
	given := optional.Value(params.Parse(own))
	return slices.ContainsFunc(m.parameterNames(), func(name string) bool {
		_, isGiven := given[name]
		return !isGiven && slices.Contains(files[0].Names, name)
	})
}

// omitOthersParameters drops the values in parameter files that only other stacks of the target's app declare.
func (t *Target) omitOthersParameters() {
	own := t.Template.ParameterNames()
	ofApp := sync.OnceValue(t.parametersOfApp)
	params.OmitFromFiles(t.Params.Values, t.parameterFiles, func(name string) bool {
		return !slices.Contains(own, name) && slices.Contains(ofApp(), name)
	})
}

// parametersOfApp returns the names of the parameters that the stacks of the target's CDK app or reclaim.yaml declare.
func (t *Target) parametersOfApp() (declared []string) {
	stacks := listedTargets(t.project)
	if t.CDK != nil {
		stacks = assemblyTargets(t.CDK.Assembly)
	}
	for _, stack := range stacks {
		parsed := optional.Value(template.ParseFile(stack.File)) // That stack's own plan reports its problems.
		if parsed != nil {
			declared = append(declared, parsed.ParameterNames()...)
		}
	}
	return declared
}
