//go:build long

package edits

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	model "reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/ui/cli"
)

// An undoStory is a good release, and a bad one that a rollback undoes. See the package's documentation.
type undoStory struct {
	good, bad template
	// hasReader adds a second stack, which imports the ID of each exported resource.
	hasReader bool
	// manual is a change that somebody makes by hand between the releases, or nil.
	manual *variant
}

func (about subject) drawUndo(t *rapid.T) undoStory {
	a := &author{t: t, kinds: about.kinds}
	edits := []func(){a.remove, a.remove, a.replace, a.rename}
	if a.oneIn(3) {
		edits = []func(){a.addWorker(), a.remove, a.rename}
	} else {
		a.addAny()
	}
	a.addAny()
	s := undoStory{hasReader: a.oneIn(2)}
	for i := range a.template {
		a.template[i].exported = a.template[i].exported || s.hasReader
	}
	s.good = a.template.withDefaults()
	a.earlier = []template{a.template}
	a.template = a.template.clone()
	pick(t, edits)()
	a.edit()
	s.bad = a.template.withDefaults()
	return s
}

// maxDraws is how many stories in a row may be exceptions.
const maxDraws = 10

// Each subtest draws stories until one has played (S24, S25).
func TestOneRollbackUndoesARandomRelease(t *testing.T) {
	t.Parallel()
	stories := rapid.Custom(chosenSubject(t).drawUndo)
	for i := range *undos {
		seed := *firstUndo + i
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			for draw := range maxDraws {
				drawn := seed + draw*(*undos)
				t.Logf("-first-undo %d -undos 1", drawn)
				exception := stories.Example(drawn).playWithEachKill(t)
				if exception == "" {
					return
				}
				t.Log(exception)
			}
			t.Fatalf("none of %d stories has played", maxDraws)
		})
	}
}

// A kill leaves the new queue's create, or the bad queue's delete, unfinished. The reader needs the new queue's URL.
func TestAKilledRollbackOfAReplacementIsResumed(t *testing.T) {
	t.Parallel()
	queue := func(s settings) template {
		r := resourceOf("Queue", "Queue1", s)
		r.exported = true
		return template{r}
	}
	undoStory{good: queue(settings{"QueueName": "jobs"}), bad: queue(settings{"QueueName": "orders"}), hasReader: true}.mustPlay(t)
}

// The Ref of an address is the first part of its ID, and a launch configuration is a revision with a predicted name.
func TestAnImporterGetsARecreatedAddressAndLaunchConfiguration(t *testing.T) {
	t.Parallel()
	good := template{
		resourceOf("Topic", "Topic1", nil),
		resourceOf("Address", "Address2", nil),
		resourceOf("LaunchConfiguration", "LaunchConfiguration3", settings{"ImageId": "ami-22222222", "InstanceType": "t3.micro"}),
	}
	good[1].exported = true
	good[2].exported = true
	undoStory{good: good, bad: good[:1], hasReader: true}.mustPlay(t)
}

// The first create of the state machine fails, because its role is new. A kill hides that failure until --resume.
func TestAKilledCreateWithANewRoleIsFinishedAsSuggested(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template[0]
	machine := resourceOf("Machine", "Machine2", settings{
		"RoleArn":    "!GetAtt <Role1>.Arn",
		"Definition": "DefinitionString: '" + definition("one") + "'",
	})
	topic := resourceOf("Topic", "Topic3", nil)
	undoStory{good: template{role, machine, topic}, bad: template{topic}}.mustPlay(t)
}

// mustPlay plays a fixed story, which may not be an exception.
func (s undoStory) mustPlay(t *testing.T) {
	if exception := s.playWithEachKill(t); exception != "" {
		t.Fatalf("the story was not played: %s", exception)
	}
}

// playWithEachKill plays the story with the rollbacks that lack an approval, and then once for each changing call of
// the approved rollback. It returns the reason why the story cannot be played, or "".
func (s undoStory) playWithEachKill(t *testing.T) (exception string) {
	mustUndo := func(run func(*undoer)) {
		failed, log := inWorld(t, func(pl *player) { run(s.release(pl)) })
		if failed != nil && failed.check == isException {
			exception = failed.detail
			return
		}
		if failed != nil {
			t.Fatalf("BROKEN: %s\n%s\n%s\n%s", failed.check, failed.detail, story{{template: s.good}, {template: s.bad}}, log)
		}
	}
	mustUndo((*undoer).rollBackInStages)
	if exception == "" {
		mustUndo((*undoer).rollBackBeforeDeleting)
	}
	for call, wasKilled := 1, true; wasKilled && exception == ""; call++ {
		mustUndo(func(u *undoer) { wasKilled = u.rollBackWithKill(call) })
	}
	return exception
}

// isException is the check of a failure that only skips its story.
const isException = "the story is an exception"

