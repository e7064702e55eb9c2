package tui

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// outputText lists the user's own outputs, and only counts those that the CDK generates.
func outputText(outputs []record.Output) widget.Text {
	own, generated := describe.SplitOutputs(outputs)
	out := outputLines(own)
	if len(generated) > 0 {
		out.Say(theme.Dim, words.Count(len(generated), "export")+" that the CDK generated for other stacks")
	}
	return out
}

// outputLines has a line for each output. A value that does not fit beside its name moves to the next line as a whole,
// so that a URL can be clicked.
func outputLines(outputs []record.Output) (out widget.Text) {
	const column = 12
	for _, o := range outputs {
		out.Pair(dim(o.Name), column, plain(describe.Value(o.Value)+describe.OutputHint(o)))
		out[len(out)-1].Hang = 0
	}
	return out
}

// outputClips offers all outputs for copying, the user's own first.
func outputClips(outputs []record.Output) []clip {
	own, generated := describe.SplitOutputs(outputs)
	return lists.Map(slices.Concat(own, generated), func(o record.Output) clip {
		return clip{o.Name, describe.Value(o.Value)}
	})
}

// outputsBanner shows the user's own outputs above a result. Only there do they have the full width of the screen.
func outputsBanner(outputs []record.Output) widget.Detail {
	own, _ := describe.SplitOutputs(outputs)
	return widget.Detail{Title: "Outputs (y copies)", Lead: outputLines(own)}
}

// outputs returns the outputs of all stacks. The user's own outputs are named STACK:NAME.
func (s *series) outputs() (all []record.Output) {
	for _, run := range s.runs {
		own, generated := describe.SplitOutputs(run.outputs())
		for i := range own {
			own[i].Name = plan.Qualified(run.path(), own[i].Name)
		}
		all = slices.Concat(all, own, generated)
	}
	return all
}
