package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file prints a plan in full, for logs and for --all. plan_brief.go has the shorter form for terminals. With some
// lines left out:
//
//	plan 7f3a91c27f3a  orders-prod@123456789012/eu-west-1  deploy                      planHead
//	LOSES DATA 1                                                                       planSection
//	-+ replace  OrdersTable  table  loses all items: key                               entryLine
//	   Deletes the table orders with ALL ITEMS (AWS last counted 1204), …              details.go
//	ORDINARY 2
//	+  create   OrdersTick  rule  rate(5 minutes)
//	4 edits, 4 resources: 3 can run, 1 blocked; --yes alone would send 2 of them.      total
//
// A describe.Review has already sorted the changes into sections of rows, called entries. An entry's followers are the
// resources that change only because of that entry. Start at Page.Plan.

// Plan shows a review: dangers first, each edit with what follows from it, and what does not change in one line. next are the commands
// to suggest.
func (pg Page) Plan(of *describe.Review, next command.Advice) string {
	of = of.ForPublic(pg.Mask)
	if pg.isBrief(of) {
		return pg.briefPlan(of, next) + pg.holdEnding(of)
	}
	w := pg.open()
	r := pg.review(of)
	w.planNotes(r, w.notesInFull(r))
	w.guards(of)
	sections := r.Sections
	if w.All {
		sections = r.Flat(func(*plan.Item) bool { return true })
	}
	for _, s := range sections {
		w.planSection(r, s)
	}
	w.keptDrift(of)
	w.access(of)
	w.outside(outsideOf(of))
	w.managed(managedOf(of))
	w.plannedOutputs(of)
	isRoutine := r.Size.Resources > 0 && !slices.ContainsFunc(r.Edits(), func(e *describe.Entry) bool { return !w.isRoutineInLog(e) })
	if total := r.total(); !isRoutine || !r.onlyCounts(total) {
		w.section(plain, total)
	}
	w.unread(r.Unread)
	w.rest(r)
	if of.IsForecast() {
		w.para(0, faint, describe.ForecastCaveat)
	}
	proposesNames := !r.Several() && r.Stacks[0].Plan.ProposesNames()
	if len(next.Next) > 0 && proposesNames && !r.IsUnsaved(r.Stacks[0]) { // a deploy shows its own plan without next
		w.para(0, faint, words.NamesProposed.With(r.fingerprint()).String())
	}
	w.adviceWithReminders(next, of.Reminders)
	return pg.planHead(of) + w.String() + pg.holdEnding(of)
}

// foldAbove is how many harmless rows of a section are listed before the rest is only counted.
const foldAbove = 200

// detailedRows is how many harmless rows a section may have and still show their settings.
const detailedRows = 50

var actionTones = map[action.Kind]tone{
	action.Blocked: bad, action.Delete: bad, action.Replace: bad,
	action.Update: warn, action.Wait: warn, action.Adopt: warn, action.Retain: warn,
	action.Create: good, action.Reclaim: good, action.Noop: faint,
}

// unread writes the line about what could not be read, if there is any of that.
func (w *page) unread(u describe.Unread) {
	if u.Any() {
		w.para(0, warn, w.sign("! ", "")+u.Sentence())
	}
}

// guards writes a row for each change of a stack's guards.
func (w *page) guards(r *describe.Review) {
	rows := r.Guards()
	if len(rows) > 0 {
		w.section(warn, fmt.Sprint(describe.GuardsTitle, " ", len(rows)))
	}
	for _, row := range rows {
		t := plain
		if row.Loosens {
			t = warn
		}
		w.para(3, t, r.GuardText(row)+bracketed(row.When()))
	}
}

func (r review) sentences(notes []describe.Note) []string { return lists.Map(notes, r.Sentence) }

// notesInFull are the notes that stand above the rows. The last line counts the others.
func (pg Page) notesInFull(r review) []describe.Note {
	if pg.All {
		return r.Notes
	}
	if pg.Preview { // The run announces each upload.
		return slices.DeleteFunc(r.notesOnChanges(), describe.Note.IsAboutUploads)
	}
	return r.notesOnChanges()
}

// notesOnChanges returns the notes that are news, or that explain a change.
func (r review) notesOnChanges() []describe.Note {
	return slices.DeleteFunc(r.NotesOf(describe.News, describe.Explains), describe.Note.ListsKeptParameters)
}

// rest counts the hidden values. It then writes one line, "Also: …", for the unchanged stacks and the notes that every
// plan has.
func (w *page) rest(r review) {
	if w.All {
		return
	}
	if r.Hidden > 0 {
		w.searchable(faint, describe.HiddenValues(r.Hidden, r.showsAll()))
	}
	if rest := r.Rest(r.NotesOf(describe.Repeats)); rest != "" {
		w.para(0, faint, "Also: "+rest+" (--all shows more).")
	}
}

