package prepare

import (
	"cmp"
	"context"
	"os"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/serverless"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// "reclaim deploy notes-prod" must get the build of the environment prod, with which that stack was last deployed.
// ResolveTarget cannot name the stack yet, because it needs the files that the build writes. This file therefore predicts
// the stack from the arguments, the settings and the store. Target.checkBuilt verifies the prediction afterwards.

// expectedBuild returns the build of the stack that a request will resolve to. The build is zero for a CDK app.
func (sl *Selector) expectedBuild(ctx context.Context, file project.File, r Request,
	known record.StackID) (b stackBuild, _ error) {
	if !file.HasBuild() || namesCDKStack(file, r) {
		return b, nil
	}
	name, ok := sl.expectedStack(ctx, file, r)
	if !known.IsZero() && !r.inApp {
		name = known.Name
	}
	if !ok {
		return b, nil
	}
	b.stack = name
	b.template = file.Stacks[name].Template
	if state := serverless.StateIn(r.Target); serverless.IsState(state) && r.Stack == "" {
		b.template = fileutil.Absolute(state)
		b.packaged = name
	}
	runs, err := sl.runsOfNamed(ctx, name, known)
	b.build = newBuild(file, name, r.ConfigEnv, runs)
	return b, err
}

// namesCDKStack reports whether a request means a stack of a CDK app, or a template in such an app's output.
func namesCDKStack(file project.File, r Request) bool {
	_, _, namesApp := file.FindCDK(lists.Without([]string{r.Target, r.Stack}, ""))
	_, owner, err := assembly.Owning(fileutil.Absolute(r.Target))
	isInAssembly := owner != nil || err != nil // Only an assembly that lists the template can cause the error.
	return r.CDK != nil || namesApp || isInAssembly
}

// expectedStack returns the name of a request's stack, or "" if only a built file can tell. ok is false if ResolveTarget
// will refuse the request whatever a build writes, so that the user does not wait for that error.
func (sl *Selector) expectedStack(ctx context.Context, file project.File, r Request) (name string, ok bool) {
	switch {
	case r.Target == "" && r.Stack != "":
		return r.Stack, len(file.Stacks) == 0 || file.Stacks[r.Stack].Name != ""
	case r.Target == "" && len(file.Stacks) > 0:
		return file.Names()[0], len(file.Stacks) == 1
	case r.Target == "" && r.ConfigEnv == "":
		stacks := optional.Value(sl.recordedStacks(ctx)) // ResolveTarget reports a failure of the store.
		stacks = lists.Filter(stacks, func(s stackinfo.Status) bool { return s.Template != "" })
		names := lists.Unique(lists.Map(stacks, func(s stackinfo.Status) string { return s.ID.Name }))
		if len(names) > 0 {
			return names[0], len(names) == 1
		}
	case r.Target != "":
		listed, err := file.Pick(r.Target, r.Stack)
		if named := cmp.Or(listed.Name, r.Stack); named != "" || err != nil {
			return named, err == nil
		}
		_, err = os.Stat(r.Target)
		if err != nil && len(optional.Value(sl.StacksNamed(ctx, r.Target))) > 0 {
			return r.Target, true
		}
	}
	return stackOfTemplate(file, r), true
}

// stackOfTemplate returns the stack that a request's template means if nothing else names the stack.
func stackOfTemplate(file project.File, r Request) string {
	if state := serverless.StateIn(r.Target); serverless.IsState(state) {
		return packagedStack(state)
	}
	path := samconfig.In(fileutil.WorkingDir())
	stem := fileutil.Stem(samconfig.BuildPath("."))
	if r.Target != "" {
		path = cmp.Or(samconfig.Beside(fileutil.Absolute(r.Target)), path)
		stem = fileutil.Stem(r.Target)
	}
	if path == "" || file.Stacks[stem].Name != "" {
		return stem
	}
	c := optional.Value(samconfig.Read(path, cmp.Or(r.ConfigEnv, samconfig.DefaultEnv)))
	if c == nil {
		return stem
	}
	return cmp.Or(c.Stack, stem)
}

// runsOfNamed returns the runs of the stack that a name means for this command. It returns none if the store has no such
// stack.
func (sl *Selector) runsOfNamed(ctx context.Context, name string, known record.StackID) ([]record.Run, error) {
	if name != "" && name == known.Name {
		return sl.Runs(ctx, known)
	}
	ids, err := sl.StacksNamed(ctx, name)
	if err == nil {
		ids, err = sl.Narrow(ctx, ids)
	}
	if err != nil || len(ids) == 0 {
		return nil, err
	}
	runs, err := sl.Runs(ctx, ids[0])
	return runs, record.SkipDamaged(err) // Planning reports the damage.
}
