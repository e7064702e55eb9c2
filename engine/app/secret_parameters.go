package app

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// decrypted returns parameters with the values that a basis keeps encrypted. One that the store's key cannot read stays a hash,
// and must be given again like a NoEcho value.
func (a *App) decrypted(ctx context.Context, id record.StackID, parameters value.Map, basis record.Basis) (value.Map, error) {
	if len(basis.Encrypted) == 0 {
		return parameters, nil
	}
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	sealer, err := st.SealerOf(ctx, id)
	if err != nil {
		return nil, err
	}
	for name, encrypted := range basis.Encrypted {
		if text, ok := sealer.Decrypt(encrypted); ok {
			parameters = parameters.With(name, value.Of(text))
		}
	}
	return parameters, nil
}
