package cloudcontrol

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

func TestUpdatesThatDestroyData(t *testing.T) {
	keep := func(priority int, status string, count int) string {
		return fmt.Sprintf(`{"rulePriority": %d, "action": {"type": "expire"},
			"selection": {"tagStatus": %q, "countType": "imageCountMoreThan", "countNumber": %d}}`, priority, status, count)
	}
	policy := func(rules ...string) string {
		return fmt.Sprintf(`{"LifecyclePolicyText": %q}`, `{"rules": [`+strings.Join(rules, ",")+`]}`)
	}
	const restorable = `{"Region": "a", "PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": true}}`
	releases, rest := keep(1, "tagged", 100), keep(2, "any", 5)
	for _, c := range []struct {
		typ, param, have, want string
		loses, losesBack       bool
	}{
		{"CloudTrail::EventDataStore", "RetentionPeriod", `null`, `90`, true, false},
		{"DocDBElastic::Cluster", "BackupRetentionPeriod", `7`, `1`, true, false},
		{"DynamoDB::GlobalTable", "TimeToLiveSpecification", `null`, `{"AttributeName": "at", "Enabled": true}`, true, false},
		{"DynamoDB::GlobalTable", "Replicas", `[` + restorable + `]`, `[{"Region": "a"}]`, true, false},
		{"DynamoDB::GlobalTable", "Replicas", `[` + restorable + `]`, `[{"Region": "b"}, ` + restorable + `]`, false, false},
		{"ECR::Repository", "LifecyclePolicy", `null`, policy(rest), true, false},
		{"ECR::Repository", "LifecyclePolicy", policy(rest), policy(keep(2, "any", 3)), true, false},
		{"ECR::Repository", "LifecyclePolicy", policy(releases, rest), policy(rest), true, true},
		{"ECR::Repository", "LifecyclePolicy", policy(releases, rest), policy(keep(9, "any", 5), releases), false, false},
		{"ElastiCache::CacheCluster", "SnapshotRetentionLimit", `5`, `0`, true, false},
		{"ElastiCache::ReplicationGroup", "SnapshotRetentionLimit", `5`, `null`, true, false},
		{"ElastiCache::ServerlessCache", "SnapshotRetentionLimit", `5`, `1`, true, false},
		{"Events::Archive", "RetentionDays", `0`, `30`, true, false},
		{"MemoryDB::Cluster", "SnapshotRetentionLimit", `5`, `1`, true, false},
		{"Neptune::DBCluster", "BackupRetentionPeriod", `7`, `null`, true, false},
		{"RDS::DBCluster", "BackupRetentionPeriod", `"30"`, `"7"`, true, false},
		{"RDS::DBCluster", "BackupRetentionPeriod", `1`, `null`, false, false},
		{"RDS::DBInstance", "BackupRetentionPeriod", `null`, `0`, true, false},
		{"Redshift::Cluster", "AutomatedSnapshotRetentionPeriod", `7`, `0`, true, false},
		{"SecretsManager::Secret", "GenerateSecretString", `null`, `{}`, true, true},
		{"Timestream::Table", "RetentionProperties", `null`, `{"MagneticStoreRetentionPeriodInDays": "7"}`, true, false},
	} {
		facts, _ := registry.Lookup("AWS::" + c.typ)
		s := schemaOf(facts)
		loses := func(have, want string) bool {
			edit, err := value.ParseJSON(fmt.Appendf(nil, `{"have": %s, "want": %s}`, have, want))
			if err != nil {
				t.Fatal(err)
			}
			return slices.ContainsFunc(s.Losses, func(l resource.Loss) bool { return l.Param == c.param && l.When(edit.Get("have"), edit.Get("want")) })
		}
		if s.Param(c.param) == nil {
			t.Errorf("%s has no %s", c.typ, c.param)
		}
		if there, back := loses(c.have, c.want), loses(c.want, c.have); there != c.loses || back != c.losesBack {
			t.Errorf("%s, %s to %s: loses %t, and on the way back %t", c.typ, c.have, c.want, there, back)
		}
	}
}
