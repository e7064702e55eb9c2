package deploy

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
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

// rotatedSecrets returns the params whose references stand for other secrets than those that were last sent. An update sends them too,
// as CloudFormation does. It skips params that may need a replacement.
func (t *task) rotatedSecrets(s *decide.Subject, resolved value.Map) (params []string) {
	schema := t.provider.Schema()
	for _, name := range s.Desired.Keys() {
		f := schema.Param(name)
		if f == nil || f.Mode != resource.Mutable || !s.Desired[name].HasReference() || !t.env.Sealer.HasKey() {
			continue
		}
		sent, known := s.Record.Resolved[name]
		rotated := known && sent != t.secretHash(resolved[name])
		if !known { // only a read can tell, so a write-only password is never sent on a guess
			in := diff.Input{Schema: schema, Desired: value.Map{name: resolved[name]}, Observed: s.Look.Obs, Sealer: t.env.Sealer}
			rotated = slices.ContainsFunc(diff.Compare(in).Fields, func(f diff.Field) bool { return f.Verdict == diff.Differs })
		}
		if rotated {
			params = append(params, name)
		}
	}
	return params
}

// secretHashes returns Record.Resolved after a write of some params. old is what the record had before it.
func (t *task) secretHashes(desired, resolved value.Map, written []string, old map[string]string) map[string]string {
	hashes := map[string]string{}
	for name, v := range desired {
		switch {
		case !v.HasReference() || !t.env.Sealer.HasKey():
		case slices.Contains(written, name):
			hashes[name] = t.secretHash(resolved[name])
		case old[name] != "":
			hashes[name] = old[name]
		}
	}
	return hashes
}

func (t *task) secretHash(v value.Value) string { return t.env.Sealer.Seal(v.AsSensitive()).Reveal() }
