package tui

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

var allLocks = flag.Bool("all-locks", false, "play every screen of a locked stack, instead of a sample")

// A lockCase is the state of a run's lock and process when the user arrives.
type lockCase struct {
	name      string
	seen      resource.Tri // whether this machine sees the process alive
	isLive    bool
	isCleared bool
	typesHost bool
}

var lockCases = []lockCase{
	{name: "no lock", seen: resource.No, isCleared: true},
	{name: "live here", seen: resource.Yes, isLive: true},
	{name: "dead here", seen: resource.No},
	{name: "dead elsewhere", seen: resource.Perhaps, typesHost: true},
	{name: "live elsewhere", seen: resource.Perhaps, isLive: true},
	{name: "live elsewhere and taken", seen: resource.Perhaps, isLive: true, typesHost: true},
}

const firstDeploy, laterDeploy = "first deploy", "later deploy"

// A route leads from the list of stacks to a screen, and may answer for the create that AWS has executed.
type route struct {
	name, keys string
	answer     action.Kind
	button     string // the key that confirms a question, if the question has that key beside Y
}

var sweptRoutes = []route{
	{name: "stacks"},
	{name: "plan", keys: "P"},
	{name: "history", keys: "h"},
	{name: "watch", keys: "w"},
	{name: "recovery", keys: "R"},
	{name: "recovery with a delete", keys: "R", answer: action.Delete, button: "P"},
	{name: "orphans", keys: "o"},
	{name: "orphans with a delete", keys: "o", answer: action.Delete},
	{name: "orphans with a reclaim", keys: "o", answer: action.Reclaim},
}

// resourceOfService names the one resource that the stack has in each service.
var resourceOfService = map[string]string{"iam": "PayRole", "logs": "FoundLogs", "sns": "Absent", "sqs": "Late"}

type lockedScreen struct {
	lock  lockCase
	run   string
	route route
}

// The test presses every enabled key that acts, says yes to each question that follows, and compares each button's verb
// with what the cloud receives. It plays a sample that RAPID_SEED selects. `make explore-locks` plays every screen.
func TestEveryKeyDoesWhatItSaysOnALockedStack(t *testing.T) {
	testtool.Long(t)
	var screens []lockedScreen
	for _, lock := range lockCases {
		for _, run := range []string{firstDeploy, laterDeploy, command.Destroy, command.Rollback} {
			for _, route := range sweptRoutes {
				screens = append(screens, lockedScreen{lock, run, route})
			}
		}
	}
	if !*allLocks {
		const sample = 40
		dice := rand.New(rand.NewPCG(testtool.Seed(), 0))
		dice.Shuffle(len(screens), func(i, j int) { screens[i], screens[j] = screens[j], screens[i] })
		screens = screens[:sample]
	}
	var played, confirmed int
	for _, s := range screens {
		t.Run(fmt.Sprint(s.lock.name, ",", s.run, ",", s.route.name), func(t *testing.T) {
			played++
			confirmed += s.pressEveryKey(t)
		})
	}
	testtool.WantPlayed(t, "confirmed questions", confirmed, played/2)
}

// pressEveryKey gives each key its own world, and returns how many questions got a yes.
func (s lockedScreen) pressEveryKey(t *testing.T) (confirmed int) {
	for n, keys := 0, 1; n < keys; n++ {
		inWorld(t, func(w *world) {
			awaitRun := w.interruptShop(s.run, s.lock)
			defer awaitRun()
			interrupted := w.statusOf("shop").Last
			u := w.open("").size(160, 60).take(s.route)
			acting := lists.Filter(u.m.activeKeys().Listed(), func(k widget.Key) bool { return k.Effect == widget.Acts && k.Off == "" })
			keys = len(acting)
			if n < keys {
				confirmed += u.followKey(acting[n], s)
			}
			awaitRun()
			last := w.statusOf("shop").Last
			hasFinished := last.ID == interrupted.ID && !last.Ended.IsZero()
			if s.lock.isLive && !s.lock.typesHost && !hasFinished {
				w.Errorf("the live run did not finish: %+v", last)
			}
		})
	}
	return confirmed
}

