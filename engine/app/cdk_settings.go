package app

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"reclaim/engine/deploy"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// settingsOf returns those of the CDK app that is in an absolute folder, or above it. It returns nil if there is no such app.
func (a *App) settingsOf(path string) (*assembly.Settings, error) {
	dir := path
	if !assembly.IsApp(dir) {
		dir, _ = assembly.AppAbove(path)
	}
	if dir == "" {
		return nil, nil
	}
	return assembly.ReadSettings(dir, a.Getenv("HOME"))
}

// joinCDKSettings gives a stack of a CDK app what cdk.json says about it. A saved plan has its own tags, since it may travel without the file.
func (a *App) joinCDKSettings(t *target) (err error) {
	if t.cdk == nil {
		return nil
	}
	t.cdkSettings, err = a.settingsOf(cmp.Or(t.cdk.Assembly.AppDir, t.appDir, t.cdk.Assembly.Dir))
	if t.cdkSettings != nil && t.basis == nil {
		t.appTags = t.cdkSettings.Tags
	}
	return err
}

// routeTarget chooses the route of a stack whose app has not run for it, and notes what became of the app's settings.
func (a *App) routeTarget(ctx context.Context, t *target) error {
	if t.cdkSettings == nil {
		return nil
	}
	hasPlan := !t.plannedFor.IsZero() && t.cdk.Assembly.AppDir == ""
	if !a.hasRoute(t.name) || hasPlan {
		if err := a.routeAssembly(ctx, t.cdkSettings, t.cdk.Assembly, t.plannedFor); err != nil {
			return err
		}
	}
	listed, err := a.listed(t.name)
	t.notes = slices.Concat(t.notes, a.routeOf(t.name, listed).notes, t.cdkSettings.Unused)
	return err
}

// outputsFiles has what this process has written to each outputsFile: stack → name → value. One deploy may take several rounds.
type outputsFiles struct {
	mu     sync.Mutex
	byPath map[string]map[string]map[string]string
}

// writeOutputs gives the outputsFile of an app the outputs that the deploy's stacks have now. One that has failed keeps its entry,
// since its last release is still there.
func (a *App) writeOutputs(ctx context.Context, runs []*StackRun) {
	a.outputs.mu.Lock()
	defer a.outputs.mu.Unlock()
	withheld := map[string][]string{} // by each file that is due
	for _, r := range runs {
		path := a.outputsFileOf(r)
		if path == "" {
			continue
		}
		id := r.Part.Plan.Stack
		all, err := a.runs(ctx, id)
		if err != nil {
			a.notify(words.OutputsUnwritten.With(fileutil.Relative(path), err))
			continue
		}
		outputs := record.LastOutputs(all)
		isLive := r.Result != nil && (r.Result.Exit == deploy.ExitDone || len(r.Result.LeftToDelete) > 0)
		if len(outputs) == 0 && !isLive {
			continue
		}
		values, lacking := printableOutputs(id, outputs)
		a.outputs.set(path, id.Name, values)
		withheld[path] = append(withheld[path], lacking...)
	}
	for _, path := range lists.SortedKeys(withheld) {
		if err := writeJSON(path, a.outputs.byPath[path]); err != nil {
			a.notify(words.OutputsUnwritten.With(fileutil.Relative(path), err))
			continue
		}
		a.notify(words.OutputsWritten.With(fileutil.Relative(path)))
		if len(withheld[path]) > 0 {
			a.notify(words.OutputsWithheld.With(fileutil.Relative(path), ShortList(withheld[path])))
		}
	}
}

func (f *outputsFiles) set(path, stack string, values map[string]string) {
	if f.byPath == nil {
		f.byPath = map[string]map[string]map[string]string{}
	}
	if f.byPath[path] == nil {
		f.byPath[path] = map[string]map[string]string{}
	}
	f.byPath[path][stack] = values
}

// outputsFileOf is "" unless a run was to deploy a stack of an app that has an outputsFile.
func (a *App) outputsFileOf(r *StackRun) string {
	if r.Part == nil || r.Part.Plan.Verb != plan.VerbDeploy {
		return ""
	}
	if t := r.Part.Change.target; t != nil && t.cdkSettings != nil {
		return t.cdkSettings.OutputsFile
	}
	return ""
}

// printableOutputs leaves out the secrets (S32) and what is not known, and names those.
func printableOutputs(id record.StackID, outputs []record.Output) (values map[string]string, lacking []string) {
	values = map[string]string{}
	for _, o := range outputs {
		text, isText := o.Value.Str()
		switch {
		case o.Value.HasSensitive() || o.Value.HasUnknown():
			lacking = append(lacking, plan.Qualified(id.Name, o.Name))
		case isText:
			values[o.Name] = text
		default:
			values[o.Name] = o.Value.String()
		}
	}
	return values, lacking
}

func writeJSON(path string, v any) error {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false) // URLs have ampersands
	if err := cmp.Or(enc.Encode(v), os.MkdirAll(filepath.Dir(path), 0o755)); err != nil {
		return err
	}
	return os.WriteFile(path, text.Bytes(), 0o644)
}
