// Package cfnexport works out how a stack goes from Reclaim to CloudFormation, and what is in the way (S82).
//
// It only reads: package deploy makes the calls that change something. Start at [Survey], which needs nothing but a template and
// the facts about its types, so that an import can show the way back too. [Route.Stages] gives the change sets with their checks.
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

// The flags that give Consent.
const (
	GapFlag       = "--allow-gap"
	RecreateFlag  = "--allow-recreate"
	OverwriteFlag = "--allow-overwrite"
)

// Route is how a stack gets to CloudFormation.
type Route struct {
	Resources []Resource `json:"resources"` // each after those that it refers to
	Obstacles []Obstacle `json:"obstacles"`
	// Unconfirmed is what the route relies on, although nobody has seen it on AWS.
	Unconfirmed []string `json:"unconfirmed"`
	Notes       []string `json:"notes,omitempty"`

	graph    *template.Graph
	portable template.Portable
	declared map[string]*template.PortableResource
	names    *names.Table
	known    *plan.Known // what the records say
}

// Resource is one resource on its way.
type Resource struct {
	ID       string     `json:"id"`
	Name     string     `json:"name"`
	Type     string     `json:"type"`
	Method   cfn.Method `json:"way,omitempty"`
	Physical string     `json:"physical,omitempty"`
	// Gap is set if the user accepts that the policy is missing for a moment, should IAM refuse its copy.
	Gap bool `json:"gap,omitempty"`

	Importing cfn.Importing `json:"-"`

	// Identify sets the rest.
	identifier map[string]string // as the template spells it
	object     string            // the same as a read spells it
	read       *resource.Observation
	goesBy     func(physical string) bool
}

// Obstacle is one reason why a stack cannot be exported as it is.
type Obstacle struct {
	ID      string     `json:"id,omitempty"` // "" if it concerns the whole stack
	Name    string     `json:"name,omitempty"`
	Code    words.Code `json:"code"`
	Message string     `json:"message"`
	Flag    []string   `json:"flag,omitempty"` // the arguments that get past it, if any do
}

// Consent has the logical IDs that the flags name.
type Consent struct{ Gaps, Recreates []string }

// Types has the facts about a template's types.
type Types map[string]cfn.Importing

// ReadTypes asks about each type of a graph.
func ReadTypes(ctx context.Context, service cfn.Receiver, g *template.Graph) Types {
	types := Types{}
	for _, r := range g.Resources {
		if _, asked := types[r.Type]; !asked {
			types[r.Type] = service.Importing(ctx, r.Type)
		}
	}
	return types
}

// Block adds an obstacle. id is "" for one of the whole stack.
func (r *Route) Block(id string, why words.Message, flag ...string) {
	o := Obstacle{ID: id, Code: why.Code, Message: why.String(), Flag: flag}
	if id != "" {
		o.Name = r.names.Of(id)
	}
	r.Obstacles = append(r.Obstacles, o)
}

// Blocks reports whether a resource has an obstacle that no flag gets past.
func (r *Route) Blocks(id string) bool {
	return slices.ContainsFunc(r.Obstacles, func(o Obstacle) bool { return o.ID == id && o.Flag == nil })
}

// WithMethod returns the resources that take one of some ways.
func (r *Route) WithMethod(methods ...cfn.Method) []*Resource {
	return lists.Where(r.Resources, func(res *Resource) bool { return slices.Contains(methods, res.Method) })
}

// Parameters returns the values that CloudFormation gets. The secret ones are sensitive.
func (r *Route) Parameters() value.Value { return value.OfMap(r.graph.Parameters) }

func idsOf(resources []*Resource) []string {
	return lists.Map(resources, func(res *Resource) string { return res.ID })
}
