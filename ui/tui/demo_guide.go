package tui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

const demoStory = `A real deploy to a simulated cloud was killed. Two of its edits are live, and it was creating an API and a log group. ` +
	`Since then, somebody has copied the API, and a load test has changed the log group.

In three steps, you recover that deploy, review the next release, and clear the orphans of a killed preview. Nothing here reaches AWS.

The line marked "demo", at the bottom, always names the next key.`

// The demo's stacks, and the resources that its story asks to replace and to keep. The simulator's sandbox sets them up.
const (
	demoStack        = "checkout"
	demoPreviewStack = "preview"
	demoSpoiled      = "CheckoutApiLogs"
	demoDrifted      = "Receipts"
)

type demoStep int

const (
	demoRecovery demoStep = iota + 1
	demoRelease
	demoOrphan
	demoEnd
)

// demoGuide names the next step of the demo. It follows the state of the stacks instead of the user's keys, so it has a
// hint whatever the user answers, and in whichever order.
type demoGuide struct {
	step      demoStep // zero until the store was read
	released  bool     // a deploy has followed the recovery
	sawOrphan bool     // the cursor has been on the unfinished create of the preview
}

func (g *demoGuide) follow(stacks []*stack) {
	var needsRecovery, hasPreview bool
	for _, st := range stacks {
		if st.lockedBy(resource.Yes) { // A step ends with its run.
			return
		}
		switch st.ID.Name {
		case demoStack:
			needsRecovery = st.state() == uncertain
			wasDeployedLast := st.Last != nil && st.Last.Verb == string(plan.VerbDeploy)
			g.released = g.released || (wasDeployedLast && !needsRecovery)
		case demoPreviewStack:
			hasPreview = st.Unended != nil && st.Unended.MayAbandon
		}
	}
	switch {
	case needsRecovery:
		g.step = demoRecovery
	case !g.released:
		g.step = demoRelease
	case hasPreview:
		g.step = demoOrphan
	default:
		g.step = demoEnd
	}
}

// hint is the message in the last border.
func (g *demoGuide) hint(top screen) widget.Line {
	if g.step == 0 || top.base().busy != "" {
		return line()
	}
	out := line(strong(fmt.Sprintf("demo %d/%d  ", min(g.step, demoOrphan), demoOrphan)))
	for i, part := range strings.Split(g.advice(top), "`") {
		if i%2 == 0 {
			out = out.With(good(part))
		} else {
			out = out.With(key(part))
		}
	}
	return out
}

// advice says what to do on a screen, with each key between backquotes. It uses the footer's words for each key.
func (g *demoGuide) advice(top screen) string {
	if f := top.base().field; f != nil && f.mustType {
		return "Type the name, and press `enter`."
	}
	var advice string
	switch s := top.(type) {
	case *stacksScreen:
		advice = g.onStacks(s)
	case *recoveryScreen:
		advice = adviceOnRecovery(s)
	case *planScreen:
		advice = g.onPlan(s)
	case *orphansScreen:
		advice = g.onOrphans(s)
	case *runScreen:
		advice = g.onRun(s)
	case *question:
		if s.refusal() == "" {
			advice = "Nothing has changed. Press `Y` to " + s.verb + "."
		}
	}
	return cmp.Or(advice, "Press `esc` to go back to the tour.")
}

// adviceFromAnywhere has the steps whose key works on every screen.
var adviceFromAnywhere = map[demoStep]string{
	demoOrphan: "Last, press `o` to list the orphans, which no stack manages.",
	demoEnd:    "That was the tour. Look around, or press `ctrl+c` to quit.",
}

func (g *demoGuide) onStacks(s *stacksScreen) string {
	switch {
	case len(s.runs) > 0:
		return "Your " + s.runs[0].verb + " is still running."
	case g.step >= demoOrphan:
		return adviceFromAnywhere[g.step]
	case s.subject().Name != demoStack:
		return s.adviceToSelect(demoStack)
	case g.step == demoRecovery:
		return "Press `enter` to open the stack whose release was killed."
	}
	return "Press `P` to plan the next release."
}

