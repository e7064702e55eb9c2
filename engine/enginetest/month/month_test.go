//go:build long

package month

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/providers/awssim"
)

const (
	releasesInMonth = 10
	mostCommands    = 7 // for one release
)

// A month is one team's app with one stage and a local store.
type month struct {
	*team

	source       source
	edits        int               // numbers the values, so that no edit repeats one
	tables       map[string]string // the first deploy's tables, by the variable that names them
	codeHashes   map[int]string
	workerMemory int
}

func TestATeamsMonth(t *testing.T) {
	playMonths(t, func(tm *team, seed uint64) {
		m := &month{team: tm, codeHashes: map[int]string{}, workerMemory: 128}
		m.source = source{
			reference:  reference(seed % uint64(references)),
			versioning: versioning(seed / uint64(references) % uint64(versionings)),
			hasCoupons: true,
		}
		m.play()
	})
}

// run runs a command in the app's folder, and checks what must hold after every command.
func (m *month) run(hit mishap, args ...string) reply {
	m.Helper()
	r := m.runOn(machine{folder: m.dir}, hit, args...)
	m.checkNothingInUseIsGone()
	return r
}

func (m *month) commit() {
	m.Logf("commit %+v", m.source)
	for name, text := range m.source.files() {
		m.must(os.WriteFile(m.path(name), []byte(text), 0o600))
	}
}

func (m *month) play() {
	m.commit()
	m.finish(m.deploy(mishap{}), m.deploy)
	variables := m.view().worker.Environment.Variables
	m.tables = map[string]string{"ORDERS": variables["ORDERS"], "COUPONS": variables["COUPONS"]}
	for range releasesInMonth {
		if m.oneIn(4) {
			m.hotfix()
		}
		m.release()
	}
}

// hotfix changes a value in the console that no release edits.
func (m *month) hotfix() {
	m.workerMemory += 128
	m.Logf("somebody gives the worker %d MB", m.workerMemory)
	m.must(m.cloud.Do(awssim.Action{Op: "UpdateFunctionConfiguration",
		Params: map[string]any{"FunctionName": "worker", "MemorySize": m.workerMemory}}))
	time.Sleep(time.Hour)
}

// edit commits one or two edits. It reports whether the release is ordinary, which means that it touches no data.
func (m *month) edit() (isOrdinary bool) {
	isOrdinary = true
	for range 1 + m.random.IntN(2) {
		m.edits++
		switch m.random.IntN(11) {
		case 0, 1:
			m.source.code = m.edits
		case 2:
			m.source.mode = m.edits
		case 3:
			m.source.needsSignIn = !m.source.needsSignIn
		case 4:
			m.source.delay = m.edits
		case 5:
			m.source.queue = m.edits
			isOrdinary = false
		case 6:
			m.source.hasCoupons = !m.source.hasCoupons
			isOrdinary = false
		case 7, 8:
			m.source.reports = m.setOrDrop(m.source.reports)
			m.source.code = m.edits
		case 9:
			m.source.path = m.setOrDrop(m.source.path)
		case 10:
			m.source.label = m.setOrDrop(m.source.label)
		}
	}
	m.commit()
	return isOrdinary
}

// setOrDrop returns the next number of an optional setting.
func (m *month) setOrDrop(old int) int {
	if old > 0 && m.oneIn(2) {
		return 0
	}
	return m.edits
}

// A baseline is the commit before a release, and what the cloud had then. That includes the values that AWS had kept.
type baseline struct {
	source
	live view
}

// release takes one commit to its callers, and sometimes back.
func (m *month) release() {
	before := baseline{m.source, m.view()}
	isOrdinary := m.edit()
	send := m.deploy
	if m.oneIn(2) {
		send = m.runPipeline
	}
	var hit mishap
	switch m.random.IntN(6) {
	case 0:
		hit.killAt = 1 + m.random.Int64N(30)
	case 1:
		hit.denyAt = 1 + m.random.Int64N(4)
	case 2:
		if !isOrdinary { // The reader is left out.
			m.run(mishap{}, "deploy", "data", "--allow-replace", "Jobs", "--allow-data-loss", "Jobs")
		}
	}
	first := m.send(send, hit, before, isOrdinary)
	m.finish(first, send)
	run := first.of("api").RunID
	if isOrdinary && first.succeeded() && run != "" && m.oneIn(3) {
		m.rollBack(run, before)
	}
}

