package text

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"reclaim/engine/model/action"
	"reclaim/engine/pipeline"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// This file formats a plan as a pull request comment, for "reclaim plan --markdown". The comment has the counts, a list
// under each heading such as "#### LOSES DATA (1)", and then the details in <details> elements. Two limits shape the
// code:
//   - Names and values come from templates and from AWS. A value such as "@team #12 </details>" must not notify a team,
//     link an issue or end an element. Such text therefore passes through inert, which escapes it.
//   - A comment has a maximum size. Lists are written by list, which stops when the room runs out, and the most
//     dangerous changes come first.
//
// Start at Page.Markdown, and then read markdown.body.

// Size limits. GitHub cuts comments at 65,536 characters.
const (
	markdownBytes = 60_000                       // of the whole
	markdownTail  = 2_000                        // reserved for the footer
	markdownLists = markdownBytes - markdownTail // the size up to which lists may grow
	gateBytes     = 2_000                        // of each of the two lists that a gate adds to the whole
	commandRunes  = 1500                         // of a command, which is useless when cut
	inertRunes    = 300                          // of one text from outside
)

// listedRows is how many harmless rows of a section stand at the top of a pull request. The details have all.
const listedRows = 25

// Markdown is a review for a pull request: one line for each edit, dangers first, and then the details, folded. Text from outside is inert
// in Markdown and HTML. next are the commands to suggest, and all is the one that lists the whole plan.
func (pg Page) Markdown(of *describe.Review, next command.Advice, all string) string {
	m := &markdown{all: all}
	mask := cmp.Or(pg.Mask, redact.New(nil))
	r := pg.review(of.ForComment(mask))
	subject := code(r.Stacks[0].Plan.Stack.String())
	made := ", made " + inert(words.Stamp(r.Stacks[0].Plan.MadeAt))
	if isApp(of) {
		subject = code(r.App) + ", " + r.CountStacks()
	}
	title, footer := "reclaim "+string(r.Verb()), "plan "+code(r.fingerprint())
	if of.IsForecast() {
		title, footer = "reclaim review, a "+describe.ForecastTitle, "forecast"
	}
	m.linef("### %s: %s\n\n%s", inert(title), subject, markdownCounts(r))
	m.unplanned(r.Errors)
	if r.Unread.Any() {
		m.linef("\n**Not compared:** <code>%s</code>", inertUpTo(r.Unread.What(), commandRunes))
	}
	list(m, "", r.Refusals, func(why string) {
		m.linef("\n**Nothing can be sent:** <code>%s</code>", inertUpTo(why, commandRunes))
	})
	list(m, "", r.Dropped, func(note words.Message) { m.linef("\n**Left behind:** %s", code(note.String())) })
	switch {
	case r.OnlyGuards() != "" && r.Size.Resources == 0:
		m.linef("\n**%s**", r.OnlyGuards())
	case len(r.OnlyOutputs) > 0 && r.Size.Resources == 0:
		m.linef("\n**%s**", r.onlyOutputs())
	case len(r.OnlyOutputs) > 0:
		m.linef("\n%s", inert(r.outputsOnlyIn()))
	}
	m.body(r, pg.parameterLines(r.Review))
	if r.Hidden > 0 {
		m.linef("\n%s", describe.HiddenValues(r.Hidden, "`--all` without `--markdown`"))
	}
	m.next(mask.Advice(next.Printed()), pg.Job)
	m.approvals(r)
	m.hold(pg.holdLines(r.Review))
	if of.IsForecast() {
		m.linef("\n%s", describe.ForecastCaveat)
	}
	m.linef("\n%s%s", footer, made)
	return m.b.String()
}

// MarkdownUnplanned is the comment if no stack has a plan. It takes the error of each.
func MarkdownUnplanned(errors []string) string {
	m := &markdown{all: "the same command without --markdown"}
	m.linef("### reclaim: no plan")
	m.unplanned(errors)
	return m.b.String()
}

// MarkdownStop starts the summary of a plan job whose deploy cannot pass. lead introduces run, and both may be "". run is
// an indented block, in which nothing is markup.
func MarkdownStop(why, lead, run string) string {
	m := &markdown{}
	m.linef("**No reviewer is asked.** %s\n", sentence(why))
	if run != "" {
		m.linef("%s\n\n    %s\n", sentence(lead), clean.Clean(run))
	}
	return m.b.String()
}

