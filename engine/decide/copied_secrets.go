package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/optional"
)

// This file hides a secret of the stack that a read returns where no template has put it (S32). For example, the
// function Api has a NoEcho key, and somebody copies that key into a variable of the function Worker in the console.
// Nothing in Worker's template or record says that the variable is secret.

// findSecrets returns a finder for the secrets of the stack's records, runs and parameters, and of the other stacks
// in its account and Region.
func (sh *Shared) findSecrets() *value.Finder {
	finder := value.NewFinder(sh.env.Sealer, value.IsOrdinaryWord)
	record.TeachSecrets(finder, sh.atStart.Records(), optional.Value(sh.atStart.Runs()))
	finder.AddTraces(sh.atStart.OthersSecrets)
	if sh.graph != nil {
		finder.Learn(value.OfMap(sh.graph.Parameters))
	}
	return finder
}

// concealCopies marks each string of a live value as sensitive that contains a secret of the stack. It skips a secret
// that the resource shows anyway. For example, an account ID may be a NoEcho parameter, and every ARN contains it.
func (s *Subject) concealCopies(live value.Value) value.Value {
	finder := s.shared.secrets()
	if finder.IsEmpty() {
		return live
	}
	return live.Rewrite(func(v value.Value) value.Value {
		text, _ := v.Str()
		if value.IsTooShort(text) || !slices.ContainsFunc(finder.Find(text), s.isHidden) {
			return v
		}
		return v.AsSensitive()
	})
}

// isHidden reports whether a secret is in none of the plain strings of the resource's template, record or scope.
func (s *Subject) isHidden(secret string) bool {
	plain := []any{s.Desired, s.Stack.Scope.Account, s.Stack.Scope.Region}
	if r := s.Record; r != nil {
		plain = append(plain, r.Params, r.Output, r.Physical)
	}
	return !slices.ContainsFunc(state.Scalars(value.Of(plain)), func(text string) bool { return strings.Contains(text, secret) })
}

// HideCopiedSecrets marks the outputs of a read in which a secret of the stack has appeared since they were recorded.
// Marking any other output would change what the dependent resources have recorded.
func (s *Subject) HideCopiedSecrets(output value.Map) value.Map {
	if s.Record == nil {
		return output
	}
	for name, v := range output {
		if recorded := s.Record.Output[name]; recorded.IsSet() && !value.Equal(recorded, v) {
			output = output.With(name, s.concealCopies(v))
		}
	}
	return output
}
