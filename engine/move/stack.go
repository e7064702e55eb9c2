package move

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// Stack combines a stack's template with its stored records and runs.
type Stack struct {
	ID      record.StackID
	Graph   *template.Graph // nil if the template cannot be read
	Records []record.Record
	Runs    []record.Run
	// Path is the stack's path in a CDK app, or "". --move accepts it instead of the stack name.
	Path string
	// Stage separates the environments of one app. Equal properties suggest a move only between stacks of the same
	// stage.
	Stage string
	// Left is set if the app no longer has the stack. Its graph is empty then.
	Left bool

	// The following fields are loaded only if --move specifies a pair, or if the stack was exported to CloudFormation
	// or has ended a trial.
	Tombstones []record.Tombstone
	MovedIDs   []string // the logical IDs that have ever taken part in a move
}

func (s *Stack) address(id string) record.Address { return record.Address{Stack: s.ID.Name, ID: id} }

// isCalled reports whether name is the stack's name or CDK path. An empty name matches every stack.
func (s *Stack) isCalled(name string) bool { return name == "" || name == s.ID.Name || name == s.Path }

// losesResource reports whether a recorded resource is missing from the stack's template, and so may have moved.
func (s Stack) losesResource() bool {
	return slices.ContainsFunc(s.Records, func(r record.Record) bool { return s.Graph.Resource(r.ID) == nil })
}

// outputs resolves the template's outputs with all attributes unknown, so that each value lists the resources it refers
// to.
func (s *Stack) outputs() []template.ResolvedOutput {
	return optional.Value(s.Graph.ResolveOutputs(plan.NewKnown().Attribute))
}

// importsFrom returns the outputs of exporter that this template reads, excluding the lookups listed in before.
func (s *Stack) importsFrom(exporter *Stack, before []resource.Answered) (read []template.ResolvedOutput) {
	lookups := slices.Clone(s.Graph.Lookups)
	for _, a := range s.Graph.Answers {
		lookups = append(lookups, a.Lookup)
	}
	lookups = slices.DeleteFunc(lookups, func(l resource.Lookup) bool {
		return slices.ContainsFunc(before, func(a resource.Answered) bool { return a.Lookup == l })
	})
	if len(lookups) == 0 {
		return nil
	}
	for _, o := range exporter.outputs() {
		reads := func(l resource.Lookup) bool {
			byExport := l.Kind == resource.LookupExport && l.Name == o.Export
			byName := l.Kind == resource.LookupOutput && l.Name == exporter.ID.Name && l.Output == o.Name
			return byExport || byName
		}
		if slices.ContainsFunc(lookups, reads) {
			read = append(read, o)
		}
	}
	return read
}

// namedStack is a stack with the names of its resources.
type namedStack struct {
	Stack
	recordNames, templateNames *names.Table
}

func (s *namedStack) recorded() *names.Table {
	if s.recordNames == nil {
		s.recordNames = record.Names(s.Records)
	}
	return s.recordNames
}

// declared returns the resource names in the template, or nil if the template cannot be read.
func (s *namedStack) declared() *names.Table {
	if s.templateNames == nil && s.Graph != nil {
		s.templateNames = plan.TemplateNames(s.Graph)
	}
	return s.templateNames
}
