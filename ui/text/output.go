package text

import (
	"cmp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// WhyNotKnown says why an output has no value to show; "" when it has one.
func WhyNotKnown(o record.Output) string {
	switch v := o.Value; {
	case o.IsEncrypted():
		return "it is a secret; " + words.OutputAskByName.With().String()
	case v.HasUnknown():
		return "it was not known at the end of that deploy; it waits for " + strings.Join(v.Waits(), ", ")
	case v.HasSensitive():
		return "it is a secret or comes from a NoEcho parameter, so the store keeps only its hash"
	default:
		return ""
	}
}

// Outputs shows the outputs that a deploy left.
func (pg Page) Outputs(run *record.Run) string {
	w := pg.open()
	w.line(bold, run.Stack.String(), "  as of ", run.ID, ", ", words.Stamp(cmp.Or(run.Ended, run.Began)))
	if len(run.Outputs) == 0 {
		w.para(0, plain, "No outputs.")
	}
	outputs := run.Outputs
	if pg.Brief {
		own, generated := describe.SplitOutputs(outputs)
		outputs = slices.Concat(own, generated)
	}
	for _, o := range outputs {
		why := WhyNotKnown(o)
		shown := w.value(o.Value)
		if why != "" {
			shown = "(not shown)"
		}
		w.output(o.Name, shown)
		w.labelledLines(4, 24).toned(faint, "why", why)
		w.para(28, faint, o.Description)
	}
	return w.String()
}

func (w *page) outputs(outputs []plan.Output) {
	if len(outputs) > 0 {
		w.section(plain, "outputs")
	}
	for _, o := range outputs {
		w.output(o.Name, w.value(o.Value)+describe.OutputHint(o))
	}
}

// outputColumn is the width of the column of output names.
const outputColumn = 26

// output writes one output. On a terminal, a value that does not fit beside its name gets the next line, so that the
// terminal does not break a URL.
func (w *page) output(name, shown string) {
	const indent = 2
	if w.Brief && indent+len(fit(name, outputColumn))+ansi.StringWidth(shown) > w.width() {
		w.para(indent, plain, name)
		w.para(2*indent, plain, shown)
		return
	}
	w.labelledLines(indent, outputColumn).add(name, shown)
}

// withoutCDKExports drops the outputs that the CDK makes for references between stacks. Nobody has written those.
func (pg Page) withoutCDKExports(outputs []plan.Output) []plan.Output {
	if pg.All {
		return outputs
	}
	own, _ := describe.SplitOutputs(outputs)
	return own
}
