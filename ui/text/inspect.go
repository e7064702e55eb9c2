package text

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

var gravityTones = map[describe.Gravity]tone{describe.Calm: bold, describe.Doubtful: warn, describe.Grave: bad}

// InspectHead is the first line of what inspect prints.
func (pg Page) InspectHead(title, status string, scope resource.Scope) string {
	w := pg.open()
	w.line(bold, words.Join("  ", title, status), "  in CloudFormation, ", scope.Account, "/", scope.Region)
	return w.String()
}

// Chapters prints what is known of CloudFormation's stacks. Commands stay on one line, so that they can be copied.
func (pg Page) Chapters(chapters []describe.Chapter) string {
	w := pg.open()
	for _, c := range chapters {
		if c.Folded && !pg.All {
			w.blank()
			w.line(gravityTones[c.Gravity], c.Title, "  --all lists them")
			continue
		}
		w.section(gravityTones[c.Gravity], c.Title)
		for _, p := range c.Points {
			w.point(p)
		}
	}
	return w.String()
}

func (w *page) point(p describe.Point) {
	const indent = 2
	head := w.labelledLines(0, indent)
	head.add(w.sign(p.Sign, ""), words.Join(w.sign("  ", ", "), p.Name, p.Noun, p.Text))
	if p.Command != "" {
		w.labelledLines(2*indent, 0).commands("", p.Command)
	}
	w.table(2*indent, p.Table)
	for _, l := range p.Diff {
		w.diffLine(l)
	}
	for _, sentence := range p.Sentences {
		w.para(2*indent, plain, sentence)
	}
	w.labelledLines(3*indent, 0).commands("", p.Log...)
}
