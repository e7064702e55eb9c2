package stackinfo

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// Deployed is what a stack has in AWS, according to the store.
type Deployed struct {
	Stack      record.StackID     `json:"stack"`
	Resources  []Resource         `json:"resources"` // by name, the newest generation first
	Outputs    []record.Output    `json:"outputs"`
	Unreadable []record.BadRecord `json:"unusable"`
	CheckedAt  time.Time          `json:"checkedAt,omitzero"` // set by repair.Repair.Checked
	Notes      []string           `json:"notes,omitempty"`    // the notes of that drift check

	Names *names.Table `json:"-"`
}

// Resource is one recorded generation of a resource.
type Resource struct {
	ID        string        `json:"id"`
	Name      string        `json:"name"`
	Construct string        `json:"construct,omitempty"`
	Type      string        `json:"type"`
	Gen       int           `json:"gen"`
	Status    record.Status `json:"status"`
	Physical  string        `json:"physical,omitempty"`

	Settings value.Map `json:"settings,omitempty"` // the properties as last deployed, with secrets hashed
	Outputs  value.Map `json:"outputs,omitempty"`  // the attributes that AWS returned, with secrets hashed

	Uses      []string      `json:"uses,omitempty"`   // logical IDs
	UsedBy    []string      `json:"usedBy,omitempty"` // logical IDs
	InOutputs []StackOutput `json:"inOutputs,omitempty"`

	History []HistoryEntry  `json:"history,omitempty"` // newest first; see Histories
	Drift   *plan.DriftItem `json:"drift,omitempty"`   // nil unless it was compared with AWS

	Record *record.Record `json:"-"`
}

// StackOutput is a stack output that refers to a resource.
type StackOutput struct {
	Name       string   `json:"name"`
	ImportedBy []string `json:"importedBy,omitempty"` // names of stacks
}

// Deployed returns a stack's recorded resources and outputs from the store. It omits the histories, which require reading
// the whole journal.
func (si *Reader) Deployed(ctx context.Context, id record.StackID) (*Deployed, error) {
	return si.Read(ctx, func(v record.View) (*Deployed, error) {
		records, bad, recordErr := v.Records(id)
		runs, runErr := v.Runs(id)
		if err := cmp.Or(recordErr, runErr); err != nil {
			return nil, err
		}
		d := &Deployed{Stack: id, Unreadable: bad, Names: record.Names(records)}
		if len(records) > 0 {
			d.Outputs = record.LastOutputs(runs)
		}
		inOutputs, err := outputsByResource(v, id, d.Outputs, plan.LastWithOutputs(runs))
		d.Resources = resourcesOf(records, d.Names, inOutputs)
		return d, err
	})
}

func resourcesOf(records []record.Record, table *names.Table, inOutputs map[record.Ref][]StackOutput) []Resource {
	users := map[record.Ref][]string{}
	for i := range records {
		for _, used := range records[i].DependsOn {
			// Generations of one resource are adjacent, so comparing with the last entry avoids duplicates.
			if known := users[used]; len(known) == 0 || known[len(known)-1] != records[i].ID {
				users[used] = append(known, records[i].ID)
			}
		}
	}
	resources := make([]Resource, len(records))
	for i := range records {
		r := &records[i]
		resources[i] = Resource{
			ID:        r.ID,
			Name:      table.Of(r.ID),
			Construct: r.Construct,
			Type:      r.Type,
			Gen:       r.Gen,
			Status:    r.Status,
			Physical:  r.Physical,
			Settings:  r.Params,
			Outputs:   r.Output,
			UsedBy:    users[r.Ref()],
			InOutputs: inOutputs[r.Ref()],
			Record:    r,
		}
		for _, used := range r.DependsOn {
			resources[i].Uses = append(resources[i].Uses, used.ID)
		}
	}
	slices.SortFunc(resources, func(x, y Resource) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(y.Gen, x.Gen)) })
	return resources
}

// outputsByResource maps each resource to the outputs that refer to it. run is the run that stored the outputs.
func outputsByResource(v record.View, id record.StackID, outputs []record.Output, run *record.Run) (map[record.Ref][]StackOutput, error) {
	if run == nil {
		return nil, nil
	}
	uses, err := state.UsesOf(v, id)
	if err != nil {
		return nil, err
	}
	byResource := map[record.Ref][]StackOutput{}
	for _, o := range outputs {
		use := StackOutput{Name: o.Name}
		for _, stack := range uses.Importers(id, o) {
			use.ImportedBy = append(use.ImportedBy, stack.Name)
		}
		for _, source := range run.OutputSources[o.Name] {
			byResource[source] = append(byResource[source], use)
		}
	}
	return byResource, nil
}
