//go:build long

package library

import (
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func TestAPlanTellsEditsFromWhatFollows(t *testing.T) {
	// For each resource that changes: what it follows from, or "" for an edit.
	for release, want := range map[Release]map[string]string{
		Mixed: {
			"Catalog": "", "Catalog/Secret/Attachment": "Catalog", "Lend": "Catalog",
			"Waitlist": "", "Reservations": "Waitlist", "Reserve": "Reservations", "Reserve/ServiceRole/DefaultPolicy": "Reservations",
			"Search/Task": "", "Search/Service/Service": "Search/Task", // the task has a new image besides the new database
			"CatalogFirewall": "", "ChargeFine/ServiceRole/DefaultPolicy": "", "Overdue": "",
		},
		NewLayer: {"LendingRules": "", "ChargeFine": "LendingRules", "Lend": "LendingRules", "Reserve": "LendingRules"},
		NewKey: {
			"Loans": "", "ChargeFine": "Loans", "ChargeFine/ServiceRole/DefaultPolicy": "Loans",
			"Lend": "Loans", "Lend/ServiceRole/DefaultPolicy": "Loans",
		},
	} {
		t.Run(string(release), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := New(t)
				w.Deploy(First, Stack)
				p := w.Plan(release, Stack).Plan
				names, got := p.Names(), map[string]string{}
				for _, it := range p.Items {
					if it.Action != action.Noop {
						got[names.Of(it.ID)] = words.Some(lists.Map(it.CausedBy, names.Of), 3)
					}
				}
				if d := cmp.Diff(want, got); d != "" {
					t.Errorf("(-want +got):\n%s", d)
				}
			})
		})
	}
}
