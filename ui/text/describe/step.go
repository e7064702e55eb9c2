package describe

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words the steps of an unfinished run. A step is one action on one physical resource, so a replacement has
// two. After a deploy was killed while it replaced a table:
//
//	NOT STARTED
//	· -  Sessions (old)  table not deleted; it still has its items
//	LIVE
//	✓ +  Sessions (new)  table created
//
// The plan's own row says "loses all items", which is not true yet. StepsRow therefore combines the steps' states with
// only those parts of the plan's text that hold.

// stepWording has the sign of an action, and its words for each state.
type stepWording struct{ sign, notStarted, running, done, failed, unknown string }

var stepWordings = map[repair.StepAction]stepWording{
	repair.StepCreate:   {"+", "not created", "being created", "created", "create failed", "may have been created"},
	repair.StepUpdate:   {"~", "not updated", "being updated", "updated", "update failed", "may have been updated"},
	repair.StepDelete:   {"-", "not deleted", "being deleted", "deleted", "delete failed", "may have been deleted"},
	repair.StepRetain:   {".", "to be retained", "being retained", "retained, unmanaged", "retain failed", "may have been retained"},
	repair.StepMove:     {"~", "not moved", "being moved", "moved", "move failed", "partly moved"},
	repair.StepRestore:  {"~", "not reused", "being reused", "reused", "reuse failed", "may have been reused"},
	repair.StepTakeOver: {"~", "not taken over", "being taken over", "taken over", "take-over failed", "partly taken over"},
	repair.StepForget:   {".", "to be forgotten", "being forgotten", "no longer tracked", "not forgotten", "may have been forgotten"},
}

var stepStages = map[repair.StepState]Stage{
	repair.StepNotStarted: StageQueued, repair.StepLeftOut: StageLeftOut, repair.StepRunning: StageRunning,
	repair.StepDone: StageDone, repair.StepFailed: StageFailed, repair.StepUnknown: StageUncertain,
}

// NotRead marks a step that is unknown because a read has failed.
const NotRead = "AWS not read"

// RolloutUnfinished marks a new revision that may not be in service.
const RolloutUnfinished = "rollout unfinished"

// StepStage is the stage that a step is listed under.
func StepStage(s *repair.Step) Stage {
	if s.NotChanged {
		return StageQueued
	}
	return stepStages[s.State]
}

// StepState is the word for a step's state.
func StepState(s *repair.Step) string {
	if s.WasWaiting {
		return "killed while waiting"
	}
	if s.NotChanged {
		return "not changed"
	}
	return string(s.State)
}

// StepSign is the sign of a step's action.
func StepSign(s *repair.Step) string { return stepWordings[s.Action].sign }

// StepName adds "(new)", "(old)" or "(rolled back)" to the name of a step's resource, if the step belongs to a replacement.
func StepName(s *repair.Step, name string) string {
	side := string(s.Side)
	if s.RolledBack {
		side = "rolled back"
	}
	if side == "" || s.Action == repair.StepRestore {
		return name
	}
	return strings.TrimSuffix(strings.TrimSuffix(name, " (old)"), " (new)") + " (" + side + ")"
}

// StepResult says what has become of a step's object, such as "not deleted; it still has its items".
func StepResult(s *repair.Step) string {
	switch result := stepWords(s); {
	case s.Needless:
		return "needed no change"
	case s.Action == repair.StepMove:
		to := record.Address{Stack: s.Stack.Name, ID: s.ID}
		return result + " from " + s.From.In(to.Stack) + " to " + to.In(s.From.Stack)
	case s.Action == repair.StepDelete && s.Untouched && s.Data != "":
		return result + "; it still has its " + ownData(s.Data)
	default:
		return result
	}
}

func stepWords(s *repair.Step) string {
	switch wording := stepWordings[s.Action]; s.State {
	case repair.StepNotStarted, repair.StepLeftOut:
		return wording.notStarted
	case repair.StepRunning:
		return wording.running
	case repair.StepDone:
		if s.ByLaterRun {
			return wording.done + " in a later run"
		}
		return wording.done
	case repair.StepFailed:
		if s.NotChanged {
			return wording.notStarted
		}
		return wording.failed
	default:
		return wording.unknown
	}
}

// ownData returns a name for a type's data that can follow "its".
func ownData(data string) string {
	if data == "" || words.All(data) == data {
		return "data"
	}
	return data
}

