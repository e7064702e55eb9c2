package stackinfo

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// StacksMeantBy returns the stacks in the store that a word means (see FindStacks), or else the deployed stacks of the app
// that has this name, folder or project file. It runs no app, and returns nil for the ID of a run or any other name.
func (si *Reader) StacksMeantBy(ctx context.Context, name string) ([]record.StackID, error) {
	if isRun := !optional.Value(si.FindRun(ctx, name)).IsZero(); isRun || name == "" {
		return nil, nil
	}
	stacks, err := si.FindStacks(ctx, name)
	if _, isUnknown := errors.AsType[workspace.UnknownStackError](err); !isUnknown {
		return stacks, err
	}
	names, err := si.Read(ctx, func(v record.View) ([]string, error) {
		all, err := v.Stacks()
		ofApp := lists.Filter(all, func(id record.StackID) bool { return namesFolder(name, si.appFolderOf(v, id)) })
		return lists.Map(ofApp, func(id record.StackID) string { return id.Name }), err
	})
	for _, stack := range lists.Unique(names) {
		id, err := si.FindStack(ctx, stack) // The store may have the name in several scopes.
		if err != nil {
			return nil, err
		}
		stacks = append(stacks, id)
	}
	return stacks, err
}

// appFolderOf returns the folder of the reclaim.yaml or CDK app that a stack belongs to, or "".
func (si *Reader) appFolderOf(v record.View, id record.StackID) string {
	if file := optional.Value(si.Project()); file.Stacks[id.Name].Template != "" {
		return filepath.Dir(file.Path)
	}
	for _, run := range slices.Backward(optional.Value(v.Runs(id))) {
		if run.Verb != record.VerbDeploy {
			continue
		}
		if p := si.deployPlanOf(v, &run); p != nil && AppOf(p) != nil {
			return AppOf(p).Dir
		}
	}
	return ""
}

// namesFolder reports whether an argument is the name, the path or the project file of an app's folder. An app that was
// deployed from its cdk.out can also be named by the folder around that assembly.
func namesFolder(arg, folder string) bool {
	if folder == "" {
		return false
	}
	path := fileutil.Absolute(arg)
	if base := filepath.Base(path); base == project.FileName || base == project.CDKFile {
		path = filepath.Dir(path)
	}
	isAround := filepath.Base(folder) == "cdk.out" && namesFolder(arg, filepath.Dir(folder))
	return arg == filepath.Base(folder) || path == folder || isAround
}
