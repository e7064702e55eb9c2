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

// This file resolves dynamic references to secrets, such as {{resolve:secretsmanager:token}}, just before a call. The
// record keeps the reference and a keyed hash of the value that was sent. Rotating the secret causes no update. But if
// the user then edits the function's MemorySize, the hash differs, so that update also sends the new token.

// withSecrets resolves secret references for one call. The values are never stored (S32).
func (t *task) withSecrets(ctx context.Context, params value.Map) (value.Map, error) {
	refs := value.OfMap(params).References()
	if len(refs) == 0 {
		return params, nil
	}
	vault, ok := t.env.Cloud.(resource.Vault)
	if !ok {
		return nil, secretsUnread(words.RunNoSecrets.With())
	}
	secrets, err := vault.Secrets(ctx, refs)
	if err != nil {
		return nil, secretsUnread(hideSecretName(err, params))
	}
	resolved := value.OfMap(params).WithSecrets(secrets).Fields()
	t.stackSecrets.add(resolved)
	return resolved, nil
}

// secretsUnread returns the error for a call that was certainly not sent, because its secrets could not be read.
func secretsUnread(cause error) error {
	return &resource.Error{Kind: resource.Rejected, Op: "read secrets", Executed: resource.No, Err: fmt.Errorf("nothing was sent: %w", cause)}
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

// rotatedSecrets returns the params whose secret references now resolve to other values than were last sent. An update
// sends those params too, as CloudFormation does. It skips params that may need a replacement, and those whose every
// write loses data, because no plan has asked for that approval.
func (t *task) rotatedSecrets(s *decide.Subject, resolved value.Map) (params []string) {
	schema := t.provider.Schema()
	for _, name := range s.Desired.Keys() {
		f := schema.Param(name)
		updatable := f != nil && f.Mode == resource.Mutable
		if !updatable || !s.Desired[name].HasReference() || !t.env.Sealer.HasKey() {
			continue
		}
		if len(decide.UpdateLosses(schema, name, s.Desired[name], s.Desired[name])) > 0 {
			continue
		}
		if t.isRotated(s, name, resolved[name]) {
			params = append(params, name)
		}
	}
	return params
}

// isRotated reports whether a param now resolves to another value than was last sent. Without a recorded hash, only a
// read can tell, so a write-only password is never sent on a guess.
func (t *task) isRotated(s *decide.Subject, param string, resolved value.Value) bool {
	if sent, known := s.Record.Resolved[param]; known {
		return sent != t.secretHash(resolved)
	}
	in := diff.Input{Schema: t.provider.Schema(), Desired: value.Map{param: resolved}, Observed: s.Look.Obs, Sealer: t.env.Sealer}
	return slices.ContainsFunc(diff.Compare(in).Fields, func(f diff.Field) bool { return f.Verdict == diff.Differs })
}

// secretHashes returns Record.Resolved after a write of some params. old is what the record had before it.
func (t *task) secretHashes(desired, resolved value.Map, written []string, old map[string]string) map[string]string {
	hashes := map[string]string{}
	for name, v := range desired {
		switch {
		case !v.HasReference() || !t.env.Sealer.HasKey():
			// There is nothing to hash, or no key to hash it with.
		case slices.Contains(written, name):
			hashes[name] = t.secretHash(resolved[name])
		case old[name] != "":
			hashes[name] = old[name]
		}
	}
	return hashes
}

func (t *task) secretHash(v value.Value) string { return t.env.Sealer.Seal(v.AsSensitive()).Reveal() }
