package cli

import (
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"reclaim/engine/record"
)

// where is what --region and --scope say. It chooses among stacks of one name.
type where struct{ region, scope string }

func whereOf(c *cobra.Command) where {
	region, _ := c.Flags().GetString("region")
	scope, _ := c.Flags().GetString("scope") // not every command has it
	return where{region, scope}
}

func (w where) has(id record.StackID) bool {
	return (w.region == "" || w.region == id.Scope.Region) && (w.scope == "" || id.Matches(id.Name+"@"+w.scope))
}

// narrow leaves the stacks that the flags name, and of those the ones most in use. Flags that name none leave all.
func (w where) narrow(v record.View, ids []record.StackID) ([]record.StackID, error) {
	named := slices.DeleteFunc(slices.Clone(ids), func(id record.StackID) bool { return !w.has(id) })
	var live, ran []record.StackID
	for _, id := range named {
		planned, planErr := onlyPlanned(v, id)
		records, bad, recordErr := v.Records(id)
		if err := errors.Join(planErr, recordErr); err != nil {
			return nil, err
		}
		if _, held, err := v.Hold(id); held || err != nil || len(records)+len(bad) > 0 { // a hold that cannot be read is one too
			live = append(live, id)
		}
		if !planned {
			ran = append(ran, id)
		}
	}
	for _, some := range [][]record.StackID{live, ran, named} {
		if len(some) > 0 {
			return some, nil
		}
	}
	return ids, nil
}
