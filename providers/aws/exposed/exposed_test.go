package exposed_test

import (
	"testing"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/providers"
)

func TestWhatTheRulesOfRealTypesFind(t *testing.T) {
	const (
		nothing = ""
		broad   = "broad"
		anyone  = `{"Statement":[{"Effect":"Allow","Principal":"*","Action":"a:b"}]}`
		allOf   = `{"Statement":[{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*"}]}`
		oneOf   = `{"Statement":[{"Effect":"Allow","Principal":"*","Action":"*","Resource":"arn:aws:s3:::b"}]}`
	)
	for _, c := range []struct{ typ, old, new, want string }{
		{"AWS::Lambda::Url", `{"AuthType":"AWS_IAM"}`, `{"AuthType":"NONE"}`, broad},
		{"AWS::Lambda::Permission", "", `{"FunctionName":"f","Action":"lambda:InvokeFunction","Principal":"*"}`, broad},
		{"AWS::ApiGateway::Method", "", `{"HttpMethod":"GET"}`, broad},
		{"AWS::ApiGateway::Method", "", `{"HttpMethod":"OPTIONS"}`, nothing},
		{"AWS::ApiGatewayV2::Route", "", `{"RouteKey":"GET /a"}`, broad},
		{"AWS::ApiGatewayV2::Route", "", `{"RouteKey":"sendMessage"}`, nothing},
		{"AWS::EC2::SecurityGroupIngress", "", `{"GroupId":"g","IpProtocol":"-1","CidrIpv6":"::/0"}`, broad},
		{"AWS::EC2::SecurityGroupEgress", "", `{"GroupId":"g","IpProtocol":"-1","CidrIp":"0.0.0.0/0"}`, "wider"},
		{"AWS::EC2::NetworkAclEntry", `{"RuleAction":"deny","RuleNumber":9,"Protocol":-1,"CidrBlock":"1.0.0.0/8"}`, "", "wider"},
		{"AWS::EC2::SnapshotBlockPublicAccess", `{"State":"block-all-sharing"}`, "", "wider"},
		{"AWS::S3::Bucket", `{}`, `{"AccessControl":"PublicRead"}`, broad},
		{"AWS::S3::Bucket", `{"VersioningConfiguration":{"Status":"Enabled"}}`, `{}`, "wider"},
		{"AWS::S3::Bucket", "", `{}`, nothing},
		{"AWS::RDS::DBInstance", `{}`, `{"PubliclyAccessible":true}`, broad},
		{"AWS::RDS::DBInstance", "", `{}`, "wider"},
		{"AWS::RDS::DBInstance", "", `{"DBClusterIdentifier":"c","DBInstanceClass":"db.t3.micro"}`, nothing},
		{"AWS::RDS::DBCluster", `{"BackupRetentionPeriod":7}`, `{}`, "wider"},
		{"AWS::DynamoDB::Table", `{"DeletionProtectionEnabled":true}`, `{}`, "wider"},
		{"AWS::Cognito::UserPool", `{"DeletionProtection":"ACTIVE"}`, `{"DeletionProtection":"INACTIVE"}`, "wider"},
		{"AWS::IAM::Role", `{"PermissionsBoundary":"b"}`, `{}`, "wider"},
		{"AWS::IAM::Role", `{}`, `{"ManagedPolicyArns":["arn:aws:iam::aws:policy/AdministratorAccess"]}`, broad},
		{"AWS::KMS::Key", "", `{"KeyPolicy":` + anyone + `}`, broad},
		{"AWS::KMS::Key", `{"KeyPolicy":` + anyone + `}`, `{}`, "wider" + "narrower"},
		{"AWS::KMS::Key", `{}`, `{}`, nothing},
		{"AWS::EC2::VPCEndpoint", "", `{}`, nothing},
		{"AWS::EC2::VPCEndpoint", `{}`, `{"PolicyDocument":` + allOf + `}`, nothing},
		{"AWS::EC2::VPCEndpoint", `{"PolicyDocument":` + allOf + `}`, `{"PolicyDocument":` + oneOf + `}`, "same" + "narrower"},
		{"AWS::EC2::VPCEndpoint", `{"PolicyDocument":` + oneOf + `}`, "", "narrower"},
		{"AWS::ECR::Repository", "", `{"RepositoryPolicyText":` + anyone + `}`, broad},
		{"AWS::OpenSearchService::Domain", `{}`, `{"AccessPolicies":` + anyone + `}`, broad},
		{"AWS::Events::EventBusPolicy", "", `{"Statement":{"Effect":"Allow","Principal":"*","Action":"events:PutEvents"}}`, broad},
	} {
		schema, _ := providers.Lookup(c.typ)
		got := nothing
		for _, found := range exposure.Compare(schema.Exposure, exposure.Resource{ID: "R", Old: params(t, c.old), New: params(t, c.new)}) {
			got += string(found.Effect)
			if found.Broad {
				got = broad
			}
		}
		if got != c.want {
			t.Errorf("%s from %s to %s: got %q, want %q", c.typ, c.old, c.new, got, c.want)
		}
	}
}

// params parses JSON. "" is a resource that does not exist.
func params(t *testing.T, text string) value.Map {
	t.Helper()
	if text == "" {
		return nil
	}
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return v.Fields()
}

func TestOnlyChangesOfPermissionsHaveADelay(t *testing.T) {
	for typ, want := range map[string]bool{
		"AWS::IAM::Role":                     true,
		"AWS::IAM::ManagedPolicy":            true,
		"Reclaim::IAM::RolePolicyAttachment": true,
		"AWS::Lambda::Permission":            true,
		"AWS::SQS::QueuePolicy":              true,
		"AWS::Lambda::Function":              false,
		"AWS::SQS::Queue":                    false,
	} {
		if schema, _ := providers.Lookup(typ); (schema.PermissionDelay > 0) != want {
			t.Errorf("%s has a delay of %s", typ, schema.PermissionDelay)
		}
	}
}