// showsAll names the way to see a review in full. Only some commands that print a plan have --all themselves.
func (r review) showsAll() string {
	if r.IsForecast() {
		return "--all"
	}
	return "show --all, or run the command outside CI"
}

// plannedOutputs lists the outputs. If the plan has several stacks, it lists only the outputs that may change.
func (w *page) plannedOutputs(r *describe.Review) {
	var outputs []plan.Output
	for _, s := range r.Stacks {
		own := s.Plan.Outputs
		if r.Several() && !w.All {
			own = r.NewOutputs(s)
		}
		for _, o := range w.withoutCDKExports(own) {
			o.Name = r.Qualified(s, o.Name)
			outputs = append(outputs, o)
		}
	}
	w.outputs(outputs)
}

// PlanHead shows a review that the user has seen before: its heading, parameters and counts, and what could not be read.
func (pg Page) PlanHead(r *describe.Review) string {
	r = r.ForPublic(pg.Mask)
	w := pg.open()
	if pg.isBrief(r) {
		w.briefHead(r)
		w.para(0, plain, r.Size.String()+".")
		w.unread(r.Unread)
		return w.String()
	}
	w.unread(r.Unread)
	return pg.planHead(r) + w.String()
}

func (pg Page) planHead(r *describe.Review) string {
	w := pg.open()
	var hint string
	switch {
	case r.IsForecast():
		w.forecastHeading(r)
	case isApp(r):
		w.appHeading(r)
	default:
		w.stackHeading(r.Stacks[0].Plan)
	}
	if !isApp(r) && !w.All && !r.IsForecast() {
		hint = " (show --all lists them)"
	}
	w.parameters(r)
	w.actionCounts(r, hint)
	return w.String()
}

// parameterLines lists only the parameters that change, unless the page shows everything.
func (pg Page) parameterLines(r *describe.Review) []string {
	if pg.All {
		return r.Parameters()
	}
	return r.ChangedParameters()
}

func (w *page) parameters(r *describe.Review) {
	label := "parameters"
	for _, line := range w.parameterLines(r) {
		w.labelledLines(0, 11).add(label, line)
		label = ""
	}
}

// appHeading names the stacks that change, each with its place and its own plan.
func (w *page) appHeading(r *describe.Review) {
	w.line(bold, words.Join("  ", "plan "+words.Short(r.Plans.Fingerprint()), r.App, r.CountStacks(), string(r.Verb())))
	listed := r.Changing()
	if w.All {
		listed = r.Stacks
	}
	w.table(2, lists.Map(listed, func(s *describe.Stack) []string {
		return []string{s.Path, s.Plan.Stack.String(), "plan " + words.Short(s.Plan.Fingerprint)}
	}))
}

// forecastHeading names each stack with its status in CloudFormation.
func (w *page) forecastHeading(r *describe.Review) {
	verdict := words.Join("; ", "read only", r.Verdict())
	if p := r.Stacks[0].Plan; !isApp(r) {
		w.line(bold, words.Join("  ", p.Stack.Name, describe.ForecastTitle, describe.StackStatus(p)))
		w.linef("%s/%s  %s", p.Stack.Scope.Account, p.Stack.Scope.Region, verdict)
		return
	}
	w.line(bold, words.Join("  ", r.App, describe.ForecastTitle, r.CountStacks()))
	w.linef("%s", verdict)
	w.table(2, lists.Map(r.Stacks, func(s *describe.Stack) []string {
		return []string{s.Path, s.Plan.Stack.Scope.Account + "/" + s.Plan.Stack.Scope.Region, describe.StackStatus(s.Plan)}
	}))
}

func (w *page) stackHeading(p *plan.Plan) {
	w.line(bold, fmt.Sprintf("plan %s  %s  %s", words.Short(p.Fingerprint), p.Stack, words.Join(" of ", string(p.Verb), p.RolledBackRun)))
	made := words.Stamp(p.MadeAt)
	if !w.Now.IsZero() {
		made += bracketed(words.Age(w.Now, p.MadeAt))
	}
	w.linef("made %s", made)
	if p.Template.Path != "" {
		w.linef("template %s  sha256 %s", p.Template.Path, words.Short(p.Template.SHA256))
	}
}

// actionCounts writes a line such as "+ 3 create  = 12 unchanged". hint follows the count of the unchanged.
func (w *page) actionCounts(r *describe.Review, hint string) {
	counts := countActions(r, func(a action.Kind, count string) string {
		if a == action.Noop {
			count += hint
		}
		return w.paint(actionTones[a], w.sign(describe.Sign(&plan.Item{Action: a})+" ", "")+count)
	})
	if r.Size.NotCompared > 0 {
		counts = append(counts, w.paint(warn, w.sign("! ", "")+notCompared(r.Size.NotCompared)))
	}
	if len(counts) > 0 {
		w.write(strings.Join(counts, w.sign("  ", ", ")))
	}
}