// interruptShop leaves a run half-way, with one create that AWS has executed, one that it has not, and one that it is
// about to execute. A destroy or rollback inherits those creates from a killed deploy. The function that interruptShop
// returns waits for the end of a live run.
func (w *world) interruptShop(run string, lock lockCase) (awaitRun func()) {
	const stall = 20 * time.Second
	if run != firstDeploy {
		w.deploy("shop.yaml", role("Pay", "Description: old"))
	}
	w.write("shop.yaml", role("Pay", "Description: new"), logs("FoundLogs", 7),
		"Absent: {Type: AWS::SNS::Topic}", "Late: {Type: AWS::SQS::Queue}")
	w.slow(stall, "CreateLogGroup")
	w.fault(awssim.NotExecutedUnanswered, "CreateTopic", 1)
	w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.ExecutedLate, Delay: stall})
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{"shop.yaml"}}
	inv.Strict = true
	begin := func(ctx context.Context) func() { return w.beginCommand(ctx, inv) }
	if run == command.Destroy || run == command.Rollback {
		w.killRun(begin)
		inv = command.Invocation{Verb: command.Destroy, Targets: []string{"shop"}}
		stalled := "DeleteRole"
		if run == command.Rollback {
			inv = stackinfo.Undoing(w.statusOf("shop").Last.ID)
			stalled = "UpdateRole"
		}
		inv.Deletes = []string{"*"}
		w.unlock("shop")
		w.slow(stall, stalled)
	}
	awaitRun = func() {}
	if lock.isLive {
		awaitRun = begin(w.Context())
		time.Sleep(2 * time.Second)
	} else {
		w.killRun(begin)
	}
	if held := w.statusOf("shop").Lock; held == nil || held.Verb != inv.Verb {
		w.Fatalf("the %s has no lock: %+v", run, held)
	}
	if lock.isCleared {
		w.unlock("shop")
	}
	w.alive.Store("ci", lock.seen)
	return awaitRun
}

func (w *world) statusOf(stack string) stackinfo.Status {
	w.Helper()
	a := w.as("ops")
	id, err := a.FindStack(w.Context(), stack)
	w.must(err)
	status, err := a.StackInfo.Status(w.Context(), id)
	w.must(err)
	return status
}

func (w *world) unlock(stack string) {
	w.Helper()
	lock := w.statusOf(stack).Lock
	_, err := w.as("ops").Repair.Recover(w.Context(), deploy.Unlocking(lock.Stack, lock.RunID), prepare.Control{})
	w.must(err)
}

func (u *user) take(r route) *user {
	u.press(r.keys)
	isListed := slices.ContainsFunc(u.m.top().base().list.Rows(), func(row widget.Row) bool { return row.Matches("FoundLogs yours") })
	if r.answer == "" || !isListed {
		return u
	}
	chosen := current[[]*topic](u.on("FoundLogs").m.top().base())[0].answerTo(r.answer, "")
	if chosen == nil {
		u.Fatalf("%s is not offered:\n%s", r.answer, u.screen())
	}
	u.choose(chosen.Row)
	if chosen.typed != "" {
		u.enters(chosen.typed)
	}
	return u
}

var removalWord = regexp.MustCompile(`destroy|roll`)

// followKey presses a key, confirms its question, and runs the plan that it leads to. It returns how many questions got a yes.
func (u *user) followKey(first widget.Key, s lockedScreen) (confirmed int) {
	u.Logf("key %s: %s", first.Name(), first.Help)
	promised := removalWord.FindString(first.Word + first.Help)
	key := first.Name()
	for range 4 {
		fence := u.fenceOfShop()
		logged := len(u.cloud.Log())
		_, isAsked := u.press(key).m.top().(*question)
		if isAsked {
			u.press("enter").asked(false).press(key).asked(true)
		}
		if sent := u.writesAfter(logged); len(sent) > 0 || u.fenceOfShop() != fence {
			u.Fatalf("without a yes, %s has changed the lock or sent %v", key, sent)
		}
		if isAsked {
			if !u.confirmAndCompare(promised, s) {
				break
			}
			confirmed++
		}
		review, isPlan := u.m.top().(*planScreen)
		if !isPlan {
			break
		}
		if review.err != nil {
			u.Fatalf("%s leads to no plan: %v", first.Name(), review.err)
		}
		key = "D"
	}
	return confirmed
}

func (u *user) fenceOfShop() record.Fence { return (&stack{Status: u.statusOf("shop")}).fence() }

