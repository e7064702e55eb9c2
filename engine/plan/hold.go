package plan

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A Hold keeps a deploy from bringing back what somebody has rolled back (S24). For example, a release sets a function's
// timeout to 1, and the team rolls it back. The next merge fixes a typo elsewhere, but its template still has the 1. The
// function's item then needs GrantRedeploy. Package planner decides what is held.
type Hold struct {
	// Release is the run that was passed to the rollback. It is "" if somebody has moved an alias or a stage by hand.
	Release string    `json:"release,omitempty"`
	Commit  string    `json:"commit,omitempty"` // of the release, abbreviated
	User    string    `json:"user,omitempty"`   // who rolled it back
	At      time.Time `json:"at,omitzero"`
	// Stage is set if the rollback was in another stage of the command, and this stack's stage never had the release.
	Stage string `json:"stage,omitempty"`
	// Revision is the earlier revision to which somebody has pointed the one resource in IDs.
	Revision string `json:"revision,omitempty"`
	// IDs are the held resources. Without any, the hold stands, but this plan does not touch it.
	IDs []string `json:"ids,omitempty"`
	// IsReverted is set if the plan shows that the release was reverted, so that its deploy ends the hold.
	IsReverted bool `json:"isReverted,omitempty"`
	// IsUnfinished is set if the rollback was cut off or has failed. The approval then gives it up, even if nothing is held.
	IsUnfinished bool `json:"isUnfinished,omitempty"`
	// Rejected is the release's run in the stack that was rolled back. A plan file does not store it.
	Rejected *record.Execution `json:"-"`
}

// RolledBack is the value of --allow-overwrite, and the word on a terminal, that approves every held change.
const RolledBack = string(GrantRedeploy)

// IsHeld reports whether the item waits for the approval to bring back what was rolled back.
func (i *Item) IsHeld() bool { return slices.Contains(i.Needs, GrantRedeploy) }

// WithoutHold returns a copy of the item that needs only its other approvals.
func (i *Item) WithoutHold() *Item {
	free := *i
	free.Needs = lists.Without(i.Needs, GrantRedeploy)
	return &free
}

// HoldsOn returns the holds that apply to any of the items.
func (p *Plan) HoldsOn(items []*Item) []Hold {
	return lists.Filter(p.Holds, func(h Hold) bool {
		return slices.ContainsFunc(items, func(it *Item) bool { return it.IsHeld() && slices.Contains(h.IDs, it.ID) })
	})
}

// giveRedeploys approves each held item whose holds are all among some releases.
func (g Grants) giveRedeploys(p *Plan, releases []string) {
	isOpen := func(h Hold) bool {
		return !slices.Contains(releases, h.Release) && !slices.Contains(releases, RolledBack)
	}
	for _, it := range lists.Where(p.Items, (*Item).IsHeld) {
		if len(releases) > 0 && !slices.ContainsFunc(p.HoldsOn([]*Item{it}), isOpen) {
			g.Give(it.ID, GrantRedeploy)
		}
	}
}

// Message says who has rolled back what.
func (h Hold) Message() words.Message {
	name := cmp.Or(h.Commit, h.Release)
	switch {
	case h.Release == "":
		return words.HeldByHand.With(h.IDs[0], h.Revision)
	case h.Stage != "":
		return words.HeldInStage.With(name, h.User, words.Stamp(h.At), h.Stage)
	}
	return words.Held.With(name, h.User, words.Stamp(h.At))
}
