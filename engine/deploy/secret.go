package deploy

import (
	"context"
	"fmt"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// withSecrets resolves secret references for one call. The values are never stored (S32).
func (t *task) withSecrets(ctx context.Context, params value.Map) (value.Map, error) {
	refs := value.OfMap(params).References()
	if len(refs) == 0 {
		return params, nil
	}
	var err error = words.RunNoSecrets.With()
	if vault, ok := t.env.Cloud.(resource.Vault); ok {
		var secrets map[string]string
		if secrets, err = vault.Secrets(ctx, refs); err == nil {
			return value.OfMap(params).WithSecrets(secrets).Fields(), nil
		}
	}
	return nil, &resource.Error{Kind: resource.Rejected, Op: "read secrets", Executed: resource.No, Err: fmt.Errorf("nothing was sent: %w", err)}
}
