package logs_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/logs"
	"reclaim/providers/providertest"
)

var tag = providertest.Tag

func key(n int) string {
	return fmt.Sprintf("arn:aws:kms:eu-west-1:111122223333:key/0f0e0d0c-0000-4000-8000-%012d", n)
}

func masks(identifier string) value.Value {
	arn := "arn:aws:dataprotection::aws:data-identifier/" + identifier
	return value.Of(map[string]any{"Name": "mask", "Version": "2021-06-01", "Statement": []any{
		map[string]any{"Sid": "audit", "DataIdentifier": []any{arn},
			"Operation": map[string]any{"Audit": map[string]any{"FindingsDestination": map[string]any{}}}},
		map[string]any{"Sid": "redact", "DataIdentifier": []any{arn},
			"Operation": map[string]any{"Deidentify": map[string]any{"MaskConfig": map[string]any{}}}},
	}})
}

func indexing(field string) value.Value {
	return value.ListOf(value.Of(map[string]any{"Fields": []string{field}}))
}

func writableBy(service string) value.Value {
	return value.Of(map[string]any{"Version": "2012-10-17", "Statement": []any{
		map[string]any{"Effect": "Allow", "Principal": map[string]any{"Service": service}, "Action": "logs:PutLogEvents", "Resource": "*"}}})
}

func groupCase(b *providertest.Backend) providertest.Case {
	return providertest.Case{
		Name:     b.Name,
		Provider: native.Open(b.Session, logs.LogGroupType),
		Sample: func(n int) value.Map {
			return value.Map{
				"LogGroupName":                     value.Of(fmt.Sprintf("/ledger/worker-%03d", n)),
				"RetentionInDays":                  value.Of(14),
				"DeletionProtectionEnabled":        value.Of(false), // so that the suite can delete it
				"KmsKeyId":                         value.Of(key(1)),
				"DataProtectionPolicy":             masks("EmailAddress"),
				"BearerTokenAuthenticationEnabled": value.Of(true),
				"FieldIndexPolicies":               indexing("order"),
				"ResourcePolicyDocument":           writableBy("events.amazonaws.com"),
				"Tags":                             value.ListOf(tag("team", "ledger"), tag("cost", "42")),
			}
		},
		Changed: value.Map{
			"RetentionInDays":                  value.Of(30),
			"DeletionProtectionEnabled":        value.Of(true),
			"KmsKeyId":                         value.Of(key(2)),
			"DataProtectionPolicy":             masks("Address"),
			"BearerTokenAuthenticationEnabled": value.Of(false),
			"FieldIndexPolicies":               indexing("customer"),
			"ResourcePolicyDocument":           writableBy("route53.amazonaws.com"),
			"Tags":                             value.ListOf(tag("team", "audit"), tag("stage", "test")),
		},
		Stranger: value.Map{"Tags": value.ListOf(tag("scanner", "seen"))},
		Absent:   resource.Key{"LogGroupName": "/ledger/worker"},
		Busy:     "OperationAbortedException", CreateOp: "CreateLogGroup", DeleteOp: "DeleteLogGroup",
		ReadOp: "DescribeLogGroups", ListOp: "DescribeLogGroups", Page: 50,
		Parts:   map[string]string{"ListTagsForResource": "Tags", "GetDataProtectionPolicy": "DataProtectionPolicy"},
		Backend: b,
	}
}

// rareCase is a group of another class, which has no data protection and no indexes.
func rareCase(b *providertest.Backend) providertest.Case {
	c := groupCase(b)
	c.Name += " infrequent access"
	c.Sample = func(n int) value.Map {
		return groupCase(b).Sample(500+n).Without("DataProtectionPolicy", "FieldIndexPolicies").With("LogGroupClass", value.Of("INFREQUENT_ACCESS"))
	}
	c.Changed = c.Changed.Without("DataProtectionPolicy", "FieldIndexPolicies")
	c.Parts = map[string]string{"ListTagsForResource": "Tags"}
	c.ListOp = "" // the other case covers it
	return c
}

// hashCase is a group whose name no ARN of the tagging operations may have.
func hashCase(b *providertest.Backend) providertest.Case {
	c := groupCase(b)
	c.Name += " with a hash sign"
	c.Sample = func(n int) value.Map {
		return groupCase(b).Sample(n).With("LogGroupName", value.Of(fmt.Sprintf("/ledger/c#-%03d", n)))
	}
	c.Parts = map[string]string{"ListTagsLogGroup": "Tags"}
	c.ListOp = ""
	return c
}

func TestLogGroup(t *testing.T) {
	b := providertest.Sim(t)
	providertest.Run(t, groupCase(b), rareCase(b), hashCase(b))
	providertest.CheckRequests(t, b.Sim.Log())
}

func TestMoto(t *testing.T) {
	b := providertest.Moto(t)
	plain, rare := groupCase(b), rareCase(b)
	plain.Lacks = map[string]string{
		"BearerTokenAuthenticationEnabled": "moto has no PutBearerTokenAuthentication",
		"FieldIndexPolicies":               "moto has no PutIndexPolicy",
		"ResourcePolicyDocument":           "moto has only the account's policies",
		"DataProtectionPolicy":             "moto has no PutDataProtectionPolicy",
		"DeletionProtectionEnabled":        "moto has no PutLogGroupDeletionProtection",
		"KmsKeyId":                         "moto has no AssociateKmsKey",
		"LogGroupClass":                    "moto does not return it",
	}
	rare.Lacks = plain.Lacks
	providertest.Run(t, plain, rare)
}
