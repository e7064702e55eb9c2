package logtail

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// secrets knows every secret that the store has had since the Tail was opened. It covers all stacks of an account and
// Region, because a function may read a secret that another stack has deployed.
type secrets struct {
	byKey   map[string]*value.Finder // almost always one, since stacks share the store's key
	sealers map[record.StackID]value.Sealer
}

// hide replaces the secrets and the URL signatures in a message.
func (s *secrets) hide(message string) string {
	for _, finder := range s.byKey {
		message = finder.Hide(message, resource.SecretName)
	}
	return resource.HideSignatures(message)
}

// learnSecrets adds the secrets in a stack's records and runs.
func (t *Tail) learnSecrets(ctx context.Context, id record.StackID, stack *storedStack) error {
	isSelected := slices.Contains(t.request.Stacks, id)
	if isSelected && t.request.Mask != nil { // The mask has only the runs that preceded the command.
		for i := range stack.runs {
			t.request.Mask.Suspect(state.Scalars(value.OfMap(stack.runs[i].Basis.Parameters))...)
		}
	}
	if !stack.hasSecrets() { // It needs no key then.
		return nil
	}
	sealer, err := t.sealerOf(ctx, id)
	switch {
	case err != nil:
		return err
	case sealer.HasKey():
		record.TeachSecrets(t.secrets.finderOf(sealer), stack.records, stack.runs)
	case isSelected:
		return words.LogsWithoutKey.With(id.Name)
	}
	return nil
}

func (s *storedStack) hasSecrets() bool {
	finder := value.NewFinder(value.Sealer{}, value.IsOrdinaryWord)
	record.TeachSecrets(finder, s.records, s.runs)
	return !finder.IsEmpty()
}

func (t *Tail) sealerOf(ctx context.Context, id record.StackID) (value.Sealer, error) {
	if sealer, isKnown := t.secrets.sealers[id]; isKnown {
		return sealer, nil
	}
	sealer, err := t.env.Store.SealerOf(ctx, id)
	if err == nil {
		t.secrets.sealers[id] = sealer
	}
	return sealer, err
}

func (s *secrets) finderOf(sealer value.Sealer) *value.Finder {
	key := sealer.Sum(nil)
	if s.byKey[key] == nil {
		s.byKey[key] = value.NewFinder(sealer, value.IsOrdinaryWord)
	}
	return s.byKey[key]
}
