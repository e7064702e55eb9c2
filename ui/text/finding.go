package text

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// Hold is a stack's lock, and whether its process is alive.
type Hold struct {
	record.Hold
	Alive resource.Tri
	// LastWrite is when its run last wrote to the store; zero if unknown.
	LastWrite time.Time `json:",omitzero"`
}

// Liveness says whether the lock's process is alive.
func (h Hold) Liveness() string {
	switch h.Alive {
	case resource.Yes:
		return "running"
	case resource.No:
		return "dead"
	default:
		return "maybe dead: this machine cannot see whether it still runs"
	}
}

// HoldLine describes the lock in one line.
func (h Hold) HoldLine() string {
	o := h.Owner
	return clean.Clean(fmt.Sprintf("%s, %s on %s, pid %d, %s since %s: %s", h.Execution, o.User, o.Host, o.PID, h.Verb,
		Stamp(h.Since), h.Liveness()))
}

// Held shows a lock and its process, as seen from the process here.
func (pg Page) Held(h Hold, here record.Owner, next []string) string {
	w := pg.open()
	w.line(w.paint(bad, "locked "+clean.Clean(h.Stack.String())))
	rows := [][]string{
		{"run", clean.Clean(h.Execution)},
		{"command", clean.Clean(h.Verb)},
		{"since", Stamp(h.Since)},
	}
	if h.Template != "" {
		rows = append(rows, []string{"template", clean.Clean(h.Template)})
	}
	w.table(2, rows)
	w.process(h, here)
	w.next("next:", next)
	return w.String()
}

// Findings shows each uncertain create with its evidence and options. hold may be nil.
func (pg Page) Findings(stack record.StackID, hold *Hold, list []recovery.Finding, next []string) string {
	w := pg.open()
	w.line(w.paint(bold, "recover  "+clean.Clean(stack.String())))
	if hold != nil {
		w.para(0, warn, "lock: "+hold.HoldLine())
	} else {
		w.line("lock: none")
	}
	if len(list) == 0 {
		w.line("Nothing is uncertain.")
	}
	groups := foldFindings(list)
	for _, group := range groups {
		w.line(w.mark(strings.Repeat("-", w.width())))
		w.finding(&list[group[0]], group[0]+1, len(list))
		w.likeFindings(list, group[1:])
	}
	w.verdicts(list, groups)
	w.next("next:", next)
	return w.String()
}

// verdicts summarizes what --yes does with each group of findings.
func (w *page) verdicts(list []recovery.Finding, groups [][]int) {
	if len(list) < 2 {
		return
	}
	rows := [][]string{{"RESOURCE", "FINDING", "WITH --yes"}}
	for _, group := range groups {
		f := &list[group[0]]
		name := clean.Clean(f.ID)
		if len(group) > 1 {
			name += fmt.Sprintf(" and %d more", len(group)-1)
		}
		does := "nothing: needs you"
		if f.Auto {
			does = describe.Choice(f.Default)
		}
		rows = append(rows, []string{name, clean.Clean(describe.Finding(f).Row), does})
	}
	w.line(w.mark(strings.Repeat("-", w.width())))
	w.table(0, rows)
}

// Finding shows one judged record, as number n of total.
func (pg Page) Finding(f *recovery.Finding, n, total int) string {
	w := pg.open()
	w.finding(f, n, total)
	return w.String()
}