func (u *user) writesAfter(logged int) []awssim.Request {
	return lists.Filter(u.cloud.LogAfter(logged), func(r awssim.Request) bool { return r.Changing })
}

// verbOfPlan has the plan that must open for each sequel on a button.
var verbOfPlan = map[string]string{
	"plan again":                    command.Deploy,
	"plan the rest":                 command.Deploy,
	"plan the destroy":              command.Destroy,
	"plan the rest of the destroy":  command.Destroy,
	"plan the rollback":             command.Rollback,
	"plan the rest of the rollback": command.Rollback,
}

// confirmAndCompare says yes to the open question, unless that needs a host name which the user does not type.
// promised is a word that the key has used, and that the button must repeat.
func (u *user) confirmAndCompare(promised string, s lockedScreen) (saidYes bool) {
	q := u.m.top().(*question)
	shown := u.screen()
	yes, label := "Y", q.verb
	if other, isOffered := q.other.Find(s.route.button); isOffered {
		yes, label = other.Name(), other.Help
	}
	if !strings.Contains(label, promised) {
		u.Fatalf("the key has promised %q:\n%s", promised, shown)
	}
	needsHost := u.statusOf("shop").Lock != nil && s.lock.seen != resource.No
	if needsHost != u.asksToTypeUnlock(q) {
		u.Fatalf("the question asks to type %q:\n%s", q.typed, shown)
	}
	logged := len(u.cloud.Log())
	u.press(yes)
	if needsHost && !s.lock.typesHost {
		u.enters("shop").press("esc esc")
		return false
	}
	if q.typed != "" {
		u.enters(q.typed)
	}
	verb, next, _ := strings.Cut(strings.TrimPrefix(label, "unlock shop, then "), ", then ")
	if verb == "unlock" && len(u.wait(2*time.Second).m.runs) > 0 {
		u.Fatalf("unlocking waits:\n%s", u.screen())
	}
	u.finish().wantOnlyWritesOf(verb, next, shown, u.writesAfter(logged))
	if u.statusOf("shop").Lock != nil {
		u.Fatalf("the stack is still locked:\n%s", u.screen())
	}
	review, isPlan := u.m.top().(*planScreen)
	isNamedPlan := isPlan && review.err == nil && string(review.stacks[0].plan.Verb) == verbOfPlan[next]
	if next != "" && !isNamedPlan {
		u.Fatalf("%q has led to:\n%s", label, u.screen())
	}
	return true
}

// asksToTypeUnlock reports whether a question wants the typed words that unlock a run which may be alive. That is the
// host's name, except in the clean-up of a stack that may be abandoned. They follow the word for any loss.
func (u *user) asksToTypeUnlock(q *question) bool {
	if !strings.HasSuffix(q.verb, "clean up") {
		return strings.HasSuffix(q.typed, "runner-7")
	}
	if unended := u.statusOf("shop").Unended; unended != nil && unended.MayAbandon {
		return strings.HasSuffix(q.typed, "unlock 1")
	}
	return strings.HasSuffix(q.typed, "runner-7")
}

func (u *user) wantOnlyWritesOf(verb, next, shown string, writes []awssim.Request) {
	u.Logf("%s, then %q: %d writes", verb, next, len(writes))
	if !slices.Contains([]string{"unlock", "destroy", "deploy", "recover", "roll back", "clean up"}, verb) {
		u.Fatalf("unknown verb %q", verb)
	}
	mayCreate := (verb == "deploy" || verb == "recover") && !removalWord.MatchString(next)
	for _, write := range writes {
		name := resourceOfService[write.Service]
		listed := `[-+~]+ .*\b` + name + `|wait +` + name + `|` + name + ` +not visible yet`
		deletes := strings.HasPrefix(write.Operation, "Delete")
		creates := strings.HasPrefix(write.Operation, "Create")
		if deletes {
			listed = `- .*\b` + name
		}
		row := regexp.MustCompile(`(?m)^ +(` + listed + `)\b`).FindString(shown)
		isListed := row != "" && !strings.Contains(row, "later")
		restores := verb == "roll back" && write.Service == "iam" // The earlier release had the role.
		fitsVerb := verb != "unlock" && (verb != "destroy" || deletes) && (mayCreate || restores || !creates)
		if !isListed || !fitsVerb {
			u.Errorf("%s was sent after a yes to:\n%s", write.Operation, shown)
		}
	}
}
