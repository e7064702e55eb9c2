//go:build long

package month

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

const episodesInMonth = 3

// A stagedMonth is one team's CDK app with two stages, a git repository and a team store.
type stagedMonth struct {
	*team
	pipeline, laptop machine // Only the pipeline has a checkout.

	source   values
	edits    int
	hotfixes values            // Prod must never serve anything older
	rejected map[string]values // by stage: what was rolled back, until it is reverted or approved
	keptPath map[string]int    // by stage: the value of Probe that AWS has kept after a revert
}

func TestAMonthWithIncidentsInTwoStages(t *testing.T) {
	playMonths(t, func(tm *team, _ uint64) {
		m := &stagedMonth{team: tm, source: values{}, hotfixes: values{}, keptPath: map[string]int{}}
		m.pipeline = machine{number: 1, folder: m.path("checkout")}
		m.laptop = machine{number: 2, folder: m.path("laptop")}
		m.must(os.Mkdir(m.pipeline.folder, 0o700))
		m.must(os.Mkdir(m.laptop.folder, 0o700))
		m.must(rig.InitTeamStore(m.dir))
		m.git("init", "--initial-branch", "main")
		m.merge(lastingParts...)
		m.release()
		for range episodesInMonth {
			m.playEpisode()
		}
	})
}

// playEpisode begins and ends with both stages at the newest commit.
func (m *stagedMonth) playEpisode() {
	if m.oneIn(2) {
		if m.oneIn(2) {
			m.merge(m.pick(lastingParts)) // The hotfix must leave this out.
		}
		m.hotfix()
	}
	switch m.random.IntN(4) {
	case 0:
		m.merge(m.pick(lastingParts), m.pick(lastingParts))
		m.release()
	case 1:
		m.merge(m.pick(lastingParts), m.pick(lastingParts), m.pick(lastingParts))
		m.killAndFinish(bothStages)
		m.release()
	default:
		m.playIncident()
	}
}

func (m *stagedMonth) pick(parts []part) part { return parts[m.random.IntN(len(parts))] }

func (m *stagedMonth) git(args ...string) {
	time.Sleep(time.Minute)
	testtool.GitAt(m, time.Now(), m.pipeline.folder, args...)
}

// merge commits new values for some parts.
func (m *stagedMonth) merge(parts ...part) {
	for _, p := range parts {
		m.edits++
		m.source[p] = m.edits
	}
	m.commit()
}

func (m *stagedMonth) commit() {
	m.Logf("commit %v", m.source)
	for name, text := range m.source.assembly() {
		file := filepath.Join(m.app(), name)
		m.must(os.MkdirAll(filepath.Dir(file), 0o700))
		m.must(os.WriteFile(file, []byte(text), 0o600))
	}
	m.git("add", "--all")
	m.git("commit", "--allow-empty", "--message", "edit")
}

func (m *stagedMonth) app() string { return filepath.Join(m.pipeline.folder, "out") }

// run runs a command that may change some stages, and checks what must hold after every command.
func (m *stagedMonth) run(at machine, stages []string, hit mishap, args ...string) reply {
	m.Helper()
	before := m.servedByStage()
	r := m.runOn(at, hit, args...)
	for stage, now := range m.servedByStage() {
		if !slices.Contains(stages, stage) && !maps.Equal(now, before[stage]) {
			m.Fatalf("a command for %s has changed %s from %v to %v", stages, stage, before[stage], now)
		}
		if granted := m.granted(stage); now[shop] > 0 && !slices.Contains(granted, fmt.Sprint(now[shop])) {
			m.Fatalf("%s serves %d in Shop, but its role allows %v", stage, now[shop], granted)
		}
		for p, bad := range m.rejected[stage] {
			if now[p] == bad {
				m.Fatalf("%s has the rejected value %d in %s", stage, bad, p)
			}
		}
	}
	for p, fixed := range m.hotfixes {
		if now := m.served("Prod")[p]; now < fixed {
			m.Fatalf("Prod has lost the hotfix %d in %s, and serves %d", fixed, p, now)
		}
	}
	return r
}

func (m *stagedMonth) servedByStage() map[string]values {
	return map[string]values{"Dev": m.served("Dev"), "Prod": m.served("Prod")}
}

func (m *stagedMonth) deploy(stages []string, hit mishap, flags ...string) reply {
	m.Helper()
	return m.run(m.pipeline, stages, hit, slices.Concat([]string{"deploy", m.app()}, stages, flags)...)
}

func (m *stagedMonth) wantExit(r reply, want int) {
	m.Helper()
	if r.Exit != want {
		m.Fatalf("the exit code is %d, want %d: %s", r.Exit, want, r.Result)
	}
}

func (m *stagedMonth) wantServed(stage string, want values) {
	m.Helper()
	if got := m.served(stage); len(got.differences(want)) > 0 {
		m.Fatalf("%s serves %v, want %v", stage, got, want)
	}
	if granted := m.granted(stage); len(granted) != 1 {
		m.Fatalf("Shop's role in %s allows %v", stage, granted)
	}
}

