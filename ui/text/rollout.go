package text

import (
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// Rollout shows the plans of an app as one list, with a heading for each stack and one total. next are the commands to suggest.
func (pg Page) Rollout(r describe.Rollout, next command.Advice) string {
	w := pg.open()
	w.notes(r.Notes())
	reviews, whole := pg.reviewsOf(r)
	for i, e := range r.Plans {
		w.blank()
		w.line(bold, w.sign("== ", "stack ")+e.Path, "  "+e.Plan.Stack.String()+"  plan "+words.Short(e.Plan.Fingerprint))
		w.actionCounts(e.Plan, "")
		if r.OnlyOutputs[e.Path] {
			w.para(0, plain, onlyOutputs)
		}
		w.planBody(reviews[i])
	}
	pg.OnlyOutputs = len(r.OnlyOutputs) > 0
	w.section(plain, "In "+words.Count(len(r.Plans), "stack")+": "+pg.total(whole)+withoutPlan(r))
	w.advice(next)
	return pg.RolloutHead(r) + w.String()
}

// StackHeading comes before the outcome of one stack among several that ran together.
func (pg Page) StackHeading(path string) string {
	w := pg.open()
	w.line(bold, w.sign("== ", "stack ")+path)
	return w.String()
}

// reviewsOf returns the review of each stack, and one that has only the totals.
func (pg Page) reviewsOf(r describe.Rollout) (reviews []review, whole review) {
	whole.Review = &describe.Review{Plan: r.Plans.Merged()}
	for _, e := range r.Plans {
		p := *e.Plan
		p.Notes = r.OwnNotes(e.Plan)
		own := pg.review(&p)
		reviews = append(reviews, own)
		whole.Size = whole.Size.Plus(own.Size)
		whole.withYes.Ready = append(whole.withYes.Ready, own.withYes.Ready...)
	}
	return reviews, whole
}

func withoutPlan(r describe.Rollout) string {
	n := len(r.Failed) + len(r.Deferred)
	if n == 0 {
		return ""
	}
	return " " + words.Plural(n, "more has", "more have") + " no plan."
}

// RolloutHead shows the heading, the parameters and the counts of an app's plans.
func (pg Page) RolloutHead(r describe.Rollout) string {
	w := pg.open()
	merged := r.Plans.Merged()
	w.line(bold, words.Join("  ", "plan "+words.Short(r.Plans.Fingerprint()), r.Count(), string(merged.Verb)))
	label := "parameters"
	for _, line := range r.Parameters() {
		w.facts(0, 11).add(label, line)
		label = ""
	}
	w.actionCounts(merged, "")
	return w.String()
}

// stackOverhead is about what a stack's headings take in a pull request once its lists have no more room.
const stackOverhead = 1_000

// RolloutMarkdown is Rollout for a pull request. all returns the command that lists the whole of one plan.
// Each stack that changes gets an equal share of the room, so that one's details cannot crowd out another's losses.
func (pg Page) RolloutMarkdown(r describe.Rollout, next command.Advice, all func(*plan.Plan) string) string {
	m := &markdown{}
	reviews, whole := pg.reviewsOf(r)
	m.linef("### reclaim %s: %s\n\n%s", inert(string(whole.Plan.Verb)), r.Count(), markdownCounts(whole))
	for _, line := range r.Parameters() {
		m.linef("\nparameters of %s", code(line))
	}
	for _, note := range r.Notes() {
		m.linef("\n> note: %s", code(note))
	}
	var unchanged []string
	var changed []int
	for i, e := range r.Plans {
		hasRemarks := e.Plan.CountOutside() > 0 || len(reviews[i].Plan.Notes) > 0
		if e.Plan.Unchanged() && !r.OnlyOutputs[e.Path] && !hasRemarks {
			unchanged = append(unchanged, e.Path)
		} else {
			changed = append(changed, i)
		}
	}
	if len(unchanged) > 0 {
		m.linef("\nNo changes in %s.", code(strings.Join(unchanged, ", ")))
	}
	for n, i := range changed {
		e := r.Plans[i]
		left := len(changed) - n
		room := markdownBytes - markdownTail - m.b.Len()
		if room < stackOverhead {
			m.linef("\n%s did not fit here, from %s on: plan without --markdown lists them.", words.Count(left, "more stack"), code(e.Path))
			break
		}
		m.reserved = room - room/left + stackOverhead
		m.all = all(e.Plan)
		m.linef("\n---\n\n### %s\n\n%s\n\n%s", code(e.Path), code(e.Plan.Stack.String()), markdownCounts(reviews[i]))
		if r.OnlyOutputs[e.Path] {
			m.linef("\n**%s**", onlyOutputs)
		}
		m.body(reviews[i])
	}
	m.next(next)
	m.linef("\nplan %s", code(words.Short(r.Plans.Fingerprint())))
	return m.b.String()
}
