package deploy

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// CloudFormation may quote a NoEcho value in any error or reason, and those are shown and stored (S32).

// recallSecrets loads the hashes of all secret parameters that the stack has had, so that messages can be masked. The
// commands that cancel an export or finish an import receive no parameter values.
func (h *handover) recallSecrets(ctx context.Context) error {
	return h.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(h.stack)
		for _, run := range runs {
			h.secrets = append(h.secrets, value.OfMap(run.Basis.Parameters))
		}
		return err
	})
}

func (h *handover) mask(text string) string {
	return h.env.Sealer.Mask(value.ListOf(h.secrets...), text, "(sensitive)")
}

// maskError hides secrets in an error's text, and keeps its kind and code. err may be nil.
func (h *handover) maskError(err error) error { return maskedError(err, h.mask) }
