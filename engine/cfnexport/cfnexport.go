// Package cfnexport plans the export of a stack from Reclaim to CloudFormation, and finds the obstacles to it (S82).
//
// The package only reads. Package deploy makes the calls that change something. Start at [Survey], which needs only a
// template and CloudFormation's import support for each resource type. An import from CloudFormation can therefore also
// show whether the stack could be exported again. [Route.Stages] returns the change sets to execute.
//
// Here, an imported resource is a resource that the export adds to CloudFormation with an IMPORT change set.
package cfnexport

import (
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The flags that approve an export's risks. See Consent for the first two, and Route.CheckOutside for OverwriteFlag.
const (
	GapFlag       = "--allow-gap"
	RecreateFlag  = "--allow-recreate"
	OverwriteFlag = "--allow-overwrite"
)

// Route is the plan for exporting one stack to CloudFormation: the method for each resource, and the obstacles.
type Route struct {
	Resources []Resource `json:"resources"` // dependencies first
	Obstacles []Obstacle `json:"obstacles"`
	// Unconfirmed lists the export's assumptions that have not been confirmed on real AWS.
	Unconfirmed []string `json:"unconfirmed"`
	Notes       []string `json:"notes,omitempty"`

	graph    *template.Graph
	portable template.Portable
	declared map[string]*template.PortableResource
	names    *names.Table
	known    *plan.Known // the recorded params and outputs, for resolving Ref and GetAtt
}

// Resource describes how one resource is exported to CloudFormation.
type Resource struct {
	ID       string     `json:"id"`
	Name     string     `json:"name"`
	Type     string     `json:"type"`
	Method   cfn.Method `json:"way,omitempty"`
	Physical string     `json:"physical,omitempty"`
	// Gap is set if the user accepts that this inline policy is briefly missing. That happens if IAM refuses the
	// temporary copy that provides the permissions while CloudFormation creates the policy again.
	Gap bool `json:"gap,omitempty"`

	Importing cfn.Importing `json:"-"`

	// Route.Identify sets the following fields.
	identifier map[string]string // the import identifier, with the template's values where it sets them
	object     string            // the identifier's values as AWS returned them, joined by "|"
	read       *resource.Observation
	goesBy     func(physical string) bool
}

// Obstacle is one reason why a stack cannot be exported as it is.
type Obstacle struct {
	ID      string     `json:"id,omitempty"` // "" if it concerns the whole stack
	Name    string     `json:"name,omitempty"`
	Code    words.Code `json:"code"`
	Message string     `json:"message"`
	Flag    []string   `json:"flag,omitempty"` // the flag and value that override the obstacle, or nil
}

// Consent holds the user's approvals: the logical IDs passed to GapFlag and RecreateFlag.
type Consent struct{ Gaps, Recreates []string }

// Types describes, for each resource type in a template, how CloudFormation can take over a resource of that type.
type Types map[string]cfn.Importing

// ReadTypes looks up CloudFormation's import support for each resource type in the template.
func ReadTypes(ctx context.Context, service cfn.Receiver, g *template.Graph) Types {
	types := Types{}
	for _, r := range g.Resources {
		if _, asked := types[r.Type]; !asked {
			types[r.Type] = service.Importing(ctx, r.Type)
		}
	}
	return types
}

// Block adds an obstacle for the resource id, or for the whole stack if id is "". flag holds the command-line arguments
// that override the obstacle, if any.
func (r *Route) Block(id string, why words.Message, flag ...string) {
	o := Obstacle{ID: id, Code: why.Code, Message: why.String(), Flag: flag}
	if id != "" {
		o.Name = r.names.Of(id)
	}
	r.Obstacles = append(r.Obstacles, o)
}

// Blocks reports whether a resource has an obstacle that no flag can override.
func (r *Route) Blocks(id string) bool {
	return slices.ContainsFunc(r.Obstacles, func(o Obstacle) bool { return o.ID == id && o.Flag == nil })
}

// WithMethod returns the resources that are exported by any of the given methods.
func (r *Route) WithMethod(methods ...cfn.Method) []*Resource {
	return lists.Where(r.Resources, func(res *Resource) bool { return slices.Contains(methods, res.Method) })
}

// Parameters returns the template's parameter values to pass to CloudFormation. Secrets are marked as sensitive.
func (r *Route) Parameters() value.Value { return value.OfMap(r.graph.Parameters) }

func idsOf(resources []*Resource) []string {
	return lists.Map(resources, func(res *Resource) string { return res.ID })
}
