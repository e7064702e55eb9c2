package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
)

func TestAnAllowanceGivesOnlyWhatFitsAndLosesNothing(t *testing.T) {
	const route, table = "Cloud::Api::Route", "Cloud::Db::Table"
	deleted := func(id, typ string, more ...Approval) Item {
		return Item{ID: id, Type: typ, Gen: 1, Action: action.Delete, Removal: true, Needs: append(more, ApprovalDelete)}
	}
	replaced := func(id, typ string, more ...Approval) Item {
		return Item{ID: id, Type: typ, Gen: 2, Action: action.Replace, Needs: append(more, ApprovalReplace)}
	}
	with := func(it Item, edit func(*Item)) Item {
		edit(&it)
		return it
	}
	everything := Allowance{Deletes: []string{"*"}, Replaces: []string{"*=delete-first"}}
	for why, c := range map[string]struct {
		allowance Allowance
		items     []Item
		want      []Approval
	}{
		"a type":           {Allowance{Deletes: []string{"Cloud::Api::*"}}, []Item{deleted("A", route)}, []Approval{ApprovalDelete}},
		"another type":     {Allowance{Deletes: []string{"Cloud::Api::*"}}, []Item{deleted("A", table)}, nil},
		"another approval": {Allowance{Deletes: []string{route}}, []Item{replaced("A", route)}, nil},
		"a path": {Allowance{Deletes: []string{"Api/*"}},
			[]Item{with(deleted("A", route), func(it *Item) { it.Construct = "Shop/Api/orders/GET/Resource" })}, []Approval{ApprovalDelete}},
		"the stack's name is no path": {Allowance{Deletes: []string{"Shop/*"}},
			[]Item{with(deleted("A", route), func(it *Item) { it.Construct = "Shop/Api/Resource" })}, nil},
		"a gap needs more": {Allowance{Replaces: []string{route}}, []Item{replaced("A", route, ApprovalDeleteFirst)}, []Approval{ApprovalReplace}},
		"a gap":            {everything, []Item{replaced("A", route, ApprovalDeleteFirst)}, []Approval{ApprovalDeleteFirst, ApprovalReplace}},
		"the old type counts": {Allowance{Replaces: []string{route}},
			[]Item{with(replaced("A", route), func(it *Item) { it.OldType = table })}, nil},
		"the last step of a replacement": {Allowance{Replaces: []string{route}},
			[]Item{{ID: "A", Type: route, Gen: 2, Action: action.Noop}, deleted("A", route)}, []Approval{ApprovalDelete}},
		"data that is named": {Allowance{Replaces: []string{table}, Losses: []string{"A"}},
			[]Item{replaced("A", table, ApprovalDataLoss)}, []Approval{ApprovalReplace}},
		"data":              {everything, []Item{deleted("A", table, ApprovalDataLoss)}, nil},
		"what may be moved": {everything, []Item{with(deleted("A", route), func(it *Item) { it.LooksMoved = []Suggestion{{}} })}, nil},
		"data that an update may lose": {everything,
			[]Item{{ID: "A", Type: table, Action: action.Update, MayNeed: []Approval{ApprovalReplace, ApprovalDataLoss}}}, nil},
		"one of two versions": {Allowance{Deletes: []string{route}}, []Item{deleted("A", route), deleted("A", table)}, nil},
	} {
		given := Approvals{}
		given.Allow(&Plan{Items: c.items}, c.allowance)
		if got := given["A"]; !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", why, got, c.want)
		}
	}
}
