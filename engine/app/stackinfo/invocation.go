package stackinfo

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file turns a stored plan or run back into the command that repeats it. The commands never contain secrets (S32).

// Repeated returns an invocation of verb with those of the user's flags that apply regardless of the template or app.
func (si *Reader) Repeated(verb string) command.Invocation {
	inv := command.Invocation{Verb: verb, Run: si.Asked.Run}
	inv.IgnoreCloudFormation = si.Asked.IgnoreCloudFormation
	inv.IgnoreProtection = si.Asked.IgnoreProtection
	inv.NoRefresh = si.Asked.NoRefresh
	inv.Throwaway = si.Asked.Throwaway
	return inv
}

// InvocationOf returns the command that makes and runs a plan like p. The command works from any folder.
func (si *Reader) InvocationOf(p *plan.Plan) command.Invocation {
	inv := si.Repeated(string(p.Verb))
	switch p.Verb {
	case plan.VerbRollback:
		inv.Targets = []string{p.RolledBackRun}
		inv.UndoUpdates = new(p.Basis.UndoesUpdates())
		inv.Parameters = p.Template.Given
	case plan.VerbDestroy:
		if si.DestroysThrowaway() {
			inv.Throwaway = p.Stack.String()
		} else {
			inv.Targets = []string{p.Stack.String()}
		}
	default:
		return si.InvocationOfDeploy(p)
	}
	return inv
}

// InvocationOfDeploy returns the command that deploys a plan's template again, regardless of the plan's own verb.
func (si *Reader) InvocationOfDeploy(p *plan.Plan) command.Invocation {
	inv := si.Repeated(command.Deploy)
	si.nameSource(&inv, p)
	inv.Tags = p.Template.Tags
	if !p.Template.ConfigKept {
		inv.ConfigEnv = p.Template.ConfigEnv
	}
	inv.Once = command.Once{Reset: p.Template.Reset, TakeOver: TakeOverValues(p.TakeOvers()), Only: p.Selected, Moves: p.MoveValues()}
	inv.DriftFlags = p.Drift.DriftFlags
	inv.Region = si.RegionToName(p.Stack.Scope)
	inv.Transform = si.Asked.Transform && len(p.Template.Expansions) > 0
	inv.NoRefresh = p.NoRefresh
	inv.Throwaway = ""
	if p.Basis.Throwaway { // Keep the flag, because a later deploy cannot declare the stack throwaway.
		inv.Throwaway = p.Stack.Name
	}
	return inv
}

// PlanCommand is the command that makes the plan of a deploy again.
func (si *Reader) PlanCommand(p *plan.Plan) string {
	return si.Command(si.InvocationOfDeploy(p).As(command.Plan))
}

// nameSource sets inv's targets and parameters from a plan. It omits what reclaim.yaml or samconfig.toml provides.
func (si *Reader) nameSource(inv *command.Invocation, p *plan.Plan) {
	inv.Parameters = p.Template.Given
	if p.Basis.AsOf != "" {
		inv.AsOf = p.Basis.AsOf
		return
	}
	p = si.InThisCheckout(p)
	inv.Parameters = p.Template.Given
	listed := optional.Value(si.Listed(p.Stack.Name))
	switch ref := AppOf(p); {
	case listed.Template == p.Template.Path:
		inv.Targets = []string{p.Stack.Name}
	case ref != nil:
		NameStackOfApp(inv, ref, ref.Dir)
	case p.Template.ConfigEnv != "":
		inv.Targets = []string{p.Template.Path}
		inv.Stack = p.Stack.Name
	default:
		inv.Targets = []string{p.Template.Path}
		inv.Parameters = slices.Concat(p.Template.Listed, p.Template.Given)
		if fileutil.Stem(p.Template.Path) != p.Stack.Name {
			inv.Stack = p.Stack.Name
		}
	}
}

// NameStackOfApp makes inv select one stack of the CDK app in dir, so that the command synthesizes the app again.
func NameStackOfApp(inv *command.Invocation, ref *plan.AppRef, dir string) {
	inv.Targets = []string{dir, ref.Stack}
	inv.Stack = ""
	inv.Exclusively = ref.HasNeeds
	inv.Context = ref.Context
}

// InvocationOfSaved returns the command that deploys a saved plan. name is its file or its fingerprint.
func (si *Reader) InvocationOfSaved(p *plan.Plan, name string) command.Invocation {
	inv := command.Invocation{Verb: command.Deploy, Run: si.Asked.Run}
	if p.Basis.FromStore != "" { // Such a plan is always made anew.
		inv.Finish = p.Basis.FromStore
		return inv
	}
	inv.SavedPlan = name
	inv.Parameters = p.Secrets(si.InvocationOf(p).Parameters)
	inv.TakeOver = TakeOverValues(p.TakeOvers())
	return inv
}

