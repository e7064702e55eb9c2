package record

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

// Parts of stored runs.
const (
	hasEnd           = `"ended": "2026-08-01T12:00:00Z", `
	unapprovedDelete = `"problems": [{"reason": "It was not approved; it needs --allow-delete Old"}], `
)

// A runKind is one kind of stored run. want has its outcome, and the questions of answersFor that are true for it.
type runKind struct {
	name    string
	members string
	want    string
}

// answersFor returns a run's outcome, followed by the names of the questions that are true for the run.
func answersFor(run Run) []string {
	outcomes := map[Outcome]string{RunUnfinished: "UNFINISHED", RunLive: "LIVE", RunComplete: "COMPLETE", RunClean: "CLEAN"}
	answers := []string{outcomes[run.Outcome()]}
	failed := Run{ID: "failed", Verb: VerbDeploy}
	ids := UnreleasedRuns([]Run{failed, run})
	for _, q := range []struct {
		name   string
		answer bool
	}{
		{"complete", run.Complete()},
		{"went-live", run.WentLive()},
		{"successful", run.IsSuccessfulDeploy()},
		{"only-clean-up", run.LeftOnlyCleanUp()},
		{"provisional", slices.Contains(ids, run.ID)},
		{"keeps-earlier-provisional", slices.Contains(ids, failed.ID)},
		{"partly-undoes", PartlyUndone([]Run{failed, run}, run.ID) != nil},
	} {
		if q.answer {
			answers = append(answers, q.name)
		}
	}
	return answers
}

func checkKinds(t *testing.T, base Run, kinds []runKind) {
	t.Helper()
	for _, kind := range kinds {
		run := base
		err := json.Unmarshal([]byte(`{`+kind.members+`"id": "run"}`), &run)
		if err != nil {
			t.Fatalf("%s: %v", kind.name, err)
		}
		if got := strings.Join(answersFor(run), " "); got != kind.want {
			t.Errorf("%s: got %q, want %q", kind.name, got, kind.want)
		}
	}
}

// The answers that many kinds share.
const (
	unreleased = " provisional keeps-earlier-provisional"
	unfinished = "UNFINISHED" + unreleased
	live       = " went-live successful only-clean-up"
)

// S24, S60
func TestHowFarADeployGot(t *testing.T) {
	checkKinds(t, Run{Verb: VerbDeploy}, []runKind{
		{"succeeded", hasEnd, "CLEAN complete went-live successful"},
		{"succeeded with --only", hasEnd + `"only": ["Api"], `, "CLEAN successful keeps-earlier-provisional"},
		{"a delete failed", hasEnd + `"exit": 1, "cleanUpLeft": true, `, "COMPLETE complete" + live},
		{"an output failed", hasEnd + `"exit": 1, "outputsFailed": true, `, "COMPLETE complete" + live},
		{"an output failed with --only", hasEnd + `"exit": 1, "outputsFailed": true, "only": ["Api"], `,
			"COMPLETE successful only-clean-up keeps-earlier-provisional"},
		{"a delete waits for replicas", hasEnd + `"cleanUpLeft": true, `, "COMPLETE complete went-live successful"},
		{"a delete waits for the end of an import", hasEnd + `"exit": 4, "cleanUpLeft": true, "deletesBlocked": true, `,
			"COMPLETE complete" + live},
		{"deletes wait for another stack", hasEnd + `"cleanUpLeft": true, "changesLeft": true, `,
			"COMPLETE complete went-live successful" + unreleased},
		{"a delete is blocked", hasEnd + `"exit": 4, "deletesBlocked": true, `, "LIVE" + live},
		{"a delete is blocked with --only", hasEnd + `"exit": 4, "deletesBlocked": true, "only": ["Old"], `,
			"LIVE successful only-clean-up keeps-earlier-provisional"},
		{"refused, with only deletes", hasEnd + `"exit": 4, "deletesBlocked": true, "refused": true, `,
			"LIVE successful only-clean-up" + unreleased},
		{"stopped in its clean-up", hasEnd + `"exit": 130, "deletesBlocked": true, `, "LIVE" + live},
		{"killed in its clean-up", `"cleanUpLeft": true, `, "LIVE" + live},
		{"an update failed", hasEnd + `"exit": 1, "changesLeft": true, "counts": {"failed": 1}, `, unfinished},
		{"an update is blocked", hasEnd + `"exit": 4, "changesLeft": true, "counts": {"blocked": 1}, `, unfinished},
		{"refused before its first step", hasEnd + `"exit": 4, "refused": true, `, unfinished},
		{"could not start", hasEnd + `"exit": 1, `, unfinished},
		{"stopped in an update", hasEnd + `"exit": 130, "changesLeft": true, "counts": {"skipped": 1}, `, unfinished},
		{"killed in an update", ``, unfinished},
	})
}