func (w *page) finding(f *recovery.Finding, n, total int) {
	w.line(w.paint(bold, clean.Clean(f.ID)), "  ", clean.Clean(words.Noun(f.Type)+"  "+describe.Finding(f).Row), fmt.Sprintf("  (%d of %d)", n, total))
	w.para(2, bold, f.Summary)
	if f.Physical != "" {
		w.labelled(2, 9, "name", f.Physical, plain)
	}
	if !f.Until.IsZero() {
		w.line("  It is checked again after ", Stamp(f.Until), ".")
	}
	w.line()
	w.line("IS IT YOURS?")
	w.sides(f)
	for i := range f.Candidates {
		w.candidate(&f.Candidates[i])
	}
	for i := range f.Namesakes {
		c := &f.Namesakes[i]
		w.para(2, faint, fmt.Sprintf("left alone: %s, because %s", c.Physical, WhyNoCandidate(c)))
	}
	w.line()
	w.line("WHAT HAPPENED")
	for _, m := range f.Timeline {
		w.labelled(2, 14, clock(m.At), m.Text, plain)
	}
	w.line()
	w.line("WHAT YOU CAN DO")
	for i := range f.Offered {
		w.option(f, i)
	}
}

func secondCreate(c resource.Class) string {
	switch c {
	case resource.Named:
		return "a second create would be refused"
	case resource.Upsert:
		return "a second create would overwrite"
	default:
		return "a second create would make a duplicate"
	}
}

func clock(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format("15:04:05.000")
}

// sides lists the evidence by side. An empty side is shown too, so that its absence is noticed.
func (w *page) sides(f *recovery.Finding) {
	for _, side := range []recovery.Side{recovery.For, recovery.Neutral, recovery.Against, recovery.Missing} {
		found := false
		for _, l := range f.Lines {
			if l.Side != side {
				continue
			}
			found = true
			about := ""
			if l.Candidate > 0 {
				about = fmt.Sprintf("number %d: ", l.Candidate)
			}
			w.labelled(2, 9, string(side), about+l.Text+"  ["+w.source(l)+"]", sideTone(side))
		}
		if !found && side != recovery.Neutral {
			w.labelled(2, 9, string(side), w.none(), plain)
		}
	}
}

func sideTone(s recovery.Side) tone {
	switch s {
	case recovery.For:
		return good
	case recovery.Against:
		return bad
	default:
		return plain
	}
}

func (w *page) source(l recovery.Line) string {
	if l.At.IsZero() {
		return describe.Source(l)
	}
	return describe.Source(l) + ", " + Age(w.Now, l.At)
}

func (w *page) candidate(c *recovery.Candidate) {
	head := fmt.Sprintf("number %d: %s", c.N, c.Physical)
	if len(c.How) > 0 {
		head += ", found by " + describe.FoundBy(c)
	}
	if !c.CreatedAt.IsZero() {
		head += ", created " + Stamp(c.CreatedAt)
	}
	w.para(2, plain, head)
	if c.Strike != "" {
		w.para(4, bad, "Not the one: "+c.StrikeWhy)
	}
	w.fields(c.Fields, describe.FieldChanges(c.Fields))
}

// option shows the word to type for option i, and what it does.
func (w *page) option(f *recovery.Finding, i int) {
	o := &f.Offered[i]
	mark, usual := "  ", ""
	switch {
	case w.Words:
		if o.Choice == f.Default {
			usual = ", which is the usual choice"
		}
	case o.Choice == f.Default:
		mark = "> "
	}
	word := describe.Typed(o.Choice)
	if o.Physical != "" {
		word += ":" + o.Physical
	}
	w.line(mark, w.paint(bold, clean.Clean(word)), usual)
	detail := describe.Option(f, *o).Full
	if o.Choice == record.Replace {
		detail += " Deletes " + o.Loss + "."
	}
	if o.Call != recovery.NoCall {
		detail += " Calls: " + o.Call + "."
	}
	if o.Typed != "" {
		detail += " Asks you to type: " + o.Typed
	}
	w.para(4, plain, detail)
}

func orNone(s string) string {
	if s == "" {
		return "none"
	}
	return s
}

// WhyNoCandidate says why a namesake is only listed.
func WhyNoCandidate(c *recovery.Candidate) string {
	if len(c.Owner) > 0 {
		return "its tags name another owner"
	}
	return "neither its tags nor its settings fit your deploy"
}
