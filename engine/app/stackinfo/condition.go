package stackinfo

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file answers the first question after a failed or killed run: what is broken now? For example, a release changes
// the path of the role Partner, which IAM can only do by deleting the role first. The job dies before it creates the role:
//
//	Down   Partner, deleted; used by Hook
//	New    Intake
//	Old    Hook
//
// The answer compares the records with the plans since the stack was last live. It does not replay steps, because a later
// rollback may have undone a finished step. It does not read AWS, so it misses a resource that somebody deleted by hand.
//
// Start at conditionOf. condition_edits.go sorts the edited resources, condition_down.go finds the missing ones, and
// condition_split.go those that have changed without the rest of their group.

// A Condition says what is down and what is mixed in a stack or a release.
type Condition struct {
	// Verb is the verb of the latest run. After a rollback, Old means "back". After a destroy, it means "not deleted".
	Verb       string    `json:"verb"`
	Down       []Outage  `json:"down,omitempty"`
	Split      []Split   `json:"split,omitempty"`  // may be down
	New        []Subject `json:"new,omitempty"`    // have the release's values
	Partly     []Subject `json:"partly,omitempty"` // have an unfinished write, or that of an earlier attempt
	Old        []Subject `json:"old,omitempty"`    // have the values from before the release
	NotCreated []Subject `json:"notCreated,omitempty"`
	Uncertain  []Subject `json:"uncertain,omitempty"` // new resources that may or may not exist
	// LacksPlans is set if the store no longer has the plan of one of the runs, so that the lists may be incomplete.
	LacksPlans bool `json:"lacksPlans,omitempty"`
}

// WholeStack is the ID of a Subject that stands for all changes of a stack.
const WholeStack = "*"

// A Subject is a resource or a whole stack in a Condition.
type Subject struct {
	Stack record.StackID `json:"-"`
	ID    string         `json:"id"`
	Name  string         `json:"name,omitempty"` // the display name, if it differs from ID
}

// An Outage is a resource that a run has taken out of service.
type Outage struct {
	Subject
	Type  string      `json:"type,omitempty"`
	State OutageState `json:"state"`
	Users []Subject   `json:"usedBy,omitempty"`
}

// An OutageState says how far a run has got with deleting a resource, and with creating it again.
type OutageState string

// The states of an Outage, in the order in which a replacement passes through them.
const (
	MaybeDeleted   OutageState = "maybe-deleted"
	Deleted        OutageState = "deleted"
	MaybeRecreated OutageState = "maybe-recreated"
	HalfRecreated  OutageState = "half-recreated"
	Recreated      OutageState = "recreated" // but its users still refer to the deleted resource
)

// HasChanged reports whether any resource may differ from what was live, apart from the uncertain creates.
func (c *Condition) HasChanged() bool {
	return len(c.Down)+len(c.New)+len(c.Partly) > 0 || c.LacksPlans
}

// HasOld reports whether any resource may lack the release's values, apart from those that are down.
func (c *Condition) HasOld() bool {
	return len(c.Old)+len(c.Partly)+len(c.NotCreated)+len(c.Uncertain) > 0
}

// add adds the condition of another stack of the release. It may be nil.
func (c *Condition) add(other *Condition) {
	if other == nil {
		return
	}
	c.Down = append(c.Down, other.Down...)
	c.Split = append(c.Split, other.Split...)
	c.New = append(c.New, other.New...)
	c.Partly = append(c.Partly, other.Partly...)
	c.Old = append(c.Old, other.Old...)
	c.NotCreated = append(c.NotCreated, other.NotCreated...)
	c.Uncertain = append(c.Uncertain, other.Uncertain...)
	c.LacksPlans = c.LacksPlans || other.LacksPlans
	if c.Verb == "" || other.Verb == record.VerbDeploy { // "new" and "old" are true of every stack.
		c.Verb = other.Verb
	}
}

// A stackInRelease is a stack with its part in an unfinished release.
type stackInRelease struct {
	id     record.StackID
	runs   []record.Run
	verb   string // of the release's command
	hasRun bool   // that command or an earlier attempt has run in the stack
	waits  bool   // that command has yet to start the stack
}

