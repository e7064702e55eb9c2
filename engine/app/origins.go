package app

import (
	"cmp"
	"slices"

	"reclaim/engine/plan"
)

// bootstrapParameter is in every CDK template, and of no interest to its author.
const bootstrapParameter = "BootstrapVersion"

// origins says where the value of each parameter came from.
func (t *target) origins() map[string]plan.Origin {
	origins := map[string]plan.Origin{}
	for _, p := range t.template.Parameters() {
		if t.cdk == nil || p.Name != bootstrapParameter {
			origins[p.Name] = t.originOf(p.Name)
		}
	}
	return origins
}

func (t *target) originOf(name string) plan.Origin {
	set := &t.params
	_, hasValue := set.Values[name]
	_, inherited := set.Inherited[name]
	listed, isListed := set.Listed[name]
	switch {
	case !hasValue:
		return plan.FromDefault
	case slices.Contains(set.Kept, name):
		return plan.FromLastDeploy
	case inherited:
		return cmp.Or(t.lastOrigins[name], plan.FromLastDeploy)
	case slices.Contains(set.FromEnvironment, name):
		return plan.FromEnvironment
	case isListed && t.cdk != nil && t.cdk.Parameters[name] == listed:
		return plan.FromCDKApp
	case isListed && t.sam != nil && t.sam.Parameters[name] == listed:
		return plan.FromSAMConfig
	case isListed:
		return plan.FromProject
	}
	return plan.FromCommandLine
}
