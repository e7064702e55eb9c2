package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// recoveryScreen shows how far an interrupted release has got, and collects an answer for each uncertain resource.
type recoveryScreen struct {
	sheet
	stacks []record.StackID  // those that a recovery would run in
	first  func(*topic) bool // matches the row to start on; nil once the cursor is there

	run          *record.Execution   // of the release; nil if there is none
	release      *interruptedRelease // nil until it is read
	releasePoll  poller
	checkedSteps []repair.Step // from the last refresh
	locksSeen    int           // at the last check
}

// Groups of findings.
const (
	needsYou = iota
	ready    // answered in advance
)

var answerSigns = map[action.Kind]string{action.Retry: "+", action.Delete: "-", action.Replace: "-+", action.Abandon: ".", action.Wait: "?"}

// openRecovery starts on the row of the logical ID first, if there is such a row.
func (m *model) openRecovery(id record.StackID, first string) {
	s := &recoveryScreen{stacks: m.home.interruptedWith(id), run: m.home.lookup(id).Interrupted}
	s.first = func(t *topic) bool { return t.finding.Stack == id && t.id == first }
	s.sheet = sheet{view: m.newView(s.stacks[0]), verb: verbRecover, listRows: s.rows, sameAs: s.commandLine, spent: m.back}
	m.open(s)
	s.refresh()
}

// readRelease reads only the store, so the release shows before AWS has responded, and also without credentials.
func (s *recoveryScreen) readRelease() {
	run := s.run
	if run == nil {
		return
	}
	read := func(ctx context.Context) (*interruptedRelease, error) { return readInterrupted(ctx, s.app, run) }
	poll(&s.view, &s.releasePoll, read, func(release *interruptedRelease, err error) {
		if err != nil {
			s.err = err
			return
		}
		s.release = release
		s.arrange()
	})
}

// qualified puts the stack before a name where there are several.
func (s *recoveryScreen) qualified(stack record.StackID, name string) string {
	if len(s.stacks) == 1 {
		return name
	}
	return plan.Qualified(stack.Name, name)
}

func (s *recoveryScreen) name() string {
	return some(lists.Map(s.stacks, func(id record.StackID) string { return id.Name }))
}

func (s *recoveryScreen) subject() record.StackID {
	if _, t := s.selected(); t.finding != nil {
		return t.finding.Stack
	}
	return s.stack
}

// recoveryCheck is what a refresh has learned from AWS.
type recoveryCheck struct {
	findings []recovery.Finding
	steps    []repair.Step
}

// refresh asks AWS about every uncertain create and every unknown step, and about each ID that the user has entered.
func (s *recoveryScreen) refresh() {
	s.locksSeen = len(s.locks())
	s.releasePoll.due = time.Time{}
	s.readRelease()
	entered := map[string]string{}
	for _, t := range s.answers[s.stack] {
		entered[t.key] = t.finding.Entered
	}
	run := s.run
	load(&s.view, "checking AWS", func(ctx context.Context) (check recoveryCheck, _ error) {
		for _, stack := range s.stacks {
			found, err := s.findings(ctx, stack, entered)
			if err != nil {
				return check, err
			}
			check.findings = append(check.findings, found...)
		}
		if run != nil { // A damaged journal must not prevent the recovery, and readRelease reports the error.
			check.steps = optional.Value(s.app.Repair.StepStates(ctx, run, true, check.findings...))
		}
		return check, nil
	}, func(check recoveryCheck) {
		s.checkedSteps = check.steps
		s.take(lists.Map(check.findings, s.topicOf))
		s.list.Seek(1, func(r *widget.Row) bool {
			same, _ := r.Data.([]*topic)
			return s.first != nil && slices.ContainsFunc(same, s.first)
		})
		s.first = nil
	})
}

// findings are those of one stack, by name. entered has the typed IDs, by the key of their topics.
func (s *recoveryScreen) findings(ctx context.Context, stack record.StackID, entered map[string]string) ([]recovery.Finding, error) {
	found, err := s.app.Repair.Findings(ctx, stack, true)
	for i := 0; i < len(found) && err == nil; i++ {
		if id := entered[refKey(stack, found[i].ID, found[i].Gen)]; id != "" {
			var checked identified
			checked, err = s.identify(ctx, &found[i], id)
			found[i] = checked.finding
		}
	}
	slices.SortStableFunc(found, func(a, b recovery.Finding) int { return cmp.Compare(a.Label(), b.Label()) })
	return found, err
}

