package deploy

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A rollback restores a function's code, and AWS refuses the undo of a queue's setting. The exit code is 1, but the person on
// call first needs to know that the incident is over. So a rollback's result starts with whether the earlier code is live
// (S24). The planner marks the resources that run code, in plan.Remains.

// EarlierCode says where the code from before the release is live after a rollback. The lists have display names.
type EarlierCode struct {
	Live    []string `json:"live,omitempty"`
	NotLive []string `json:"notLive,omitempty"`
	// InDoubt has the resources whose update was sent and not seen to finish, or whose image has no fixed tag.
	InDoubt []string `json:"inDoubt,omitempty"`
}

// Sentences returns the answer in words, with the bad news first.
func (c EarlierCode) Sentences() (sentences words.Messages) {
	add := func(code words.Code, names []string) {
		if len(names) > 0 {
			sentences = append(sentences, code.With(words.Some(names, 5)))
		}
	}
	add(words.EarlierCodeIsNotLive, c.NotLive)
	add(words.EarlierCodeIsInDoubt, c.InDoubt)
	add(words.EarlierCodeIsLive, c.Live)
	return sentences
}

// codeAfter returns whether the earlier code is live once a task has ended, or "" if its item does not return to it.
func (t *task) codeAfter(result event.Result) resource.Tri {
	switch {
	case t.planned.Marks.Remains.Code != plan.CodeReturns:
		return ""
	case t.leftSoFar().HasOtherCode, slices.ContainsFunc(t.refusedUndo.paths(), t.isCode):
		return resource.No
	case t.sentCodeIsLive != "": // A later call may have failed.
		return t.sentCodeIsLive
	case result == event.Uncertain:
		return resource.Perhaps
	case result.Succeeded():
		return resource.Yes
	}
	return resource.No
}

func (t *task) isCode(path value.Path) bool {
	return slices.Contains(t.provider.Schema().Code, path.Top())
}

// noteSentCode notes a call that AWS may have executed. If it changes the code, that is in doubt until confirmCode.
func (t *task) noteSentCode(c resource.Call) {
	if slices.ContainsFunc(c.Params, func(param string) bool { return t.isCode(value.Path(param)) }) {
		t.sentCodeIsLive = resource.Perhaps
	}
}

// confirmCode ends that doubt if the read after an update shows the ready object with the code that was sent.
func (t *task) confirmCode(w *diff.Write) {
	if w.After != nil && !slices.ContainsFunc(w.Missing(), t.isCode) {
		t.sentCodeIsLive = resource.Yes
	}
}

// noteEarlierCode sets o.EarlierCode. It stays empty after a good rollback that has changed no code.
func (o *Outcome) noteEarlierCode(p *plan.Plan) {
	withCode := lists.Where(p.Items, func(it *plan.Item) bool { return it.Marks.Remains.Code != "" })
	returns := func(it *plan.Item) bool { return it.Marks.Remains.Code == plan.CodeReturns }
	if len(o.Exits) == 0 && !slices.ContainsFunc(withCode, returns) {
		return
	}
	isLive := map[string]resource.Tri{}
	for _, r := range o.Items {
		if r.HasEarlierCode != "" {
			isLive[r.ID] = r.HasEarlierCode
		}
	}
	code, table := &o.EarlierCode, p.Names()
	for _, it := range withCode {
		remains, name := it.Marks.Remains, table.Of(it.ID)
		isBack := remains.Code == plan.CodeIsBack || isLive[it.ID] == resource.Yes
		switch {
		case isLive[it.ID] == resource.Perhaps, isBack && remains.HasMovingTag:
			code.InDoubt = append(code.InDoubt, name)
		case isBack:
			code.Live = append(code.Live, name)
		default:
			code.NotLive = append(code.NotLive, name)
		}
	}
}
