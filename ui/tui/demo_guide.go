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

const demoStory = `The demo killed Reclaim with SIGKILL during your deploy, and started it again. AWS had not yet responded to the ` +
	`requests that create the API and the log group, so these resources may or may not exist.

Reclaim stored both requests before sending them. It can now find out what exists, without creating a duplicate.`

// The demo's stacks, and the resources that its hints name. The simulator's sandbox sets them up.
const (
	demoStack        = "checkout"
	demoPreviewStack = "preview"
	demoFunction     = "Charge"
	demoAPI          = "CheckoutApi"
)

type demoStep int

const (
	demoReview demoStep = iota + 1
	demoRecovery
	demoOrphan
	demoEnd
)

// demoGuide names the next step of the demo. It follows the state of the stacks instead of the user's keys, so it has a
// hint whatever the user answers, and in whichever order.
type demoGuide struct {
	isBeforeKill bool     // the demo will kill this process during the deploy
	step         demoStep // zero until the store was read
	sawFunction  bool     // the cursor has been on the row with the blocked and the unverified field
}

func (g *demoGuide) follow(stacks []*stack) {
	if g.isBeforeKill {
		g.step = demoReview
		return
	}
	var isUnfinished, hasOrphan bool
	for _, st := range stacks {
		if st.lockedBy(resource.Yes) { // A step ends with its run.
			return
		}
		switch st.ID.Name {
		case demoStack:
			isUnfinished = st.state() == uncertain || st.Interrupted != nil
		case demoPreviewStack:
			hasOrphan = st.openCreates() > 0
		}
	}
	switch {
	case isUnfinished:
		g.step = demoRecovery
	case hasOrphan:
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
	case *menu:
		advice = onMenu(s)
	case *recoveryScreen:
		advice = g.onRecovery(s)
	case *planScreen:
		advice = g.onPlan(s)
	case *orphansScreen:
		advice = g.onOrphans(s)
	case *runScreen:
		advice = g.onRun(s)
	case *question:
		if s.refusal() == "" {
			advice = "Nothing sent yet. Press `Y` to " + s.verb + "."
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
		return "Press `enter` to open the stack whose deploy was killed."
	}
	return "Press `P` to plan the next release."
}

func onMenu(s *menu) string {
	switch {
	case s.title != targetMenuTitle:
		return "Press `esc` to close this menu."
	case s.list.Current().Name != demoStack:
		return s.adviceToSelect(demoStack)
	}
	return "Press `enter` to plan " + demoStack + "."
}

func (g *demoGuide) onRecovery(s *recoveryScreen) string {
	next := slices.IndexFunc(s.topics, func(t *topic) bool { return !t.decided() || (t.id == demoAPI && !t.byHand) })
	continuesTour := g.step == demoRecovery && s.stack.Name == demoStack && s.keyThatApplies() == "P"
	switch _, t := s.selected(); {
	case next < 0 && continuesTour:
		rest, _ := s.sequelKeys()
		return "Press `P` to " + strings.TrimSuffix(rest.Word, "…") + ". You see a summary first."
	case len(s.topics) == 0:
		return ""
	case next < 0:
		return adviceToApply(s)
	case t != s.topics[next]:
		return s.adviceToSelect(s.topics[next].name)
	case t.id == demoAPI && t.answerTo(action.Replace, "") != nil:
		return fmt.Sprintf("Both are yours. Press `%d` to replace the API, and keep the logs.", t.answerTo(action.Replace, "").Key)
	}
	return "Press `1` to choose the first answer."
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
	if g.step > demoRecovery || st == nil || st.stack.Name != demoStack || s.origin == nil {
		return ""
	}
	g.sawFunction = g.sawFunction || st.item().ID == demoFunction
	isLeftOut := func(it *plan.Item) bool { return st.startsTicked(it) && !st.ticked[it] }
	switch renames := s.openRenames(); {
	case len(renames) > 0 && slices.Contains(renames[0].Items, st.item()):
		return "The table was only renamed. Press `1` to keep it, with its data."
	case len(renames) > 0:
		return s.adviceToSelect(renames[0].Label)
	case st.plan.Any(isLeftOut):
		return "Press `B` to tick the remaining changes."
	case g.step == demoRecovery:
		return "Recovered. Press `D` to deploy what was left."
	case !g.sawFunction && st.plan.Any(func(it *plan.Item) bool { return it.ID == demoFunction && it.CanRun() }):
		return s.adviceToSelect(demoFunction)
	case len(describe.BlockedFields(st.item().Fields)) > 0:
		return "A diff also says what it could not compare. Press `D` to deploy."
	}
	return "Press `D` to deploy."
}

func (g *demoGuide) onOrphans(s *orphansScreen) string {
	orphan := cmp.Or(lists.Filter(s.topics, func(t *topic) bool { return t.belowStack })...)
	switch _, t := s.selected(); {
	case g.step == demoEnd:
		return adviceFromAnywhere[demoEnd]
	case g.step != demoOrphan || orphan == nil:
		return ""
	case t != orphan:
		return "A killed preview left an API. " + s.adviceToSelect(orphan.name)
	case t.decided():
		return adviceToApply(s)
	case t.answerTo(action.Delete, "") != nil:
		return fmt.Sprintf("Nobody needs this preview. Press `%d` to delete its API.", t.answerTo(action.Delete, "").Key)
	}
	return "Press `1` to choose the first answer."
}

func (g *demoGuide) onRun(r *runScreen) string {
	switch {
	case r.anyLive() && g.isBeforeKill && r.stack.Name == demoStack:
		return "In a moment, the demo kills Reclaim, as a crash would."
	case r.anyLive():
		return "Wait for the run to end."
	case g.step <= demoRecovery && r.stack.Name == demoStack && r.control != nil:
		rest, _ := r.keys().Find("P")
		return "Press `P` to " + strings.TrimSuffix(rest.Word, "…") + "."
	}
	return adviceFromAnywhere[g.step]
}