// tick follows a run that may still be alive on another machine, and checks again when a wait is over or a lock has changed.
func (s *recoveryScreen) tick() {
	if run := s.home.lookup(s.stack).Interrupted; s.run == nil && run != nil && s.idle() {
		s.run = run
		s.refresh()
	}
	mayBeRunning := slices.ContainsFunc(s.locks(), func(st *stack) bool { return !st.lockedBy(resource.No) })
	if s.idle() && (mayBeRunning || s.release == nil) {
		s.readRelease()
	}
	locksChanged := s.idle() && len(s.locks()) != s.locksSeen
	if locksChanged {
		s.stacks = s.home.interruptedWith(s.stack)
	}
	if locksChanged || s.refreshDue(lists.Map(s.topics, func(t *topic) time.Time { return t.finding.Until })) {
		s.refresh()
	}
}

// topicOf starts with the answer that recover --yes would give (S19).
func (s *recoveryScreen) topicOf(f recovery.Finding) *topic {
	key := refKey(f.Stack, f.ID, f.Gen)
	t := &topic{
		finding:   &f,
		Text:      describe.Finding(&f),
		headline:  describe.Headline(&f),
		key:       key,
		task:      key,
		id:        f.ID,
		name:      s.qualified(f.Stack, f.Label()),
		typ:       f.Type,
		physical:  f.Physical,
		group:     needsYou,
		inputHash: fmt.Sprintln(f.Rev, f.InputHash, f.Verdict),
		kind:      f.Row,
	}
	if len(describe.Contenders(&f)) > 1 { // The comparison has their IDs.
		t.physical = ""
	}
	for _, offered := range describe.Answers(&f) {
		a := s.answerOf(&f, offered)
		t.answers = append(t.answers, a)
		automatic := f.Auto && a.Option.Choice == f.Default && a.typed == ""
		if automatic && t.chosen == nil {
			t.chosen = a
			t.group = ready
		}
	}
	return t
}

// answerOf says where an option stands in the last question, and whether a name must be typed to choose it.
func (s *recoveryScreen) answerOf(f *recovery.Finding, offered describe.Answer) *answer {
	o := offered.Option
	a := &answer{Answer: offered, consequence: describe.Consequence(f, o), section: sendsCalls}
	if o.Call == "" || o.Call == recovery.NoCall {
		a.section = sendsNothing
	}
	switch o.Choice {
	case action.Delete, action.Replace:
		a.section = deletes
	case action.Wait, action.Adopt, action.Continue: // waiting may end in a retry, and taking over in an update
		a.section = sendsCalls
	case action.Later:
		a.section = ""
	case action.EnterID:
		a.alias = "E"
		a.instead = s.askID
		return a
	}
	switch {
	case answerSigns[o.Choice] != "":
		a.sign = answerSigns[o.Choice]
	case a.section == sendsCalls:
		a.sign = "~"
	default:
		a.sign = "="
	}
	mayDestroy := o.Data != "" || a.section == deletes
	if o.Typed != "" || mayDestroy || o.Choice == action.Adopt {
		a.typed = nameToConfirm(f.Names, f.ID, cmp.Or(o.Typed, o.Physical))
	}
	if o.Choice == f.Default && len(f.Candidates) < 2 && a.typed == "" {
		a.alias = "C"
	}
	return a
}

// askID checks a typed ID before it can be chosen (S15).
func (s *recoveryScreen) askID() {
	_, t := s.selected()
	asked := t.finding
	s.ask("ID of "+t.name+": ", "check it", func(id string) bool {
		if id == "" {
			return false
		}
		identify := func(ctx context.Context) (identified, error) { return s.identify(ctx, asked, id) }
		load(&s.view, "checking AWS", identify, func(checked identified) {
			s.uncover()
			if checked.refusal != "" {
				s.tell(checked.refusal)
				return
			}
			*t = *s.topicOf(checked.finding)
			t.chosen = nil
			s.arrange()
		})
		return true
	})
}

// identified is the finding for a typed ID. If no answer can use that ID, it is the finding from before, and refusal says why.
type identified struct {
	finding recovery.Finding
	refusal string
}

// identify keeps the answer that asks for an ID on offer, since the typed one may be wrong.
func (s *recoveryScreen) identify(ctx context.Context, before *recovery.Finding, id string) (identified, error) {
	f, err := s.app.Repair.Identify(ctx, before, id)
	if err != nil {
		return identified{finding: *before}, err
	}
	usesObject := func(o recovery.Option) bool {
		return slices.Contains([]action.Kind{action.Reclaim, action.Adopt, action.Continue, action.Delete, action.Replace}, o.Choice)
	}
	if !slices.ContainsFunc(f.Offered, usesObject) {
		return identified{finding: *before, refusal: id + " cannot be used. " + describe.Finding(&f).Full}, nil
	}
	asksForID := func(o recovery.Option) bool { return o.Choice == action.EnterID }
	if !slices.ContainsFunc(f.Offered, asksForID) {
		f.Offered = append(f.Offered, lists.Filter(before.Offered, asksForID)...)
	}
	return identified{finding: f}, nil
}

