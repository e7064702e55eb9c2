package record

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Output is one stack output.
type Output struct {
	Name        string      `json:"name"`
	Value       value.Value `json:"value"`
	Description string      `json:"description,omitempty"`
	Export      string      `json:"export,omitempty"` // the export name, or ""
	// Encrypted is set if Value is the hash of an unmarked secret; see value.AsUnmarked. It has the value, encrypted with
	// the stack's key, for the stacks that import it and for a user who asks for it by name.
	Encrypted []byte `json:"encrypted,omitempty"`
}

// IsEncrypted reports whether the store has the output's value in encrypted form.
func (o Output) IsEncrypted() bool { return o.Encrypted != nil }

// Decrypted returns the output with its plain value if it is encrypted and the sealer has its key, and otherwise as it is.
func (o Output) Decrypted(sealer value.Sealer) Output {
	if secret, ok := sealer.DecryptValue(o.Encrypted); ok {
		o.Value = value.Of(secret.Plain())
		o.Encrypted = nil
	}
	return o
}

// Seals reports whether the output is the encrypted form of a plain value.
func (o Output) Seals(plain value.Value, sealer value.Sealer) bool {
	return o.IsEncrypted() && !plain.HasHash() && value.Equal(o.Decrypted(sealer).Value, plain)
}

// IsOffered reports whether other stacks can read the output. Of a NoEcho value, the store has only the hash.
func (o Output) IsOffered() bool { return !o.Value.HasHash() || o.IsEncrypted() }

// AnswerFrom returns the output as the answer to a lookup. stack is the name of the output's stack.
func (o Output) AnswerFrom(stack string) resource.Answer {
	return resource.Answer{Value: o.Value, Encrypted: o.Encrypted, From: stack}
}

// LastOutputs returns a stack's newest stored outputs, except those that a later run has invalidated.
func LastOutputs(runs []Run) []Output {
	var stale []string
	for _, run := range slices.Backward(runs) {
		if run.EndsStack() || run.Outputs != nil {
			return slices.DeleteFunc(slices.Clone(run.Outputs), func(o Output) bool { return slices.Contains(stale, o.Name) })
		}
		stale = append(stale, run.StaleOutputs...)
	}
	return nil
}

// HasExports reports whether a stack exports anything.
func HasExports(v View, id StackID) (bool, error) {
	runs, err := v.Runs(id)
	return slices.ContainsFunc(LastOutputs(runs), func(o Output) bool { return o.Export != "" }), err
}

// Stands reports whether a stack still exists, so that its outputs and imports apply. A stack exists if it has records,
// or if it was last deployed from a template without resources.
func Stands(v View, id StackID, runs []Run) (bool, error) {
	records, bad, err := v.Records(id)
	return len(records)+len(bad) > 0 || DeployedLast(runs), err
}

// DeployedLast reports whether the last run that changed anything was a complete deploy.
func DeployedLast(runs []Run) bool {
	for i := range slices.Backward(runs) {
		if run := &runs[i]; !run.Refused && !run.Ended.IsZero() {
			return run.completed(VerbDeploy)
		}
	}
	return false
}

// DestroyedLast reports whether the last run was a complete destroy.
func DestroyedLast(runs []Run) bool {
	return len(runs) > 0 && runs[len(runs)-1].completed(VerbDestroy)
}

// OutputOf returns an output of a stack as its last deploy left it.
func OutputOf(v View, id StackID, name string) (Output, bool, error) {
	runs, err := v.Runs(id)
	if err != nil {
		return Output{}, false, err
	}
	outputs := LastOutputs(runs)
	i := slices.IndexFunc(outputs, func(o Output) bool { return o.Name == name })
	if i < 0 {
		return Output{}, false, nil
	}
	ok, err := Stands(v, id, runs)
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
	err := eachStack(v, sc, func(id StackID, runs []Run) error {
		outputs := slices.DeleteFunc(LastOutputs(runs), func(o Output) bool { return o.Export == "" })
		if len(outputs) == 0 {
			return nil
		}
		ok, err := Stands(v, id, runs)
		for _, o := range outputs {
			if ok {
				out[o.Export] = Exported{o, id}
			}
		}
		return err
	})
	return out, err
}

// eachStack calls visit with the runs of each stack of a scope.
func eachStack(v View, sc resource.Scope, visit func(StackID, []Run) error) error {
	all, err := v.Stacks()
	if err != nil {
		return err
	}
	for _, id := range all {
		if id.Scope != sc {
			continue
		}
		runs, err := v.Runs(id)
		if err != nil {
			return err
		}
		if err := visit(id, runs); err != nil {
			return err
		}
	}
	return nil
}
