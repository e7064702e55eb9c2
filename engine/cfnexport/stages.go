package cfnexport

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// maxImports is how many resources one change set can import.
const maxImports = 200

// StageKind says what a change set is for.
type StageKind string

const (
	Import   StageKind = "import"   // imports resources, with Retain policies and without outputs or stack tags
	Complete StageKind = "complete" // deploys the whole template, still with Retain policies
	Restore  StageKind = "restore"  // deploys the user's template, which restores the original policies
)

// A Stage is one change set of an export. Its template never contains the resource names that Reclaim generated,
// because setting such a name explicitly would make CloudFormation replace the resource.
type Stage struct {
	Kind  StageKind
	Name  string    // the kind; import stages after the first have a number, as in "import-2"
	Draft cfn.Draft // the caller adds the stack name, the change set name and the parameters

	brings  []*Resource
	outputs []string
}

// Stages returns the export's change sets in execution order. Call Identify first. The route must have no obstacles.
func (r *Route) Stages() ([]Stage, error) {
	var stages []Stage
	var imported []string
	for batch := range slices.Chunk(r.WithMethod(cfn.Imported), maxImports) {
		imported = append(imported, idsOf(batch)...)
		body, err := cfn.Cut{Resources: slices.Concat(imported, r.unmadeFor(imported...))}.Of(r.portable.JSON)
		if err != nil {
			return nil, err
		}
		stage := Stage{Kind: Import, Name: string(Import), brings: batch, Draft: cfn.Draft{Template: body, Imports: lists.Map(batch, importOf)}}
		if len(stages) > 0 {
			stage.Name = fmt.Sprint(Import, "-", len(stages)+1)
		}
		stages = append(stages, stage)
	}
	whole, err := cfn.Cut{Resources: lists.SortedKeys(r.declared), Outputs: true}.Of(r.portable.JSON)
	outputs := lists.Map(r.graph.Outputs, func(o template.OutputDef) string { return o.Name })
	tags := r.portable.Tags
	return append(stages,
		Stage{Kind: Complete, Name: string(Complete), brings: r.leftOut(), outputs: outputs, Draft: cfn.Draft{Template: whole, Tags: tags}},
		Stage{Kind: Restore, Name: string(Restore), Draft: cfn.Draft{Template: r.portable.JSON, Tags: tags}},
	), err
}

func importOf(res *Resource) cfn.Import {
	return cfn.Import{ID: res.ID, Type: res.Type, Identifier: res.identifier}
}

// ReachedBy reports whether the stage is already done: the CloudFormation stack s is stable, and has the stage's
// resources, tags and outputs, or for Restore its policies. s may be nil.
func (st *Stage) ReachedBy(s *cfn.Stack) bool {
	if s == nil || !s.Stable() {
		return false
	}
	if st.Kind == Restore {
		return s.HasPoliciesOf(st.Draft.Template)
	}
	for key, text := range st.Draft.Tags {
		if s.Tags[key] != text {
			return false
		}
	}
	lacksOutput := slices.ContainsFunc(st.outputs, func(name string) bool {
		_, has := s.Outputs[name]
		return !has
	})
	return !lacksOutput && !slices.ContainsFunc(st.brings, func(res *Resource) bool { return !s.Has(res.ID) })
}

// Check returns an error unless the change set can be executed and contains exactly the changes that the stage expects.
// s is the CloudFormation stack before the change set is executed, and may be nil.
func (st *Stage) Check(set cfn.ChangeSet, s *cfn.Stack) error {
	if set.Status != "CREATE_COMPLETE" || !set.Available {
		return words.CFNExportSetFailed.With(st.Name, cmp.Or(set.Reason, set.Status))
	}
	var surprises []string
	action := "Add"
	switch st.Kind {
	case Import:
		action = "Import"
		surprises = st.beyondImports(set)
	case Complete:
		surprises = set.Beyond(idsOf(st.brings))
	case Restore:
		surprises = set.BeyondPolicies()
	}
	for _, res := range st.brings {
		shown := slices.ContainsFunc(set.Changes, func(c cfn.Change) bool { return c.ID == res.ID && c.Action == action })
		if isThere := s != nil && s.Has(res.ID); !shown && !isThere {
			surprises = append(surprises, res.ID+" (no "+action+")")
		}
	}
	if len(surprises) > 0 {
		return words.CFNExportWouldDo.With(st.Name, strings.Join(surprises, ", "))
	}
	return nil
}

func (st *Stage) beyondImports(set cfn.ChangeSet) (surprises []string) {
	for _, c := range set.Changes {
		at := slices.IndexFunc(st.brings, func(res *Resource) bool { return res.ID == c.ID })
		switch {
		case at < 0 || c.Action != "Import":
			surprises = append(surprises, c.ID+" ("+c.Action+")")
		case c.Physical != "" && !st.brings[at].goesBy(c.Physical):
			surprises = append(surprises, c.ID+" ("+c.Physical+")")
		}
	}
	return surprises
}
