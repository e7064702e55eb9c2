package e2e

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/cli"
)

// This file judges every deploy of the in-process scripts. One that succeeds without a caveat must leave nothing to do:
// a new plan of its inputs has no change, and every edit has reached a publication that an alias or stage can serve.

var countsCaveats = regexp.MustCompile(`; \d+ caveats?\b|"caveats":`)

// A watchedDeploy is what the check must know from before a deploy.
type watchedDeploy struct {
	script      *inProcess
	args        []string
	began       time.Time
	unpublished map[string]string // see awssim.Server.Unpublished
	store       string            // the location of the store that the command has opened
}

// watchDeploy prepares the check of a command that app is about to run. It returns nil unless the command is a deploy
// of files.
func (p *inProcess) watchDeploy(app *cli.App, args []string) *watchedDeploy {
	if !slices.Contains(args, command.Deploy) || slices.Contains(args, "--finish") {
		return nil
	}
	d := &watchedDeploy{script: p, args: args, began: time.Now(), unpublished: p.cloud.sim.Unpublished()}
	open := app.OpenStore
	app.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		d.store = location
		return open(location, o)
	}
	return d
}

// checkNothingLeft returns an error if the deploy has claimed more than it did. d may be nil.
func (d *watchedDeploy) checkNothingLeft(r result) error {
	if d == nil || d.store == "" || r.code != 0 || countsCaveats.MatchString(r.stdout) {
		return nil
	}
	for id, now := range d.script.cloud.sim.Unpublished() {
		before, existed := d.unpublished[id]
		if existed && now != "" && now != before {
			return fmt.Errorf("the deploy has no caveat, but %s does not serve its edit: %s", id, now)
		}
	}
	ws := d.workspace()
	runs, plans, err := d.readRuns(ws)
	if len(plans) == 0 || err != nil {
		return errors.Join(err, ws.Close())
	}
	inv := d.planOfInputs(stackinfo.New(ws), runs[0], plans[0])
	if err := ws.Close(); err != nil {
		return err
	}
	return inCopyOf(d.script.workDir, func() error {
		leftToDo := d.checkPlanIsEmpty(inv)
		if leftToDo == nil {
			return nil
		}
		changed, err := d.filesChangedSince(plans)
		if changed {
			return nil
		}
		return errors.Join(leftToDo, err)
	})
}

// workspace opens the deploy's store for reading. The caller must close it.
func (d *watchedDeploy) workspace() *workspace.Workspace {
	return &workspace.Workspace{Env: newApp(d.script).Env, Options: workspace.Options{StorePath: d.store, ReadOnly: true}}
}

// readRuns returns the deploys that the command has run, and their plans. To save time, it returns none for a store's
// first deploy in an everyday script.
func (d *watchedDeploy) readRuns(ws *workspace.Workspace) (runs []record.Run, plans []*plan.Plan, err error) {
	plans, err = ws.Read(context.Background(), func(v record.View) (plans []*plan.Plan, _ error) {
		all, err := runsOfAllStacks(v)
		runs = lists.Filter(all, func(run record.Run) bool { return run.Verb == record.VerbDeploy && !run.Began.Before(d.began) })
		if err != nil || (len(runs) == len(all) && !d.script.checksFirstDeploy) {
			return nil, record.SkipDamaged(err)
		}
		for _, run := range runs {
			p, err := plan.Load(v, run.Plan)
			if err != nil {
				return nil, err
			}
			// A team store that awaits its upgrade saves no plan.
			unsaved := &plan.Plan{Stack: run.Stack, MadeAt: run.Began, Template: plan.TemplateRef{Path: run.Template}}
			plans = append(plans, cmp.Or(p, unsaved))
		}
		return plans, nil
	})
	return runs, plans, err
}

// planOfInputs returns the command that plans all that a run's command has read, without the flags that apply only once.
// A run of several stacks has stored its whole command. Otherwise its plan names the inputs.
func (d *watchedDeploy) planOfInputs(info *stackinfo.Reader, run record.Run, p *plan.Plan) command.Invocation {
	inv := *run.Request
	asked := run.Stack.Scope
	asked.Region = inv.Region
	inv.Region = info.RegionToName(asked)
	if len(inv.Targets) == 0 {
		inv = info.InvocationOfDeploy(p)
	}
	inv.Once = command.Once{DriftFlags: inv.DriftFlags}
	inv.Run = command.Run{}
	inv.Transform = true
	inv.IgnoreCloudFormation = true
	// The deploy of a saved plan may have typed no secret, because the store keeps the value.
	inv.Parameters = slices.DeleteFunc(lists.Map(inv.Parameters, d.withSecret), command.IsSecret)
	return inv.As(command.Plan)
}

