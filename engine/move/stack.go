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

// Stack is a template with what the store has of its stack.
type Stack struct {
	ID      record.StackID
	Graph   *template.Graph // nil if the template cannot be read
	Records []record.Record
	Runs    []record.Execution
	// Path is its name in a CDK app, which --move takes too. It may be "".
	Path string
	// Stage keeps the environments of one app apart: equal settings suggest a move only between stacks of one stage.
	Stage string
	// Left is set if the app no longer has the stack. Its graph is empty then.
	Left bool

	// These are read only for a typed move, or if the stack has been exported or has ended a trial.
	Notes    []record.Tombstone
	MovedIDs []string // those that have ever taken part in a move
}

func (s *Stack) address(id string) record.Address { return record.Address{Stack: s.ID.Name, ID: id} }

// isCalled reports whether a stack's name in a pair means this one. No name means all.
func (s *Stack) isCalled(name string) bool { return name == "" || name == s.ID.Name || name == s.Path }

// losesResource reports whether a recorded resource is not in the stack's template. Otherwise nothing can have moved from it.
func (s Stack) losesResource() bool {
	return slices.ContainsFunc(s.Records, func(r record.Record) bool { return s.Graph.Resource(r.ID) == nil })
}

// outputs returns the template's outputs. Each waits for all the resources that it is made of, which names them.
func (s *Stack) outputs() []template.ResolvedOutput {
	return optional.Value(s.Graph.ResolveOutputs(plan.NewKnown().Attribute))
}

// importsFrom returns the outputs of another stack that the template reads. Those that it has read before do not count.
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

// declared is nil if the template cannot be read.
func (s *namedStack) declared() *names.Table {
	if s.templateNames == nil && s.Graph != nil {
		s.templateNames = plan.TemplateNames(s.Graph)
	}
	return s.templateNames
}
