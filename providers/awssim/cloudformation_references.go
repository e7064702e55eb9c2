package awssim

import "reclaim/providers/awssim/models"

var ssmReference = pattern(`\{\{resolve:ssm:([^{}]+)\}\}`)

// resolveSSM gives each {{resolve:ssm:…}} in evaluated properties its present value. One that names no parameter stays as it is.
func (r *stackRun) resolveSSM(v any) any {
	switch v := v.(type) {
	case []any:
		return mapped(v, r.resolveSSM)
	case map[string]any:
		out := map[string]any{}
		for key, member := range v {
			out[key] = r.resolveSSM(member)
		}
		return out
	case string:
		return ssmReference().ReplaceAllStringFunc(v, func(reference string) string {
			if p := r.s.shownParameter(r.c, ssmReference().FindStringSubmatch(reference)[1]); p != nil {
				return models.Text(p, "Value")
			}
			return reference
		})
	}
	return v
}
