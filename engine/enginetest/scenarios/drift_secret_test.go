package scenarios

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

const officeRange = "203.0.113.0/24"

// firewall has an inline rule and a standalone rule. Each test puts a secret into some of them.
const firewall = `
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Firewall:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: web
      VpcId: !Ref Vpc
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.1.0/24}]
  Admin:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !Ref Firewall, IpProtocol: tcp, FromPort: 8443, ToPort: 8443, CidrIp: 10.0.2.0/24}
  Range: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: !Ref Office}}
Parameters:
  Office: {Type: String, NoEcho: true, Default: ` + officeRange + `}
  Port: {Type: Number, NoEcho: true, Default: "8443"}`

func TestASecretInARuleDoesNotHideAnOpenedPort(t *testing.T) {
	testtool.Long(t)
	for name, edits := range map[string][]string{
		"inline":     {"10.0.1.0/24", "!Ref Office"},
		"standalone": {"10.0.2.0/24", "!Ref Office"},
		"both":       {"10.0.1.0/24", "!Ref Office", "10.0.2.0/24", "!Ref Office"},
		"reference":  {"10.0.2.0/24", `!Sub "{{resolve:secretsmanager:${Range}}}"`},
		"port":       {"Port: 8443", "Port: !Ref Port"},
	} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, noSetting, strings.NewReplacer(edits...).Replace(firewall), func(w *driftWorld) {
				w.wantAdded("Firewall", "0")
				w.openPort(3389, "0.0.0.0/0")
				w.wantAdded("Firewall", "1")
				w.openPort(8443, "0.0.0.0/0")
				w.wantAdded("Firewall", "2")
				w.openPort(5432, officeRange)
				w.wantAdded("Firewall", "3")
			})
		})
	}
}

func TestAnEditedRuleBesideASecretIsReportedOnce(t *testing.T) {
	inDriftWorld(t, noSetting, strings.Replace(firewall, "10.0.1.0/24", "!Ref Office", 1), func(w *driftWorld) {
		rule := w.driftOf("Admin")
		w.Must(w.Cloud.SetProperties(rule.Type, rule.Physical, members{"CidrIp": "0.0.0.0/0"}))
		w.want("the rule's drift", w.drift("Admin"), "[CidrIp]")
		w.wantAdded("Firewall", "0")
	})
}

func TestAPlanSaysThatItReopensARuleWithASecret(t *testing.T) {
	inDriftWorld(t, undo, strings.Replace(firewall, "10.0.1.0/24", "!Ref Office", 1), func(w *driftWorld) {
		w.outside("RevokeSecurityGroupIngress", w.firewallRule(22, officeRange))
		w.want("announced", w.deploy().HasNote(words.DriftIsUndone), "true")
		w.wantIn(w.objects("AWS::EC2::SecurityGroup"), officeRange)
	})
}

func TestASecretPolicyDoesNotHideAnAttachedPolicy(t *testing.T) {
	resources := strings.Replace(role, rolePolicy, "!Ref Policy", 1) + `
  Grants:
    Type: AWS::IAM::ManagedPolicy
    Properties:
      Roles: [!Ref Role]
      PolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "sqs:SendMessage", Resource: "*"}]}
Parameters:
  Policy: {Type: String, NoEcho: true, Default: "arn:aws:iam::aws:policy/ReadOnlyAccess"}`
	inDriftWorld(t, noSetting, resources, func(w *driftWorld) {
		w.wantAdded("Role", "0")
		w.outside("AttachRolePolicy", members{"RoleName": "worker", "PolicyArn": rolePolicy})
		w.wantAdded("Role", "1")
	})
}

// openPort adds a rule to the firewall, outside Reclaim.
func (w *driftWorld) openPort(port int, cidr string) {
	w.Helper()
	w.outside("AuthorizeSecurityGroupIngress", w.firewallRule(port, cidr))
}

// firewallRule returns the parameters of a request that adds or revokes a rule.
func (w *driftWorld) firewallRule(port int, cidr string) members {
	w.Helper()
	rule := members{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "IpRanges": []any{members{"CidrIp": cidr}}}
	return members{"GroupId": w.driftOf("Firewall").Physical, "IpPermissions": []any{rule}}
}

// wantAdded checks how many outside additions the drift report and a new plan list, and that neither has the secret range.
func (w *driftWorld) wantAdded(id, count string) {
	w.Helper()
	reports := map[string][]diff.Field{"drift": w.driftOf(id).Fields, "plan": w.plan().Plan.Item(id, 0).Fields}
	for report, fields := range reports {
		w.want("additions in "+report, len(lists.Filter(fields, func(f diff.Field) bool { return f.Outside })), count)
		w.want("the secret is in "+report, strings.Contains(w.json(fields), officeRange), "false")
	}
}