// An undoer plays an undoStory with the commands that a pipeline would run.
type undoer struct {
	*player
	story         undoStory
	rollback      command.Invocation
	want          lines // the cloud after the good release
	beforeRelease []object
	isRead        bool // in both releases, each producer has a consumer
}

// release deploys both releases.
func (s undoStory) release(pl *player) *undoer {
	u := &undoer{player: pl, story: s}
	u.all = []template{s.good, s.bad}
	if u.run(u.approved(u.checkOut(s.good))...) != deploy.ExitDone {
		fail("a fresh deploy failed", "")
	}
	if s.manual != nil {
		u.editByHand(*s.manual)
	}
	u.want = u.picture()
	u.beforeRelease = u.allObjects()
	earlier := len(u.runs())
	unread := u.unreadQueues()
	exit := u.run(u.approved(u.checkOut(s.bad))...)
	if exit != deploy.ExitDone && exit != deploy.ExitBlocked {
		fail("the deploy of the bad release failed", "exit %d", exit)
	}
	u.isRead = len(unread)+len(u.unreadQueues()) == 0
	if exit == deploy.ExitBlocked || len(u.runs()) == earlier {
		fail(isException, "the bad release is blocked, or changes nothing")
	}
	u.rollback = command.ReleaseRollback(u.runs()[earlier].ID)
	u.skipExceptions()
	return u
}

// skipExceptions ends a story whose rollback has one of the documented limits.
func (u *undoer) skipExceptions() {
	exceptions := map[words.Code]string{
		words.SecretNotStored:       "the template had a password as plain text, which is not stored",
		words.RollbackKeepsRetained: "a new resource has a Retain policy, and keeps what it uses",
		words.RollbackWouldReplace:  "dropping a create-only property would replace a resource that is older than the release",
		words.KeptUnproven:          "a retained resource has no tags that prove its owner",
	}
	for _, r := range u.story.good {
		if name := r.settings["DBSubnetGroupName"]; u.story.hasReader && name != strings.ToLower(name) {
			fail(isException, "AWS lowercases the predicted name, so the importer's plan is stale and must be made again")
		}
		if bad := u.story.bad.find(r.id); u.story.hasReader && bad != nil && bad.sets(naming) && !r.sets(naming) {
			fail(isException, "a resource keeps a name that its template drops, so its importer cannot get the old name back")
		}
	}
	p := u.start()
	defer p.end()
	plans, err := p.Planner.Open(p.ctx, u.rollback)
	for code, reason := range exceptions {
		isRefused := err != nil && testtool.Says(err.Error(), code.With())
		isBlocked := err == nil && plans.Bundle().Merged().Any(func(it *plan.Item) bool { return it.Why.Has(code) })
		if isRefused || isBlocked {
			fail(isException, "%s", reason)
		}
	}
}

// checkOut writes the app's files, and returns the command that deploys them.
func (u *undoer) checkOut(t template) command.Invocation {
	if strings.Contains(t.String(), artifacts) {
		u.provideArtifacts()
	}
	u.write("shop.yaml", u.withVersionIDs(t.String()))
	stacks := u.setting + "stacks:\n  shop: {template: shop.yaml}\n"
	if u.story.hasReader {
		stacks += "  reader: {template: reader.yaml}\n"
		ids := []string{"ids"}
		for _, r := range lists.Filter(t, func(r resource) bool { return r.exported }) {
			ids = append(ids, fmt.Sprintf("!ImportValue export-%d", r.number))
		}
		u.write("reader.yaml", "Resources:\n  Imports:\n    Type: AWS::SSM::Parameter\n"+
			"    Properties: {Name: imports, Type: String, Value: !Join [' ', ["+strings.Join(ids, ", ")+"]]}\n")
	}
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{u.write("reclaim.yaml", stacks)}}
	inv.Moves = []string{plan.MoveNone}
	return inv
}

func (u *undoer) planOf(inv command.Invocation) *plan.Plan {
	p := u.start()
	defer p.end()
	plans := must(p.Planner.Open(p.ctx, inv)).Bundle()
	for _, e := range lists.Filter(plans, func(e plan.Entry) bool { return e.Path == firstStack }) {
		u.stack = e.Plan.Stack
	}
	return plans.Merged()
}

// approved returns a command's arguments with the approvals that its plan lists, apart from the withheld ones.
func (u *undoer) approved(inv command.Invocation, withheld ...plan.Approval) []string {
	args := inv.Args()
	for _, it := range u.planOf(inv).Items {
		if it.Type == kindNamed("Custom").typ && it.Action == action.Update { // Its handler may replace it.
			it.Need(plan.ApprovalReplace)
		}
		args = append(args, it.FlagsBeyond(withheld)...)
	}
	return args
}

func (u *undoer) run(args ...string) (exit int) { return u.runIn(u.start(), args) }

