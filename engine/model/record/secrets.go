package record

import (
	"maps"
	"slices"
	"strings"
)

// pendingHash begins an entry of Record.Resolved whose write has not finished. The object may have that secret or the one before it.
// Such an entry equals no secret's hash, so every release sends the secret again.
const pendingHash = "pending "

// AddPendingSecrets notes the hashes of the secrets that a write is about to send, where they are not those that the object has.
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

// SecretsInDoubt returns the params of which nobody knows which secret the object has.
func (r *Record) SecretsInDoubt() (params []string) {
	for param, hash := range r.Resolved {
		if strings.HasPrefix(hash, pendingHash) {
			params = append(params, param)
		}
	}
	slices.Sort(params)
	return params
}
