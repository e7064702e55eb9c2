package move

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// checkLeaving refuses to take a resource from a stack that still needs it.
//
// Records of one stack cannot depend on another's. Only an import keeps the new stack from deleting what the old one uses (S62).
func (c *chooser) checkLeaving(m record.Move) error {
	source := c.stack(m.From.Stack)
	if source.Graph.Resource(m.From.ID) != nil {
		return words.MoveStillWanted.With(m, m.From.Stack, m.From.ID)
	}
	if importsFrom(&source.Stack, &c.stack(m.To.Stack).Stack) {
		return nil
	}
	leaving := c.records.newest(m.From)
	for _, user := range state.New(source.Records, nil).Users(leaving.Ref()) {
		id := user.ID
		if by, moves := destination(c.moves, source.address(id)); moves && by.To.Stack == m.From.Stack {
			id = by.To.ID
		}
		if r := source.Graph.Resource(id); r != nil && mentions(r.Sketch(plan.NewKnown().Facts), leaving) {
			return words.MoveStillUsed.With(m, id, m.From.Stack, m.To.Stack)
		}
	}
	return nil
}

// importsFrom reports whether one template imports what another exports.
func importsFrom(importer, exporter *Stack) bool {
	lookups := slices.Clone(importer.Graph.Lookups)
	for _, a := range importer.Graph.Answers {
		lookups = append(lookups, a.Lookup)
	}
	outputs, _ := exporter.Graph.ResolveOutputs(plan.NewKnown().Facts) // its own plan reports an error
	for _, o := range outputs {
		if slices.Contains(lookups, resource.Lookup{Kind: resource.LookupExport, Name: o.Export}) {
			return true
		}
	}
	return false
}

// mentions reports whether params have the name or ARN of a record's object in plain text.
func mentions(params value.Map, r *record.Record) bool {
	arn := r.Output.Text("Arn")
	return slices.ContainsFunc(state.Scalars(value.OfMap(params)), func(text string) bool {
		return text == r.Physical || (arn != "" && strings.Contains(text, arn))
	})
}
