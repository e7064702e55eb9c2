package scenarios

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/providers/awssim"
)

// An app reaches its database through address ranges, and then through rules in which the two groups name each other.
// The CDK makes this edit when allowFrom gets the app instead of a range.
const (
	groupsByRange = `Resources:
  App:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: app
      SecurityGroupEgress: [{CidrIp: 10.0.0.0/16, IpProtocol: tcp, FromPort: 5432, ToPort: 5432}]
  Db:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: db
      SecurityGroupIngress: [{CidrIp: 10.0.0.0/16, IpProtocol: tcp, FromPort: 5432, ToPort: 5432}]
`
	groupsByPeer = `Resources:
  App: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: app}}
  Db: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: db}}
  ToDb:
    Type: AWS::EC2::SecurityGroupEgress
    Properties: {GroupId: !GetAtt App.GroupId, DestinationSecurityGroupId: !GetAtt Db.GroupId, IpProtocol: tcp, FromPort: 5432, ToPort: 5432}
  FromApp:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !GetAtt Db.GroupId, SourceSecurityGroupId: !GetAtt App.GroupId, IpProtocol: tcp, FromPort: 5432, ToPort: 5432}
`
)

// databaseRules counts the app's outbound and the database's inbound rules for the database's port.
func (w world) databaseRules() (outbound, inbound int) {
	count := func(group, list string) (n int) {
		for _, rule := range w.rulesOf(group, list) {
			if fmt.Sprint(rule["FromPort"]) == "5432" {
				n++
			}
		}
		return n
	}
	return count("app", "SecurityGroupEgress"), count("db", "SecurityGroupIngress")
}

func (w world) wantBothGroupsOpen() {
	w.Helper()
	if outbound, inbound := w.databaseRules(); outbound == 0 || inbound == 0 {
		w.Fatalf("the app is cut off from its database: %d outbound and %d inbound rules", outbound, inbound)
	}
}

func (w world) deployGroups(template string, killAt int32, flags ...string) (exit int, out string) {
	return w.try(killAt, slices.Concat([]string{"deploy", w.WriteFile("net.yaml", template)}, unattended, flags)...)
}

func (w world) wantOneRuleEachWay(template string) {
	w.Helper()
	exit, out := w.deployGroups(template, 0, "--resume", "--allow-delete", "*")
	if outbound, inbound := w.databaseRules(); exit != deploy.ExitDone || outbound != 1 || inbound != 1 {
		w.Fatalf("exit %d with %d outbound and %d inbound rules:\n%s", exit, outbound, inbound, out)
	}
}

func TestGroupsKeepTheirInlineRulesUntilTheRulesThatNameEachOtherExist(t *testing.T) {
	for _, operation := range []string{"AuthorizeSecurityGroupEgress", "AuthorizeSecurityGroupIngress"} {
		t.Run(operation, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.wantOneRuleEachWay(groupsByRange)
				w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
				if exit, out := w.deployGroups(groupsByPeer, 0); exit == deploy.ExitDone {
					w.Fatalf("exit 0 although the call is denied:\n%s", out)
				}
				w.Cloud.ClearFaults()
				w.wantBothGroupsOpen()
				w.wantOneRuleEachWay(groupsByPeer)
			})
		})
	}
}

func TestAKilledEditOfTwoGroupsCutsNoTraffic(t *testing.T) {
	t.Parallel()
	for _, later := range []string{groupsByPeer, groupsByRange} {
		for killAt, wasKilled := int32(1), true; wasKilled; killAt++ {
			synctest.Test(t, func(t *testing.T) {
				w := world{library.New(t)}
				w.wantOneRuleEachWay(groupsByRange)
				exit, _ := w.deployGroups(groupsByPeer, killAt)
				wasKilled = exit < 0
				w.Logf("killed at point %d", killAt)
				w.wantBothGroupsOpen()
				w.wantOneRuleEachWay(later)
			})
		}
	}
}

func TestAGroupWithoutRoomForAllRulesSwapsThemInBatches(t *testing.T) {
	const count = 40
	group := func(cidr string) string {
		template := "Resources:\n  Db:\n    Type: AWS::EC2::SecurityGroup\n    Properties:\n      GroupDescription: db\n      SecurityGroupIngress:\n"
		for port := range count {
			template += fmt.Sprintf("        - {CidrIp: %s, IpProtocol: tcp, FromPort: %d, ToPort: %[2]d}\n", cidr, 1000+port)
		}
		return template
	}
	inWorld(t, func(w world) {
		deploys := func(cidr string, want int) {
			exit, out := w.deployGroups(group(cidr), 0)
			if rules := len(w.rulesOf("db", "SecurityGroupIngress")); exit != want || rules != count {
				w.Fatalf("exit %d with %d rules:\n%s", exit, rules, out)
			}
		}
		deploys("10.0.0.0/16", deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "AuthorizeSecurityGroupIngress", Kind: awssim.Denied, Times: -1})
		deploys("10.0.0.0/8", deploy.ExitError)
		w.Cloud.ClearFaults()
		deploys("10.0.0.0/8", deploy.ExitDone)
	})
}
