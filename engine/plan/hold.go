package plan

import (
	"cmp"
	"slices"
	"strings"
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
	Since   string    `json:"since,omitempty"`  // the last commit before the release, abbreviated
	User    string    `json:"user,omitempty"`   // who rolled it back
	At      time.Time `json:"at,omitzero"`
	// Commands has the commands that have deployed the release and rolled it back; see record.Run.CommandID.
	Commands []string `json:"commands,omitempty"`
	// Stage is set if the rollback was in another stage of the command, and this stack's stage never had the release.
	Stage string `json:"stage,omitempty"`
	// Revision is the earlier revision to which somebody has pointed the one resource in IDs.
	Revision string `json:"revision,omitempty"`
	// IDs are the held resources. Without any, the hold stands, but this plan does not touch it.
	IDs []string `json:"ids,omitempty"`
	// IsReverted is set if the plan shows that the release was reverted, so that its deploy ends the hold.
	IsReverted bool `json:"isReverted,omitempty"`
	// IsBypassed is set if the files are of a branch that never had the release. Their approval does not end the hold,
	// because the default branch still has the release.
	IsBypassed bool `json:"isBypassed,omitempty"`
	// IsUnfinished is set if the rollback was cut off or has failed. The approval then gives it up, even if nothing is held.
	IsUnfinished bool `json:"isUnfinished,omitempty"`
	// Rejected is the release's run in the stack that was rolled back. A plan file does not store it.
	Rejected *record.Run `json:"-"`
}

// RolledBack is the value of --allow-overwrite, and the word on a terminal, that approves the held changes of the
// only release that a command holds.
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
	isOpen := func(h Hold) bool { return !slices.Contains(releases, h.Release) }
	for _, it := range lists.Where(p.Items, (*Item).IsHeld) {
		if len(releases) > 0 && !slices.ContainsFunc(p.HoldsOn([]*Item{it}), isOpen) {
			g.Give(it.ID, GrantRedeploy)
		}
	}
}

// EndsHold reports whether the plan's deploy ends a hold without an approval, even if it has no changes.
func (p *Plan) EndsHold() bool {
	return slices.ContainsFunc(p.Holds, func(h Hold) bool { return h.IsReverted })
}

// CountsWithoutSending reports whether a run starts or ends a hold even if none of its changes is approved. That is so if
// they only clean up, or if the plan reverts one release while another is held.
func (p *Plan) CountsWithoutSending() bool {
	revertsOneOfSeveral := p.EndsHold() && p.Any((*Item).IsHeld)
	return revertsOneOfSeveral || p.OnlyCleansUp()
}

// AwaitsHeld reports whether some values of --only name no held resource, but depend on one.
func (p *Plan) AwaitsHeld(only []string) bool {
	if len(only) == 0 || !p.Any((*Item).IsHeld) {
		return false
	}
	named := p.unfiltered().selectionOf(only).named
	return !p.Any(func(it *Item) bool { return it.IsHeld() && named[it.ID] })
}

// ByRelease groups the holds that have the same run, command or clean commit. Pointers moved by hand form one group.
func ByRelease(holds []Hold) (releases [][]Hold) {
	for _, h := range holds {
		isSame := func(release []Hold) bool { return slices.ContainsFunc(release, h.isOfSameRelease) }
		joined := append(slices.Concat(lists.Filter(releases, isSame)...), h)
		releases = append(slices.DeleteFunc(releases, isSame), joined)
	}
	return releases
}

func (h Hold) isOfSameRelease(other Hold) bool {
	hasSameCommand := slices.ContainsFunc(h.Commands, func(id string) bool { return slices.Contains(other.Commands, id) })
	hasSameCleanCommit := h.Commit != "" && h.Commit == other.Commit && !strings.HasSuffix(h.Commit, "*")
	return h.Release == other.Release || hasSameCommand || hasSameCleanCommit
}

// RunsOf returns the Release of each of some holds, once.
func RunsOf(holds []Hold) []string {
	return lists.Unique(lists.Map(holds, func(h Hold) string { return h.Release }))
}

// OpenHolds returns the holds of a command's plans that an approval would end.
func (b Bundle) OpenHolds() (open []Hold) {
	for _, e := range b {
		open = append(open, lists.Filter(e.Plan.Holds, func(h Hold) bool { return len(h.IDs) > 0 || h.IsUnfinished })...)
	}
	return open
}

// NameHolds sets Marks.HeldBy if a command's plans hold several releases.
func (b Bundle) NameHolds() {
	if len(ByRelease(b.OpenHolds())) < 2 {
		return
	}
	for _, e := range b {
		for _, it := range lists.Where(e.Plan.Items, (*Item).IsHeld) {
			it.Marks.HeldBy = RunsOf(e.Plan.HoldsOn([]*Item{it}))
		}
	}
}

// HoldWords returns the words that approve a held item, in --allow-overwrite and on a terminal. A pointer that was moved
// by hand has no run, so its own name stands in.
func (i *Item) HoldWords() []string {
	names := lists.Map(i.Marks.HeldBy, func(run string) string { return cmp.Or(run, i.ID) })
	return lists.Or(names, []string{RolledBack})
}

// Name returns the release's run, with its commits if they are known: "e-68b665c0 (809078f2..2fbead32)".
func (h Hold) Name() string {
	if h.Commit == "" {
		return h.Release
	}
	return h.Release + " (" + words.Join("..", h.Since, h.Commit) + ")"
}

// Message says who has rolled back what.
func (h Hold) Message() words.Message {
	name := h.Name()
	switch {
	case h.Release == "":
		return words.HeldByHand.With(h.IDs[0], h.Revision)
	case h.Stage != "":
		return words.HeldInStage.With(name, h.User, words.Stamp(h.At), h.Stage)
	}
	return words.Held.With(name, h.User, words.Stamp(h.At))
}
