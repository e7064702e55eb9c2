package tui

import (
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A recovery's list that does not fit folds the rows that need nobody, so that those which do stay in view:
//
//	 UNCERTAIN CREATES
//	>!  Refunds   table: maybe yours                what to do?
//	 ANSWERED  Mail, WorkerSource                      ▸ 2 more
//	 DONE  Jobs, IntakeRole, Intake, …                 ▸ 8 more

// leastRecoveryRows is how many lines such a list keeps, even if the pane below it has more to say.
const leastRecoveryRows = 9

// rowFold is the data of a fold's row.
type rowFold struct{}

// folded returns a closed fold with some rows in it.
func folded(name string, rows []widget.Row) []widget.Row {
	names := lists.Map(rows, func(r widget.Row) string {
		if _, isStack := r.Data.(wholeStack); isStack {
			return r.Place
		}
		return r.Name
	})
	fold := widget.Row{Key: "fold " + name, Name: name, IsGroup: true, Closed: true, Within: more(len(rows)), Data: rowFold{}}
	const mostNames = 3
	if len(names) > mostNames {
		names = append(names[:mostNames], "…")
	}
	fold.Text = strings.Join(names, ", ")
	return append([]widget.Row{fold}, lists.Map(rows, func(r widget.Row) widget.Row {
		r.Depth = 1
		return r
	})...)
}

// foldFinished returns the other groups' rows under their headings, and then the folds of what is done and what is for later.
// What a rollback has undone stays in view, because a fold's names would read as deployed.
func foldFinished(g fateGroups) (open, folds []widget.Row) {
	fold := func(f fate, name string) {
		if len(g[f].rows) > 1 {
			folds = append(folds, folded(name, g[f].rows)...)
			g[f].rows = nil
		}
	}
	fold(fateLater, "LATER")
	if len(g[fateRolledBack].rows) == 0 {
		fold(fateDone, doneHeading)
	}
	return g.rows(), folds
}

// fitRows joins the parts of the list. It folds the finished rows if the list lacks room, and the answered rows if that is
// not enough.
func (s *recoveryScreen) fitRows(heading []widget.Row, groups fateGroups, warnings []widget.Row) []widget.Row {
	s.fittedTo = [2]int{s.canvas.Width, s.canvas.Height}
	asked, answered := s.topicRows(needsYou), s.topicRows(ready)
	room := s.canvas.ListHeight(s.split()) - len(s.banner().Lead) - 1
	roomAtMost := max(room, leastRecoveryRows)
	if len(heading) == 0 { // No question competes for the lines.
		room = roomAtMost
	}
	if all := slices.Concat(heading, asked, answered, groups.rows(), warnings); len(all) <= room {
		return all
	}
	open, folds := foldFinished(groups)
	rows := slices.Concat(heading, asked, answered, open, warnings, folds)
	shown := lists.Filter(rows, func(r widget.Row) bool { return r.Depth == 0 })
	if len(shown) <= roomAtMost || len(answered) < 2 {
		return rows
	}
	if len(asked) == 0 {
		heading = nil
	}
	return slices.Concat(heading, asked, open, warnings, folded("ANSWERED", answered), folds)
}

// leastRows returns the lines that the list keeps. Nobody can choose among several candidates without their comparison,
// so such a question keeps its lines instead.
func (s *recoveryScreen) leastRows() int {
	if slices.ContainsFunc(s.topics, func(t *topic) bool { return len(describe.Contenders(t.finding)) > 1 }) {
		return 0
	}
	return leastRecoveryRows
}
