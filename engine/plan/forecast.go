package plan

import (
	"slices"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// VerbForecast is of a plan that says what CloudFormation would do. It is only shown, and never saved or run.
const VerbForecast Verb = "forecast"

// Forecast is what only such a plan has.
type Forecast struct {
	Status    string `json:"status,omitempty"`    // of the stack in CloudFormation; "" if it would be created
	ChangeSet string `json:"changeSet,omitempty"` // the ARN of the one that has the new template
	// Obstacles are the rows that have a risk and are no resources: the stack itself, its nested stacks, exports and parameters.
	Obstacles []Item `json:"obstacles,omitempty"`
	// OnlyOutputs is set if no resource has an edit, but the stack's outputs, tags, parameters or protection do, or a nested stack's policy.
	OnlyOutputs    bool     `json:"onlyOutputs,omitempty"`
	RemovedOutputs []string `json:"removedOutputs,omitempty"`
	Tags           []string `json:"tags,omitempty"` // the keys of the stack's tags that come, change or go
}

// Outlook is what only an item of a forecast has.
type Outlook struct {
	Risks     []Risk         `json:"risks,omitempty"`
	Fails     words.Messages `json:"fails,omitempty"`     // why the update would fail
	MayFail   words.Messages `json:"mayFail,omitempty"`   // why it may fail, where only the deploy can tell
	Unchecked words.Messages `json:"unchecked,omitempty"` // why only the two templates could be compared
	Gone      bool           `json:"gone,omitempty"`      // the object no longer exists
	Drift     []Drifted      `json:"drift,omitempty"`
	// Opened is the access that the drift has opened.
	Opened []exposure.Change `json:"opened,omitempty"`
}

// Drifted is a setting that is not as the deployed template says.
type Drifted struct {
	Path     value.Path  `json:"path"`
	Template value.Value `json:"template"`
	Now      value.Value `json:"now"`
	Fate     DriftFate   `json:"fate"`
}

// DriftFate says what an update does to drift.
type DriftFate string

const (
	DriftStays            DriftFate = "stays"
	DriftOverwritten      DriftFate = "overwritten"
	DriftMayBeOverwritten DriftFate = "may-be-overwritten"
)

// Risk is a kind of row on which a forecast can fail a pipeline.
type Risk string

const (
	RiskFailure Risk = "failure"
	RiskLoss    Risk = "loss"
	RiskDelete  Risk = "delete"
	RiskAccess  Risk = "access"
	RiskDrift   Risk = "drift"
)

// Risks returns all of them, the gravest first.
func Risks() []Risk { return []Risk{RiskFailure, RiskLoss, RiskDelete, RiskAccess, RiskDrift} }

// Has reports whether the item has a risk, or could not be checked for it.
func (o *Outlook) Has(r Risk) bool { return o != nil && slices.Contains(o.Risks, r) }

// WouldFail reports whether the update would fail at the item.
func (o *Outlook) WouldFail() bool { return o != nil && len(o.Fails) > 0 }

// HasDrift reports whether the object is not as the deployed template says.
func (o *Outlook) HasDrift() bool { return o != nil && (o.Gone || len(o.Drift) > 0) }
