package plan

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
)

// SetParameters returns the parameters that were set explicitly instead of left to their defaults. Secrets are hashed.
func (p *Plan) SetParameters() value.Map {
	if p.Basis.Parameters != nil {
		return p.Basis.Parameters
	}
	out := value.Map{} // A plan from an older Reclaim version has only the arguments that were passed.
	for _, word := range slices.Concat(p.Template.Given, p.Template.Listed) {
		if strings.HasPrefix(word, "file://") {
			return p.Template.Parameters
		}
		name, _, _ := strings.Cut(word, "=")
		out[name] = p.Template.Parameters[name]
	}
	return out
}

// LastParameters returns the explicitly set parameters of the stack's last deploy or rebuild.
func LastParameters(v record.View, runs []record.Run) (value.Map, error) {
	last := record.LastWithParameters(runs)
	if last == nil {
		return nil, nil
	}
	if last.Basis.Parameters != nil {
		return last.Basis.Parameters, nil
	}
	p, err := Load(v, last.Plan)
	if err != nil {
		return nil, fmt.Errorf("read the parameters of the last deploy of %s: %w", last.Stack, err)
	}
	if p == nil {
		return nil, nil
	}
	return p.SetParameters(), nil
}

// LastBasis returns a Basis that holds only the stack's LastParameters and the encrypted parameters of the same run.
func LastBasis(v record.View, runs []record.Run) (record.Basis, error) {
	last := record.LastWithParameters(runs)
	if last == nil {
		return record.Basis{}, nil
	}
	set, err := LastParameters(v, runs)
	return record.Basis{Parameters: set, Encrypted: last.Basis.Encrypted}, err
}

// Assignments lists parameters as NAME=VALUE, without the values of secrets.
func Assignments(params value.Map, names []string) string {
	var out []string
	for _, name := range names {
		text, scalar := params[name].Str()
		if params[name].HasSensitive() {
			text = command.Placeholder
		} else if !scalar {
			text = params[name].String()
		}
		out = append(out, name+"="+text)
	}
	return strings.Join(out, ", ")
}
