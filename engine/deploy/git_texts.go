package deploy

import (
	"context"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// withSafeTexts prepares a commit's subject, author and branch for the store. It hides the stack's secrets, because a
// subject may be "rotate the key to hunter2!" (S32), and only then cuts each string. If the store cannot be read, the
// strings are dropped.
func (e Env) withSafeTexts(ctx context.Context, git record.Git, p *plan.Plan) record.Git {
	if git == git.WithoutTexts() {
		return git
	}
	secrets := value.NewFinder(e.Sealer, value.IsOrdinaryWord)
	secrets.Learn(value.OfMap(p.Basis.Parameters))
	err := e.Store.Read(ctx, func(v record.View) error {
		records, err := record.UsableRecords(v, p.Stack)
		record.TeachSecrets(secrets, records, optional.Value(v.Executions(p.Stack)))
		return err
	})
	if err != nil {
		return git.WithoutTexts()
	}
	for _, text := range []*string{&git.Subject, &git.Author, &git.Branch} {
		hidden := []rune(secrets.Hide(strings.ToValidUTF8(*text, "?"), resource.SecretName))
		*text = string(hidden[:min(len(hidden), record.GitTextLimit)])
	}
	return git
}
