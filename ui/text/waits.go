package text

import (
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// Waits is the table of what a deploy waits for.
func (pg Page) Waits(list []*resource.Schema, waitOf func(typ string) resource.Wait) string {
	w := pg.open()
	rows := [][]string{{"TYPE", "UNTIL", "DEADLINE", "DELETE", "FLAG"}}
	for _, s := range list {
		wait, flag := waitOf(s.Type), ""
		if wait.Skippable {
			flag = "no-wait"
		} else if wait.Full != "" {
			flag = "full-wait"
		}
		rows = append(rows, []string{s.Type, wait.Until, words.Span(s.Deadlines.Settle), words.Span(s.Deadlines.Delete), pg.or(flag)})
	}
	w.table(0, rows)
	w.line()
	w.para(0, plain, "Other types are waited for until AWS reports them as done.")
	w.labelled(0, 13, "--no-wait", "skips the marked waits where nothing depends on the resource", plain)
	w.labelled(0, 13, "--full-wait", "also waits for DNS to be in sync and every change to be visible", plain)
	w.labelled(0, 13, "--timeout", "sets a type's deadlines: --timeout AWS::ECS::Service=20m", plain)
	return w.String()
}

// Wait says what a deploy waits for with one type.
func (pg Page) Wait(wait resource.Wait) string {
	text := "\nA deploy waits until it is " + wait.Until + "."
	if wait.Skippable {
		text += " --no-wait may skip that."
	}
	if wait.Full != "" {
		text += " --full-wait waits until it is " + wait.Full + "."
	}
	return text + "\n"
}