// filesChangedSince reports whether a saved plan was made from other files than its stack's newest plan.
func (d *watchedDeploy) filesChangedSince(plans []*plan.Plan) (bool, error) {
	ws := d.workspace()
	changed, err := ws.Read(context.Background(), func(v record.View) (bool, error) {
		for _, saved := range lists.Filter(plans, func(p *plan.Plan) bool { return p.MadeAt.Before(d.began) }) {
			now, err := plan.Last(v, saved.Stack)
			if err != nil {
				return false, err
			}
			if now.Template.SHA256 != saved.Template.SHA256 || now.Template.Sources != saved.Template.Sources {
				return true, nil
			}
		}
		return false, nil
	})
	return changed, errors.Join(err, ws.Close())
}

// runsOfAllStacks returns the oldest run first.
func runsOfAllStacks(v record.View) (all []record.Run, _ error) {
	stacks, err := v.Stacks()
	for _, stack := range stacks {
		runs, runsErr := v.Runs(stack)
		err = errors.Join(err, runsErr)
		all = append(all, runs...)
	}
	slices.SortStableFunc(all, func(a, b record.Run) int { return a.Began.Compare(b.Began) })
	return all, err
}

// withSecret replaces the placeholder of a secret parameter by the value that the script has typed.
func (d *watchedDeploy) withSecret(parameter string) string {
	if !command.IsSecret(parameter) {
		return parameter
	}
	name := command.NameOf(parameter)
	unqualified := name[strings.LastIndex(name, ":")+1:]
	for _, arg := range d.args {
		typed, secret, _ := strings.Cut(strings.TrimPrefix(arg, "--parameters="), "=")
		if typed == name || typed[strings.LastIndex(typed, ":")+1:] == unqualified {
			return name + "=" + secret
		}
	}
	return parameter
}

func (d *watchedDeploy) checkPlanIsEmpty(inv command.Invocation) error {
	sim, err := d.script.cloud.sim.Copy()
	if err != nil {
		return err
	}
	args := append(inv.Args(), "--detailed-exitcode", "--store", d.store)
	for _, flag := range []string{"--profile", "--role-arn", "--visibility-delay"} {
		if i := slices.Index(d.args, flag); i >= 0 {
			args = append(args, flag, d.args[i+1])
		}
	}
	var out output
	app := newApp(&inProcess{cloud: &cloud{sim: sim}})
	app.Stdout = &out
	app.Stderr = &out
	if code := app.Run(context.Background(), args); code != 0 {
		err = fmt.Errorf("the deploy has no caveat, but reclaim %s exits %d:\n%s", command.Shell(args...), code, out.String())
	}
	return errors.Join(err, sim.Close())
}

// inCopyOf calls do while a copy takes the place of a folder that contains the working folder. The paths must stay the
// same, because the store has some of them.
func inCopyOf(folder string, do func() error) error {
	working, err := os.Getwd()
	if err != nil {
		return err
	}
	original := folder + ".original"
	if err := os.Rename(folder, original); err != nil {
		return err
	}
	err = errors.Join(copyFolder(original, folder), os.Chdir(working))
	if err == nil {
		err = do()
	}
	return errors.Join(err, os.RemoveAll(folder), os.Rename(original, folder), os.Chdir(working))
}

// copyFolder keeps modes, the times of files and symbolic links, and leaves out the files that cannot be read, such as pipes.
func copyFolder(from, to string) error {
	return filepath.Walk(from, func(path string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		target := to + strings.TrimPrefix(path, from)
		switch mode := info.Mode(); {
		case mode.IsDir():
			return os.Mkdir(target, mode.Perm()|0o700)
		case mode&fs.ModeSymlink != 0:
			link, err := os.Readlink(path)
			return errors.Join(err, os.Symlink(link, target))
		case mode.IsRegular() && mode&0o400 != 0:
			content, err := os.ReadFile(path)
			return errors.Join(err, os.WriteFile(target, content, mode.Perm()), os.Chtimes(target, info.ModTime(), info.ModTime()))
		}
		return nil
	})
}