func adviceOnRecovery(s *recoveryScreen) string {
	next := slices.IndexFunc(s.topics, func(t *topic) bool { return !t.decided() || (t.id == demoSpoiled && !t.byHand) })
	switch _, t := s.selected(); {
	case len(s.topics) == 0:
		return ""
	case next < 0 && s.keyThatApplies() == "P" && s.stack.Name == demoStack:
		return "Press `P` to recover, and then " + s.restWord() + "."
	case next < 0:
		return adviceToApply(s)
	case t != s.topics[next]:
		return s.adviceToSelect(s.topics[next].name)
	case t.id == demoSpoiled && t.answerTo(action.Replace, "") != nil:
		return fmt.Sprintf("A load test changed this log group. Press `%d` to replace it.", t.answerTo(action.Replace, "").Key)
	case len(describe.Contenders(t.finding)) > 1:
		return "The first API matches the request. Press `1` to reclaim it."
	}
	return "Press the number of an answer."
}

// adviceToApply names the key that applies a sheet's answers. Its words in the footer depend on the sheet's other keys.
func adviceToApply(s screen) string {
	apply, _ := s.keys().Find("D")
	return "Press `D` to " + strings.TrimSuffix(apply.Word, "…") + ". You see a summary first."
}

// adviceToSelect names the arrow key that leads to a row.
func (v *view) adviceToSelect(name string) string {
	rows := v.list.Rows()
	cursor := slices.IndexFunc(rows, func(r widget.Row) bool { return r.Key == v.list.Current().Key })
	if slices.IndexFunc(rows, func(r widget.Row) bool { return strings.TrimSpace(r.Name) == name }) < cursor {
		return "Press `↑` to select " + name + "."
	}
	return "Press `↓` to select " + name + "."
}

func (g *demoGuide) onPlan(s *planScreen) string {
	st := s.focused()
	destroysPreview := st != nil && st.stack.Name == demoPreviewStack && st.destroysStack()
	if destroysPreview && s.whyNoDeploy() == "" {
		return "The plan has all that the preview created. Press `D` to destroy."
	}
	if g.step != demoRelease || st == nil || st.stack.Name != demoStack || st.plan.Verb != plan.VerbDeploy {
		return ""
	}
	unticked := st.itemsWhere(func(it *plan.Item) bool { return it.Action == action.Replace && !st.ticked[it] })
	// K comes first, because a new plan needs a new tick for the replacement.
	undecided := st.itemsWhere(func(it *plan.Item) bool {
		return it.ID == demoDrifted && it.UndoesDrift() && !st.plan.Drift.ChoosesDrift()
	})
	switch {
	case slices.Contains(undecided, st.item()):
		return "An operator raised this timeout. Press `K` to keep drift."
	case len(undecided) > 0:
		return s.adviceToSelect(demoDrifted)
	case slices.Contains(unticked, st.item()):
		return "A replacement needs your approval. Press `space` to tick it."
	case len(unticked) > 0:
		return s.adviceToSelect(st.nameOf(unticked[0]))
	case len(describe.BlockedFields(st.item().Fields)) > 0:
		return "A diff also says what it could not compare. Press `D` to deploy."
	}
	return "Read the changes with `↑↓`. Then press `D` to deploy."
}

// onOrphans first shows the preview's unfinished create with its evidence and answers, and then destroys the whole stack.
func (g *demoGuide) onOrphans(s *orphansScreen) string {
	orphan := cmp.Or(lists.Filter(s.topics, func(t *topic) bool { return t.belowStack })...)
	switch _, t := s.selected(); {
	case g.step == demoEnd:
		return adviceFromAnywhere[demoEnd]
	case g.step != demoOrphan:
		return ""
	case t == orphan && t.decided():
		return adviceToApply(s)
	case t == orphan:
		g.sawOrphan = true
		return "These answers are for one orphan. Press `↑` to select its stack."
	case orphan != nil && !g.sawOrphan:
		return "A killed preview left an API. " + s.adviceToSelect(orphan.name)
	case s.selectedDeploy() == nil || s.subject().Name != demoPreviewStack:
		return s.adviceToSelect(demoPreviewStack)
	}
	return "Nobody needs this preview. Press `X` to destroy all of it."
}

func (g *demoGuide) onRun(r *runScreen) string {
	switch {
	case r.anyLive():
		return "Wait for the run to end."
	case g.step == demoRelease && r.verb == verbRecover && r.stack.Name == demoStack && r.control != nil:
		return "Recovered. Press `P` to plan the rest, with the next release."
	}
	return adviceFromAnywhere[g.step]
}
