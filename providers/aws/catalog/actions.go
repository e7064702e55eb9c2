package catalog

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/providers/aws/native"
)

// iamNames has the operations that IAM knows by another name.
var iamNames = map[string]string{
	"budgets:CreateBudget": "budgets:ModifyBudget", "budgets:UpdateBudget": "budgets:ModifyBudget",
	"budgets:DeleteBudget": "budgets:ModifyBudget", "budgets:DescribeBudget": "budgets:ViewBudget",
}

// Actions returns the IAM actions of a table's operations, by "create", "read", "update", "delete" and "list".
func Actions(name string) map[string][]string {
	d, ok := definitions[name]
	if !ok || d.service.Host == "s3" { // its actions are not named after operations, and the registry has them
		return nil
	}
	p, ok := d.open(nil).(*native.Provider)
	if !ok {
		return nil
	}
	ops := map[string][]native.Op{"create": {p.Type.Create, p.Tags.Add}, "read": {p.Type.Read, p.Tags.Read},
		"delete": {p.Type.Delete}, "list": {p.List},
		"update": append(slices.Collect(maps.Values(p.Clear)), p.Tags.Add, p.Tags.Remove)}
	for _, part := range p.Parts {
		ops["read"] = append(ops["read"], part.Op)
	}
	for _, w := range p.Writes {
		ops["update"] = append(append(ops["update"], w.Op), w.Others...)
		if w.AfterCreate {
			ops["create"] = append(ops["create"], w.Op)
		}
	}
	actions := map[string][]string{}
	for call, all := range ops {
		for _, op := range all {
			if op.Name != "" {
				action := cmp.Or(d.service.Signing, d.service.Host) + ":" + op.Name
				actions[call] = append(actions[call], cmp.Or(iamNames[action], action))
			}
		}
	}
	return actions
}