// countActions passes counts such as "3 blocked" through format.
func countActions(r *describe.Review, format func(a action.Kind, count string) string) (out []string) {
	n := map[action.Kind]int{}
	for _, s := range r.Stacks {
		for _, it := range lists.Where(s.Plan.Items, s.IsCounted) {
			n[it.Action]++
		}
	}
	n[action.Noop] = r.Size.Unchanged
	for _, a := range plan.Actions() {
		if n[a] > 0 {
			out = append(out, format(a, fmt.Sprint(n[a], " ", describe.Action(a))))
		}
	}
	return out
}

func notCompared(resources int) string { return fmt.Sprint(resources, " not compared") }

// NotBegun is the heading of a run that did not begin, since nothing of its plan can run.
func (pg Page) NotBegun(p *plan.Plan) string {
	w := pg.open()
	w.line(bold, words.Join(" of ", string(p.Verb), p.RolledBackRun)+"  "+p.Stack.String())
	r := pg.review(describe.NewReview(describe.Alone(p)).ForPublic(pg.Mask))
	w.notes(r.sentences(w.notesInFull(r)))
	w.keptDrift(r.Review)
	w.outside(outsideOf(r.Review))
	w.unread(r.Unread)
	w.rest(r)
	return w.String()
}

// Idle is all that a deploy says of an app in which nothing changes.
func (pg Page) Idle(of *describe.Review, caveats int) string {
	of = of.ForPublic(pg.Mask)
	w := pg.open()
	r := pg.review(of)
	w.notes(r.sentences(w.notesInFull(r)))
	w.keptDrift(of)
	w.outside(outsideOf(of))
	if stacks := words.Count(len(r.Stacks), "stack"); r.Unread.Any() {
		w.para(0, unlessCaveats(plain, caveats), words.WithCaveats(describe.NothingToChange+" of "+stacks+".", caveats))
	} else {
		w.para(0, unlessCaveats(good, caveats), words.WithCaveats("No changes in "+stacks+".", caveats))
	}
	w.unread(r.Unread)
	w.rest(r)
	return w.String()
}

// notes writes a plan's notes. In a pipe, each note stays on one line, so that a search finds all of it.
func (w *page) notes(notes []string) {
	for _, note := range notes {
		w.remark("note: " + note)
	}
}

// remark writes a note or a caveat.
func (w *page) remark(text string) { w.searchable(warn, text) }

// searchable writes a paragraph. In a pipe it stays on one line, so that a script can search for it.
func (w *page) searchable(t tone, text string) {
	if w.Piped {
		w.line(t, text)
	} else {
		w.para(0, t, text)
	}
}

func changes(it *plan.Item) bool { return it.Action != action.Noop }

func losesData(it *plan.Item) bool { return slices.Contains(it.Needs, plan.ApprovalDataLoss) }

// mayBeCut reports whether a long section may end in a count. Whatever deletes or opens something is listed whole.
func mayBeCut(s describe.Section) bool {
	return s.Class == describe.Ordinary || s.Class == describe.Blocked
}

var classTones = map[describe.Class]tone{
	describe.WouldFail: bad, describe.LosesData: bad, describe.Deletes: bad, describe.Ordinary: bold, describe.Unchanged: faint,
}

func (w *page) sectionHeading(s describe.Section) {
	w.section(cmp.Or(classTones[s.Class], warn), fmt.Sprint(s.Class.Title(), " ", s.Count))
}

func (w *page) planSection(r review, s describe.Section) {
	w.sectionHeading(s)
	detailed := len(s.Entries) <= detailedRows || w.All || s.Class == describe.LosesData
	for i, e := range s.Entries {
		if i == foldAbove && !w.All && mayBeCut(s) {
			w.linef("and %d more; show --all lists them", r.Size.Of(s.Entries[i:]))
			return
		}
		if w.sumsUp(r, e) {
			w.entryLine(r, e, 0)
			continue
		}
		if i > 0 && detailed && !s.Class.IsIdle() {
			w.blank()
		}
		if e.HasParts() {
			w.construct(r, e)
		} else {
			w.entry(r, e, detailed)
		}
		if !w.All {
			w.followers(r, e)
		}
	}
}

// construct writes a row that has parts, and then each part. In a large plan, the parts of a construct that comes or
// goes get only one line each.
func (w *page) construct(r review, e *describe.Entry) {
	w.entryLine(r, e, 0)
	for _, part := range e.Resources() {
		if r.Size.Resources > detailedRows && e.Kind == describe.OneConstruct {
			w.entryLine(r, part, 3)
		} else {
			w.blank()
			w.entry(r, part, true)
		}
	}
}