// send runs the first command of a release.
func (m *month) send(command func(mishap) reply, hit mishap, before baseline, isOrdinary bool) reply {
	r := command(hit)
	if isOrdinary && hit == (mishap{}) && !r.succeeded() {
		m.Fatalf("an ordinary release needs a second command: %s", r.Result)
	}
	automatic := r.of("api").Rollback
	if isOrdinary && automatic != nil && automatic.Exit != deploy.ExitError {
		m.checkRolledBack(r, automatic.Exit, before)
	}
	return r
}

func (m *month) deploy(hit mishap) reply { return m.run(hit, "deploy", m.path("reclaim.yaml")) }

// runPipeline runs the commands of the generated pipeline.
func (m *month) runPipeline(hit mishap) reply {
	if r := m.run(mishap{}, "plan", m.path("reclaim.yaml"), "--out", m.path("ci.plan")); r.Exit == 1 {
		return r
	}
	return m.run(hit, "deploy", m.path("ci.plan"), "--all-or-nothing", "--allow-revisions", "--on-failure", "rollback")
}

// finish follows the suggestions from a release's first reply, until the release succeeds. Without a suggestion, the team
// sends the release again, or does what a pinned version's block asks for.
func (m *month) finish(r reply, send func(mishap) reply) {
	isWhole := true
	for range mostCommands {
		if r.succeeded() && isWhole {
			m.checkDeployed(r)
			return
		}
		advice := r
		if r.isKilled {
			advice = m.run(mishap{}, "status")
		}
		next := advice.suggestion()
		isStoppedByPin := m.source.versioning == pinned && r.Exit == 4 && strings.Contains(string(r.Result), "new logical ID")
		switch {
		case isStoppedByPin:
			m.source.pin++
			m.commit()
			fallthrough
		case next == nil, r.succeeded():
			r = send(mishap{})
			isWhole = true
		default:
			r = m.run(mishap{}, next...)
			isWhole = next[0] == "deploy" && r.of("data").stack != "" && r.of("api").stack != ""
		}
	}
	m.Fatalf("the suggestions do not end: %s", r.Result)
}

func (m *month) checkDeployed(r reply) {
	m.Helper()
	namesPin := slices.ContainsFunc(r.of("api").Caveats, func(c caveat) bool { return strings.Contains(c.Message, "Live") })
	m.checkCallersGet(m.source, m.source.versioning == pinned && namesPin)
	v := m.view()
	if len(v.queues) != 1 || v.delays[m.source.queueName()] != fmt.Sprint(m.source.delay) {
		m.Fatalf("the queues' delays are %v", v.delays)
	}
	lacksPath := m.source.path > 0 && v.path != m.source.checkedPath()
	lacksLabel := m.source.label > 0 && v.label != m.source.aliasLabel()
	if lacksPath || lacksLabel {
		m.Fatalf("the path is %q, and the label is %q", v.path, v.label)
	}
}

// checkRolledBack allows only a first label to stay, because AWS had shown nothing in its place. The rollback must say so.
func (m *month) checkRolledBack(r reply, exit int, before baseline) {
	m.Helper()
	m.checkCallersGet(before.source, before.versioning == pinned)
	v := m.view()
	if v.path != before.live.path {
		m.Fatalf("the path is %s, but was %s", v.path, before.live.path)
	}
	labelStays := v.label != before.live.label
	saysSo := exit == deploy.ExitBlocked && strings.Contains(string(r.Result), "Description is NOT rolled back")
	switch {
	case labelStays && (before.live.label != "" || !saysSo):
		m.Fatalf("the label is %q, but was %q: %s", v.label, before.live.label, r.Result)
	case !labelStays && exit != deploy.ExitDone:
		m.Fatalf("a rollback needs a second command: %s", r.Result)
	}
}

// rollBack undoes an ordinary release with one command, and deploys the revert of its commit. Without git, that needs --end-hold.
func (m *month) rollBack(run string, before baseline) {
	r := m.run(mishap{}, "rollback", run, "--release")
	m.checkRolledBack(r, r.Exit, before)
	m.source = before.source
	m.commit()
	revert := m.run(mishap{}, "deploy", m.path("reclaim.yaml"), "--end-hold", run)
	if !revert.succeeded() {
		m.Fatalf("a revert needs a second command: %s", revert.Result)
	}
	m.checkDeployed(revert)
}
