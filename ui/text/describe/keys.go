package describe

import (
	"cmp"
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// A Key is the digit of an answer. Each means the same on every screen and at every prompt, so a row that lacks an answer
// leaves a gap. If a row has two answers for one key, such as two APIs to reclaim, the key asks which.
type Key int

// The keys, from 0 to 9.
const (
	KeyLater    Key = iota
	KeyKeep         // reclaim, finish, it is a rename, only change. It never loses anything
	KeyLetGo        // the resource stays in AWS
	KeyDelete       // also any other answer that deletes the resource or its data
	KeyReplace      // also to allow a replacement
	KeyCreate       // also to create another, or to start empty
	KeyTakeOver     // also to accept a failure
	KeyForget
	KeyName // type its ID, or another name
	KeyWait
)

func (k Key) String() string { return strconv.Itoa(int(k)) }

// Compare orders answers as they are listed: by their keys, with "later" last.
func (k Key) Compare(other Key) int {
	const keys = 10
	return cmp.Compare((k+keys-1)%keys, (other+keys-1)%keys)
}

var keysOfChoices = map[action.Kind]Key{
	action.Reclaim: KeyKeep, action.Continue: KeyKeep, action.Abandon: KeyLetGo, action.Noop: KeyLetGo, action.Delete: KeyDelete,
	action.Replace: KeyReplace, action.Retry: KeyCreate, action.Adopt: KeyTakeOver, action.Forget: KeyForget,
	action.EnterID: KeyName, action.Wait: KeyWait, action.Later: KeyLater,
}

// KeyOf returns the key of a choice about an uncertain create or an orphan.
func KeyOf(choice action.Kind) Key { return keysOfChoices[choice] }

// keyAsPlanned returns the key of what a change does that needs the user's approval.
func keyAsPlanned(it *plan.Item) Key {
	switch {
	case it.Action == action.Retain:
		return KeyLetGo
	case it.Action == action.Replace, it.Action == action.Update && slices.Contains(it.Needs, plan.GrantReplace):
		return KeyReplace
	case it.Action == action.Delete, slices.Contains(it.Needs, plan.GrantDataLoss):
		return KeyDelete
	case it.Action == action.Create:
		return KeyCreate
	}
	return KeyTakeOver // It overwrites somebody's work, or passes a guard.
}
