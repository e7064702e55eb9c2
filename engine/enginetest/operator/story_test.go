//go:build long

package operator

import (
	"math/rand/v2"
	"slices"
)

// A story is what happens to an app after its first deploy.
type story struct {
	project
	traits int // see newRepository
	steps  []step
}

// A step is some edits, and what is done next.
type step struct {
	edits  []edit
	action action
	target int // chooses the stack, the run or the object
	manner
}

type action int

const (
	deployApp    action = iota
	deployStack         // one stack alone
	deployBroken        // one stack alone, while the others have a typo
	deployOnly          // one resource, with --only
	deployAsOf
	rollBack
	rollBackCreates // without --undo-updates
	planBranch      // the edits are those of a branch
	savePlan        // for deploySaved
	deploySaved
	moveTooLate // gives --move for a table that has started empty
	deleteByHand
	preview
	deployNamesake   // the second app gets a stack with the name of one of ours
	wantStrangers    // a new table gets the name of a stranger's
	roundTrip        // to CloudFormation and back, with a release on trial
	runJobTwice      // a pipeline deploys the app, and is simply run again
	deployBadOutput  // an output of a new topic cannot be resolved
	rollBackRelease  // the app is deployed, and rolled back with --release
	releaseAndUndo   // likewise, but the operator approves no loss of data
	failAndUndo      // likewise, after a deploy that fails and rolls back automatically
	releaseAndRevert // the app is deployed, and then the previous commit, without an approval to lose data
	keepQueue        // a queue is released and removed, and the operator keeps it
)

// A manner is how a command is given, and how it fares. The zero value is a careful operator on a good day.
type manner struct {
	hasty  bool   // the first try has --yes and nothing else, whatever a plan suggests
	quits  bool   // there is no second try
	saved  bool   // the deploy takes a plan file
	flag   string // for a deploy
	mishap mishap // of the first try that gets as far as a run

	asksStatus bool // after the first stop, the operator follows status instead of the command's own advice
}

// A mishap is what goes wrong in one command. The zero value is nothing.
type mishap struct {
	kind  mishapKind
	after int // how many occasions for it pass first
}

type mishapKind string

const (
	killed      mishapKind = "the process is killed"                   // see rig.Life for its occasions
	refused     mishapKind = "AWS refuses a call"                      // each changing call is an occasion
	undeletable mishapKind = "AWS refuses to delete tables and topics" // for the whole command
	noUploads   mishapKind = "AWS refuses uploads"                     // likewise
)

const (
	noRefresh       = "--no-refresh"
	rollBackUpdates = "--on-failure rollback --undo-updates"
	rollBackCreated = "--on-failure rollback"
	// workflowFlags are those with which the documented pipelines deploy a saved plan, if nobody has entered an approval.
	workflowFlags = "--all-or-nothing --allow-revisions " + rollBackUpdates + " --allow-delete= --allow-replace= --allow-data-loss="
)

// Each list has a value as often as it is worth trying.
var (
	usualActions = []action{
		deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp, deployApp,
		deployStack, deployBroken, deployBroken, deployOnly, deployOnly,
		planBranch, savePlan, deleteByHand, preview, deployNamesake, wantStrangers,
	}
	waysBack   = []action{deployAsOf, deployAsOf, deployAsOf, rollBack, rollBack, rollBack, rollBackCreates}
	usualEdits = []editKind{
		change, change, toggleBackups, replace, replace, rename, rename, rename, rename, moveAway, moveAway, moveAway,
		startOver, startOver, addTable, addTopic, addTopic, remove, revert, revert, revert,
	}
	usualFlags = []string{"", "", "", "", "", noRefresh, "--no-wait", "--all-or-nothing", rollBackUpdates, rollBackCreated}
)

// dice draws one story.
type dice struct{ *rand.Rand }

func (d dice) oneIn(n int) bool { return d.IntN(n) == 0 }

func drawStory(seed uint64) story {
	d := dice{rand.New(rand.NewPCG(seed, 0))}
	s := story{project: project{cdk: d.oneIn(2), standing: d.oneIn(3), shared: d.oneIn(4), team: d.oneIn(8)}, traits: d.Int()}
	s.guarded = s.traits%4 == 0
	s.named = s.cdk && s.traits/4%2 == 0
	for range 2 + d.IntN(3) {
		s.steps = append(s.steps, d.step(s.steps))
	}
	if d.oneIn(5) {
		trip := step{action: roundTrip, edits: []edit{d.edit(choose(usualEdits, d.Int()))}, manner: manner{quits: d.oneIn(3)}}
		trip.mishap = choose([]mishap{{}, {killed, d.IntN(60)}, {refused, d.IntN(12)}}, d.Int())
		s.steps = slices.Insert(s.steps, d.IntN(len(s.steps)), trip)
	}
	s.hasService = d.oneIn(3)
	if s.hasService {
		d.addReleases(&s)
	}
	if d.oneIn(2) {
		at := choose([]int{0, len(s.steps)}, d.Int())
		s.steps = slices.Insert(s.steps, at, d.badRelease(s.hasService))
	}
	if d.oneIn(2) {
		s.steps = slices.Insert(s.steps, choose([]int{0, 0, len(s.steps)}, d.Int()), d.incident(s.hasService)...)
	}
	if s.hasService && seed%2 == 0 {
		s.steps = append(s.steps, overtakenRelease()...)
	}
	s.keepsData = seed%3 == 0
	if s.keepsData {
		s.steps = append(s.steps, step{action: keepQueue, target: d.Int()})
	}
	return s
}

