package prepare

import (
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// maxEntryNotes limits the warnings about "moved:" entries in reclaim.yaml, because a generated file may have
// thousands.
const maxEntryNotes = 20

// checkMovedTargets warns once about "moved:" entries in reclaim.yaml whose destination is not a resource of the app.
// Such an entry is not an error, because a later release may have removed the resource.
func (sl *Selector) checkMovedTargets(own *Target) {
	sl.movedChecked.Do(func() {
		file := own.project
		request, err := move.ParseRequest(nil, file.Moved)
		if err != nil || len(request.Pairs) == 0 {
			return
		}
		targets := []*Target{own}
		if own.CDK != nil {
			targets = assemblyTargets(own.CDK.Assembly)
		} else if file.Stacks[own.Name].Template == fileutil.Absolute(own.File) {
			targets = listedTargets(file)
		}
		problems := move.CheckTargets(request.Pairs, sl.offlineStacks(targets))
		for _, problem := range problems[:min(len(problems), maxEntryNotes)] {
			sl.Tell(problem)
		}
		if len(problems) > maxEntryNotes {
			sl.Tell(words.MoreEntries.With(len(problems) - maxEntryNotes))
		}
	})
}

// offlineStacks binds the targets' templates without calling AWS. A stack gets no graph if its template has errors,
// which its own validation reports, or if its macros could add resources.
func (sl *Selector) offlineStacks(targets []*Target) (stacks []move.Stack) {
	for _, t := range targets {
		s := move.Stack{ID: record.StackID{Name: t.Name}}
		if t.CDK != nil {
			s.Path = t.CDK.Path
		}
		if g, err := sl.Binder.BindOffline(t); err == nil && len(g.Unread) == 0 {
			s.Graph = g
		}
		stacks = append(stacks, s)
	}
	return stacks
}

// SaveMoves adds renames to the list under "moved:" in reclaim.yaml, so that other environments get them too.
func (sl *Selector) SaveMoves(moves []record.Move) error {
	sl.ReloadProject() // The file may have been edited since the plan.
	defer sl.ReloadProject()
	file, err := sl.Project()
	if err != nil {
		return err
	}
	return file.AddMoved(lists.Map(moves, record.Move.String))
}
