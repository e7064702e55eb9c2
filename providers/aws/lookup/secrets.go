package lookup

import (
	"context"
	"fmt"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
)

var _ resource.Vault = (*Reader)(nil)

// SecretsManager is the service that keeps secrets.
var SecretsManager = api.Service{
	ID:     "Secrets Manager",
	Host:   "secretsmanager",
	Speaks: api.JSON("1.1", "secretsmanager"),
	Codes:  map[string]resource.Kind{"ResourceNotFoundException": resource.NotFound},
}

// secret names one version of a secret and, optionally, one member of it.
type secret struct{ id, stage, version, key string }

// Secrets implements resource.Vault. Each version of a secret is read once.
func (r *Reader) Secrets(ctx context.Context, references []string) (map[string]string, error) {
	out := map[string]string{}
	read := map[secret]value.Value{}
	for _, ref := range references {
		service, rest, _ := strings.Cut(strings.TrimSuffix(strings.TrimPrefix(ref, "{{resolve:"), "}}"), ":")
		if service == "ssm-secure" {
			text, err := r.secure(ctx, rest)
			if err != nil {
				return nil, err
			}
			out[ref] = text
			continue
		}
		s := parse(rest)
		whole := secret{id: s.id, stage: s.stage, version: s.version}
		if !read[whole].IsSet() {
			v, err := r.secret(ctx, whole)
			if err != nil {
				return nil, err
			}
			read[whole] = v
		}
		text, err := member(read[whole], s)
		if err != nil {
			return nil, err
		}
		out[ref] = text
	}
	return out, nil
}

// parse reads ID:SecretString:KEY:STAGE:VERSION. Only the ID is required. It may be an ARN, which has six colons.
func parse(text string) secret {
	parts := strings.Split(text, ":")
	idParts := 1
	if parts[0] == "arn" {
		idParts = min(7, len(parts))
	}
	s := secret{id: strings.Join(parts[:idParts], ":")}
	parts = append(parts[idParts:], "", "", "", "") // what is left out is empty
	s.key = parts[1]
	s.stage = parts[2]
	s.version = parts[3]
	return s
}

func (r *Reader) secret(ctx context.Context, s secret) (value.Value, error) {
	in := value.Map{"SecretId": value.Of(s.id)}
	if s.stage != "" {
		in["VersionStage"] = value.Of(s.stage)
	}
	if s.version != "" {
		in["VersionId"] = value.Of(s.version)
	}
	reply, _, err := r.call(ctx, SecretsManager, api.Request{Operation: "GetSecretValue", Members: in})
	if err != nil {
		return value.Value{}, fmt.Errorf("read the secret %s: %w", s.id, err)
	}
	if !reply["SecretString"].IsSet() {
		return value.Value{}, fmt.Errorf("the secret %s is binary: a template can refer to text only", s.id)
	}
	return reply["SecretString"].AsSensitive(), nil
}

// member returns the text under a secret's key, or the whole secret if the reference names no key.
func member(v value.Value, s secret) (string, error) {
	if s.key == "" {
		return v.Reveal(), nil
	}
	doc, err := value.ParseJSON([]byte(v.Reveal()))
	if err != nil || doc.Kind() != value.Object {
		return "", fmt.Errorf("the secret %s is not a JSON object, so it has no key %s", s.id, s.key)
	}
	switch m := doc.Get(s.key); m.Kind() {
	case value.String, value.Number, value.Bool:
		return m.Reveal(), nil
	default:
		return "", fmt.Errorf("the secret %s has no string under the key %s", s.id, s.key)
	}
}

// secure reads a SecureString of Parameter Store.
func (r *Reader) secure(ctx context.Context, name string) (string, error) {
	reply, _, err := r.call(ctx, ssm, api.Request{
		Operation: "GetParameter",
		Members:   value.Map{"Name": value.Of(name), "WithDecryption": value.Of(true)},
	})
	if err != nil {
		return "", fmt.Errorf("read the SSM parameter %s: %w", name, err)
	}
	return reply["Parameter"].Get("Value").Reveal(), nil
}
