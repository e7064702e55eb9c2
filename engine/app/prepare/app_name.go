package prepare

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// AppName returns the display name of the selected app, which is the name of its folder. It returns "" for a standalone
// template.
func (s *Selection) AppName() string {
	if !s.OfApp {
		return ""
	}
	folder := "."
	if targets := s.Targets(); len(targets) > 0 {
		folder = appFolder(targets[0])
	}
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return ""
	}
	return filepath.Base(absolute)
}

// Subject returns what a result calls the selection: the app if all of its stacks are selected, and otherwise, or in a
// rollback, the selected stages and stacks. "shop destroyed" must not describe the teardown of a preview. It is "" for a
// standalone template.
func (s *Selection) Subject() string {
	if !s.OfApp || len(s.Members) == 0 {
		return s.AppName()
	}
	if s.isWholeApp() && !s.isRollback() {
		return s.AppName()
	}
	return workspace.ShortList(lists.Unique(lists.Map(s.Members, s.wordFor)))
}

// Heading returns the word before a list of the selected stacks: their stage, or else their app. It may be "".
func (s *Selection) Heading() string {
	if s.isRollback() {
		return s.Stage()
	}
	return cmp.Or(s.Stage(), s.AppName())
}

// isRollback reports whether the stacks are rolled back. That needs no files, so the working folder may not be the app's.
func (s *Selection) isRollback() bool { return s.Asked.Verb == command.Rollback }

// Stage returns the stage whose stacks are exactly the selected ones, or "".
func (s *Selection) Stage() string {
	stages := lists.Unique(lists.Map(s.Members, s.wholeStageOf))
	if len(stages) != 1 {
		return ""
	}
	return stages[0]
}

func (s *Selection) wordFor(m *Member) string { return cmp.Or(s.wholeStageOf(m), m.Path) }

// wholeStageOf returns a member's stage if all stacks of that stage are selected, or "".
func (s *Selection) wholeStageOf(m *Member) string {
	own := m.Request.CDK
	if own == nil {
		return cmp.Or(s.release, &record.Command{}).Stage
	}
	isLeftOut := func(stack *assembly.Stack) bool {
		return stack.Stage() == own.Stage() && !slices.ContainsFunc(s.Members, func(m *Member) bool { return m.Path == stack.Path })
	}
	if slices.ContainsFunc(own.Assembly.Stacks, isLeftOut) {
		return ""
	}
	return own.Stage()
}

func (s *Selection) isWholeApp() bool {
	var all []string
	switch first := s.Members[0]; {
	case first.Saved != nil:
		all = first.Saved.Basis.AppStacks
	case first.Request.CDK != nil:
		all = lists.Map(first.Request.CDK.Assembly.Stacks, func(stack *assembly.Stack) string { return stack.Name })
	default:
		all = s.Project.Names()
	}
	isLeftOut := func(name string) bool {
		return !slices.ContainsFunc(s.Members, func(m *Member) bool { return m.Name == name })
	}
	return len(all) > 0 && !slices.ContainsFunc(all, isLeftOut)
}

// appFolder returns the app folder for a command-line argument. For a file or a cloud assembly, that is the parent
// folder.
func appFolder(target string) string {
	info, err := os.Stat(target)
	if err != nil { // The argument is a stack name, so the app is in the current folder.
		return "."
	}
	if _, err := os.Stat(filepath.Join(target, "manifest.json")); err == nil || !info.IsDir() {
		return filepath.Join(target, "..")
	}
	return target
}
