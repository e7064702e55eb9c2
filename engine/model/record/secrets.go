package record

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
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

// WithReferencesHashed returns a copy of the record in which each string param that refers to a secret is the hash of
// the value that was sent, as a NoEcho value would be. The hash is empty if that value is unknown or in doubt.
func (r *Record) WithReferencesHashed() *Record {
	hashed := *r
	for param, v := range r.Params {
		if !v.IsScalar() || !v.HasReference() {
			continue
		}
		hash := r.Resolved[param]
		if strings.HasPrefix(hash, pendingHash) {
			hash = ""
		}
		hashed.Params = hashed.Params.With(param, value.HashOf(hash))
	}
	return &hashed
}

// AllParams returns all properties that AWS or a handler may have received for a record.
func (r *Record) AllParams() []value.Map {
	all := []value.Map{r.Params, r.Pending}
	for i := range r.Former {
		all = append(all, r.Former[i].Params)
	}
	if r.Intent != nil {
		all = append(all, r.Intent.Params)
	}
	if request := r.OpenRequest(); request != nil {
		all = append(all, request.Properties, request.Old)
	}
	return all
}

// TeachSecrets adds the stored secrets of a stack to a finder. It includes all runs, because an old log line or a
// forgotten copy may have an old password.
func TeachSecrets(finder *value.Finder, records []Record, runs []Run) {
	for i := range runs {
		finder.AddTraces(runs[i].Secrets)
		finder.Learn(value.OfMap(runs[i].Basis.Parameters))
	}
	for i := range records {
		for _, params := range append(records[i].AllParams(), records[i].Output) {
			finder.Learn(value.OfMap(params))
		}
	}
}
