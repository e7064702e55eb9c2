package advise

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
)

func renames(n int) (items []plan.Item) {
	for i := range n {
		items = append(items, renamed(fmt.Sprint("A", i), fmt.Sprint("B", i))...)
	}
	return items
}

func withSuggestions(items []plan.Item, edit func(*plan.Suggestion)) []plan.Item {
	for _, it := range items {
		edit(&it.LooksMoved[0])
	}
	return items
}

// S67
func TestWhatLooksMovedAsksForItsMoveAndNotForItsDelete(t *testing.T) {
	guarded := renamed("Jobs", "Orders")
	guarded[0].Block(verdict.Forbidden)
	unsure := withSuggestions(renamed("Jobs", "Orders"), func(s *plan.Suggestion) { s.Certain = false })
	guessed := withSuggestions(renamed("Carts", "Baskets"), func(s *plan.Suggestion) { s.Guessed = true })
	for why, c := range map[string]struct {
		items []plan.Item
		given plan.Approvals
		want  string
	}{
		"nothing looks moved":                     {items: []plan.Item{removal("Topic")}, want: "--allow-delete Topic"},
		"only the move's plan knows the rest":     {items: append(renamed("Jobs", "Orders"), removal("Topic")), want: "--move Jobs=Orders"},
		"several fit, so the user chooses":        {items: unsure, want: "--move OLD=NEW"},
		"many moves are not spelled out":          {items: renames(6), want: "--move detected"},
		"a guess is not among the detected moves": {items: slices.Concat(renames(6), guessed), want: "--move detected --move Carts=Baskets"},
		"no flag moves what a guard keeps":        {items: guarded, want: ""},
		"the user has allowed the delete by name": {items: renamed("Jobs", "Orders"), given: plan.Approvals{"Jobs": {plan.ApprovalDelete}},
			want: "--allow-data-loss Jobs"},
	} {
		if got := MissingFlags(c.given, deployOf(c.items...).Plan); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}