func (s *recoveryScreen) copies() []clip {
	_, t := s.selected()
	candidates := cmp.Or(t.finding, &recovery.Finding{}).Candidates
	return append(lists.Map(candidates, func(c recovery.Candidate) clip { return clip{fmt.Sprint("ID ", c.N), c.Physical} }), nameClips(t.name, t.id)...)
}

func (s *recoveryScreen) keys() widget.Keys {
	only := widget.Key{Names: "D s R", Word: "recover…", Help: "recover as answered", Effect: widget.Acts, Off: s.whyNotNow(),
		Do: func() { s.askRecover(nil) }}
	sequels := s.sequelKeys()
	if s.unanswered() > 0 { // The last line then needs its room for the answers.
		sequels = lists.Map(sequels, func(k widget.Key) widget.Key { return k.InFooterIf(s.canvas.Width >= widget.TwoPanes) })
	}
	if slices.ContainsFunc(sequels, func(k widget.Key) bool { return k.Word != "" }) {
		only.Word = "only recover…"
	}
	own := append(sequels, only.InFooterIf(len(s.topics)+len(s.locks()) > 0))
	if row, _ := s.selected(); row != nil {
		own = append(own, widget.Key{Names: "enter d", Word: "reasons", Help: "reasons and comparison", Do: s.openEvidence})
	}
	keys := s.keysAround(append(own, widget.Key{Names: "p", Do: func() { s.list.Move(-1) }}, s.refreshKey(s.refresh))...)
	if s.unanswered() == 0 { // The ways to continue now matter more than the answers.
		return append(own, keys...)
	}
	return keys
}

// whyNotNow never lets the lock be taken from a run that is alive (S33).
func (s *recoveryScreen) whyNotNow() string {
	switch {
	case s.waiting() != "":
		return s.waiting()
	case s.checkedAt.IsZero():
		return "AWS was not checked. Press r to retry."
	}
	for _, st := range s.locks() {
		if st.lockedBy(resource.Yes) {
			return st.whyLocked()
		}
	}
	return ""
}

// locks returns the stacks that are locked now.
func (s *recoveryScreen) locks() []*stack {
	return lists.Filter(lists.Map(s.stacks, s.home.lookup), func(st *stack) bool { return st.Lock != nil })
}

func (s *recoveryScreen) lockedRun(id record.StackID) string {
	return cmp.Or(s.home.lookup(id).Lock, &workspace.Lock{}).Execution
}

func (s *recoveryScreen) request(id record.StackID, answers recoveryAnswers) deploy.RecoverRequest {
	r := deploy.RecoverRequest{Stack: id, TakeLock: s.lockedRun(id)}
	for _, t := range lists.Filter(answers.applied, isOfStack(id)) {
		r.Decide = append(r.Decide, s.app.Repair.Decision(t.finding, t.chosen.Option))
		if t.chosen.Option.Data != "" {
			r.AllowDataLoss = append(r.AllowDataLoss, t.id)
		}
	}
	for _, t := range lists.Filter(answers.later, isOfStack(id)) {
		r.Later = append(r.Later, t.id)
	}
	return r
}

func isOfStack(id record.StackID) func(*topic) bool {
	return func(t *topic) bool { return t.finding.Stack == id }
}

// decision spells a decision as --decide takes it.
func decision(d record.Decision, table *names.Table) string {
	return table.Typed(d.ID) + "=" + text.Choice(d.Choice, d.Physical)
}

func (s *recoveryScreen) commandLine() string { return s.commandLineOf(s.answersBefore(nil)) }

func (s *recoveryScreen) commandLineOf(answers recoveryAnswers) string {
	return strings.Join(lists.Map(s.stacks, func(id record.StackID) string { return s.commandOf(id, answers) }), " ; ")
}

func (s *recoveryScreen) commandOf(id record.StackID, answers recoveryAnswers) string {
	r := s.request(id, answers)
	var table *names.Table
	var yes []string
	if own := lists.Filter(s.topics, isOfStack(id)); len(own) > 0 {
		table = own[0].finding.Names
	} else { // with topics, --yes would answer those that were left for later
		yes = []string{"--yes"}
	}
	decisions := lists.Map(r.Decide, func(d record.Decision) string { return decision(d, table) })
	return s.app.Line(slices.Concat([]string{"recover", s.home.lookup(id).word}, command.Optional("--take-lock", r.TakeLock),
		command.Each("--decide", decisions), command.Each("--allow-data-loss", lists.Map(r.AllowDataLoss, table.Typed)),
		yes, prepare.ScopeArgs(id.Scope))...)
}
