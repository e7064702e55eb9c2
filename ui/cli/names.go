package cli

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/plan"
)

// resolveNames puts logical IDs in place of the names in the flags that approve something. Of two resources at one path, a name
// means the one that the approval can be about, so "--allow-delete Api/Deployment" fits every release.
func (c *consent) resolveNames(table *names.Table, mayUse func(id string, grant plan.Grant) bool) error {
	for _, flag := range []struct {
		grant  plan.Grant
		values *[]string
	}{
		{plan.GrantDelete, &c.deletes},
		{plan.GrantReplace, &c.replaces},
		{plan.GrantDataLoss, &c.losses},
		{plan.GrantPresumed, &c.probablyYours},
		{plan.GrantOverwrite, &c.overwrites},
		{plan.GrantAdopt, &c.takeOver},
		{plan.GrantReclaim, &c.decide},
	} {
		fits := func(id string) bool { return mayUse(id, flag.grant) }
		resolved, err := resolveEach(table, flag.grant.Flag(), *flag.values, fits)
		if err != nil {
			return err
		}
		*flag.values = resolved
	}
	return nil
}

// resolveEach resolves the values of a flag, which have the form NAME or NAME=VALUE.
func resolveEach(table *names.Table, flag string, values []string, fits func(id string) bool) ([]string, error) {
	resolved := slices.Clone(values)
	for i, v := range values {
		name, _, _ := strings.Cut(v, "=")
		id, err := table.Resolve(name, fits)
		if err != nil {
			return nil, fmt.Errorf("%s %w", flag, err)
		}
		resolved[i] = id + v[len(name):]
	}
	return resolved, nil
}
