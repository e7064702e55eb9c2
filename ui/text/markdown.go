package text

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// Size limits. GitHub cuts comments at 65,536 characters.
const (
	markdownBytes = 60_000 // of the whole
	markdownTail  = 2_000  // reserved for the footer
	commandRunes  = 1500   // of a command, which is useless when cut
	inertRunes    = 300    // of one text from outside
)

// listedRows is how many harmless rows of a section stand at the top of a pull request. The details have all.
const listedRows = 25

// Markdown is a plan for a pull request: one line for each edit, dangers first, and then the details, folded. Text from outside is inert
// in Markdown and HTML. next are the commands to suggest, and all is the one that lists the whole plan.
func (pg Page) Markdown(p *plan.Plan, next command.Advice, all string) string {
	m := &markdown{all: all}
	r := pg.review(p)
	m.linef("### reclaim %s: %s\n\n%s", inert(string(p.Verb)), code(p.Stack.String()), markdownCounts(r))
	if pg.OnlyOutputs {
		m.linef("\n**%s**", onlyOutputs)
	}
	if parameters := describe.Parameters(p); parameters != "" {
		m.linef("\nparameters: %s", code(parameters))
	}
	m.body(r)
	m.next(next)
	m.linef("\nplan %s, made %s", code(words.Short(p.Fingerprint)), inert(words.Stamp(p.MadeAt)))
	return m.b.String()
}

func (m *markdown) next(advice command.Advice) {
	for _, c := range advice.Next {
		if lost := advice.Loses[c]; lost != "" {
			m.linef("\n**loses:** <code>%s</code>", inertUpTo(lost, commandRunes))
		}
		m.linef("\nnext: <code>%s</code>", inertUpTo(c, commandRunes))
	}
}

// body is all of a plan between its counts and its commands.
func (m *markdown) body(r review) {
	p := r.Plan
	for _, s := range r.Sections {
		m.overview(r, s)
	}
	m.access(p, r.Names)
	for _, note := range p.Notes {
		m.linef("\n> note: %s", code(r.Names.In(note)))
	}
	outside := outsideOf(p, r.Names)
	list(m, heading("SET OUTSIDE THE TEMPLATE", len(outside)), outside, func(o outsider) {
		for _, setting := range o.settings {
			m.linef("- %s %s", code(o.id), code(setting))
		}
	})
	managed := managedOf(p, r.Names)
	list(m, heading("LEFT ALONE", len(managed)), managed, func(v managedValue) {
		m.linef("- %s %s: %s", code(v.id), code(string(v.field.Path)), code(describe.ManagedBy(v.field)))
	})
	foldedList(m, "The changes in detail", r.Unfolded(), func(e *describe.Entry) { m.details(r, e) })
	unverified := unverifiedItems(p)
	foldedList(m, "Unverified settings of "+words.Count(len(unverified), "resource"), unverified, func(it *plan.Item) {
		for _, c := range describe.Unverified(it.Fields) {
			m.linef("- %s %s: %s", code(r.Names.Of(it.ID)), code(string(c.Field.Path)), code(c.Why))
		}
	})
	m.graph(p)
}

func heading(title string, n int) string { return fmt.Sprintf("#### %s (%d)", title, n) }

func unverifiedItems(p *plan.Plan) []*plan.Item {
	return lists.Where(p.Items, func(it *plan.Item) bool { return len(describe.Unverified(it.Fields)) > 0 })
}

// overview writes a section as the UI lists it.
func (m *markdown) overview(r review, s describe.Section) {
	listed := s.Entries
	if mayBeCut(s) {
		listed = listed[:min(len(listed), listedRows)]
	}
	list(m, heading(s.Class.Title(), s.Count), listed, func(e *describe.Entry) {
		m.entryLine(r, e)
		if f := e.Followers; f != nil {
			m.linef("  - %s: %s", f.Name, code(f.Change))
		}
	})
	if rest := s.Entries[len(listed):]; len(rest) > 0 {
		m.linef("- and %d more", countItems(rest))
	}
}

func (m *markdown) entryLine(r review, e *describe.Entry) {
	m.linef("- %s %s, %s: %s%s", inert(e.Action()), code(e.Name), inert(e.Noun), code(e.Change), bracketed(inert(r.remark(e))))
}

// markdown is a comment for a pull request that is being written.
type markdown struct {
	b        bytes.Buffer
	all      string // the command that lists the whole plan
	reserved int    // bytes that are kept for the stacks that follow
}

// limit is the size up to which lists may grow.
func (m *markdown) limit() int { return markdownBytes - markdownTail - m.reserved }

func (m *markdown) linef(format string, a ...any) { fmt.Fprintf(&m.b, format+"\n", a...) }

