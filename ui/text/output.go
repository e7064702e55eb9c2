package text

import (
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// WhyNotKnown says why an output has no value to show; "" when it has one.
func WhyNotKnown(v value.Value) string {
	switch {
	case v.HasUnknown():
		return "it was not known at the end of that deploy; it waits for " + strings.Join(v.Waits(), ", ")
	case v.HasSensitive():
		return "it is a secret or comes from a NoEcho parameter, so the store keeps only its hash"
	default:
		return ""
	}
}

// Outputs shows the outputs that a deploy left.
func (pg Page) Outputs(e *record.Execution) string {
	w := pg.open()
	w.line(bold, e.Stack.String(), "  as of ", e.ID, ", ", words.Stamp(e.Ended))
	if len(e.Outputs) == 0 {
		w.para(0, plain, "No outputs.")
	}
	for _, o := range e.Outputs {
		why := WhyNotKnown(o.Value)
		shown := w.value(o.Value)
		if why != "" {
			shown = "(not shown)"
		}
		w.facts(2, 26).add(o.Name, shown)
		w.facts(4, 24).toned(faint, "why", why)
		w.para(28, faint, o.Description)
	}
	return w.String()
}

func (w *page) outputs(outputs []plan.Output) {
	if len(outputs) > 0 {
		w.section(plain, "outputs")
	}
	for _, o := range outputs {
		w.facts(2, 26).add(o.Name, w.value(o.Value))
	}
}

// withoutCDKExports drops the outputs that the CDK makes for references between stacks. Nobody has written those.
func (pg Page) withoutCDKExports(outputs []plan.Output) []plan.Output {
	return lists.Filter(outputs, func(o plan.Output) bool {
		isReference := strings.HasPrefix(o.Name, "ExportsOutput") || strings.HasPrefix(o.Name, "PublishOutput")
		return pg.All || !isReference
	})
}
