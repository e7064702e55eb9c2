package text

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// foldAbove is how many harmless rows of a section are listed before the rest is only counted.
const foldAbove = 200

// detailedRows is how many harmless rows a section may have and still show their settings.
const detailedRows = 50

var actionTones = map[action.Kind]tone{
	action.Blocked: bad, action.Delete: bad, action.Replace: bad,
	action.Update: warn, action.Wait: warn, action.Adopt: warn, action.Retain: warn,
	action.Create: good, action.Reclaim: good, action.Noop: faint,
}

// Plan shows a plan: dangers first, each edit with what follows from it, unchanged resources as a count. next are the commands to suggest.
func (pg Page) Plan(p *plan.Plan, next command.Advice) string {
	w := pg.open()
	r := pg.review(p)
	w.planBody(r)
	w.section(plain, pg.total(r))
	if len(next.Next) > 0 && p.ProposesNames() { // a deploy shows its own plan without next
		w.para(0, faint, words.NamesProposed.With(words.Short(p.Fingerprint)).String())
	}
	w.advice(next)
	return pg.PlanHead(p) + w.String()
}

// review is a plan's list, with what --yes alone would send of it.
type review struct {
	*describe.Review
	standing plan.Grants // what reclaim.yaml adds to --yes
	withYes  plan.Selection
}

func (pg Page) review(p *plan.Plan) review {
	r := review{Review: describe.NewReview(p)}
	if pg.Standing != nil {
		r.standing = pg.Standing(p)
	}
	r.withYes = p.Approve(r.coveredByYes, plan.NoneChosen)
	return r
}

// coveredByYes reports whether --yes and reclaim.yaml together approve an item.
func (r review) coveredByYes(it *plan.Item) bool {
	lacking := func(need plan.Grant) bool { return need != plan.GrantChange && !r.standing[it.ID][need] }
	return it.CanRun() && !slices.ContainsFunc(it.Needs, lacking)
}

// remark is what stands beside an entry's change.
func (r review) remark(e *describe.Entry) string {
	return words.Join(", ", r.allowed(e), r.Remark(e, r.withYes).Full)
}

// allowed marks an entry that would need a flag of its own without reclaim.yaml.
func (r review) allowed(e *describe.Entry) string {
	const mark = "allowed by reclaim.yaml"
	switch n := countBeyondYes(lists.Filter(e.Items, r.coveredByYes)); n {
	case 0:
		return ""
	case len(e.Items):
		return mark
	default:
		return fmt.Sprint(n, " ", mark)
	}
}

func countBeyondYes(items []*plan.Item) int {
	return len(items) - len(lists.Filter(items, (*plan.Item).NeedsOnlyYes))
}

// sends says how much --yes alone would send. It says nothing if that is all that can run, and none of it is owed to reclaim.yaml.
func (r review) sends() string {
	ready := len(r.withYes.Ready)
	allowed := countBeyondYes(r.withYes.Ready)
	switch {
	case allowed > 0:
		return fmt.Sprintf("--yes alone would send %d, including %d that reclaim.yaml allows", ready, allowed)
	case ready >= r.Size.Runnable():
		return ""
	case ready == 0:
		return "--yes alone would send nothing"
	}
	return "--yes alone would send " + strconv.Itoa(ready)
}

// planBody is all of a plan between its heading and its total.
func (w *page) planBody(r review) {
	w.notes(lists.Map(r.Plan.Notes, r.Names.In))
	sections := r.Sections
	if w.All {
		sections = slices.Concat(r.Flat(), r.Unchanged())
	}
	for _, s := range sections {
		w.planSection(r, s)
	}
	w.access(r.Plan, r.Names)
	w.outside(outsideOf(r.Plan, r.Names))
	w.managed(managedOf(r.Plan, r.Names))
	w.outputs(r.Plan.Outputs)
}

// PlanHead shows a plan's heading and counts.
func (pg Page) PlanHead(p *plan.Plan) string {
	w := pg.open()
	w.line(bold, fmt.Sprintf("plan %s  %s  %s", words.Short(p.Fingerprint), p.Stack, words.Join(" of ", string(p.Verb), p.RolledBackRun)))
	made := words.Stamp(p.MadeAt)
	if !w.Now.IsZero() {
		made += bracketed(words.Age(w.Now, p.MadeAt))
	}
	w.linef("made %s", made)
	if p.Template.Path != "" {
		w.linef("template %s  sha256 %s", p.Template.Path, words.Short(p.Template.SHA256))
	}
	w.facts(0, 11).add("parameters", describe.Parameters(p))
	var hint string
	if !w.All {
		hint = " (show --all lists them)"
	}
	w.actionCounts(p, hint)
	return w.String()
}

// actionCounts writes a line such as "+ 3 create  = 12 unchanged". hint follows the count of the unchanged.
func (w *page) actionCounts(p *plan.Plan, hint string) {
	counts := countActions(p, func(a action.Kind, count string) string {
		if a == action.Noop {
			count += hint
		}
		return w.paint(actionTones[a], w.sign(describe.Sign(&plan.Item{Action: a})+" ", "")+count)
	})
	if len(counts) > 0 {
		w.write(strings.Join(counts, w.sign("  ", ", ")))
	}
}