func (u *undoer) runIn(p *process, args []string) (exit int) {
	defer time.Sleep(rest)
	defer p.end()
	u.note("$ reclaim %s", command.Shell(args...))
	output := must(os.CreateTemp(u.dir, "output"))
	program := cli.App{Env: p.Env, Stdin: strings.NewReader(""), Stdout: output, Stderr: output,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} }}
	exit = program.Run(p.ctx, slices.Concat(args, []string{"--yes", "--scope", u.stack.Scope.String(), "--store", p.StorePath}))
	check(output.Close())
	u.note("%s", must(os.ReadFile(output.Name())))
	return exit
}

func (u *undoer) picture() lines {
	p := u.start()
	defer p.end()
	return pictureOf(slices.DeleteFunc(u.objects(p), u.wasLetGo), u.outputs(p), u.story.good).whole()
}

// rollBackInStages rolls back without --allow-data-loss, and then with all approvals.
func (u *undoer) rollBackInStages() {
	withoutData := u.approved(u.rollback, plan.ApprovalDataLoss)
	u.checkCreatesOnly(withoutData, "without --allow-data-loss", func(s *model.Schema) bool { return !s.ContainsAppData() })
	u.checkUndone(u.run(u.approved(u.rollback)...))
}

// rollBackBeforeDeleting lets everything come back but approves no delete, and then rolls back with all approvals.
func (u *undoer) rollBackBeforeDeleting() {
	u.rollBackInPart(u.approved(u.rollback, plan.ApprovalDelete, plan.ApprovalReplace, plan.ApprovalDeleteFirst))
	u.checkUndone(u.run(u.approved(u.rollback)...))
}

// rollBackInPart runs a rollback that may lack an approval, and checks that no producer has lost its consumer.
func (u *undoer) rollBackInPart(args []string) {
	if exit := u.run(args...); exit != deploy.ExitDone && exit != deploy.ExitBlocked {
		fail("a rollback without some approvals failed", "exit %d", exit)
	}
	if unread := u.unreadQueues(); u.isRead && len(unread) > 0 {
		fail("a producer has lost its consumer", "%v", unread)
	}
}

func (u *undoer) checkCreatesOnly(args []string, how string, mayCreate func(*model.Schema) bool) {
	earlier := len(u.runs())
	u.rollBackInPart(args)
	for _, run := range u.runs()[earlier:] {
		for _, r := range u.records(u.stack) {
			schema, _ := providers.Lookup(r.Type)
			if r.Made() != nil && r.Made().Maker() == run.ID && r.Custom == nil && !mayCreate(schema) {
				fail("a rollback created too much "+how, "%s", r.ID)
			}
		}
	}
}

// rollBackWithKill kills the rollback once the cloud has run its n-th changing call, and resumes it. It returns false if the
// rollback ends before that call.
func (u *undoer) rollBackWithKill(n int) (wasKilled bool) {
	args := u.approved(u.rollback)
	p := u.start()
	p.mishap = mishap{kind: killedAfterCall, after: n - 1}
	exit := u.runIn(p, append(args, "--parallel", "1"))
	if p.struck() {
		exit = u.run(append(args, "--resume")...)
	}
	// If the killed create had failed because its role was new, repeating its token only returns that failure.
	if p.struck() && exit == deploy.ExitError && strings.Contains(u.log.String(), "not authorized to assume") {
		exit = u.run(u.firstSuggestion()...)
	}
	u.checkUndone(exit)
	return p.struck()
}

func (u *undoer) lastOutput() string {
	log := u.log.String()
	return log[strings.LastIndex(log, "$ reclaim "):]
}

// firstSuggestion returns the arguments of the first command that the last run has suggested.
func (u *undoer) firstSuggestion() []string {
	lastRun := u.lastOutput()
	match := regexp.MustCompile(`next: +reclaim ([^#\n]*)`).FindStringSubmatch(lastRun)
	if match == nil {
		fail("a failed rollback suggests no command", "%s", lastRun)
	}
	return lists.Map(strings.Fields(match[1]), func(word string) string { return strings.Trim(word, "'") })
}

func (u *undoer) checkUndone(exit int) {
	if exit != deploy.ExitDone {
		fail("the plan's approvals did not roll it back", "exit %d", exit)
	}
	if got := u.picture(); !slices.Equal(got, u.want) {
		fail("the cloud differs from the good release", "only now: %q\nonly then: %q", got.minus(u.want), u.want.minus(got))
	}
	for _, inv := range []command.Invocation{u.rollback, u.checkOut(u.story.good)} {
		for _, it := range lists.Where(u.planOf(inv).Items, prepare.IsChange) {
			fail("the next "+inv.Verb+" has changes", "%s %s: %s", it.Action, it.ID, it.Detail)
		}
	}
}