// invocationOfRun returns the command that repeats a run's stored request, with this checkout's paths. It returns the
// zero Invocation if the run has stored no request, or if the command needs a plan that the store no longer has.
func (si *Reader) invocationOfRun(v record.View, run *record.Run) command.Invocation {
	if run.Request == nil {
		return command.Invocation{}
	}
	inv := *run.Request
	asked := run.Stack.Scope
	asked.Region = inv.Region // Use the command's Region, because this stack's Region may not apply to the others.
	inv.Region = si.RegionToName(asked)
	p := si.deployPlanOf(v, run)
	lacksSource := len(inv.Targets) == 0 && inv.AsOf == "" && inv.Verb == command.Deploy
	switch {
	case lacksSource && p == nil:
		return command.Invocation{}
	case lacksSource:
		inv = si.InvocationOfDeploy(openTakeOvers(v, p))
		inv.Moves = run.Request.Moves
		inv.Run = run.Request.Run
	case len(inv.Targets) == 0:
	case filepath.Base(inv.Targets[0]) == project.FileName:
		file := optional.Value(si.Project())
		inv.Targets = slices.Concat([]string{fileutil.Relative(cmp.Or(file.Path, inv.Targets[0]))}, inv.Targets[1:])
	case p != nil && AppOf(p) != nil:
		inv.Targets = slices.Concat([]string{fileutil.Relative(AppOf(p).Dir)}, inv.Targets[1:])
	}
	return inv
}

// deployPlanOf returns the plan of run if run is a deploy, and otherwise the plan of the stack's last deploy. It returns
// nil if the store no longer has that plan. The plan has this checkout's paths.
func (si *Reader) deployPlanOf(v record.View, run *record.Run) *plan.Plan {
	if run.Verb != command.Deploy {
		runs := optional.Value(v.Runs(run.Stack))
		run = cmp.Or(record.LastDeploy(runs), run)
	}
	p := optional.Value(plan.Load(v, run.Plan))
	if p == nil {
		return nil
	}
	return withItsApp(si.InThisCheckout(p))
}

// TakeOverValues formats a map from logical IDs to physical IDs as values of --take-over.
func TakeOverValues(takeOver map[string]string) (values []string) {
	for _, id := range slices.Sorted(maps.Keys(takeOver)) {
		values = append(values, strings.TrimSuffix(id+"="+takeOver[id], "="))
	}
	return values
}

// preferSAMProject points p at the current folder's SAM template, if the stack has only been imported and samconfig.toml
// names it. The import cannot record that template itself, because Reclaim ignores samconfig.toml for a template that
// already has a stack.
func (si *Reader) preferSAMProject(p *plan.Plan, last *record.Run) {
	listed := optional.Value(si.Listed(p.Stack.Name))
	path := samconfig.In(fileutil.WorkingDir())
	hasOwnSource := last.Verb != record.VerbImport || last.Basis.CDK.Stack != "" || listed.Template != ""
	if hasOwnSource || path == "" {
		return
	}
	c, err := samconfig.Read(path, samconfig.DefaultEnv)
	if err == nil && c.Stack == p.Stack.Name && project.IsSource(c.DefaultTemplate()) {
		p.Template = plan.TemplateRef{Path: c.DefaultTemplate(), ConfigEnv: c.Env}
	}
}

// SecretsToGive returns a --parameters placeholder for each secret that the user must pass to the stack's next plan.
func (si *Reader) SecretsToGive(runs []record.Run) (args []string) {
	last := record.LastWithParameters(runs)
	if last == nil {
		return nil
	}
	listed := optional.Value(si.Listed(last.Stack.Name))
	for _, name := range last.Basis.Parameters.Keys() {
		_, isListed := listed.Parameters[name]
		isLacking := last.Basis.Parameters[name].HasSensitive() && last.Basis.Encrypted[name] == nil
		isInEnvironment := last.Verb != record.VerbImport && si.Getenv(params.Variable(name)) != ""
		if isLacking && !isListed && !isInEnvironment {
			args = append(args, command.Secret(name))
		}
	}
	return args
}

// Remarked adds an explanatory remark to a suggestion. The message's first argument is the command line, followed by
// args.
func Remarked(s command.Suggestion, sentence words.Code, args ...any) command.Suggestion {
	s.Remark = func(line string) string { return sentence.With(append([]any{line}, args...)...).String() }
	return s
}

// Undoing returns the rollback of a run. It undoes updates, whatever reclaim.yaml says.
func Undoing(run string) command.Invocation {
	back := command.Invocation{Verb: command.Rollback, Targets: []string{run}}
	back.UndoUpdates = new(true)
	return back
}