// unplanned gives the first few errors, so that they cannot crowd out the losses of the other stacks.
func (m *markdown) unplanned(errors []string) {
	const listed = 3
	list(m, "", errors[:min(len(errors), listed)], func(why string) {
		m.linef("\n**Could not be planned:** <code>%s</code>", inertUpTo(strings.ReplaceAll(why, "\n", "; "), commandRunes))
	})
	if len(errors) > listed {
		m.linef("\nand %d more", len(errors)-listed)
	}
}

// MarkdownGate ends a forecast's comment with the rows that fail "reclaim review --fail-on", and those that --allow
// excuses. It is "" without any.
func MarkdownGate(stops, excused []string) string {
	m := &markdown{}
	if len(stops) > 0 {
		m.linef("\n**The gate stops at:** %s", gateList(stops))
	}
	if len(excused) > 0 {
		m.linef("\n**Excused:** %s", gateList(excused))
	}
	return m.b.String()
}

// gateList has as many whole names as fit, because a part of a name is of no use for --allow.
func gateList(rows []string) string {
	names := lists.Map(rows, code)
	size := 0
	for i, name := range names {
		size += len(name) + len(", ")
		if size > gateBytes {
			return words.Some(names, i)
		}
	}
	return strings.Join(names, ", ")
}

// approvals lists the approvals that reclaim.yaml does not give. A plan cannot see the flags that the deploy will have.
func (m *markdown) approvals(r review) {
	open := slices.Clone(r.Plans)
	for i, s := range r.Stacks {
		open[i].Plan = r.standing[s].Subtract(s.Plan)
	}
	merged := open.Merged()
	flags := plan.Approvals{}.MissingFlags(merged)
	if flags == "" || r.IsForecast() {
		return
	}
	var condition string
	if merged.Any((*plan.Item).IsSuspectedMove) {
		condition = ", only if nothing was renamed"
	}
	m.linef("\n**Needs approval%s:** %s", condition, sentence(flags))
	m.allowance(open.NeededAllowance())
}

// allowance writes the lines of reclaim.yaml that approve the plans, unless there are none or too many to copy.
func (m *markdown) allowance(needed plan.Allowance) {
	lines := []string{"allow:"}
	add := func(key string, patterns []string) {
		if len(patterns) > 0 {
			lines = append(lines, "  "+key+": ["+strings.Join(lists.Map(patterns, strconv.Quote), ", ")+"]")
		}
	}
	add("delete", needed.Deletes)
	add("replace", needed.Replaces)
	add("unguarded", needed.Unguarded)
	block := strings.Join(lines, "\n") // The quotes keep each pattern on its line, so none can end the fence.
	if len(lines) > 1 && len(block) <= gateBytes {
		m.linef("\nTo let the merge deploy at once, add this to what reclaim.yaml allows:\n\n```yaml\n%s\n```", block)
	}
}

// hold writes the result of Page.holdLines.
func (m *markdown) hold(lines words.Messages) {
	for _, line := range lines {
		if line.Code == words.HoldWouldStop {
			m.linef("\n%s", strong(line.String()))
		} else {
			m.linef("\n%s", sentence(line.String()))
		}
	}
}

func (m *markdown) next(advice command.Advice, job *pipeline.Job) {
	if len(advice.Moved) > 0 {
		m.linef("\nIn reclaim.yaml, instead of --move: %s", sentence("moved: "+advice.MovedList()))
	}
	for _, c := range advice.Next {
		if lost := advice.Loses[c]; lost != "" {
			m.linef("\n**loses:** <code>%s</code>", inertUpTo(lost, commandRunes))
		}
		m.linef("\nnext: <code>%s</code>", inertUpTo(job.Rewrite(c), commandRunes))
	}
}