// sumsUp reports whether an entry gets its line without details. That applies to plain creates in the log before a
// large run.
func (w *page) sumsUp(r review, e *describe.Entry) bool {
	needsMore := func(it *plan.Item) bool {
		plainCreate := it.Action == action.Create && it.Finding == nil && len(it.DeletesFirst) == 0
		return !plainCreate || it.OverwritesDeploy() || len(describe.Reasons(it, words.RollbackCreatesAgain)) > 0
	}
	isLarge := r.Size.Resources > screenful
	return w.isAbridged() && isLarge && len(e.Followers) == 0 && !slices.ContainsFunc(e.Items, needsMore)
}

// entry writes a row with its details.
func (w *page) entry(r review, e *describe.Entry, detailed bool) {
	w.entryLine(r, e, 0)
	if e.Class.IsIdle() {
		w.details(w.fields(e.Item().Fields, nil, "")...)
		return
	}
	w.details(w.below(r, e, detailed)...)
}

// followers writes one line for each change that follows from a row.
func (w *page) followers(r review, e *describe.Entry) {
	folded(w, e.Followers, foldAbove, "     and %d more; show --all lists them", func(e **describe.Entry) { w.entryLine(r, *e, 5) })
}

func (w *page) entryLine(r review, e *describe.Entry, indent int) {
	head := strings.Repeat(" ", indent) + w.sign(fit(e.Sign, 3), "") + fit(e.Action(), 9)
	var where string
	if r.Several() {
		where = fit(r.Where(e)+" ", r.column+2)
	}
	remark := r.remark(e, w.All)
	if remark != "" {
		remark = "(" + remark + ")"
	}
	w.line(rowTone(e), head, where, words.Join("  ", e.Name, e.Noun, w.spoken(e.Change), remark))
}

// rowTone keeps red for what needs a look: the delete of a superseded revision is routine.
func rowTone(e *describe.Entry) tone {
	switch {
	case e.Class == describe.Ordinary && e.Item().Superseded:
		return plain
	case e.Class == describe.WouldFail:
		return bad
	case e.Class == describe.DriftStays:
		return warn
	}
	return actionTones[e.Item().Action]
}

// onlyOutputs is the sentence for a deploy that has no row. A forecast's notes say what it changes.
func (r review) onlyOutputs() string {
	if r.IsForecast() {
		return "No resource is edited, but the stack is updated."
	}
	if r.Refused {
		return "Only outputs would change."
	}
	return "Only outputs change. A deploy saves them."
}

// total is the last sentence of a plan.
func (r review) total() string {
	size := r.Size
	var total string
	switch {
	case size.Resources == 0:
		total = r.noChanges()
	case size.Runnable() == 0 && len(r.OnlyOutputs) == 0:
		total = "Nothing can run: " + words.Plural(r.sum((*plan.Plan).CountBlocked), "resource is", "resources are") + " blocked."
	case size.Blocked > 0:
		total = words.Join("; ", size.String()+": "+r.fates(), r.sends()) + "."
	default:
		total = words.Join("; ", size.String(), r.sends()) + "."
	}
	if n := len(r.Failed) + len(r.Deferred); n > 0 {
		total += " " + words.Plural(n, "more stack has", "more stacks have") + " no plan."
	}
	if size.Resources > 0 {
		return words.Join(" ", total, r.outputsOnlyIn())
	}
	return total
}

// onlyCounts reports whether a total has nothing but the counts, which the question and the result of a run repeat.
func (r review) onlyCounts(total string) bool { return total == r.Size.String()+"." }

// outputsOnlyIn names the stacks that have no row although they change.
func (r review) outputsOnlyIn() string {
	if len(r.OnlyOutputs) == 0 {
		return ""
	}
	in := "In " + strings.Join(lists.SortedKeys(r.OnlyOutputs), ", ")
	if r.IsForecast() {
		return in + " no resource is edited, but the stack is updated."
	}
	return in + " only outputs or imports change."
}

func (r review) noChanges() string {
	text := "No changes."
	if r.Unread.Any() {
		text = describe.NothingToChange + "."
	}
	if len(r.OnlyOutputs) > 0 {
		text = r.onlyOutputs()
	}
	text = cmp.Or(r.OnlyGuards(), text)
	if caveats := r.CountCaveats(); caveats > 0 {
		text = words.WithCaveats(text, caveats) + "."
	}
	if outside := r.sum((*plan.Plan).CountOutside); outside > 0 {
		text += " " + OutsideCount(outside) + "."
	}
	return text
}

// sum adds up a count of all plans.
func (r review) sum(count func(*plan.Plan) int) (n int) {
	for _, s := range r.Stacks {
		n += count(s.Plan)
	}
	return n
}
