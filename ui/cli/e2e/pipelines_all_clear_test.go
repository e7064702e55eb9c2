package e2e

import (
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// TestIncidentFromAlarmToAllClear follows docs/how-to/roll-back.md, with the generated jobs and the terminal UI. The app and
// the checks are in pipelines_shop_test.go. At no moment may a live function lack something that its code needs.
func TestIncidentFromAlarmToAllClear(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum", "tmux"} {
		testtool.Need(t, tool)
	}
	for _, system := range []string{"github", "gitlab"} {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			newShop(t, system).liveThroughIncident()
		})
	}
}

func (s *shop) liveThroughIncident() {
	const (
		prod   = pipeline.Production
		reason = "orders time out"
	)

	// All is well.
	s.releaseToBoth(s.merge())
	s.has("Dev", live{checkout: "first", mailer: "first", logDays: 7})
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})

	// A release adds a search, with a layer, an index and a grant. The roles need the new type first.
	s.addSearch("slow")
	s.setUp("--environment", "dev")
	s.setUp()
	release := s.merge()
	s.releaseToBoth(release)
	s.has("Dev", live{checkout: "slow", mailer: "first", logDays: 7, search: wholeSearch})
	s.has("Prod", live{checkout: "slow", mailer: "first", logDays: 7, search: wholeSearch})

	// An alarm fires. The operator sees it on the first screen, and rolls production back with a reason.
	s.setAlarm("Prod-errors", "ALARM")
	ui := s.laptop.terminal(120, 40)
	ui.command("reclaim")
	ui.shows(">✗ Prod", "ALARM Api/Errors, since this release", "runs   "+release.commit[:8])
	ui.key("Z", "earlier code", "drops index by-customer")
	ui.answersAfter("D", "W")
	ui.shows("Your reason")
	ui.command(reason)
	ui.shows(words.EarlierCodeIsLive.With("Checkout").String())
	ui.key("Escape", "ALARM Api/Errors, since the rolled-back release", words.HoldWhy.With(reason).String())
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})
	s.has("Dev", live{checkout: "slow", mailer: "first", logDays: 7, search: wholeSearch})
	s.setAlarm("Prod-errors", "OK")

	// A colleague merges another edit, on top of the bad commit. Production stops it before any reviewer is asked.
	s.keepLogs(30)
	unrelated := s.merge()
	s.releaseTo(0, "dev", unrelated)
	log := s.stopsInPlan(prod, unrelated, words.JobIsHeld.With("*"))
	wants(s.t, "the log", log, words.HoldWhy.With(reason).String())
	s.has("Dev", live{checkout: "slow", mailer: "first", logDays: 30, search: wholeSearch})
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})

	// A hotfix of the mailer goes out alone, although its commit has the release and the colleague's edit too.
	s.editMailer("hotfix")
	s.merge()
	s.releaseTo(0, prod, s.byHandWith(inputs{"only": "Mailer", "skip-wait": "true"}))
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 7})

	// Somebody repeats the colleague's run, which would undo the hotfix.
	s.stopsInPlan(prod, unrelated, words.OlderCommit.With(unrelated.commit[:8], "Prod-Api", "*"))
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 7})

	// The fix is held like any merge, until somebody starts the run that its job prints.
	s.addSearch("fixed")
	fix := s.merge()
	s.releaseTo(0, "dev", fix)
	ending := s.byHandWith(s.pasted(s.stopsInPlan(prod, fix, words.JobRunIfFixed.With("*"))))
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 7})
	if s.system == "gitlab" { // The new pipeline passes through dev again.
		s.releaseTo(0, "dev", ending)
	}
	wants(s.t, "the log", s.releaseTo(0, prod, ending), words.HoldHasEnded.With().String())
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 30, search: wholeSearch})

	// The bad release's own run cannot bring it back, and the next merge needs nobody's help.
	s.stopsInPlan(prod, release, words.OlderCommit.With(release.commit[:8], "Prod-Api", "*"))
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 30, search: wholeSearch})
	s.keepLogs(60)
	s.releaseToBoth(s.merge())
	s.has("Dev", live{checkout: "fixed", mailer: "hotfix", logDays: 60, search: wholeSearch})
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 60, search: wholeSearch})

	// The first screen gives the all-clear.
	ui.key("r", "runs   "+s.head()[:8])
	ui.hides("ALARM")
	ui.hides("held")
	ui.press("q")
	ui.restored(0)

	// cdk gc would delete an upload that no release has used, and none of ours.
	s.byHand("PutObject", map[string]any{"Bucket": assetBucket, "Key": "unused.zip", "Body": "unused"})
	s.hasGarbage("unused.zip")
}
