package cloudcontrol

import (
	"context"
	"maps"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/lookup"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Every database of the CDK has a secret, and an attachment that writes the database's address into that secret. Cloud
// Control fetches the secret's value to read either, so a pull request's job could read every secret in the account.
// This file reads both without the value.

const (
	secretType           = "AWS::SecretsManager::Secret"
	secretAttachmentType = "AWS::SecretsManager::SecretTargetAttachment"
	describeSecret       = "DescribeSecret"

	// SecretValueAction is the IAM action that reveals a secret.
	SecretValueAction = "secretsmanager:GetSecretValue"
)

// attachmentParams are the params that only the secret's value shows.
var attachmentParams = []string{"SecretId", "TargetId", "TargetType"}

// PlansWithoutSecretValue reports whether a plan can do without SecretValueAction, although the type's handlers list it.
func PlansWithoutSecretValue(typ string) bool {
	return typ == secretType || typ == secretAttachmentType
}

// readSecret returns what the read handler would return, because an update patches the handler's result. That result
// has neither the value, which is write-only, nor the aws: tags.
func (p *provider) readSecret(ctx context.Context, id string) (*resource.Observation, error) {
	secret, reply, err := p.describeSecret(ctx, id)
	if err != nil {
		return nil, err
	}
	isOrdinary := func(tag value.Value) bool { return !isReserved(tag.Fields().Text("Key")) }
	asReplica := func(status value.Value) value.Value {
		return value.OfMap(wire.Pick(status.Fields(), []string{"KmsKeyId", "Region"}))
	}
	model := wire.Pick(secret, []string{"Description", "KmsKeyId", "Name", "Type"})
	model["Id"] = secret["ARN"]
	model["Tags"] = value.ListOf(lists.Filter(secret["Tags"].Items(), isOrdinary)...)
	model["ReplicaRegions"] = value.ListOf(lists.Map(secret["ReplicationStatus"].Items(), asReplica)...)
	// An update would remove an empty list from the handler's result, which fails unless the handler has that list too.
	maps.DeleteFunc(model, func(_ string, v value.Value) bool { return v.Kind() == value.List && wire.Empty(v) })
	return p.observeDescribed(model, reply)
}

// isSecretWithheld reports whether a read of an attachment has failed because the caller may not get the secret's
// value. A handler can also report a denial under a general code, and then quotes IAM's message.
func (p *provider) isSecretWithheld(err error) bool {
	if err == nil || p.schema.Type != secretAttachmentType {
		return false
	}
	return resource.Is(err, resource.AccessDenied) || strings.Contains(err.Error(), "not authorized to perform: "+SecretValueAction)
}

// readAttachmentFromOutside reads an attachment, whose ID is its secret's, without the secret's value. It can only tell
// that the secret still exists, so it reports all params as write-only.
func (p *provider) readAttachmentFromOutside(ctx context.Context, id string) (*resource.Observation, error) {
	_, reply, err := p.describeSecret(ctx, id)
	if err != nil {
		return nil, err
	}
	o, err := p.observeDescribed(value.Map{"Id": value.Of(id)}, reply)
	if err != nil {
		return nil, err
	}
	for _, name := range attachmentParams {
		o.Gaps[value.Path("").Child(name)] = resource.Gap{Kind: resource.GapWriteOnly}
	}
	return o, nil
}

// describeSecret reports a secret as missing once its deletion is scheduled, because nobody can use it then.
func (p *provider) describeSecret(ctx context.Context, id string) (value.Map, session.Reply, error) {
	request := api.Request{Operation: describeSecret, Members: value.Map{"SecretId": value.Of(id)}}
	secret, reply, err := api.Open(p.session, lookup.SecretsManager).Call(ctx, request)
	switch {
	case err != nil:
		return nil, reply, err
	case secret.Text("ARN") == "":
		return nil, reply, session.Invalid(describeSecret, "the response has no ARN")
	case wire.Set(secret["DeletedDate"]):
		return nil, reply, native.MissingAt(reply.ServedAt, describeSecret, "the secret is scheduled for deletion")
	}
	return secret, reply, nil
}

func (p *provider) observeDescribed(model value.Map, reply session.Reply) (*resource.Observation, error) {
	properties, err := encode(value.OfMap(model).Plain())
	if err != nil {
		return nil, err
	}
	o, err := observe(p.schema, model.Text("Id"), properties, reply.ServedAt)
	if err != nil {
		return nil, err
	}
	o.Sources = map[string]string{"object": describeSecret, "tags": describeSecret}
	return o, nil
}
