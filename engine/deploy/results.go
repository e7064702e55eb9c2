package deploy

import (
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/event"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
)

// Limits for the problems in a run's summary, which every command reads.
const (
	maxProblems      = 20
	maxProblemLength = 2000 // bytes of one text
)

// problems collects what a run could not finish, in the order of their ends.
type problems struct {
	mu                        sync.Mutex
	failed, uncertain, others []record.Problem
}

func (p *problems) add(problem record.Problem) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch event.Result(problem.Result) {
	case event.Failed:
		p.failed = append(p.failed, problem)
	case event.Uncertain:
		p.uncertain = append(p.uncertain, problem)
	default:
		p.others = append(p.others, problem)
	}
}

// first returns the first problems, up to the number that the run's summary stores. Failures come first.
func (p *problems) first() []record.Problem {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := slices.Concat(p.failed, p.uncertain, p.others)
	return all[:min(len(all), maxProblems)]
}

// announce emits a run's first event, with the names of its items.
func (s *activeRun) announce(began event.Began, table *names.Table) {
	s.names = table
	s.publishesFor = map[string]string{}
	for i := range began.Items {
		it := &began.Items[i]
		it.Name = s.names.IfOther(it.ID)
		if it.PublishesFor != "" {
			it.PublishesFor = s.names.Of(it.PublishesFor)
			s.publishesFor[it.ID] = it.PublishesFor
		}
	}
	s.out.emit(began)
}

// settle reports the result of one item, and adds it to the run's problems if necessary. acted says whether the run has
// changed the resource or its record.
func (s *activeRun) settle(r ItemResult, acted bool) ItemResult {
	r.Name = s.names.IfOther(r.ID)
	r.PublishesFor = s.publishesFor[r.ID]
	if r.Result == event.Failed {
		r.Reason = s.maskSecrets(r.Reason)
		r.Answer = s.maskSecrets(r.Answer)
	}
	neverBegan := r.NotChanged || (r.Result == event.Skipped && !acted)
	isNoProblem := neverBegan || r.RevisionStays || event.LeftOpen(r.Action, r.Result)
	if !r.Result.Succeeded() && !isNoProblem {
		s.problems.add(record.Problem{ID: r.ID, Gen: r.Gen, Name: r.Name, PublishesFor: r.PublishesFor, Result: string(r.Result),
			Reason: bounded(r.Reason), Answer: bounded(r.Answer), At: s.now().UTC(), SameRevision: r.SameRevision})
	}
	s.out.emit(event.Settled{ID: r.ID, Gen: r.Gen, Action: r.Action, Result: r.Result, Physical: r.Physical, Reason: r.Reason, Answer: r.Answer,
		Moved: r.Moved, NotChanged: r.NotChanged})
	return r
}

func bounded(text string) string {
	if len(text) <= maxProblemLength {
		return text
	}
	return strings.ToValidUTF8(text[:maxProblemLength], "") + "…"
}
