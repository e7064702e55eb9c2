package workspace

import (
	"cmp"
	"context"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file finds the stacks in the store that a path, a pattern or a stage means, so that "status Prod" works while
// the app is broken, and on a machine without it. A team's store may have several apps with a stage named Prod. The
// word then means that of the app in the working folder.

// A Place says where a stack of the store is in its app.
type Place struct {
	assembly.Place
	ID record.StackID

	appStacks    []string // the names of all stacks of its app
	template     string   // on the machine that deployed it
	inRepository string   // the same file, relative to the top of its checkout
	isDestroyed  bool
}

// PlaceOf returns a stack's place as of its last deploy or import, or else as of its last plan. The path of a stack
// that is not of a CDK app is its name. It skips damaged runs.
func PlaceOf(v record.View, id record.StackID) (Place, error) {
	place := Place{ID: id, Place: assembly.Place{Name: id.Name, Path: id.Name}}
	runs, err := v.Runs(id)
	if err := record.SkipDamaged(err); err != nil {
		return place, err
	}
	place.isDestroyed, err = isDestroyed(v, id, runs)
	if err != nil {
		return place, err
	}
	run := assembly.PlacingRun(runs)
	if run == nil && len(runs) > 0 {
		return place, nil
	}
	if run != nil {
		place.setSource(run.Template, run.Basis)
		place.Path = cmp.Or(pathInRuns(runs, place.Stage), id.Name)
		if place.Stage == "" || place.Path != id.Name {
			return place, nil
		}
	}
	p, err := plan.LastUsable(v, id)
	if p == nil || p.Template.App == nil {
		return place, err
	}
	if run == nil {
		place.setSource(p.Template.Path, p.Basis)
	}
	place.Path = p.Template.App.Stack
	return place, nil
}

// isDestroyed reports whether a stack was destroyed. It still is after a clean-up of its orphans, unless that has left a
// record.
func isDestroyed(v record.View, id record.StackID, runs []record.Run) (bool, error) {
	if record.DestroyedLast(runs) {
		return true, nil
	}
	isCleanUp := func(run record.Run) bool {
		return run.IsCleanUp() || slices.Contains([]string{record.VerbRestore, record.VerbForget, record.VerbLeave}, run.Verb)
	}
	if !slices.ContainsFunc(runs, isCleanUp) { // That spares most stacks a copy of all their runs.
		return false, nil
	}
	withoutCleanUps := slices.DeleteFunc(slices.Clone(runs), isCleanUp)
	if !record.DestroyedLast(withoutCleanUps) {
		return false, nil
	}
	records, unreadable, err := v.Records(id)
	return len(records)+len(unreadable) == 0, err
}

func (p *Place) setSource(template string, basis record.Basis) {
	p.Stage = assembly.StageOf(template)
	p.appStacks = slices.Concat(basis.AppStacks, basis.ImportedWith)
	p.template = template
	p.inRepository = basis.Repository.Path
}

// pathInRuns returns the path under which a stack was last deployed from a stage, or "". A command that found the stack
// in the store, such as a rollback, has stored its name instead.
func pathInRuns(runs []record.Run, stage string) string {
	for _, run := range slices.Backward(runs) {
		if run.Release == nil || assembly.StageOf(run.Template) != stage {
			continue
		}
		for _, m := range run.Release.Stacks {
			if m.Stack == run.Stack && strings.Contains(m.Path, "/") && !strings.Contains(m.Path, "@") {
				return m.Path
			}
		}
	}
	return ""
}

// IsOfSameApp reports whether one of two stacks was last deployed from an app that also had the other.
func (p Place) IsOfSameApp(other Place) bool {
	return p.Name == other.Name || slices.Contains(p.appStacks, other.Name) || slices.Contains(other.appStacks, p.Name)
}

// isOfAppIn reports whether the stack's app is in a folder, in this checkout or in another.
func (p Place) isOfAppIn(folder string) bool {
	relative := optional.Value(filepath.Rel(project.WorkTreeOf(folder), folder))
	hasSameFolder := p.inRepository != "" && path.Dir(assembly.Root(p.inRepository)) == filepath.ToSlash(relative)
	return fileutil.IsInside(folder, p.template) || hasSameFolder
}

// Places returns the place of every stack in the store.
func (ws *Workspace) Places(ctx context.Context) ([]Place, error) {
	return ws.Read(ctx, func(v record.View) ([]Place, error) {
		ids, err := v.Stacks()
		places := make([]Place, len(ids))
		for i := 0; i < len(ids) && err == nil; i++ {
			places[i], err = PlaceOf(v, ids[i])
		}
		return places, err
	})
}

// UnknownStackError says that a word means no stack in the store.
type UnknownStackError struct{ error }

// Unwrap returns the message.
func (e UnknownStackError) Unwrap() error { return e.error }

// FindStacks returns the stacks that a word means: a NAME, a NAME@SCOPE, or else a path, a pattern or a stage. It
// leaves out destroyed stacks, unless the word means no others.
func (ws *Workspace) FindStacks(ctx context.Context, typed string) ([]record.StackID, error) {
	all, err := ws.StackIDs(ctx)
	if err != nil {
		return nil, err
	}
	meant := lists.Filter(all, func(id record.StackID) bool { return id.Matches(typed) })
	if len(meant) == 0 && typed != "" {
		meant, err = ws.stacksPlacedAt(ctx, typed)
	}
	if err != nil {
		return nil, err
	}
	if len(meant) == 0 {
		return nil, UnknownStackError{ws.unknownStack(typed, all)}
	}
	var found []record.StackID
	for _, namesakes := range lists.GroupBy(meant, func(id record.StackID) string { return id.Name }) {
		matches, err := ws.Narrow(ctx, namesakes)
		if err != nil {
			return nil, err
		}
		if len(matches) > 1 {
			return nil, SeveralStacks(matches[0].Name, matches)
		}
		found = append(found, matches[0])
	}
	return found, nil
}

// FindStacksWithDestroyed is FindStacks, followed by the destroyed stacks that it leaves out. Those may have retained
// resources. The result of FindStacks still decides which app and which scope a word means.
func (ws *Workspace) FindStacksWithDestroyed(ctx context.Context, typed string) ([]record.StackID, error) {
	ids, err := ws.FindStacks(ctx, typed)
	if err != nil || ids[0].Matches(typed) {
		return ids, err
	}
	places, err := ws.placesMeantBy(ctx, typed)
	if err != nil {
		return nil, err
	}
	found := lists.Filter(places, func(p Place) bool { return slices.Contains(ids, p.ID) })
	for _, p := range places {
		isNameTaken := slices.ContainsFunc(found, func(other Place) bool { return other.Name == p.Name })
		isOfMeantApp := assembly.IsPattern(typed) || slices.ContainsFunc(found, p.IsOfSameApp)
		if p.isDestroyed && isOfMeantApp && !isNameTaken {
			ids = append(ids, p.ID)
		}
	}
	return ids, nil
}

func (ws *Workspace) placesMeantBy(ctx context.Context, typed string) ([]Place, error) {
	places, err := ws.Places(ctx)
	if err != nil {
		return nil, err
	}
	return assembly.Meant(places, func(p Place) assembly.Place { return p.Place }, typed), nil
}

func (ws *Workspace) stacksPlacedAt(ctx context.Context, typed string) ([]record.StackID, error) {
	meant, err := ws.placesMeantBy(ctx, typed)
	if err != nil {
		return nil, err
	}
	meant = lists.Or(lists.Filter(meant, func(p Place) bool { return !p.isDestroyed }), meant)
	if AreOfSeveralApps(meant) {
		folder := optional.Value(ws.Getwd())
		meant = lists.Or(lists.Filter(meant, func(p Place) bool { return p.isOfAppIn(folder) }), meant)
	}
	ids := lists.Map(meant, func(p Place) record.StackID { return p.ID })
	if AreOfSeveralApps(meant) && !assembly.IsPattern(typed) {
		return nil, SeveralStacks(typed, ids)
	}
	return ids, nil
}

// AreOfSeveralApps reports whether some stacks belong to more than one app.
func AreOfSeveralApps(places []Place) bool {
	if len(places) == 0 {
		return false
	}
	connected := lists.Postorder([]int{0}, func(from int) (next []int) {
		for i := range places {
			if places[from].IsOfSameApp(places[i]) {
				next = append(next, i)
			}
		}
		return next
	})
	return len(connected) < len(places)
}
