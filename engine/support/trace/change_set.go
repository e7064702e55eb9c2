package trace

import "reclaim/engine/model/value"

// changeSet is the part of a DescribeChangeSet response that a trace shows. It has no free text, such as StatusReason,
// because that can quote a parameter's value (S32).
type changeSet struct {
	Status          string           `json:",omitempty"`
	ExecutionStatus string           `json:",omitempty"`
	Changes         []resourceChange `json:",omitempty"`
}

type resourceChange struct {
	Action      string
	LogicalID   string `json:"LogicalResourceId"`
	Replacement string `json:",omitempty"`
}

func summarizeChangeSet(response value.Map) changeSet {
	set := changeSet{Status: response.Text("Status"), ExecutionStatus: response.Text("ExecutionStatus")}
	for _, item := range response["Changes"].Items() {
		change := item.Get("ResourceChange").Fields()
		set.Changes = append(set.Changes, resourceChange{
			Action:      change.Text("Action"),
			LogicalID:   change.Text("LogicalResourceId"),
			Replacement: change.Text("Replacement"),
		})
	}
	return set
}