// body is all of a review between its counts and its commands. What comes first cannot be crowded out by the rest.
func (m *markdown) body(r review, parameters []string) {
	guards := r.Guards()
	list(m, heading(describe.GuardsTitle, len(guards)), guards, func(row describe.GuardRow) {
		m.linef("- <code>%s</code> (%s)", inertUpTo(r.GuardText(row), commandRunes), row.When())
	})
	for _, s := range r.Sections {
		m.overview(r, s)
	}
	m.keptDrift(r)
	m.access(r.Review)
	list(m, "", r.notesOnChanges(), func(n describe.Note) {
		m.linef("\n> note: <code>%s</code>", inertUpTo(r.Sentence(n), commandRunes)) // It may end in a command.
	})
	list(m, "", parameters, func(line string) { m.linef("\nparameters: %s", code(line)) })
	if r.Several() {
		list(m, "#### STACKS", r.Changing(), func(s *describe.Stack) { m.linef("- %s: %s", code(s.Path), code(s.Plan.Stack.String())) })
	}
	outside := outsideOf(r.Review)
	list(m, heading("SET OUTSIDE THE TEMPLATE", len(outside)), outside, func(o outsideValues) {
		for _, setting := range o.settings {
			m.linef("- %s %s", code(o.id), code(setting))
		}
	})
	managed := managedOf(r.Review)
	list(m, heading("LEFT ALONE", len(managed)), managed, func(v managedValue) {
		m.linef("- %s %s: %s", code(v.id), code(string(v.field.Path)), code(describe.ManagedBy(v.field)))
	})
	m.rest(r)
	foldedList(m, "The changes in detail", inDetail(r), func(e *describe.Entry) { m.details(r, e) })
	m.keptDriftInDetail(r)
	unverified := r.Resources(hasUnverified)
	foldedList(m, "Unverified properties of "+words.Count(len(unverified), "resource"), unverified, func(e *describe.Entry) {
		for _, c := range describe.Unverified(e.Item().Fields) {
			m.linef("- %s %s: %s", code(r.Qualified(e.Stack, e.Name)), code(string(c.Field.Path)), code(c.Why))
		}
	})
	for _, s := range r.Changing() {
		m.graph(r, s)
	}
}

// rest writes one line, "Also: …", for the unchanged stacks and the notes that every plan has. The line opens to show
// those notes.
func (m *markdown) rest(r review) {
	notes := r.NotesOf(describe.Repeats)
	rest := inert(r.Rest(notes))
	if len(notes) == 0 && rest != "" {
		m.linef("\nAlso: %s.", rest)
	}
	foldedList(m, "Also: "+rest, notes, func(n describe.Note) { m.linef("- %s", sentence(n.Text)) })
}

// inDetail returns an entry for each resource that changes, or for several with the same change. An edit comes before
// its followers, which are the changes that it causes.
func inDetail(r review) (out []*describe.Entry) {
	for _, e := range r.Edits() {
		if e.HasParts() {
			out = append(out, e.Resources()...)
		} else {
			out = append(out, e)
		}
		out = append(out, e.Followers...)
	}
	return out
}

func heading(title string, n int) string { return fmt.Sprintf("#### %s (%d)", title, n) }

func hasUnverified(it *plan.Item) bool { return len(describe.Unverified(it.Fields)) > 0 }

// overview writes a section as the UI lists it.
func (m *markdown) overview(r review, s describe.Section) {
	listed := s.Entries
	if mayBeCut(s) {
		listed = listed[:min(len(listed), listedRows)]
	}
	list(m, heading(s.Class.Title(), s.Count), listed, func(e *describe.Entry) {
		m.entryLine(r, e)
		if len(e.Followers) > 0 {
			m.linef("  - %s", code(e.WhatFollows()))
		}
	})
	if rest := s.Entries[len(listed):]; len(rest) > 0 {
		m.linef("- and %d more", r.Size.Of(rest))
	}
}

func (m *markdown) entryLine(r review, e *describe.Entry) {
	var where string
	if r.Several() {
		where = "in " + code(r.Where(e))
	}
	subject := words.Join(", ", words.Join(" ", code(e.Name), where), inert(e.Noun))
	m.linef("- %s: %s%s", words.Join(" ", inert(e.Action()), subject), code(e.Change), bracketed(inert(r.remark(e, true))))
}

// markdown is a comment for a pull request that is being written.
type markdown struct {
	b   bytes.Buffer
	all string // the command that lists the whole plan
}

func (m *markdown) linef(format string, a ...any) { fmt.Fprintf(&m.b, format+"\n", a...) }

// dangerCounts counts the rows that can hurt most.
func dangerCounts(r review) (counts []string) {
	if r.IsForecast() {
		return r.VerdictCounts()
	}
	for _, s := range r.Sections {
		if s.Class == describe.LosesData {
			counts = append(counts, words.Plural(s.Count, "loses", "lose")+" data")
		}
	}
	if opening := r.OpeningCount(); opening != "" {
		counts = append(counts, opening)
	}
	return counts
}

