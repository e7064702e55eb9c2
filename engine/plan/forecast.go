package plan

import (
	"slices"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// VerbForecast marks a plan that predicts what CloudFormation would do. Such a plan is displayed, but never saved or
// run.
const VerbForecast Verb = "forecast"

// Forecast holds the additional data of a plan with VerbForecast.
type Forecast struct {
	Status    string `json:"status,omitempty"`    // the CloudFormation stack's status; "" if it would be created
	ChangeSet string `json:"changeSet,omitempty"` // the ARN of the change set with the new template
	// Obstacles lists the risks that belong to the stack itself, a nested stack, an export or a parameter, instead of to
	// a resource.
	Obstacles []Item `json:"obstacles,omitempty"`
	// OnlyOutputs is set if no resource changes, but the forecast must not say "No changes". For example, the stack's
	// outputs, tags, parameters or protection change, a nested stack's policy changes, or the template may be rejected.
	OnlyOutputs    bool     `json:"onlyOutputs,omitempty"`
	RemovedOutputs []string `json:"removedOutputs,omitempty"`
	Tags           []string `json:"tags,omitempty"` // keys of added, changed or removed stack tags
	// LacksValue is set if the template uses something outside the stack that does not exist, such as an export.
	LacksValue bool `json:"-"`
}

// Outlook holds a forecast's predictions for one item: risks, failures and drift.
type Outlook struct {
	Risks     []Risk         `json:"risks,omitempty"`
	Fails     words.Messages `json:"fails,omitempty"`     // why the update would fail
	MayFail   words.Messages `json:"mayFail,omitempty"`   // why it may fail, where only the deploy can tell
	Unchecked words.Messages `json:"unchecked,omitempty"` // why the live resource was not checked
	Gone      bool           `json:"gone,omitempty"`      // the object no longer exists
	Drift     []Drifted      `json:"drift,omitempty"`
	// Opened lists the ways in which the drift has widened access to the resource.
	Opened []exposure.Change `json:"opened,omitempty"`
}

// Drifted is a property whose live value differs from the deployed template.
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

// Risk is a category of forecast findings. A pipeline can choose to fail on each category.
type Risk string

const (
	RiskFailure Risk = "failure"
	RiskLoss    Risk = "loss"
	RiskDelete  Risk = "delete"
	RiskAccess  Risk = "access"
	RiskDrift   Risk = "drift"
)

// Risks returns all risk categories, the most serious first.
func Risks() []Risk { return []Risk{RiskFailure, RiskLoss, RiskDelete, RiskAccess, RiskDrift} }

// Has reports whether the item has a risk, or could not be checked for it.
func (o *Outlook) Has(r Risk) bool { return o != nil && slices.Contains(o.Risks, r) }

// WouldFail reports whether the update would fail at the item.
func (o *Outlook) WouldFail() bool { return o != nil && len(o.Fails) > 0 }

// HasDrift reports whether the object is gone or differs from the deployed template.
func (o *Outlook) HasDrift() bool { return o != nil && (o.Gone || len(o.Drift) > 0) }
