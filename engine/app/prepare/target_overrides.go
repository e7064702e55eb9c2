package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/params"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// samconfig.toml is in git, so it has parameter_overrides = "ApiKey=CHANGEME", and the user deploys with
// --parameters ApiKey=…. If the file applied to the next deploy, production would get the placeholder. So a run stores
// which of the file's values it has overridden, and an override lasts until that value in the file is edited. The
// parameter then keeps its last value like any other, and a secret must be passed again.

// findOverrides sets t.overridden from the runs of the target's stack. t.sam and t.guess must be set.
func (sl *Selector) findOverrides(ctx context.Context, t *Target) error {
	runs := t.guess.runs
	if record.LastWithParameters(runs) == nil || len(t.sam.Parameters) == 0 {
		return nil
	}
	st, err := sl.Store()
	if err != nil {
		return err
	}
	sealer, err := st.SealerOf(ctx, t.guess.id)
	if err != nil {
		return err
	}
	return st.Read(ctx, func(v record.View) error {
		for _, name := range lists.SortedKeys(t.sam.Parameters) {
			isOverridden, err := t.stillOverrides(v, name, runs, sealer)
			if err != nil {
				return err
			}
			if isOverridden {
				t.overridden = append(t.overridden, name)
			}
		}
		return nil
	})
}

// stillOverrides reports whether a parameter's last value has overridden the one that samconfig.toml has now.
func (t *Target) stillOverrides(v record.View, name string, runs []record.Run, sealer value.Sealer) (bool, error) {
	inFile := t.sam.Parameters[name]
	last := record.LastWithParameters(runs)
	deployed, isReadable := params.Readable(last.Basis.Parameters)[name]
	isSameSecret := value.Equal(last.Basis.Parameters[name], sealer.Seal(value.Of(inFile).AsSensitive()))
	if isSameSecret || (isReadable && deployed == inFile) {
		return false, nil
	}
	// A run without Basis.Overridden is from an earlier version, or did not read the file. Only its plan tells whether the
	// value was typed. The file's value of that time is unknown, so a typed value stays.
	for run := last; run != nil; run = record.LastWithParameters(runsBefore(run, runs)) {
		run = release.OriginOf(run, runs)
		if run.Basis.Overridden != nil {
			was, isOverridden := run.Basis.Overridden[name]
			return isOverridden && was == sealer.Sum([]byte(inFile)), nil
		}
		if run.Verb != record.VerbDeploy || lastConfigEnv(runs) != t.sam.Env {
			return false, nil
		}
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil || p == nil {
			return last.Basis.Parameters[name].IsSet(), err
		}
		if origin := p.Template.Origins[name]; origin != plan.FromLastDeploy {
			return origin == plan.FromCommandLine || origin == plan.FromEnvironment, nil
		}
	}
	return false, nil
}

func runsBefore(run *record.Run, runs []record.Run) []record.Run {
	return runs[:slices.IndexFunc(runs, func(other record.Run) bool { return other.ID == run.ID })]
}

// overriddenValues returns record.Basis.Overridden for a bound target.
func (t *Target) overriddenValues(sealer value.Sealer) map[string]string {
	if t.sam == nil || len(t.Template.Parameters()) == 0 {
		return nil
	}
	overridden := map[string]string{}
	for name, origin := range t.Origins() {
		inFile, isInFile := t.sam.Parameters[name]
		isFromUser := origin == plan.FromCommandLine || origin == plan.FromEnvironment || origin == plan.FromLastDeploy
		// A secret need not be passed again if its last value is the template's default.
		isKeptDefault := origin == plan.FromDefault && slices.Contains(t.overridden, name) && t.Params.Omits(name)
		isOverride := isKeptDefault || (isFromUser && t.Params.Values[name] != inFile)
		if isInFile && isOverride {
			overridden[name] = sealer.Sum([]byte(inFile))
		}
	}
	return overridden
}

// overrideNotes says which values of samconfig.toml a bound target leaves unused, although this command sets no others.
func (t *Target) overrideNotes() words.Messages {
	unused := lists.Filter(t.overridden, func(name string) bool { return slices.Contains(t.Params.Kept, name) })
	if len(unused) == 0 {
		return nil
	}
	return words.Messages{words.ConfigOverridden.With(fileutil.Relative(t.sam.Path), workspace.ShortList(unused))}
}

// lastTagArgs returns the values of --tags that a stack's deploys have added to the tags in samconfig.toml.
func (sl *Selector) lastTagArgs(ctx context.Context, runs []record.Run) ([]string, error) {
	return sl.Read(ctx, func(v record.View) ([]string, error) {
		for run := record.LastWithParameters(runs); run != nil; run = record.LastWithParameters(runsBefore(run, runs)) {
			run = release.OriginOf(run, runs)
			p, err := plan.LoadUsable(v, run.Plan)
			if err != nil || p == nil {
				return nil, err
			}
			if len(p.Template.Tags) > 0 || p.Template.ConfigEnv != "" {
				return p.Template.Tags, nil
			}
		}
		return nil, nil
	})
}