// markdownCounts summarizes the plan, dangers first.
func markdownCounts(r review) string {
	p := r.Plan
	var counts []string
	if losses := len(lists.Where(p.Items, losesData)); losses > 0 {
		counts = append(counts, strong(words.Plural(losses, "loses", "lose")+" data"))
	}
	for _, s := range r.Sections {
		if s.Class == describe.OpensAccess && s.Count > 0 {
			counts = append(counts, strong(words.Plural(s.Count, "opens", "open")+" access"))
		}
	}
	actions := countActions(p, func(a action.Kind, count string) string {
		if a == action.Noop {
			return count
		}
		return strong(count)
	})
	counts = append(counts, cmp.Or(strings.Join(actions, " · "), "No resources."))
	if outside := p.CountOutside(); outside > 0 {
		counts = append(counts, strong(OutsideCount(outside)))
	}
	if unverified := len(unverifiedItems(p)); unverified > 0 {
		counts = append(counts, fmt.Sprint(unverified, " unverified"))
	}

	line := strings.Join(counts, " · ")
	if r.Size.Changes == 0 {
		return line
	}
	return words.Join("; ", strong(r.Size.String()), r.sends()) + "\n\n" + line
}

func strong(text string) string { return "**" + text + "**" }

// list writes items under a heading, as far as there is room.
func list[T any](m *markdown, heading string, items []T, write func(T)) {
	if len(items) > 0 {
		m.linef("\n%s\n", heading)
	}
	for i, item := range items {
		before := m.b.Len()
		write(item)
		if m.b.Len() > m.limit() {
			m.b.Truncate(before)
			m.linef("- and %d more that do not fit here: %s lists them", len(items)-i, code(m.all))
			return
		}
	}
}

// foldedList is a list that the reader has to open.
func foldedList[T any](m *markdown, summary string, items []T, write func(T)) {
	if len(items) > 0 {
		list(m, "<details><summary>"+summary+"</summary>", items, write)
		m.linef("\n</details>")
	}
}

// details writes an entry as a list item, with its details below it.
func (m *markdown) details(r review, e *describe.Entry) {
	m.entryLine(r, e)
	for _, d := range (Page{}).below(r, e, true) {
		if len(d.diff) > 0 && !d.minor {
			lines := lists.Map(d.diff, func(l describe.Line) string { return inert(l.String()) })
			m.linef("  <pre>\n  %s\n  </pre>\n", strings.Join(lines, "\n  "))
		}
		if d.minor || d.text == "" {
			continue
		}
		if d.level == ofSetting && d.label != "" {
			d.label = code(d.label)
		}
		indent := "  "
		if d.level == ofValue {
			indent = "    "
		}
		m.linef("%s- %s", indent, words.Join(": ", d.label, code(d.text)))
	}
}

// Larger pictures are unreadable in a pull request, and Mermaid refuses over 500 edges.
const maxGraphNodes, maxGraphEdges = 60, 300

// graph adds the picture of what changes, if it shows a dependency and fits.
func (m *markdown) graph(p *plan.Plan) {
	g := GraphOf(p, true)
	if len(g.Edges) == 0 || len(g.Nodes) > maxGraphNodes || len(g.Edges) > maxGraphEdges {
		return
	}
	if picture := g.Mermaid(); m.b.Len()+len(picture) < m.limit() {
		m.linef("\n```mermaid\n%s```", picture)
	}
}

// code shows outside text as code, so that it triggers no mentions or issue links.
func code(s string) string { return "<code>" + inert(s) + "</code>" }

// inert escapes everything that Markdown or HTML could interpret. It makes control characters visible and cuts long text.
func inert(s string) string { return inertUpTo(s, inertRunes) }

func inertUpTo(s string, limit int) string {
	runes := []rune(clean.Clean(s))
	cut := ""
	if len(runes) > limit {
		cut = fmt.Sprintf("… (%d characters)", len(runes))
		runes = runes[:limit]
	}
	var b strings.Builder
	for i, r := range runes {
		if isInert(runes, i) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "&#%d;", r)
		}
	}
	return b.String() + cut
}

// isInert reports whether the character at i can stay as it is.
func isInert(runes []rune, i int) bool {
	r := runes[i]
	switch r {
	case '.': // "www." starts a link without a scheme
		return !strings.EqualFold(string(runes[max(0, i-3):i]), "www")
	case ':': // two are part of a type's name, but one may be part of a link
		afterColon := i > 0 && runes[i-1] == ':'
		beforeColon := i+1 < len(runes) && runes[i+1] == ':'
		return afterColon || beforeColon
	}
	return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(" -/,()=…→‹›«»", r)
}
