package record

import (
	"slices"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// Basis is a run's input other than its template. It is written with the lock, so imports are known before anything uses them.
type Basis struct {
	StackID string              `json:"stackId,omitempty"` // AWS::StackId, for the life of the stack
	Answers []resource.Answered `json:"answers,omitempty"` // sealed
	// Parameters are those that were set rather than left to their defaults, sealed. Nil where an older version wrote it, or the template has none.
	Parameters value.Map `json:"parameters,omitzero"`
	// Template is the template's path from the folder that holds the store's folder. Empty where an older version wrote it.
	Template string `json:"template,omitempty"`
	CDK      CDK    `json:"cdk,omitzero"`
	// Imported is set by an import.
	Imported []ImportedStack `json:"imported,omitempty"`
}

// CDK is what a deploy of a CDK app's stack leaves for later commands.
type CDK struct {
	Stack     string `json:"stack,omitempty"`     // the name that the app gave it
	Rerun     bool   `json:"rerun,omitempty"`     // Reclaim ran the app, with no context from the command line
	Protected bool   `json:"protected,omitempty"` // against destroy
}

// whole reports whether a run succeeded and covered the whole stack.
func (e *Execution) whole(verb string) bool {
	return e.Verb == verb && e.Exit == 0 && !e.Ended.IsZero() && len(e.Only) == 0
}

// LastDeploy returns the newest deploy that was not rolled back, however it ended; nil where the stack was destroyed since.
func LastDeploy(runs []Execution) *Execution {
	undone := map[string]bool{}
	for i, e := range slices.Backward(runs) {
		switch {
		case e.whole("destroy"):
			return nil
		case e.whole("rollback"):
			undone[e.Of] = true
		case e.Verb == "deploy" && !undone[e.ID], e.whole(VerbImport):
			return &runs[i]
		}
	}
	return nil
}

// StackIDOf returns the AWS::StackId of a stack by its runs, "" where it was destroyed since or never had one.
func StackIDOf(runs []Execution) string {
	for _, e := range slices.Backward(runs) {
		if e.whole("destroy") || e.Basis.StackID != "" {
			return e.Basis.StackID
		}
	}
	return ""
}

// Used returns the lookup answers that a stack may still depend on: those of its last complete deploy and all later runs.
func Used(runs []Execution) []resource.Answered {
	var out []resource.Answered
	for _, e := range slices.Backward(runs) {
		if e.whole("destroy") {
			break
		}
		out = append(out, e.Basis.Answers...)
		if e.whole("deploy") {
			break
		}
	}
	return out
}

// left returns the outputs of a stack's last deploy.
func left(runs []Execution) []Output {
	for _, e := range slices.Backward(runs) {
		if e.whole("destroy") || e.Outputs != nil {
			return e.Outputs
		}
	}
	return nil
}

// HasExports reports whether a stack exports anything.
func HasExports(v View, id StackID) (bool, error) {
	runs, err := v.Executions(id)
	return slices.ContainsFunc(left(runs), func(o Output) bool { return o.Export != "" }), err
}

// there reports whether anything of a stack is recorded.
func there(v View, id StackID) (bool, error) {
	records, bad, err := v.Records(id)
	return len(records)+len(bad) > 0, err
}

// OutputOf returns an output of a stack as its last deploy left it.
func OutputOf(v View, id StackID, name string) (Output, bool, error) {
	runs, err := v.Executions(id)
	if err != nil {
		return Output{}, false, err
	}
	outputs := left(runs)
	i := slices.IndexFunc(outputs, func(o Output) bool { return o.Name == name })
	if i < 0 {
		return Output{}, false, nil
	}
	ok, err := there(v, id)
	return outputs[i], ok, err
}

// Exported is an output with an export name.
type Exported struct {
	Output
	Stack StackID
}

// Exports returns what the stacks of a scope export, by name.
func Exports(v View, sc resource.Scope) (map[string]Exported, error) {
	out := map[string]Exported{}
	err := neighbours(v, sc, func(id StackID, runs []Execution) error {
		outputs := slices.DeleteFunc(slices.Clone(left(runs)), func(o Output) bool { return o.Export == "" })
		if len(outputs) == 0 {
			return nil
		}
		ok, err := there(v, id)
		for _, o := range outputs {
			if ok {
				out[o.Export] = Exported{o, id}
			}
		}
		return err
	})
	return out, err
}

// Importers returns which stacks of a scope import each export.
func Importers(v View, sc resource.Scope) (map[string][]StackID, error) {
	out := map[string][]StackID{}
	err := neighbours(v, sc, func(id StackID, runs []Execution) error {
		var names []string
		for _, a := range Used(runs) {
			if a.Kind == resource.LookupExport {
				names = append(names, a.Name)
			}
		}
		if len(names) == 0 {
			return nil
		}
		_, held, err := v.Hold(id)
		if err != nil {
			return err
		}
		ok, err := there(v, id)
		for _, name := range names {
			if (ok || held) && !slices.Contains(out[name], id) {
				out[name] = append(out[name], id)
			}
		}
		return err
	})
	return out, err
}

// neighbours calls visit with the runs of each stack of a scope.
func neighbours(v View, sc resource.Scope, visit func(StackID, []Execution) error) error {
	all, err := v.Stacks()
	if err != nil {
		return err
	}
	for _, id := range all {
		if id.Scope != sc {
			continue
		}
		runs, err := v.Executions(id)
		if err != nil {
			return err
		}
		if err := visit(id, runs); err != nil {
			return err
		}
	}
	return nil
}
