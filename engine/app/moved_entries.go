package app

import (
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// maxEntryNotes limits the notes about entries under moved:, of which a generated file may have thousands.
const maxEntryNotes = 20

// checkMovedTargets warns, once, of the entries under moved: that lead to no resource of the target's app. They are no error,
// because a later release may have dropped the resource.
func (a *App) checkMovedTargets(own *target) {
	a.movedChecked.Do(func() {
		file, _ := a.Project() // resolving the target has reported its problems
		request, err := move.ParseRequest(nil, file.Moved)
		if err != nil || len(request.Pairs) == 0 {
			return
		}
		targets := []*target{own}
		if own.cdk != nil {
			targets = assemblyTargets(own.cdk.Assembly)
		} else if file.Stacks[own.name].Template == fileutil.Absolute(own.file) {
			targets = listedTargets(file)
		}
		problems := move.CheckTargets(request.Pairs, a.offlineStacks(targets))
		for _, problem := range problems[:min(len(problems), maxEntryNotes)] {
			a.notify(problem)
		}
		if len(problems) > maxEntryNotes {
			a.notify(words.MoreEntries.With(len(problems) - maxEntryNotes))
		}
	})
}

// offlineStacks binds templates without an account. One that has problems gets no graph, and its own validation reports them.
func (a *App) offlineStacks(targets []*target) (stacks []move.Stack) {
	for _, t := range targets {
		s := move.Stack{ID: record.StackID{Name: t.name}}
		if t.cdk != nil {
			s.Path = t.cdk.Path
		}
		if g, err := a.bindOffline(t); err == nil {
			s.Graph = g
		}
		stacks = append(stacks, s)
	}
	return stacks
}