// overtakenRelease saves a plan with new code, and deploys that plan after a later deploy of other code.
func overtakenRelease() []step {
	code := []edit{{kind: changeCode}}
	return []step{{action: savePlan, edits: code}, {action: deployApp, edits: code}, {action: deploySaved}}
}

// addReleases inserts steps that change the service.
func (d dice) addReleases(s *story) {
	for range 1 + d.IntN(2) {
		s.steps = slices.Insert(s.steps, d.IntN(len(s.steps)+1), d.release())
	}
}

// release draws a deploy by one of the documented pipelines, or a deploy with a bad output.
func (d dice) release() step {
	if d.oneIn(6) {
		return step{action: deployBadOutput, target: d.Int()}
	}
	s := step{action: deployApp, manner: manner{hasty: true, saved: true, flag: workflowFlags, asksStatus: d.oneIn(2)}}
	code := edit{kind: changeCode}
	mode := edit{kind: changeMode}
	renameTable := edit{kind: rename, target: 1, listed: true} // The function's table is the second candidate of the first commit.
	other := d.edit(choose(usualEdits, d.Int()))
	s.edits = choose([][]edit{{code}, {mode}, {code, mode}, {code, mode}, {renameTable}, {code, other}, {mode, other}}, d.Int())
	s.mishap = choose([]mishap{{}, {}, {kind: noUploads}, {kind: noUploads}, {refused, d.IntN(6)}, {killed, d.IntN(24)}}, d.Int())
	return s
}

func (d dice) step(earlier []step) step {
	s := step{action: d.action(earlier), target: d.Int(), manner: d.manner()}
	switch s.action {
	case deployApp, deployStack, deployOnly, planBranch, savePlan:
		for range choose([]int{1, 1, 1, 2, 2, 3}, d.Int()) {
			s.edits = append(s.edits, d.edit(choose(usualEdits, d.Int())))
		}
	case deployBroken:
		s.edits = []edit{d.edit(moveAway)}
	}
	if s.action == deployApp && d.oneIn(oddsOfFailure(earlier)) {
		d.makeFail(&s, earlier)
	} else if s.action == deployApp && s.target%4 == 0 {
		makeJob(&s)
	}
	return s
}

// makeJob turns a step into a pipeline's. Every second one is killed, and rolls back if it fails.
func makeJob(s *step) {
	s.action = runJobTwice
	if s.target/4%2 == 0 {
		s.manner = manner{flag: rollBackUpdates, mishap: mishap{killed, s.target / 8 % 14}}
	}
}

// oddsOfFailure favours an automatic rollback after a deploy that was not complete, since it must not undo that one.
func oddsOfFailure(earlier []step) int {
	if slices.ContainsFunc(earlier, func(s step) bool { return s.action == deployOnly }) {
		return 2
	}
	return 6
}

// makeFail turns a step into a release that fails and is rolled back. It replaces a table, or edits what was edited before,
// or a neighbour of that.
func (d dice) makeFail(s *step, earlier []step) {
	s.manner = manner{flag: choose([]string{rollBackUpdates, rollBackUpdates, rollBackCreated}, d.Int()), mishap: mishap{refused, 1 + d.IntN(2)}}
	s.edits[0].kind = replace
	for _, e := range earlier {
		if e.action == deployOnly {
			s.edits[0] = edit{kind: change, target: e.edits[0].target + d.IntN(3)}
			s.mishap.after = 0
		}
	}
}

// action draws what can follow the earlier steps. Most faults need two steps that are about the same thing.
func (d dice) action(earlier []step) action {
	drawn := choose(usualActions, d.Int())
	if len(earlier) == 0 {
		return drawn
	}
	last := earlier[len(earlier)-1]
	hasSaved := slices.ContainsFunc(earlier, func(s step) bool { return s.action == savePlan })
	startedOver := slices.ContainsFunc(last.edits, func(e edit) bool { return e.kind == startOver })
	hasDeployed := slices.ContainsFunc(earlier, func(s step) bool { return slices.Contains([]action{deployApp, deployStack, deployOnly}, s.action) })
	switch {
	case hasSaved && d.oneIn(2):
		return deploySaved
	case startedOver && d.oneIn(4):
		return moveTooLate
	case hasDeployed && d.oneIn(3):
		return choose(waysBack, d.Int())
	}
	return drawn
}

func (d dice) edit(k editKind) edit {
	return edit{kind: k, target: d.Int(), choice: d.Int(), alsoChanges: d.oneIn(2), listed: d.oneIn(3)}
}

func (d dice) manner() manner {
	m := manner{hasty: d.oneIn(3), quits: d.oneIn(5), saved: d.oneIn(8), flag: choose(usualFlags, d.Int())}
	expectsFailure := m.flag == rollBackUpdates || m.flag == rollBackCreated
	switch {
	case expectsFailure || d.oneIn(10):
		m.mishap = mishap{refused, d.IntN(4)}
	case d.oneIn(5):
		m.mishap = mishap{killed, d.IntN(14)}
	}
	if m.mishap.kind != killed && d.oneIn(8) {
		m.mishap = mishap{kind: undeletable}
	}
	return m
}