// newest returns what a stage serves once it has the newest commit.
func (m *stagedMonth) newest(stage string) values { return m.withKeptPath(m.source, stage) }

func (m *stagedMonth) withKeptPath(commit values, stage string) values {
	v := maps.Clone(commit)
	v[probe] = cmp.Or(v[probe], m.keptPath[stage])
	return v
}

func (m *stagedMonth) wantNewestEverywhere() {
	m.Helper()
	for _, stage := range bothStages {
		m.wantServed(stage, m.newest(stage))
	}
}

// commands returns the stages of each command of a release: both at once, or Dev and then Prod.
func (m *stagedMonth) commands() [][]string {
	if m.oneIn(2) {
		return [][]string{bothStages}
	}
	return [][]string{{"Dev"}, {"Prod"}}
}

// release deploys the newest commit to both stages. It must need nothing but --yes.
func (m *stagedMonth) release() {
	m.Helper()
	for _, stages := range m.commands() {
		m.wantExit(m.deploy(stages, mishap{}), 0)
	}
	m.wantNewestEverywhere()
}

// hotfix deploys one function to Prod with --only, whatever else is merged. That function has no other new edit. If Prod is
// held, the hotfix must wait for the revert or the fix.
func (m *stagedMonth) hotfix() {
	served := m.servedByStage()
	isSettled := func(p part) bool { return served["Dev"][p] == m.source[p] && served["Prod"][p] == m.source[p] }
	candidates := lists.Filter([]part{shop, worker, hook}, func(p part) bool { return isSettled(p) && !m.isRejected(p) })
	if len(candidates) == 0 {
		return
	}
	p := m.pick(candidates)
	m.merge(p)
	isHeld := len(m.heldRuns([]string{"Prod-Api"})) > 0
	r := m.deploy([]string{"Prod"}, mishap{}, "--only", string(p))
	if isHeld {
		m.wantExit(r, 4)
		m.wantServed("Prod", served["Prod"])
		return
	}
	m.wantExit(r, 0)
	served["Prod"][p] = m.source[p]
	m.wantServed("Prod", served["Prod"])
	m.hotfixes[p] = m.source[p]
}

// hotfixOnBranch edits Worker on a branch from the good commit if Prod's rollback has restored it, and reports whether it has.
// Its approval leaves the main branch held.
func (m *stagedMonth) hotfixOnBranch(good values) bool {
	if m.rejected["Prod"][worker] == 0 {
		return false
	}
	onMain := m.source
	m.git("checkout", "good")
	m.source = maps.Clone(good)
	m.merge(patch)
	m.wantExit(m.deploy([]string{"Prod"}, mishap{}, "--allow-overwrite", "rolled-back"), 0)
	m.wantServed("Prod", m.newest("Prod"))
	m.hotfixes[patch] = m.source[patch]
	m.git("checkout", "main")
	m.source = onMain
	return true
}

// killAndFinish kills a job, whose checkout then disappears. The laptop runs each finish that status suggests. Unless
// something is held, a stage then has all of the release, or none of it.
func (m *stagedMonth) killAndFinish(stages []string) {
	before := m.servedByStage()
	if r := m.deploy(stages, mishap{killAt: 1 + m.random.Int64N(20)}); !r.isKilled {
		return
	}
	m.must(os.Rename(m.pipeline.folder, m.path("gone")))
	if finish := m.run(m.laptop, nil, mishap{}, "status").suggestionWith("--finish"); finish != nil {
		r := m.run(m.laptop, stages, mishap{}, finish...)
		if m.rejected == nil {
			m.wantExit(r, 0)
		}
	}
	m.must(os.Rename(m.path("gone"), m.pipeline.folder))
	for stage, now := range m.servedByStage() {
		if m.rejected == nil && !maps.Equal(now, before[stage]) {
			m.wantServed(stage, m.newest(stage))
		}
	}
}

// playIncident releases a bad commit, and rolls it back in one stage or both. Work goes on until the revert or the fix.
func (m *stagedMonth) playIncident() {
	good := maps.Clone(m.source)
	before := m.servedByStage()
	m.git("branch", "--force", "good")
	bad := lists.Unique([]part{m.pick(lastingParts), m.pick(slices.Concat(allParts, []part{probe, worker}))})
	m.merge(bad...)
	var rolledBack []string
	if m.oneIn(3) {
		m.wantExit(m.deploy([]string{"Dev"}, mishap{}), 0)
		rolledBack = []string{"Dev"}
	} else {
		m.release()
		rolledBack = [][]string{{"Prod"}, {"Prod", "Dev"}}[m.random.IntN(2)]
	}
	m.rejected = map[string]values{}
	for _, stage := range rolledBack {
		m.rollBack(stage, before[stage])
	}
	hadGoodCommit := len(before["Prod"].differences(m.withKeptPath(good, "Prod"))) == 0
	isBranched := hadGoodCommit && m.hotfixOnBranch(good)
	others := m.random.IntN(4)
	for range others {
		m.workOn(rolledBack)
	}
	if isBranched {
		m.git("merge", "--strategy", "ours", "good") // The next commit has the branch's edit.
		m.source[patch] = m.hotfixes[patch]
	}
	isReverted := m.oneIn(2)
	if isReverted {
		for _, p := range bad {
			m.source[p] = good[p]
		}
		m.commit()
	} else {
		m.merge(bad...)
	}
	m.endIncident(isReverted && hadGoodCommit && others == 0 && !isBranched)
}

