package tui

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file compares the user's files with a held release, above the plan and in its confirmation:
//
//	held        Fail fast on slow lookups  682710ec
//	why         dev rolled it back 5m ago: lookups time out
//	your files  Allow four seconds         9c1d2e3f
//	            differ from the held release in Shorten, Resolve
//
// The comparison only chooses words, and never frees a change.

func (s *planScreen) holdBanner() widget.Detail {
	d := widget.Detail{Title: "Deploys are held", Lead: s.holdText(s.canvas.ReviewBannerWidth())}
	switch {
	case s.repeatsRelease():
		d.Choices = nextStep(fixIsNext)
	case s.mayEndHold():
		d.Choices = nextStep("Press `D`, then `E` to end the hold.")
	case s.whole.Size.Runnable() > 0 && s.counted().ticked == 0:
		d.Choices = nextStep("If this is its fix or revert, press `A` to tick all.")
	}
	return d
}

// holdText compares the user's files with the held releases. It is empty without a hold.
func (s *planScreen) holdText(width int) widget.Text {
	lines := s.linesOfHolds(slices.Concat(s.heldReleases()...))
	if len(lines) == 0 {
		return nil
	}
	files := releaseLine{label: dim("your files"), name: s.checkout.Title(), commit: s.checkout.Short()}
	var verdict releaseLine
	if files.name == "" {
		verdict.label = files.label
	}
	switch differing, isKnown := s.differences(); {
	case s.repeatsRelease():
		verdict.name, verdict.role = s.repetition(), theme.Bad
	case s.onlyEndsHold():
		verdict.name = "match what is live"
	case isKnown:
		verdict.name = labelled("differ from the held release in ", words.Some(differing, 3))
	}
	lines = append(lines, files, verdict)
	return releaseText(width, lines...)
}

// isBadLive reports whether a held release has failed its verification, and was not rolled back.
func (s *planScreen) isBadLive() bool {
	return len(plan.BadLive(slices.Concat(s.heldReleases()...))) > 0
}

// repetition says what files without a fix would do.
func (s *planScreen) repetition() string {
	if s.isBadLive() {
		return "would keep the bad release live"
	}
	return "would send the held release again"
}

// isOwnEdit leaves out the changes that only follow from others.
func isOwnEdit(it *plan.Item) bool {
	return it.CanRun() && it.PublishesFor() == "" && len(it.CausedBy) == 0 && !it.IsCleanUp()
}

// differences names the resources that the plans change otherwise than the held release did.
func (s *planScreen) differences() (names []string, isKnown bool) {
	isKnown = len(s.heldReleases()) == 1
	for _, st := range s.stacks {
		released := cmp.Or(st.released, &plan.Plan{})
		if s.isBadLive() { // AWS has the release, so each edit is a difference.
			released = &plan.Plan{}
		} else if st.released == nil && len(st.holdsToEnd()) > 0 {
			isKnown = false
		}
		before := map[string]*plan.Item{}
		for _, it := range lists.Where(released.Items, isOwnEdit) {
			before[it.ID] = it
		}
		for _, it := range st.itemsWhere(isOwnEdit) {
			if was := before[it.ID]; was == nil || !sameChange(was.WithoutHold(), it.WithoutHold()) {
				names = append(names, st.qualified(it))
			}
			delete(before, it.ID)
		}
		for _, id := range slices.Sorted(maps.Keys(before)) {
			names = append(names, s.whole.Qualified(st.outline, st.names.Of(id)))
		}
	}
	return names, isKnown
}

// repeatsRelease reports whether the files certainly have no fix. The contrary is never certain, and frees nothing.
func (s *planScreen) repeatsRelease() bool {
	if differing, isKnown := s.differences(); isKnown {
		return len(differing) == 0 && (s.whole.Size.Runnable() > 0 || s.isBadLive())
	}
	return !s.checkout.Dirty && slices.ContainsFunc(slices.Concat(s.heldReleases()...), func(h plan.Hold) bool {
		return slices.Contains(h.UndoneCommits, s.checkout.Commit)
	})
}