// StepReason says why a step has its state. It may be "".
func StepReason(s *repair.Step) string {
	if s.Unread {
		return NotRead + ": " + s.Reason
	}
	return s.Reason
}

// StepsRow is the text of a row with some steps, of which the first belongs to the row's own resource. e is the row of
// the review, or nil. The review says what a plan will do, so its text is used only as far as the steps make it true.
func StepsRow(e *Entry, steps []*repair.Step) string {
	own := steps[0]
	result := Noun(own.Type) + " " + StepResult(own)
	if e == nil {
		return result
	}
	result = e.Noun + " " + StepResult(own)
	if e.Kind == SameChange { // The row's name has the noun.
		result = stepWords(own)
	}
	if e.HasParts() && own.Action.IsRemoval() && len(steps) > 1 {
		result = e.Noun + " and " + words.Count(len(steps)-1, "more resource") + " " + stepWords(own)
	}
	isOtherSide := func(s *repair.Step) bool { return s.ID == own.ID && s.Side != own.Side }
	isWholeReplacement := e.Item().Intended() == action.Replace && slices.ContainsFunc(steps, isOtherSide)
	isOpenWrite := func(s *repair.Step) bool { return !s.Action.IsRemoval() && s.State != repair.StepDone }
	if slices.ContainsFunc(steps, isOpenWrite) {
		e = e.withoutConsequence()
	}
	switch isDone := own.State == repair.StepDone; {
	case own.Action == repair.StepUpdate && isDone && e.changesOnlyRecord():
		return recordUpdated
	case own.Action == repair.StepUpdate && isDone:
		return cmp.Or(words.Join(": ", e.lossRow(), e.settingsRow()), result)
	case own.Action == repair.StepUpdate, isWholeReplacement:
		return cmp.Or(e.settingsRow(), result)
	case own.Action == repair.StepDelete && isDone && e.Item().Intended() != action.Create:
		return words.Join("; ", result, e.lossRow())
	case own.Action == repair.StepCreate && isDone && slices.ContainsFunc(steps, isOpenWrite) && e.HasParts():
		return words.Join(": ", e.Noun+" partly created", e.settingsRow())
	case own.Action == repair.StepCreate && own.Side == "" && own.State.HasStarted():
		return words.Join(": ", result, e.settingsRow())
	case own.Action == repair.StepMove:
		return words.Join("; ", result, e.changesRow())
	}
	return result
}

// lossRow says what the entry's own resource loses once its change is done, or is "".
func (e *Entry) lossRow() string {
	if it := e.Item(); it.Loss == "" || it.LeavesData {
		return ""
	}
	return e.Stack.Names.In(lossOf(e.Item()).done)
}

// settingsRow is Change without what was true only of the plan, such as a loss, a wait or an earlier failure. It may be "".
func (e *Entry) settingsRow() string {
	it := e.Item()
	losses := lists.Filter(e.Resources(), func(part *Entry) bool { return part.Item().Loss != "" })
	isPlain := slices.Contains([]action.Kind{action.Create, action.Update, action.Replace}, it.Action)
	followsFailure := it.Action == action.Update && it.Status.Unfinished() && it.Why.Row() != ""
	mayBeReplaced := it.Action == action.Update && len(it.ReplacementRisks()) > 0
	hasOutdatedRemark := followsFailure || mayBeReplaced || it.Unread
	if len(losses) > 0 || !isPlain || hasOutdatedRemark {
		return e.Stack.withoutHashes(e.changesRow())
	}
	change := e.Change
	if guess := e.Stack.Names.In(it.Why.Only(onlyTrueOfPlan...).Row()); guess != "" {
		change = strings.TrimLeft(strings.TrimPrefix(change, guess), ":;, ")
	}
	if change == "new" {
		return ""
	}
	change = strings.TrimPrefix(strings.TrimPrefix(change, StillToDo), replacesIt)
	return strings.TrimPrefix(change, ": ")
}

// onlyTrueOfPlan has the reasons that a run makes outdated: "may be replaced", "renamed from…?" and "not created".
var onlyTrueOfPlan = append([]words.Code{words.MayFollowAnew, words.MaybeRenamedFrom, words.RenamedIfFrom}, failedCreates...)

// failedCreates has the reasons of a create whose earlier try has made nothing.
var failedCreates = []words.Code{words.AllRefused, words.NotCreated, words.NotWritten, words.NoTrace}
