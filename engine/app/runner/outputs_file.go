package runner

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"sync"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// outputsFiles remembers what this process wrote to each CDK outputsFile (stack → name → value), because one deploy may
// call Run several times.
type outputsFiles struct {
	mu     sync.Mutex
	byPath map[string]map[string]map[string]string
}

// writeOutputs writes the current outputs of the deployed stacks to the CDK app's outputsFile. A failed stack keeps its
// entry, because its previous release is still deployed.
func (rn *Runner) writeOutputs(ctx context.Context, runs []*StackRun) {
	rn.outputs.mu.Lock()
	defer rn.outputs.mu.Unlock()
	withheld := map[string][]string{} // the omitted outputs of each file to write
	for _, r := range runs {
		path := rn.outputsFileOf(r)
		if path == "" {
			continue
		}
		if r.Part.Change.Stack.Graph.Stored() && !rn.outputs.load(path, r.Part.Plan.Stack.Name) {
			continue
		}
		id := r.Part.Plan.Stack
		all, err := rn.Runs(ctx, id)
		if err != nil {
			rn.Tell(words.OutputsUnwritten.With(fileutil.Relative(path), err))
			continue
		}
		outputs := record.LastOutputs(all)
		isLive := r.Result != nil && (r.Result.Exit == deploy.ExitDone || r.Result.HasLooseEnds())
		if len(outputs) == 0 && !isLive {
			continue
		}
		decrypted := func(o record.Output) record.Output { return o.Decrypted(r.Part.Change.Stack.Sealer) }
		values, lacking := printableOutputs(id, lists.Map(outputs, decrypted))
		rn.outputs.set(path, id.Name, values)
		withheld[path] = append(withheld[path], lacking...)
	}
	for _, path := range lists.SortedKeys(withheld) {
		if err := writeJSON(path, rn.outputs.byPath[path]); err != nil {
			rn.Tell(words.OutputsUnwritten.With(fileutil.Relative(path), err))
			continue
		}
		rn.Tell(words.OutputsWritten.With(fileutil.Relative(path)))
		if len(withheld[path]) > 0 {
			rn.Tell(words.OutputsWithheld.With(fileutil.Relative(path), workspace.ShortList(withheld[path])))
		}
	}
}

// load reads a file that this process has not written yet, and reports whether the file has an entry for a stack. A
// rollback only corrects the entries of its own stacks, so it must keep the others.
func (f *outputsFiles) load(path, stack string) bool {
	if f.byPath[path] == nil {
		var written map[string]map[string]string
		if json.Unmarshal(optional.Value(os.ReadFile(path)), &written) != nil {
			return false
		}
		for name, values := range written {
			f.set(path, name, values)
		}
	}
	_, hasEntry := f.byPath[path][stack]
	return hasEntry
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

// outputsFileOf returns the outputsFile of the stack's CDK app, or "" if there is none or the run has no template.
func (rn *Runner) outputsFileOf(r *StackRun) string {
	if r.Part == nil || r.Part.Change.Stack == nil || r.Part.Change.Stack.Graph == nil {
		return ""
	}
	var settings *assembly.Settings
	switch c := r.Part.Change; {
	case c.Stack.Graph.Stored() && c.Plan.Template.App != nil: // A rollback does not need the app, and so not its settings.
		settings = optional.Value(rn.SettingsOf(c.Plan.Template.App.Dir))
	case c.Target != nil:
		settings = c.Target.CDKSettings
	}
	if settings == nil {
		return ""
	}
	return settings.OutputsFile
}

// printableOutputs returns the outputs as strings. It omits secret and unknown values, and lists their names in lacking
// (S32).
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
