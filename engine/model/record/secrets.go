package record

import (
	"maps"
	"slices"
	"strings"
)

// pendingHash is the prefix of an entry in Record.Resolved whose write has not finished, so that the object may have the
// old or the new secret. A prefixed entry matches no hash, which makes every Reclaim release send the secret again.
const pendingHash = "pending "

// AddPendingSecrets marks the secrets that a write is about to change as pending. hashes has their new hashes by param.
func (r *Record) AddPendingSecrets(hashes map[string]string) {
	resolved := map[string]string{}
	maps.Copy(resolved, r.Resolved)
	for param, hash := range hashes {
		if resolved[param] != hash {
			resolved[param] = pendingHash + hash
		}
	}
	r.Resolved = resolved
}

// SecretsInDoubt returns the params in which an unfinished write may or may not have changed a secret.
func (r *Record) SecretsInDoubt() (params []string) {
	for param, hash := range r.Resolved {
		if strings.HasPrefix(hash, pendingHash) {
			params = append(params, param)
		}
	}
	slices.Sort(params)
	return params
}
