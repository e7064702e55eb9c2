package lossy

import (
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestOnlyAShorterRetentionLosesData(t *testing.T) {
	for typ, c := range map[string]struct{ long, short string }{
		"AWS::APS::Workspace":                {`{}`, `{"WorkspaceConfiguration": {"RetentionPeriodInDays": 30}}`},
		"AWS::BedrockAgentCore::Memory":      {`{}`, `{"MemoryStrategies": [{"SummaryMemoryStrategy": {"RecordExpirySpecification": {"Days": 7}}}]}`},
		"AWS::ElasticBeanstalk::Application": {`{}`, `{"ResourceLifecycleConfig": {"VersionLifecycleConfig": {"MaxCountRule": {"Enabled": true}}}}`},
		"AWS::ImageBuilder::LifecyclePolicy": {`{"PolicyDetails": [{"Action": {"Type": "DISABLE"}}]}`, `{"PolicyDetails": [{"Action": {"Type": "DELETE"}}]}`},
		"AWS::IoTAnalytics::Channel":         {`{"RetentionPeriod": {"Unlimited": true}}`, `{"RetentionPeriod": {"NumberOfDays": 30}}`},
		"AWS::Lightsail::Database":           {`{}`, `{"BackupRetention": false}`},
		"AWS::RDS::DBInstance":               {`{"AutomaticBackupReplicationRetentionPeriod": 7}`, `{"AutomaticBackupReplicationRetentionPeriod": 1}`},
		"AWS::RedshiftServerless::Namespace": {`{"SnapshotCopyConfigurations": [{"DestinationRegion": "a"}]}`,
			`{"SnapshotCopyConfigurations": [{"DestinationRegion": "a", "SnapshotRetentionPeriod": 1}]}`},
		"AWS::RedshiftServerless::Snapshot": {`{"RetentionPeriod": -1}`, `{"RetentionPeriod": 30}`},
		"AWS::S3Express::DirectoryBucket":   {`{}`, `{"LifecycleConfiguration": {"Rules": [{"Status": "Enabled", "ExpirationInDays": 1}]}}`},
		"AWS::SES::MailManagerArchive":      {`{"Retention": {"RetentionPeriod": "ONE_YEAR"}}`, `{}`},
		"AWS::Cassandra::Table":             {`{"PointInTimeRecoveryEnabled": true}`, `{}`},
		"AWS::KinesisVideo::Stream":         {`{"DataRetentionInHours": 24}`, `{"DataRetentionInHours": 1}`},
		"AWS::RDS::DBCluster":               {`{"BacktrackWindow": 3600}`, `{}`},
	} {
		loses := func(from, to string) bool {
			have, want := parse(t, from), parse(t, to)
			return slices.ContainsFunc(Of(typ), func(l resource.Loss) bool { return l.When(have.Get(l.Param), want.Get(l.Param)) })
		}
		if !loses(c.long, c.short) || loses(c.short, c.long) {
			t.Errorf("%s: shortening loses data: %t, lengthening: %t", typ, loses(c.long, c.short), loses(c.short, c.long))
		}
	}
}

func parse(t *testing.T, text string) value.Value {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v
}
