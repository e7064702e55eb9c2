package e2e

import (
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
)

// TestIncidentFromAlarmToAllClear follows verify.md and roll-back.md of docs/how-to, with the generated jobs, a team store and
// the terminal UI. The app and the checks are in pipelines_shop_test.go. At no moment may a live function lack something that
// its code needs.
func TestIncidentFromAlarmToAllClear(t *testing.T) {
	t.Parallel()
	for _, tool := range []string{"bash", "curl", "git", "jq", "tar", "sha256sum", "tmux"} {
		testtool.Need(t, tool)
	}
	for _, system := range []string{"github", "gitlab"} {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			s := newShop(t, system)
			s.releaseToBoth(s.merge())
			s.has("Dev", live{checkout: "first", mailer: "first", logDays: 7})
			s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})
			s.liveThroughFailedTest()
			s.liveThroughAlarm()
		})
	}
}

func (s *shop) liveThroughFailedTest() {
	const prod = pipeline.Production
	reason := words.HoldWhy.With(words.TestFailed.With(22)).String()

	// A release passes its test in dev, and fails it in production. The job undoes it, and nobody is asked.
	s.editCheckout(brokenInProd)
	release := s.merge()
	wants(s.t, "the log", s.releaseTo(0, "dev", release), "Dev answers with "+brokenInProd)
	wants(s.t, "the log", s.releaseTo(1, prod, release), "returned error: 500", words.EarlierCodeIsLive.With("Checkout").String())
	s.has("Dev", live{checkout: brokenInProd, mailer: "first", logDays: 7})
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})

	// A colleague merges another edit, on top of the bad commit. Production stops it before any reviewer is asked.
	s.keepLogs(30)
	unrelated := s.merge()
	s.releaseTo(0, "dev", unrelated)
	wants(s.t, "the log", s.stopsInPlan(prod, unrelated, words.JobIsHeld.With("*")), reason)
	s.has("Dev", live{checkout: brokenInProd, mailer: "first", logDays: 30})
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})

	// A hotfix of the mailer may not go out alone, because its commit still has the release.
	s.editMailer("hotfix")
	s.merge()
	alone := s.byHandWith(inputs{"only": "Mailer", "skip-wait": "true"})
	whole := s.pasted(s.stopsInPlan(prod, alone, words.JobOnlyWhole.With("*")))
	s.has("Prod", live{checkout: "first", mailer: "first", logDays: 7})

	// The hotfix travels with the revert, in the run that the job has printed. That run is tested too.
	s.onLaptop("git revert --no-commit " + release.commit)
	s.releaseTo(0, "dev", s.merge())
	wants(s.t, "the log", s.endHold(whole), "Prod answers with first")
	s.garbage = []string{s.assetKey("Prod", "checkout", release)} // No rollback can return to a release that failed its test.
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 30})

	// Somebody repeats the colleague's run, which would bring the release back and undo the hotfix.
	s.stopsInPlan(prod, unrelated, words.OlderCommit.With(unrelated.commit[:8], "Prod-Api", "*"))
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 30})
}

// endHold starts a run of production that must end its hold, and returns the log.
func (s *shop) endHold(entered inputs) string {
	s.t.Helper()
	ending := s.byHandWith(entered)
	if s.system == "gitlab" { // The new pipeline passes through dev again.
		s.releaseTo(0, "dev", ending)
	}
	log := s.releaseTo(0, pipeline.Production, ending)
	wants(s.t, "the log", log, words.HoldHasEnded.With().String())
	return log
}

func (s *shop) liveThroughAlarm() {
	const (
		prod   = pipeline.Production
		reason = "orders time out"
	)

	// A release adds a search, with a layer, an index and a grant. The roles need the new type first. The release passes its tests.
	s.addSearch("slow")
	s.setUp("--environment", "dev")
	s.setUp()
	release := s.merge()
	s.releaseToBoth(release)
	s.has("Dev", live{checkout: "slow", mailer: "hotfix", logDays: 30, search: wholeSearch})
	s.has("Prod", live{checkout: "slow", mailer: "hotfix", logDays: 30, search: wholeSearch})

	// Later, an alarm fires. The operator sees it on the first screen, and rolls production back with a reason.
	s.laptop.exits(0, "status") // The first screen starts from the cached store, which may have a lock that has gone.
	s.setAlarm("Prod-errors", "ALARM")
	ui := s.laptop.terminal(120, 40)
	ui.command("reclaim")
	ui.shows(">✗ Prod", "ALARM Api/Errors, since this release", release.commit[:8]+"  Edit  test")
	ui.hides("cached copy")
	ui.key("Z", "earlier code", "drops index by-customer")
	ui.answersAfter("D", "W")
	ui.shows("Your reason")
	ui.command(reason)
	ui.shows("The earlier code is live")
	ui.key("Escape", "ALARM Api/Errors, since the rolled-back release", reason)
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 30})
	s.has("Dev", live{checkout: "slow", mailer: "hotfix", logDays: 30, search: wholeSearch})
	s.setAlarm("Prod-errors", "OK")

	// The fix is held like any merge, until somebody starts the run that its job prints.
	s.addSearch("fixed")
	fix := s.merge()
	s.releaseTo(0, "dev", fix)
	log := s.stopsInPlan(prod, fix, words.JobRunIfFixed.With("*"))
	wants(s.t, "the log", log, words.HoldWhy.With(reason).String())
	s.has("Prod", live{checkout: "first", mailer: "hotfix", logDays: 30})
	s.endHold(s.pasted(log))
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 30, search: wholeSearch})

	// The bad release's own run cannot bring it back, and the next merge needs nobody's help.
	s.stopsInPlan(prod, release, words.OlderCommit.With(release.commit[:8], "Prod-Api", "*"))
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 30, search: wholeSearch})
	s.keepLogs(60)
	s.releaseToBoth(s.merge())
	s.has("Dev", live{checkout: "fixed", mailer: "hotfix", logDays: 60, search: wholeSearch})
	s.has("Prod", live{checkout: "fixed", mailer: "hotfix", logDays: 60, search: wholeSearch})

	// The first screen gives the all-clear.
	ui.key("r", s.head()[:8]+"  Edit  test")
	ui.hides("ALARM")
	ui.hides("held")
	ui.press("q")
	ui.restored(0)

	// cdk gc would delete an upload that no release has used, but nothing that a rollback may need.
	s.byHand("PutObject", map[string]any{"Bucket": assetBucket, "Key": "unused.zip", "Body": "unused"})
	s.garbage = append(s.garbage, "unused.zip")
	s.checkGarbage()
}
