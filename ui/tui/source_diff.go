package tui

import (
	"context"
	"errors"
	"os/exec"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/ui/tui/widget"
)

// sourceDiffKey is c, which hands the terminal to git diff. It compares the inputs of some stacks with the oldest commit
// that they run.
func (v *view) sourceDiffKey(stacks ...*stack) widget.Key {
	k := widget.Key{Names: "c", Help: "git diff since the deploy", Off: v.whyNoPause()}
	oldest := v.home.standingOf(stacks...).oldest
	if oldest == nil || oldest.Baseline().Commit == "" {
		return k.OffIf(true, "No deployed commit is known here.")
	}
	k.Do = func() { v.showSourceDiff(oldest.Baseline().Commit, inputsOf(stacks)) }
	return k
}

// inputsOf returns the paths that some stacks are made from, or nil for the whole repository.
func inputsOf(stacks []*stack) (paths []string) {
	for _, st := range stacks {
		inputs := st.Baseline().Inputs
		if inputs == nil {
			return nil
		}
		paths = slices.Concat(paths, inputs)
	}
	return paths
}

func (v *view) showSourceDiff(commit string, paths []string) {
	short := record.Git{Commit: commit}.Short()
	prepare := func(ctx context.Context) (*exec.Cmd, error) {
		ctx, cancel := context.WithTimeout(ctx, project.GitTimeout)
		defer cancel()
		clone, err := project.OpenClone(ctx, v.folder)
		if err != nil {
			return nil, err
		}
		return clone.DiffCommand(ctx, commit, paths)
	}
	v.background(prepare, func(diff *exec.Cmd, err error) {
		switch {
		case errors.Is(err, project.ErrNoDifference):
			v.tell("No tracked file differs from " + short + ".")
		case errors.Is(err, project.ErrUnknownCommit):
			v.tell("Your clone lacks " + short + ". Run: git fetch")
		case err != nil:
			v.tell("Cannot compare with " + short + ": " + err.Error())
		case v.idle() && v.whyNoPause() == "":
			v.page(diff)
		}
	})
}

// page lends the terminal to a program that starts a pager. If it returns at once, as it does with cat as the pager,
// its output stays until the user presses enter.
func (m *model) page(program *exec.Cmd) {
	const tooFastToRead = 700 * time.Millisecond
	began := m.now()
	m.do(m.exec(program, func(error) tea.Msg { // git has printed its error, and quitting the pager early is one too.
		if m.now().Sub(began) > tooFastToRead {
			return nil
		}
		wait := exec.Command("sh", "-c", "printf 'Press enter to return to Reclaim. '; read -r line")
		return step(func() { m.do(m.exec(wait, func(error) tea.Msg { return nil })) })
	}))
}
