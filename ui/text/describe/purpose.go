package describe

import (
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A Purpose says what an answer is for. It gives the answer its place in a list, and its word at a prompt.
type Purpose int

// The purposes, in the order in which answers are listed.
const (
	ToKeep   Purpose = iota // reclaim, finish, it is a rename, only change
	ToCreate                // also to create another, or to start empty
	ToWait
	ToReplace // also to allow a replacement
	ToLetGo   // the resource stays in AWS
	ToDelete  // also any other answer that deletes the resource or its data
	ToForget
	ToTakeOver // also to accept a failure
	ToName     // type its ID, or another name
	ToPostpone
)

// purposeWords choose an answer at a plan's prompt. None is also a reply to another prompt, as yes and keep are.
var purposeWords = [...]string{
	ToKeep: "reclaim", ToCreate: "create", ToWait: "wait", ToReplace: "replace", ToLetGo: "let-go", ToDelete: "delete",
	ToForget: "forget", ToTakeOver: "take-over", ToName: "other-name", ToPostpone: "later",
}

// LosesNothing reports whether a list may open on such an answer.
func (p Purpose) LosesNothing() bool {
	return p == ToKeep || p == ToWait || p == ToLetGo || p == ToPostpone
}

// numbered tells equal words apart, as for two APIs to reclaim: "reclaim-1", "reclaim-2".
func numbered(words []string) []string {
	total, seen := map[string]int{}, map[string]int{}
	for _, word := range words {
		total[word]++
	}
	return lists.Map(words, func(word string) string {
		if total[word] == 1 {
			return word
		}
		seen[word]++
		return word + "-" + strconv.Itoa(seen[word])
	})
}

var purposes = map[action.Kind]Purpose{
	action.Reclaim: ToKeep, action.Continue: ToKeep, action.Abandon: ToLetGo, action.Noop: ToLetGo, action.Delete: ToDelete,
	action.Replace: ToReplace, action.Retry: ToCreate, action.Adopt: ToTakeOver, action.Forget: ToForget,
	action.EnterID: ToName, action.Wait: ToWait, action.Later: ToPostpone,
}

// PurposeOf returns the purpose of a choice about an uncertain create or an orphan.
func PurposeOf(choice action.Kind) Purpose { return purposes[choice] }

// purposeAsPlanned returns the purpose of what a change does that needs the user's approval.
func purposeAsPlanned(it *plan.Item) Purpose {
	switch {
	case it.Action == action.Retain:
		return ToLetGo
	case it.Action == action.Replace, it.Action == action.Update && slices.Contains(it.Needs, plan.ApprovalReplace):
		return ToReplace
	case it.Action == action.Delete, slices.Contains(it.Needs, plan.ApprovalDataLoss):
		return ToDelete
	case it.Action == action.Create:
		return ToCreate
	}
	return ToTakeOver // It overwrites somebody's work, or passes a guard.
}