// rollBack names only the stage, and runs the command that the refusal suggests.
func (m *stagedMonth) rollBack(stage string, before values) {
	refusal := m.run(m.laptop, nil, mishap{}, "rollback", stage)
	next := refusal.suggestionWith("--release")
	if next == nil {
		m.Fatalf("no rollback is suggested: %v", refusal.Problems)
	}
	m.wantExit(m.run(m.laptop, []string{stage}, mishap{}, next...), 0)
	m.wantServed(stage, before)
	m.rejected[stage] = values{}
	for _, p := range before.differences(m.newest(stage)) {
		m.rejected[stage][p] = m.source[p]
	}
}

func (m *stagedMonth) isRejected(p part) bool {
	return m.rejected["Dev"][p] > 0 || m.rejected["Prod"][p] > 0
}

// workOn plays a hotfix or an unrelated merge while a release is held.
func (m *stagedMonth) workOn(held []string) {
	unrelated := lists.Filter(lastingParts, func(p part) bool { return !m.isRejected(p) })
	if m.oneIn(3) || len(unrelated) == 0 {
		m.hotfix()
		return
	}
	p := m.pick(unrelated)
	m.merge(p)
	stages := [][]string{bothStages, held[:1]}[m.random.IntN(2)]
	before := m.servedByStage()
	if m.oneIn(3) {
		m.killAndFinish(stages)
	}
	m.wantExit(m.deploy(stages, mishap{}), 4)
	for stage, served := range before {
		m.wantServed(stage, served)
	}
}

// heldRuns returns the releases that some stages hold.
func (m *stagedMonth) heldRuns(stages []string) (runs []string) {
	for _, stage := range stages {
		for _, stack := range m.run(m.laptop, nil, mishap{}, "status", stage).outcomes {
			for _, hold := range stack.Holds {
				runs = append(runs, hold.Release)
			}
		}
	}
	return lists.Unique(runs)
}

// endIncident deploys a revert or a fix. Only a plain revert needs no approval.
func (m *stagedMonth) endIncident(isPlainRevert bool) {
	for _, stages := range m.commands() {
		changesRestored := func(stage string) bool {
			return slices.ContainsFunc(m.served(stage).differences(m.newest(stage)), func(p part) bool { return m.rejected[stage][p] > 0 })
		}
		mustStop := slices.ContainsFunc(stages, changesRestored)
		r := m.deploy(stages, mishap{})
		if mustStop {
			m.wantExit(r, 4)
		}
		for _, stage := range stages {
			delete(m.rejected, stage)
		}
		if held := m.heldRuns(stages); len(held) > 0 {
			if isPlainRevert {
				m.Fatalf("a plain revert leaves the holds of %v", held)
			}
			r = m.deploy(stages, mishap{}, "--end-hold", strings.Join(held, ","))
		}
		// A stage that was not rolled back deletes the release's topic only if no other merge has edited its template.
		if r.Exit == 4 && strings.Contains(string(r.Result), string(news)) && m.source[news] == 0 {
			r = m.follow(r, stages, "--allow-delete")
		}
		m.wantExit(r, 0)
		m.acceptKeptPath(r, stages)
	}
	m.rejected = nil
	m.wantNewestEverywhere()
}

// acceptKeptPath lets a stage keep a path that a revert has removed, if the revert names it. A stage that was not rolled back
// gets its earlier path only if git proves the revert.
func (m *stagedMonth) acceptKeptPath(r reply, stages []string) {
	namesPath := func(c caveat) bool { return strings.Contains(c.Message, "HealthCheckPath") }
	for _, stage := range stages {
		if slices.ContainsFunc(r.of(stage+"-Api").Caveats, namesPath) {
			m.keptPath[stage] = m.served(stage)[probe]
		}
	}
}

// follow runs the suggested command that has a word.
func (m *stagedMonth) follow(r reply, stages []string, word string) reply {
	m.Helper()
	next := r.suggestionWith(word)
	if next == nil {
		m.Fatalf("no command with %s is suggested: %s", word, r.Result)
	}
	return m.run(m.pipeline, stages, mishap{}, next...)
}