// markdownCounts summarizes the plan, dangers first.
func markdownCounts(r review) string {
	var counts []string
	if n := len(r.Failed) + len(r.Deferred); n > 0 {
		counts = append(counts, strong(words.Plural(n, "stack has", "stacks have")+" no plan"))
	}
	counts = append(counts, lists.Map(dangerCounts(r), strong)...)
	if n := r.CountCaveats(); n > 0 {
		counts = append(counts, strong(words.Count(n, "caveat")))
	}
	actions := countActions(r.Review, func(a action.Kind, count string) string {
		if a == action.Noop {
			return count
		}
		return strong(count)
	})
	if r.Size.NotCompared > 0 {
		actions = append(actions, strong(notCompared(r.Size.NotCompared)))
	}
	counts = append(counts, cmp.Or(strings.Join(actions, " · "), "No resources."))
	if outside := r.sum((*plan.Plan).CountOutside); outside > 0 {
		counts = append(counts, strong(OutsideCount(outside)))
	}
	if unverified := len(r.Resources(hasUnverified)); unverified > 0 {
		counts = append(counts, fmt.Sprint(unverified, " unverified"))
	}

	line := strings.Join(counts, " · ")
	if r.Size.Resources == 0 {
		return line
	}
	return words.Join("; ", strong(r.Size.String()), r.sends()) + "\n\n" + line
}

func strong(text string) string { return "**" + text + "**" }

// list writes items under a heading, as far as there is room. The heading may be "".
func list[T any](m *markdown, heading string, items []T, write func(T)) {
	if len(items) > 0 && heading != "" {
		m.linef("\n%s\n", heading)
	}
	for i, item := range items {
		before := m.b.Len()
		write(item)
		if m.b.Len() > markdownLists {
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
		isTitle := d.text != "" && len(d.diff) > 0
		if isTitle {
			m.linef("  - %s", code(d.text))
		}
		if len(d.diff) > 0 && !d.minor {
			lines := lists.Map(d.diff, func(l describe.Line) string { return inert(l.String()) })
			m.linef("  <pre>\n  %s\n  </pre>\n", strings.Join(lines, "\n  "))
		}
		if d.minor || d.text == "" || isTitle {
			continue
		}
		if d.level == ofSetting && d.label != "" {
			d.label = code(d.label)
		}
		text := code(d.text)
		if d.level == ofResource {
			text = sentence(d.text)
		}
		indent := "  "
		if d.level == ofValue {
			indent = "    "
		}
		m.linef("%s- %s", indent, words.Join(": ", d.label, text))
	}
}

// Larger pictures are unreadable in a pull request, and Mermaid refuses over 500 edges.
const maxGraphNodes, maxGraphEdges = 60, 300

// maxOpenGraphNodes is the size above which a picture is folded, because it would fill the reader's screen.
const maxOpenGraphNodes = 15

// graph adds the picture of what changes, if it shows a dependency and fits.
func (m *markdown) graph(r review, s *describe.Stack) {
	g := GraphOf(s.Plan, true)
	if len(g.Edges) == 0 || len(g.Nodes) > maxGraphNodes || len(g.Edges) > maxGraphEdges {
		return
	}
	picture := "```mermaid\n" + g.Mermaid() + "```"
	if isApp(r.Review) {
		picture = "In " + code(s.Path) + ":\n\n" + picture
	}
	if len(g.Nodes) > maxOpenGraphNodes {
		picture = fmt.Sprintf("<details><summary>Graph of %d resources</summary>\n\n%s\n\n</details>", len(g.Nodes), picture)
	}
	if m.b.Len()+len(picture) < markdownLists {
		m.linef("\n%s", picture)
	}
}

// code shows outside text as code, so that it triggers no mentions or issue links.
func code(s string) string { return "<code>" + inert(s) + "</code>" }

// sentence is code for Reclaim's own words, whose advice comes last.
func sentence(s string) string { return "<code>" + inertUpTo(s, commandRunes) + "</code>" }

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
	case '_': // inside a word it starts no emphasis, and a CI runner can mask a key only if the key is unescaped
		return i > 0 && i+1 < len(runes) && isLetterOrDigit(runes[i-1]) && isLetterOrDigit(runes[i+1])
	}
	return isLetterOrDigit(r) || strings.ContainsRune(" -/,()=…→‹›«»", r)
}

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
