package deploy

import (
	"context"
	"fmt"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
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
		err = hideSecretName(err, params)
	}
	return nil, &resource.Error{Kind: resource.Rejected, Op: "read secrets", Executed: resource.No, Err: fmt.Errorf("nothing was sent: %w", err)}
}

// hideSecretName keeps a reference out of the error if a NoEcho value may be part of it.
func hideSecretName(err error, params value.Map) error {
	var at value.Path
	value.OfMap(params).Walk("", func(path value.Path, v value.Value) bool {
		if at == "" && v.Sensitive() && v.HasReference() {
			at = path
		}
		return true
	})
	if at == "" {
		return err
	}
	return words.RunSecretUnread.With(resource.Unquoted(err), at.Top())
}