// conditionOf returns a stack's condition, or nil if the release does not concern the stack.
func (si *Reader) conditionOf(v record.View, st stackInRelease) (*Condition, error) {
	since := changesSinceLive(st.runs)
	if len(since) == 0 {
		return st.wholeCondition(), nil
	}
	c, err := si.readComparison(v, st.id, since)
	if err != nil {
		return nil, err
	}
	found := c.condition()
	// The earlier runs, such as a hotfix, may have done all that they planned. The deploy's own changes are still missing.
	awaitsDeploy := st.waits && st.verb == record.VerbDeploy
	if awaitsDeploy && found.Verb == record.VerbDeploy && !found.HasOld() {
		found.Partly = append(found.Partly, c.subject(WholeStack))
	}
	return found, nil
}

// changesSinceLive returns the runs that may have changed a stack since it last matched one template, oldest first.
func changesSinceLive(runs []record.Run) []*record.Run {
	from := len(runs)
	for from > 0 && !leftStackWhole(&runs[from-1]) {
		from--
	}
	return lists.Where(runs[from:], func(run *record.Run) bool { return mayHaveChangedStack(*run) })
}

func leftStackWhole(run *record.Run) bool {
	hasRestored := run.IsRollbackInEffect() && run.Outcome() >= record.RunLive
	hasDestroyed := run.Verb == record.VerbDestroy && !run.IsCleanUp() && !run.HasStoppedShort()
	return run.WentLive() || hasRestored || hasDestroyed || run.HandsOver()
}

// wholeCondition returns the condition of a stack that is finished or not started, or nil.
func (st stackInRelease) wholeCondition() *Condition {
	whole := []Subject{{Stack: st.id, ID: WholeStack}}
	latest := latestChange(st.runs).Verb
	left := latestChange(st.runs).ValuesLeft
	switch {
	case st.waits && st.verb == record.VerbRollback:
		return &Condition{Verb: st.verb, New: whole}
	case st.waits && st.hasRun && latest == record.VerbDeploy:
		return &Condition{Verb: st.verb, Partly: whole}
	case st.waits:
		return &Condition{Verb: st.verb, Old: whole}
	case !st.hasRun:
		return nil
	case latest == record.VerbDestroy:
		return &Condition{Verb: latest, Down: []Outage{{Subject: whole[0], State: Deleted}}}
	case latest == record.VerbRollback && len(left) > 0:
		return &Condition{Verb: latest, Partly: lists.Map(left, func(id string) Subject { return Subject{Stack: st.id, ID: id} })}
	case latest == record.VerbRollback:
		return &Condition{Verb: latest, Old: whole}
	}
	return &Condition{Verb: record.VerbDeploy, New: whole}
}

// conditionOfRelease returns the condition of all stacks that an unfinished release has run in, or that wait for it.
func (si *Reader) conditionOfRelease(v record.View, in *Interruption) (*Condition, error) {
	span, err := si.SpanOf(v, in.Run)
	if err != nil {
		return nil, err
	}
	started := lists.Map(span.Stacks, func(st SpannedStack) record.StackID { return st.Stack })
	waiting := lists.Map(in.NeverStarted, func(m record.Member) record.StackID { return m.Stack })
	all := &Condition{}
	for _, id := range lists.Unique(slices.Concat(started, waiting)) {
		runs, err := v.Runs(id)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		st := stackInRelease{id: id, runs: runs, verb: in.Run.Verb, hasRun: slices.Contains(started, id), waits: slices.Contains(waiting, id)}
		own, err := si.conditionOf(v, st)
		if err != nil {
			return nil, err
		}
		all.add(own)
	}
	all.Verb = cmp.Or(all.Verb, in.Run.Verb)
	return all, nil
}

// addCondition sets s.Condition. A run that was only blocked is no interruption, so it gets one only if something is or may
// be down.
func (si *Reader) addCondition(v record.View, s *Status, runs []record.Run) (err error) {
	if s.Interrupted != nil {
		hasRun := s.hasEarlierAttempt || IsSameCommand(latestChange(runs), s.Interrupted)
		s.Condition, err = si.conditionOf(v, stackInRelease{id: s.ID, runs: runs, verb: s.Interrupted.Verb, hasRun: hasRun, waits: s.NotReached})
		return err
	}
	leftSomeBehind := slices.ContainsFunc(changesSinceLive(runs), func(run *record.Run) bool { return len(run.Unfollowed) > 0 })
	mayBeDown := s.StoppedShort || leftSomeBehind
	if !mayBeDown || s.Lock != nil {
		return nil
	}
	c, err := si.conditionOf(v, stackInRelease{id: s.ID, runs: runs})
	if c != nil && c.Verb != record.VerbDestroy && len(c.Down)+len(c.Split) > 0 {
		s.Condition = c
	}
	return err
}
