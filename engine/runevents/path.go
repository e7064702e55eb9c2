package runevents

import (
	"slices"
	"time"
)

// handover is how soon a task starts after the last thing that it waited for.
const handover = time.Second

// LongestPath returns the tasks that decided how long the run took: the one that ended last, and before it what each had to wait for.
func (l *Timeline) LongestPath() []*Task {
	var ran []*Task // by their ends
	byID := map[string][]*Task{}
	for _, t := range l.Tasks {
		if !t.Started.IsZero() && !t.Ended.IsZero() {
			ran = append(ran, t)
			byID[t.ID] = append(byID[t.ID], t)
		}
	}
	if len(ran) == 0 {
		return nil
	}
	slices.SortStableFunc(ran, func(a, b *Task) int { return a.Ended.Compare(b.Ended) })
	var path []*Task
	onPath := map[*Task]bool{}
	for t := ran[len(ran)-1]; t != nil && !onPath[t]; t = l.waitedFor(t, ran, byID) {
		path = append(path, t)
		onPath[t] = true
	}
	slices.Reverse(path)
	return path
}

// waitedFor returns the task that let t start, or nil. Mostly that is a dependency. But deletes also wait for all other changes, and a task
// may wait for a free slot or through an unchanged resource. Then it is the task that had just ended.
func (l *Timeline) waitedFor(t *Task, ran []*Task, byID map[string][]*Task) *Task {
	var last *Task
	for _, id := range t.After {
		for _, dependency := range byID[id] {
			beganEarlier := dependency != t && !dependency.Started.After(t.Started)
			if beganEarlier && (last == nil || dependency.Ended.After(last.Ended)) {
				last = dependency
			}
		}
	}
	if last != nil && t.Started.Sub(last.Ended) <= handover {
		return last
	}
	if t.Started.Sub(l.Since) <= handover {
		return nil
	}
	endedBefore, _ := slices.BinarySearchFunc(ran, t.Started.Add(1), func(other *Task, at time.Time) int { return other.Ended.Compare(at) })
	for _, other := range slices.Backward(ran[:endedBefore]) {
		if other.Started.Before(t.Started) {
			return other
		}
	}
	return nil
}
