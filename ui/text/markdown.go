package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/plan"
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

// Markdown is a plan for a pull request: losses first, ordinary changes folded. Text from outside is inert in Markdown and HTML.
// next are the commands to suggest, and all is the one that lists the whole plan.
func Markdown(p *plan.Plan, next []string, all string) string {
	m := &markdown{all: all}
	m.linef("### reclaim %s: %s", inert(string(p.Verb)), code(p.Stack.String()))
	m.linef("")
	m.linef("%s", strings.Join(m.counts(p), " · "))
	for _, n := range p.Notes {
		m.linef("")
		m.linef("> note: %s", code(n))
	}
	classes := byClass(p)
	for class, groups := range classes[:describe.Ordinary] {
		if len(groups) > 0 {
			m.linef("\n#### %s (%d)\n", describe.Class(class).Title(), countItems(groups))
			m.groups(groups)
		}
	}
	m.section(p, "SET OUTSIDE THE TEMPLATE", func(it *plan.Item) bool { return len(plan.Outside(it.Fields)) > 0 }, m.outside)
	m.section(p, "UNVERIFIED", func(it *plan.Item) bool { return len(describe.Unverified(it.Fields)) > 0 }, m.unverified)
	if groups := classes[describe.Ordinary]; len(groups) > 0 {
		m.linef("\n<details><summary>%s</summary>\n", Plural(countItems(groups), "ordinary change", "ordinary changes"))
		m.groups(groups)
		m.linef("\n</details>")
	}
	m.graph(p)
	m.linef("")
	for _, c := range next {
		m.linef("next: <code>%s</code>", inertUpTo(c, commandRunes))
		m.linef("")
	}
	m.linef("plan %s, made %s", code(Short(p.Fingerprint)), inert(Stamp(p.MadeAt)))
	return m.b.String()
}

type markdown struct {
	b   strings.Builder
	all string // the command that lists the whole plan
}

func (m *markdown) linef(format string, a ...any) { fmt.Fprintf(&m.b, format+"\n", a...) }

// counts summarizes the plan, losses first.
func (m *markdown) counts(p *plan.Plan) []string {
	var out []string
	n, loss, open := p.Counts(), 0, 0
	for i := range p.Items {
		if slices.Contains(p.Items[i].Needs, plan.GrantDataLoss) {
			loss++
		}
		if len(describe.Unverified(p.Items[i].Fields)) > 0 {
			open++
		}
	}
	for _, a := range plan.Actions() {
		switch {
		case n[a] == 0:
		case a == plan.Noop:
			out = append(out, fmt.Sprintf("%d unchanged", n[a]))
		default:
			out = append(out, fmt.Sprintf("**%d %s**", n[a], describe.Action(a)))
		}
	}
	if loss > 0 {
		out = slices.Insert(out, 0, "**"+Plural(loss, "loses", "lose")+" data**")
	}
	if n := p.CountOutside(); n > 0 {
		out = append(out, "**"+OutsideCount(n)+"**")
	}
	if open > 0 {
		out = append(out, fmt.Sprintf("%d unverified", open))
	}
	if len(out) == 0 {
		out = []string{"No resources."}
	}
	return out
}

// section lists the items of a kind under a title, as far as there is room.
func (m *markdown) section(p *plan.Plan, title string, is func(*plan.Item) bool, show func(*plan.Item) string) {
	items := pick(p, is)
	if len(items) == 0 {
		return
	}
	m.linef("\n#### %s (%d)\n", title, len(items))
	m.list(len(items), func(i int) string { return show(items[i]) })
}

func (m *markdown) groups(groups []describe.Group) {
	m.list(len(groups), func(i int) string { return markdownGroup(groups[i]) })
}

func pick(p *plan.Plan, is func(*plan.Item) bool) []*plan.Item {
	var out []*plan.Item
	for i := range p.Items {
		if is(&p.Items[i]) {
			out = append(out, &p.Items[i])
		}
	}
	return out
}

func (m *markdown) list(n int, show func(i int) string) {
	for i := range n {
		text := show(i)
		if m.b.Len()+len(text) > markdownBytes-markdownTail {
			m.linef("- and %d more that do not fit here: %s lists them", n-i, code(m.all))
			return
		}
		m.b.WriteString(text)
	}
}

// markdownGroup is one row as a list item, with its details below it.
func markdownGroup(g describe.Group) string {
	var b strings.Builder
	it := g.Items[0]
	fmt.Fprintf(&b, "- %s %s, %s: %s\n", inert(describe.Action(it.Action)), code(g.Name), inert(g.Noun), code(g.Row))
	row := func(label, text string) {
		if text != "" {
			fmt.Fprintf(&b, "  - %s: %s\n", label, code(text))
		}
	}
	if len(g.Items) > 1 {
		row("resources", strings.Join(idsOf(g), ", "))
	} else if name := cmp.Or(it.Physical, it.Name); name != g.Row {
		row("name", name)
	}
	row("loss", describe.Loss(it).Full)
	for _, reason := range describe.Reasons(it) {
		row("note", reason)
	}
	for _, c := range describe.BlockedFields(it.Fields) {
		row(code(string(c.Field.Path))+" "+string(c.Field.Verdict), c.Why)
	}
	for _, c := range describe.FieldChanges(it.Fields) {
		markdownChange(&b, c)
	}
	row("calls", strings.Join(it.Calls, ", "))
	row("needs", strings.Join(NeedFlags(it, nil), " "))
	return b.String()
}

func markdownChange(b *strings.Builder, c describe.Change) {
	path := code(string(c.Field.Path))
	if !c.Long {
		fmt.Fprintf(b, "  - %s: %s → %s\n", path, code(c.Old), code(c.New))
		return
	}
	lines := c.Diff(false)
	fmt.Fprintf(b, "  - %s:\n    <pre>\n", path)
	for _, l := range lines[:min(len(lines), diffLimit)] {
		fmt.Fprintf(b, "    %s\n", inert(l.String()))
	}
	if len(lines) > diffLimit {
		fmt.Fprintf(b, "    and %d more lines\n", len(lines)-diffLimit)
	}
	b.WriteString("    </pre>\n")
}

func (m *markdown) unverified(it *plan.Item) string {
	var b strings.Builder
	for _, c := range describe.Unverified(it.Fields) {
		fmt.Fprintf(&b, "- %s %s: %s\n", code(it.ID), code(string(c.Field.Path)), code(c.Why))
	}
	return b.String()
}

func (m *markdown) outside(it *plan.Item) string {
	var b strings.Builder
	for _, f := range plan.Outside(it.Fields) {
		fmt.Fprintf(&b, "- %s %s\n", code(it.ID), code(setting(&f)))
	}
	return b.String()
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
		switch {
		case unicode.IsLetter(r), unicode.IsDigit(r), r == ' ', slices.Contains([]rune("-/,()=…→‹›"), r):
			b.WriteRune(r)
		case r == '.' && !strings.EqualFold(string(runes[max(0, i-3):i]), "www"): // a link without a scheme
			b.WriteRune(r)
		case r == ':' && (i > 0 && runes[i-1] == ':' || i+1 < len(runes) && runes[i+1] == ':'): // of a type, and of no link
			b.WriteRune(r)
		default:
			fmt.Fprintf(&b, "&#%d;", r)
		}
	}
	return b.String() + cut
}