// countActions passes counts such as "3 blocked" through format.
func countActions(p *plan.Plan, format func(a action.Kind, count string) string) (out []string) {
	n := p.Counts()
	for _, a := range plan.Actions() {
		if n[a] > 0 {
			out = append(out, format(a, fmt.Sprint(n[a], " ", describe.Action(a))))
		}
	}
	return out
}

// NotBegun is the heading of a run that did not begin, since nothing of its plan can run.
func (pg Page) NotBegun(p *plan.Plan) string {
	w := pg.open()
	w.line(bold, words.Join(" of ", string(p.Verb), p.RolledBackRun)+"  "+p.Stack.String())
	w.notes(p.Notes)
	w.outside(outsideOf(p, p.Names()))
	return w.String()
}

func (w *page) notes(notes []string) {
	for _, note := range notes {
		w.para(0, warn, "note: "+note)
	}
}

func changes(it *plan.Item) bool { return it.Action != action.Noop }

func losesData(it *plan.Item) bool { return slices.Contains(it.Needs, plan.GrantDataLoss) }

func countItems(entries []*describe.Entry) (n int) {
	for _, e := range entries {
		n += len(e.Items)
	}
	return n
}

// mayBeCut reports whether a long section may end in a count. Whatever deletes or opens something is listed whole.
func mayBeCut(s describe.Section) bool {
	return s.Class == describe.Ordinary || s.Class == describe.Blocked
}

var classTones = map[describe.Class]tone{describe.LosesData: bad, describe.Deletes: bad, describe.Ordinary: bold, describe.Unchanged: faint}

func (w *page) planSection(r review, s describe.Section) {
	w.section(cmp.Or(classTones[s.Class], warn), fmt.Sprint(s.Class.Title(), " ", s.Count))
	detailed := len(s.Entries) <= detailedRows || w.All || s.Class == describe.LosesData
	for i, e := range s.Entries {
		if i == foldAbove && !w.All && mayBeCut(s) {
			w.linef("and %d more; show --all lists them", countItems(s.Entries[i:]))
			return
		}
		if w.sumsUp(r, e) {
			w.entryLine(r, e, 0)
			continue
		}
		if i > 0 && detailed && s.Class != describe.Unchanged {
			w.blank()
		}
		if e.Kind == describe.OneConstruct {
			w.construct(r, e)
		} else {
			w.entry(r, e, detailed)
		}
	}
}

// construct writes a construct's row, and then its resources: in a large plan one line for each.
func (w *page) construct(r review, e *describe.Entry) {
	w.entryLine(r, e, 0)
	for _, part := range e.Resources() {
		if r.Size.Changes > detailedRows {
			w.entryLine(r, part, 3)
		} else {
			w.blank()
			w.entry(r, part, true)
		}
	}
}

// sumsUp reports whether an entry gets only its own line: in a brief page of a large plan, one that does nothing but create.
func (w *page) sumsUp(r review, e *describe.Entry) bool {
	needsMore := func(it *plan.Item) bool {
		plainCreate := it.Action == action.Create && it.Finding == nil && len(it.DeletesFirst) == 0
		return !plainCreate || len(describe.Reasons(it)) > 0
	}
	abridged := w.Brief && !w.All && r.Size.Changes > screenful
	return abridged && e.Followers == nil && !slices.ContainsFunc(e.Items, needsMore)
}

// entry writes a row with its details, and then one line for each change that follows from it.
func (w *page) entry(r review, e *describe.Entry, detailed bool) {
	w.entryLine(r, e, 0)
	if it := e.Items[0]; it.Action == action.Noop {
		w.details(w.fields(it.Fields, nil)...)
		return
	}
	w.details(w.below(r, e, detailed)...)
	if f := e.Followers; f != nil {
		w.para(3, faint, w.sign("└ ", "")+f.Name+": "+f.Change)
		folded(w, f.Entries, foldAbove, "     and %d more; show --all lists them", func(e **describe.Entry) { w.entryLine(r, *e, 5) })
	}
}

func (w *page) entryLine(r review, e *describe.Entry, indent int) {
	head := strings.Repeat(" ", indent) + w.sign(fit(e.Sign, 3), "") + fit(e.Action(), 9)
	name := e.Name
	if e.Kind == describe.OneConstruct {
		name += "/"
	}
	remark := r.remark(e)
	if remark != "" {
		remark = "(" + remark + ")"
	}
	w.line(actionTones[e.Items[0].Action], head, words.Join("  ", name, e.Noun, w.spoken(e.Change), remark))
}

const onlyOutputs = "Only outputs change. A deploy saves them."

// total is the last sentence of a plan.
func (pg Page) total(r review) string {
	size := r.Size
	count := words.Count(size.Changes, "change")
	switch {
	case size.Changes == 0:
		return pg.noChanges(r.Plan)
	case size.Runnable() == 0:
		return "Nothing can run: " + words.Plural(r.Plan.CountBlocked(), "resource is", "resources are") + " blocked."
	case size.Blocked > 0:
		count = fmt.Sprintf("%s can run, %d blocked", words.Count(size.Runnable(), "change"), size.Blocked)
	case size.FewerEdits():
		count += " from " + words.Count(size.Edits, "edit")
	}
	return words.Join("; ", count, r.sends()) + "."
}

func (pg Page) noChanges(p *plan.Plan) string {
	text := "No changes."
	if pg.OnlyOutputs {
		text = onlyOutputs
	}
	if outside := p.CountOutside(); outside > 0 {
		text += " " + OutsideCount(outside) + "."
	}
	return text
}
