package plan

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// DriftStates returns all states in display order.
func DriftStates() []verdict.Kind {
	return []verdict.Kind{verdict.DriftUnfinished, verdict.Denied, verdict.InvalidRead, verdict.ReadFailed, verdict.DriftGone,
		verdict.DriftAnother, verdict.DriftDiffers, verdict.DriftOwesWork, verdict.DriftOutside, verdict.NotVisible, verdict.DriftUnchecked,
		verdict.DriftNone}
}

// DriftItem is the result of comparing one resource's record with its object in AWS.
type DriftItem struct {
	ID       string        `json:"id"`
	Type     string        `json:"type"`
	Gen      int           `json:"gen"`
	Rev      uint64        `json:"-"` // the revision of the record that was compared
	Status   record.Status `json:"status"`
	Physical string        `json:"physical,omitempty"`
	State    verdict.Kind  `json:"state"`
	// Construct is the resource's construct path in a CDK app.
	Construct string         `json:"construct,omitempty"`
	Detail    string         `json:"detail,omitempty"`
	Why       words.Messages `json:"why,omitempty"` // Detail as codes
	// Fields lists the properties that differ or could not be compared.
	Fields  []diff.Field `json:"fields,omitempty"`
	Matches int          `json:"matches"` // how many fields are the same
	// Late is set if the read shows a value from before the last write, and it is too early to call that drift.
	Late bool `json:"-"`
	// Access lists the ways in which the drift has widened access to the resource.
	Access []exposure.Change `json:"access,omitempty"`
	ReadAt time.Time         `json:"readAt,omitzero"`
}

// Drifted reports whether the object differs from its record.
func (it *DriftItem) Drifted() bool {
	return slices.Contains([]verdict.Kind{verdict.DriftDiffers, verdict.DriftOutside, verdict.DriftGone, verdict.DriftAnother}, it.State)
}

// Missing reports whether the read did not show the record's object.
func (it *DriftItem) Missing() bool {
	unseen := it.State == verdict.NotVisible && !it.Late
	return unseen || it.State == verdict.DriftGone || it.State == verdict.DriftAnother
}

// Unreadable reports whether the comparison failed.
func (it *DriftItem) Unreadable() bool {
	return it.State == verdict.Denied || it.State == verdict.InvalidRead || it.State == verdict.ReadFailed
}

// Drift is the result of comparing every record of a stack with its object in AWS. Unverified fields are listed, but
// are not drift (S29).
type Drift struct {
	Stack record.StackID `json:"stack"`
	Items []DriftItem    `json:"items"` // in the order of the records
	Notes []string       `json:"notes,omitempty"`
}

// Drifted reports whether any object differs from its record.
func (d *Drift) Drifted() bool {
	return slices.ContainsFunc(d.Items, func(it DriftItem) bool { return it.Drifted() })
}

// OwesWork reports whether any resource has a rollout, such as a traffic shift, that has not succeeded. That is not
// drift, but the stack does not match its records either.
func (d *Drift) OwesWork() bool {
	return slices.ContainsFunc(d.Items, func(it DriftItem) bool { return it.State == verdict.DriftOwesWork })
}

// NoteCustom notes that custom resources were not compared, since nothing can read them.
func (d *Drift) NoteCustom() {
	var ids []string
	for _, it := range d.Items {
		if resource.IsCustom(it.Type) {
			ids = append(ids, it.ID)
		}
	}
	if len(ids) > 0 {
		d.Notes = append(d.Notes, words.CustomNoDrift.With(strings.Join(slices.Compact(ids), ", ")).String())
	}
}

// NoteNotAccepted notes the resources whose drift cannot be accepted, because the template sets those values.
func (d *Drift) NoteNotAccepted() {
	var ids []string
	for _, it := range d.Items {
		if it.State == verdict.DriftDiffers {
			ids = append(ids, it.ID)
		}
	}
	if len(ids) > 0 {
		d.Notes = append(d.Notes, words.DriftNotAccepted.With(strings.Join(slices.Compact(ids), ", ")).String())
	}
}

// Set gives the item its state, and replaces its explanation.
func (it *DriftItem) Set(state verdict.Kind, why words.Message) {
	it.State = state
	it.Why = nil
	it.Also(why)
}

// Also adds to the item's explanation.
func (it *DriftItem) Also(why words.Message) {
	it.Why = append(it.Why, why)
	it.Detail = it.Why.String()
}

// Outside returns the fields that the template does not set and that were set outside Reclaim.
func Outside(fields []diff.Field) []diff.Field {
	var out []diff.Field
	for i := range fields {
		if fields[i].Outside {
			out = append(out, fields[i])
		}
	}
	return out
}

// CountOutside is how many fields of all items were set outside the template.
func (p *Plan) CountOutside() int {
	n := 0
	for i := range p.Items {
		n += len(Outside(p.Items[i].Fields))
	}
	return n
}

// SetOutside returns the items that have values set outside the template.
func (d *Drift) SetOutside() []DriftItem {
	return slices.DeleteFunc(slices.Clone(d.Items), func(it DriftItem) bool { return len(Outside(it.Fields)) == 0 })
}
