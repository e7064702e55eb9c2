package scenarios

import (
	flags "flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

var addFirstStories = flags.Int("add-first", 32, "the number of stories in TestLiveCodeAlwaysHasWhatItNeeds")

// edited returns the app after a release that adds, removes or swaps features and indexes, moves a feature to a new table,
// changes the version of its layers, and adds or drops a layer, memory or a function that shares the role.
func (a featureApp) edited(random *rand.Rand, release int) featureApp {
	next := a
	next.tables = map[string]int{}
	changesCode := func() bool {
		if random.IntN(4) > 0 {
			return false
		}
		next.code = release
		return true
	}
	toggled := func(list []string, name string) []string {
		if slices.Contains(list, name) {
			return lists.Without(list, name)
		}
		return append(slices.Clone(list), name)
	}
	for _, feature := range []string{"Audit", "Carts", "Orders"} {
		generation, isPresent := a.tables[feature]
		switch {
		case changesCode():
			if !isPresent {
				next.tables[feature] = release
			}
		case isPresent && random.IntN(3) == 0:
			next.tables[feature] = release
		case isPresent:
			next.tables[feature] = generation
		}
	}
	for _, index := range []string{"byDay", "byUser"} {
		if changesCode() {
			next.indexes = toggled(next.indexes, index)
		}
	}
	if changesCode() { // Only one, because a swapped layer precedes the code.
		next.layers = toggled(a.layers, []string{"tools", "tracing"}[random.IntN(2)])
	} else if changesCode() {
		next.layerVersion = 1 + release
	}
	if changesCode() {
		next.memory = []int{0, 256, 512}[random.IntN(3)]
	}
	if changesCode() {
		next.peers = toggled(a.peers, "Worker")
	}
	return next
}

// featureStory watches a cloud while an app is released and rolled back.
type featureStory struct {
	world
	mu         sync.Mutex
	sending    featureApp            // the app whose code may arrive next
	apps       map[string]featureApp // by the hash of their code
	grantedAt  map[string]time.Time  // by each table that the role may use
	isDeployed bool                  // the first deploy has ended
	// isCleaningUp is set while a run may delete Worker. Its grants and indexes go just before it does.
	isCleaningUp bool
	endHold      []string // the flag for the last release that was rolled back
}

// checkLiveCode fails the test if a function lacks something that its live code needs.
func (s *featureStory) checkLiveCode() {
	s.mu.Lock()
	defer s.mu.Unlock()
	live := s.liveApp()
	s.checkGrantsWork(live)
	for _, f := range live.functions {
		hash := f.LiveCode().CodeSha256
		if _, isKnown := s.apps[hash]; !isKnown {
			s.apps[hash] = s.sending
		}
		api := live.function("Api")
		isAboutToGo := s.isCleaningUp && f != api && len(s.apps[api.LiveCode().CodeSha256].peers) == 0
		if missing := live.lacks(f, s.apps[hash]); len(missing) > 0 && !isAboutToGo {
			s.Errorf("the live code of %s lacks %v: it has %v, %v, %s and %v", f.Name, missing, variablesOf(f), f.Layers, live.policies, live.indexes)
		}
	}
}

// grantTakes is how long IAM takes to apply a grant in these stories.
const grantTakes = 10 * time.Second

// checkGrantsWork fails the test if the state machine uses a table whose grant is gone, or does not work yet.
func (s *featureStory) checkGrantsWork(live liveApp) {
	granted := map[string]time.Time{}
	for _, table := range grantedTable.FindAllString(live.policies, -1) {
		since, isKnown := s.grantedAt[table]
		if !isKnown {
			since = time.Now()
		}
		granted[table] = since
	}
	s.grantedAt = granted
	for _, table := range live.steps {
		since, isGranted := granted[table]
		if works := isGranted && time.Since(since) >= grantTakes-time.Second; !works && s.isDeployed {
			s.Errorf("the state machine cannot use %s: the role has %v", table, granted)
		}
	}
}

// run checks the live code around each commit and call of a command, and kills the command at the nth of those.
func (s *featureStory) run(killAt int, args ...string) (exit int, out string) {
	var mu sync.Mutex
	return s.tryUntil(func() bool {
		s.checkLiveCode()
		mu.Lock()
		defer mu.Unlock()
		killAt--
		return killAt == 0
	}, slices.Concat(args, unattended, briefWaits, []string{"--visibility-delay", grantTakes.String()})...)
}

// finish runs a command to its end, and checks that the cloud has no more than the app.
func (s *featureStory) finish(app featureApp, args ...string) (out string) {
	s.Helper()
	exit, out := s.run(0, append(args, "--resume")...)
	if live := s.liveApp(); exit != deploy.ExitDone || !live.isExactly(app) {
		s.Fatalf("exit %d with %s, want %+v:\n%s", exit, s.json(live.functions)+live.policies+fmt.Sprint(live.indexes), app, out)
	}
	return out
}

var startedRun = regexp.MustCompile(`run (e-[0-9a-f]{8})`)

// fixByHand changes a value that the next release edits too, so that the release's rollback has to restore it.
func (s *featureStory) fixByHand(random *rand.Rand, live, next featureApp) {
	cloud := s.liveApp()
	switch choice := random.IntN(4); {
	case choice == 0 && live.memory != next.memory:
		s.outside(putSettings, members{"FunctionName": cloud.function("Api").Name, "MemorySize": live.memory + 192})
	case choice == 1 && live.policyType != "" && live.policyType != managedPolicyType && fmt.Sprint(live.tables) != fmt.Sprint(next.tables):
		role := s.Cloud.State().Roles[0]
		withoutLogs := regexp.MustCompile(`\{[^{}]*PutLogEvents[^{}]*\},`).ReplaceAllString(role.Inline["app"], "")
		s.outside(putPolicy, members{"RoleName": role.Name, "PolicyName": "app", "PolicyDocument": withoutLogs})
	}
}

// mishap arms a refusal, a late failure or a backfill that outlasts the next command, or returns when to kill the next command.
func (s *featureStory) mishap(random *rand.Rand) (killAt int) {
	switch random.IntN(7) {
	case 0, 1:
		return 1 + random.IntN(40)
	case 2, 3:
		operations := []string{putCode, putSettings, putPolicy, "UpdateTable"}
		s.Cloud.AddFault(awssim.Fault{Operation: operations[random.IntN(len(operations))], Kind: awssim.Denied, Times: -1, Skip: random.IntN(2)})
	case 4:
		s.Cloud.AddFault(awssim.Fault{Operation: putCode, Kind: awssim.NeverReady, Skip: random.IntN(2)})
	case 5:
		s.Cloud.AddFault(slowBackfill(63 * time.Minute))
	}
	return 0
}

// release deploys an app, perhaps in parts or with a mishap, and then finishes it or rolls it back. It returns the live app.
func (s *featureStory) release(random *rand.Rand, live, next featureApp) featureApp {
	s.sending = next
	s.isCleaningUp = false
	s.fixByHand(random, live, next)
	args := []string{"deploy", s.WriteFile("shop.yaml", next.template()), "--move", "none"}
	args = append(args, s.endHold...)
	dropsWorker := len(next.peers) < len(live.peers)
	if dropsWorker && random.IntN(2) == 0 { // Worker keeps its old code until its delete is approved.
		s.run(0, args...)
	}
	if dropsWorker {
		args = append(args, "--allow-delete", "Worker")
		s.isCleaningUp = true
	}
	sentBefore := len(s.Cloud.Log())
	killAt := s.mishap(random)
	if killAt == 0 && random.IntN(4) == 0 {
		s.isCleaningUp = len(next.peers) != len(live.peers)
		s.run(0, append(slices.Clone(args), "--on-failure", "rollback", "--undo-updates")...)
		s.Cloud.ClearFaults()
		s.finish(next, args...)
		return next
	}
	_, out := s.run(killAt, args...)
	s.Cloud.ClearFaults()
	hasWritten := slices.ContainsFunc(s.Cloud.LogAfter(sentBefore), func(r awssim.Request) bool { return r.Changing && r.Executed })
	if !hasWritten || dropsWorker || random.IntN(2) == 0 {
		s.finish(next, args...)
		return next
	}
	s.sending = live
	s.isCleaningUp = len(next.peers) > len(live.peers)
	rollback := []string{"rollback", startedRun.FindStringSubmatch(out)[1], "--allow-delete", "*"}
	s.endHold = []string{"--end-hold", rollback[1]}
	s.run(random.IntN(32), append(rollback, "--resume")...)
	s.finish(live, rollback...)
	if random.IntN(2) == 0 {
		return live
	}
	s.sending = next
	s.isCleaningUp = false
	s.finish(next, append(args, s.endHold...)...)
	return next
}

// S98
func TestLiveCodeAlwaysHasWhatItNeeds(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for seed := range uint64(*addFirstStories) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inWorld(t, func(w world) {
				random := rand.New(rand.NewPCG(seed, 0))
				live := withFeatures(0, "Audit", "Orders")
				live.policyType = []string{"", "AWS::IAM::Policy", "AWS::IAM::RolePolicy", managedPolicyType}[seed%4]
				live.tableType = []string{plainTableType, plainTableType, globalTableType}[seed%3]
				live.indexes = []string{"byUser"}
				live.layers = []string{"tools"}
				live.memory = 256
				live.hasMachine = seed%5 < 3
				live.peers = strings.Fields([]string{"", "Worker"}[seed/4%2])
				s := &featureStory{world: w, sending: live, apps: map[string]featureApp{}}
				s.finish(live, "deploy", w.WriteFile("shop.yaml", live.template()))
				s.isDeployed = true
				for release := 1; release <= 3; release++ {
					next := live.edited(random, release)
					live = s.release(random, live, next)
					if live.template() != next.template() { // The release is held.
						return
					}
				}
			})
		})
	}
}
