package deploy

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// A table loses its StreamSpecification, but an output still has the value !GetAtt Orders.StreamArn. Evaluating that
// output raises no error, because the attribute is merely unknown, as it is while the table is being created. Once every
// resource has finished, no value will come. There are two cases:
//   - The template explains why the attribute does not exist, as here. The output fails, and the deploy exits with 1.
//   - Nothing explains it. AWS may have the attribute although no read has returned it, as is common on emulators. The
//     deploy gets a caveat.

// checkOutputsWithoutValue adds to failed the outputs of the first case, and gives the run the caveats of the second.
// It skips a partial deploy and resources that --no-wait left running, because the next deploy may bring those values.
func (d *deployment) checkOutputsWithoutValue(outputs []plan.Output, failed map[string]error) {
	isComplete := d.isServing() && len(d.lock.Only) == 0 && d.firstUnfinished() == ""
	if !isComplete {
		return
	}
	for _, o := range outputs {
		if failed[o.Name] != nil || !waitsInVain(o, d.hasFinished) {
			continue
		}
		if why := whyOutputCannotExist(d.req.Graph, o); !why.IsZero() {
			failed[o.Name] = why
			continue
		}
		d.outputCaveats = append(d.outputCaveats, unreadOutput(o)...)
	}
}

// HasImpossibleOutput reports whether a plan without changes has an output that needs an attribute which cannot exist.
// Such a plan must run, so that a repeated deploy fails as the first one did.
func HasImpossibleOutput(p *plan.Plan, g *template.Graph) bool {
	isImpossible := func(o plan.Output) bool { return !whyOutputCannotExist(g, o).IsZero() }
	return p.IsComplete() && g != nil && slices.ContainsFunc(p.Outputs, isImpossible)
}

// whyOutputCannotExist names an attribute that an output waits for, and the property that the template would have to set
// for it. It returns the zero message if there is no such attribute.
func whyOutputCannotExist(g *template.Graph, o plan.Output) words.Message {
	for _, awaited := range o.Value.Waits() {
		id, attr, _ := strings.Cut(awaited, ".")
		r := g.Resource(id)
		if r == nil {
			continue
		}
		if param := paramNeededFor(r.Schema, attr); param != "" && resource.IsOff(r.Sketch(nil)[param]) {
			return words.OutputNeedsProperty.With(o.Name, id, attr, param)
		}
	}
	return words.Message{}
}

// paramNeededFor returns the param without which a resource lacks an attribute, or "". An attribute that only repeats a
// param comes from the template, and so needs that param. An immutable param is exempt, because the service may choose
// its value, as it does for a name.
func paramNeededFor(schema *resource.Schema, attr string) string {
	if output := schema.Output(attr); output != nil {
		return output.Needs
	}
	param := schema.Param(attr)
	if param == nil || param.Mode != resource.Mutable {
		return ""
	}
	return attr
}

// waitsInVain reports whether an output has no value although all the resources that it waits for have finished.
func waitsInVain(o plan.Output, hasFinished func(id string) bool) bool {
	awaited := plan.Awaited(o.Value)
	return len(awaited) > 0 && !slices.ContainsFunc(awaited, func(id string) bool { return !hasFinished(id) })
}

func unreadOutput(o plan.Output) []plan.Caveat {
	return plan.CaveatsOf("", words.OutputUnread.With(o.Name, strings.Join(o.Value.Waits(), ", ")))
}

// IdleOutputCaveats repeats the caveats about unread outputs for a deploy of a whole stack that has nothing to run.
func IdleOutputCaveats(p *plan.Plan) (caveats []plan.Caveat) {
	if !p.IsComplete() {
		return nil
	}
	isOfStack := func(id string) bool { return p.Item(id, 0) != nil }
	for _, o := range p.Outputs {
		if waitsInVain(o, isOfStack) {
			caveats = append(caveats, unreadOutput(o)...)
		}
	}
	return caveats
}
