package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words the first lines of the recovery screen and of "status":
//
//	DOWN   Partner (role) deleted, not created again; used by Hook

// A ConditionLine is a labelled line of a condition. The label is "" if the line continues the one before it.
type ConditionLine struct {
	Label, Text string
	IsDown      bool
}

// A ConditionWriter words a condition for one place.
type ConditionWriter struct {
	Width int // of a line's text. A list of names is shortened to fit
	// PathOf returns the name of a stack. It is nil if there is only one.
	PathOf func(record.StackID) string
}

// mostOutageLines keeps room for the rest of a small screen.
const mostOutageLines = 2

var outageWords = map[stackinfo.OutageState]string{
	stackinfo.MaybeDeleted:   "may be deleted, not created again",
	stackinfo.Deleted:        "deleted, not created again",
	stackinfo.MaybeRecreated: "deleted, new one not confirmed",
	stackinfo.HalfRecreated:  "created again, but not finished",
}

// Lines returns what is down, and then what a destroy has left.
func (w ConditionWriter) Lines(c *stackinfo.Condition) []ConditionLine {
	down := w.outages(c.Down)
	var rest ConditionLine
	if c.Verb == record.VerbDestroy {
		down, rest = w.destroyed(c)
	}
	var lines []ConditionLine
	for _, text := range down {
		lines = append(lines, ConditionLine{Text: text, IsDown: true})
	}
	if len(lines) > 0 {
		lines[0].Label = "DOWN"
	}
	lines = append(lines, w.splits(c.Split)...)
	if rest.Text != "" {
		lines = append(lines, rest)
	}
	if c.LacksPlans {
		lines = append(lines, ConditionLine{Label: "?", Text: "more may have changed: the store no longer has every plan"})
	}
	return lines
}

func (w ConditionWriter) name(s stackinfo.Subject) string {
	name := cmp.Or(s.Name, s.ID)
	switch {
	case s.ID == stackinfo.WholeStack && w.PathOf == nil:
		return "this stack"
	case s.ID == stackinfo.WholeStack:
		return "stack " + w.PathOf(s.Stack)
	case w.PathOf == nil:
		return name
	}
	return w.PathOf(s.Stack) + ":" + name
}

func outageSubject(o stackinfo.Outage) stackinfo.Subject { return o.Subject }

func (w ConditionWriter) outages(down []stackinfo.Outage) (texts []string) {
	for i, o := range down {
		if i == mostOutageLines-1 && len(down) > mostOutageLines {
			return append(texts, fitGroups(w.Width, w.group("and ", lists.Map(down[i:], outageSubject))))
		}
		head := w.name(o.Subject)
		if o.Type != "" {
			head += " (" + Noun(o.Type) + ")"
		}
		users := nameGroup{"; used by ", lists.Map(o.Users, ConditionWriter{}.name)} // They are in the same stack.
		state := outageWords[o.State]
		if o.State == stackinfo.Recreated {
			state = "replaced"
			users.label = "; the deleted one is still used by "
		}
		head += " " + state
		texts = append(texts, head+fitGroups(w.Width-utf8.RuneCountInString(head), users))
	}
	return texts
}

func (w ConditionWriter) destroyed(c *stackinfo.Condition) (down []string, left ConditionLine) {
	inState := func(state stackinfo.OutageState) []stackinfo.Subject {
		return lists.Map(lists.Filter(c.Down, func(o stackinfo.Outage) bool { return o.State == state }), outageSubject)
	}
	deleted, unsure := w.group("deleted: ", inState(stackinfo.Deleted)), w.group("maybe deleted: ", inState(stackinfo.MaybeDeleted))
	down = lists.Without([]string{fitGroups(w.Width, deleted), fitGroups(w.Width, unsure)}, "")
	return down, ConditionLine{Label: "LEFT", Text: fitGroups(w.Width, w.group("", slices.Concat(c.Old, c.Partly, c.New)))}
}

// A nameGroup is a list of names after a label.
type nameGroup struct {
	label string
	names []string
}

func (w ConditionWriter) group(label string, subjects []stackinfo.Subject) nameGroup {
	return nameGroup{label, lists.Map(subjects, w.name)}
}

// fitGroups joins the groups that have names. Each shows its first name, and they take turns to add more while the width allows.
func fitGroups(width int, groups ...nameGroup) string {
	groups = lists.Filter(groups, func(g nameGroup) bool { return len(g.names) > 0 })
	shown := slices.Repeat([]int{1}, len(groups))
	text := func() string {
		parts := make([]string, len(groups))
		for i, g := range groups {
			parts[i] = g.label + firstNames(g.names, shown[i])
		}
		return strings.Join(parts, "   ")
	}
	for hasGrown := true; hasGrown; {
		hasGrown = false
		for i, g := range groups {
			shown[i]++
			if shown[i] > len(g.names) || utf8.RuneCountInString(text()) > width {
				shown[i]--
			} else {
				hasGrown = true
			}
		}
	}
	return text()
}

// firstNames lists at most limit names, and counts the others: "Intake, Worker and 5 more".
func firstNames(names []string, limit int) string {
	if len(names) <= limit {
		return words.Join(", ", names...)
	}
	return fmt.Sprintf("%s and %d more", words.Join(", ", names[:limit]...), len(names)-limit)
}

// WaitForCalls announces the rest of the wait for a killed run's last request (S33).
func WaitForCalls(left time.Duration) string {
	return "up to " + Countdown(left) + ", because a request of the killed run may still reach AWS"
}