// Some builds of version 0.1 did not store deletesBlocked, and the earliest did not store changesLeft either.
func TestHowFarADeployOfAnEarlierVersionGot(t *testing.T) {
	const blocked = hasEnd + `"exit": 4, `
	checkKinds(t, Run{Verb: VerbDeploy}, []runKind{
		{"an unapproved delete", blocked + unapprovedDelete + `"counts": {"blocked": 1}, `, "LIVE" + live},
		{"the same with --only", blocked + unapprovedDelete + `"counts": {"blocked": 1}, "only": ["Old"], `,
			"LIVE successful only-clean-up keeps-earlier-provisional"},
		{"the same, with changes left", blocked + unapprovedDelete + `"counts": {"blocked": 1}, "changesLeft": true, `,
			unfinished},
		{"the same, with an unlisted problem", blocked + unapprovedDelete + `"counts": {"blocked": 2}, `, "UNFINISHED"},
		{"the same, with a skipped step", blocked + unapprovedDelete + `"counts": {"blocked": 1, "skipped": 1}, `,
			"UNFINISHED"},
		{"an unapproved replacement", blocked + `"counts": {"blocked": 1}, ` +
			`"problems": [{"reason": "It was not approved; it needs --allow-replace Old"}], `, "UNFINISHED"},
		{"blocked and refused", blocked + `"counts": {"blocked": 1}, "refused": true, `, unfinished},
		{"blocked and failed", blocked + `"counts": {"blocked": 1, "failed": 1}, `, unfinished},
		{"blocked and uncertain", hasEnd + `"exit": 3, "counts": {"blocked": 1, "uncertain": 1}, `, unfinished},
		{"stopped at an unknown point", hasEnd + `"exit": 130, "counts": {"done": 2}, `, unfinished},
		{"failed", hasEnd + `"exit": 1, "counts": {"failed": 1}, `, unfinished},
	})
}

// S24
func TestHowFarARollbackGot(t *testing.T) {
	const (
		restored     = "LIVE" + unreleased
		partlyUndoes = unfinished + " partly-undoes"
	)
	checkKinds(t, Run{Verb: VerbRollback, Of: "failed", Basis: Basis{AsOf: "good"}}, []runKind{
		{"succeeded", hasEnd, "CLEAN complete went-live"},
		{"succeeded without a template", hasEnd + `"basis": {"asOf": ""}, `, "CLEAN" + unreleased},
		{"succeeded with a selection", hasEnd + `"only": ["Api"], `, "CLEAN" + unreleased},
		{"a delete is blocked", hasEnd + `"exit": 4, "counts": {"blocked": 1}, `, "LIVE only-clean-up" + unreleased},
		{"a delete failed", hasEnd + `"exit": 1, "counts": {"failed": 1}, `, restored},
		{"one delete is blocked, and one failed", hasEnd + `"exit": 4, "counts": {"blocked": 1, "failed": 1}, `, restored},
		{"one delete is blocked, and one is uncertain", hasEnd + `"exit": 3, "counts": {"blocked": 1, "uncertain": 1}, `,
			restored},
		{"stopped in its clean-up", hasEnd + `"exit": 130, "counts": {"skipped": 1}, `, restored},
		{"refused, with only deletes", hasEnd + `"exit": 4, "refused": true, "counts": {"blocked": 1}, `, restored},
		{"an update is blocked", hasEnd + `"exit": 4, "changesLeft": true, "counts": {"blocked": 1}, `, partlyUndoes},
		{"could not start", hasEnd + `"exit": 1, `, partlyUndoes},
		{"killed", ``, partlyUndoes},
	})
}

func TestHowFarOtherRunsGot(t *testing.T) {
	checkKinds(t, Run{}, []runKind{
		{"an import", hasEnd + `"verb": "import", `, "CLEAN complete went-live"},
		{"a failed import", hasEnd + `"verb": "import", "exit": 1, "counts": {"failed": 1}, `, unfinished},
		{"a recovery", hasEnd + `"verb": "recover", `, "CLEAN" + unreleased},
		{"a destroy", hasEnd + `"verb": "destroy", `, "CLEAN"},
		{"a destroy with an unapproved delete",
			hasEnd + unapprovedDelete + `"verb": "destroy", "exit": 4, "counts": {"blocked": 1}, `, unfinished},
	})
}
