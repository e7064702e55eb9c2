// Package inspect explains a stack that stays in CloudFormation: why it is stuck, which command CloudFormation will accept, and what
// really exists. It needs no store, and only reads.
//
// [Diagnose] reads the events of the last operation. Causes (cause.go) and commands (steps.go) follow from those alone, so they come
// quickly, and also for a template that Reclaim cannot deploy. [Inspection.Check] then reads the resources with the importer's search,
// and compares them with package diff. [Orphans] follows whole histories to what CloudFormation has forgotten.
//
// The package must never send a call that changes something, and never show a value that CloudFormation hides. Start with Diagnose in
// read.go.
//
// A read that fails costs its own detail and nothing else. docs/dev/aws.md has the sources of what is believed of CloudFormation.
package inspect

import (
	"slices"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Env is what an inspection reads from.
type Env struct {
	Stacks   cfn.Reader
	Cloud    resource.Cloud
	Schemas  func(typ string) (*resource.Schema, bool)
	Profile  string // for the commands; may be ""
	Parallel int
	Now      func() time.Time
}

// stacksAtOnce is low because CloudFormation throttles its reads early.
const stacksAtOnce = 4

// Remark is a sentence with its code.
type Remark struct {
	Code words.Code `json:"code"`
	Text string     `json:"text"`
	// Unconfirmed marks what rests on a belief about CloudFormation that neither its documents nor a recording confirm.
	Unconfirmed bool `json:"unconfirmed,omitempty"`

	readFailed bool
}

func remark(code words.Code, args ...any) Remark {
	return Remark{Code: code, Text: code.With(args...).String()}
}

func unconfirmed(code words.Code, args ...any) Remark {
	r := remark(code, args...)
	r.Unconfirmed = true
	return r
}

// Subject is a resource as CloudFormation knows it.
type Subject struct {
	ID       string `json:"id"`   // after those of its nested stacks: "Data/Jobs"
	Name     string `json:"name"` // its construct's path, or else the ID
	Type     string `json:"type,omitempty"`
	Physical string `json:"physical,omitempty"`
}

// Diagnosis is what the events say.
type Diagnosis struct {
	Stack  string         `json:"stack"`
	ID     string         `json:"stackId"`
	Status string         `json:"status"`
	Scope  resource.Scope `json:"scope"`
	ReadAt time.Time      `json:"readAt"`
	Causes []Cause        `json:"causes"` // the root cause first
	Steps  []Step         `json:"steps"`  // alternatives, the gentlest first
	Notes  []Remark       `json:"notes,omitempty"`
}

// Findings are what the reads of the resources add to a Diagnosis.
type Findings struct {
	Resources []Resource     `json:"resources"`
	Forgotten []Orphan       `json:"forgotten"`
	Import    *ImportOutlook `json:"import,omitempty"` // of a stable stack
	Notes     []Remark       `json:"notes,omitempty"`
}

// HasDrift reports whether a read has shown that something is not as CloudFormation believes.
func (f *Findings) HasDrift() bool {
	return slices.ContainsFunc(f.Resources, func(r Resource) bool { return r.State != AsBefore && r.State != Unchecked })
}
