package scenarios

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

const anyPort = "any"

// An outboundForm is a template with one security group, and the port that its outbound rule allows.
type outboundForm struct {
	name, port, template string
}

func groupWith(name, port, inline, standalone string) outboundForm {
	rule := "CidrIp: 10.0.0.0/16, IpProtocol: tcp, FromPort: " + port + ", ToPort: " + port
	if port == anyPort {
		rule = `CidrIp: 0.0.0.0/0, IpProtocol: "-1", Description: all`
	}
	template := "Resources:\n  App: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: app"
	if inline != "" {
		template += ", " + inline + ": [{" + rule + "}]"
	}
	template += "}}\n"
	if standalone != "" {
		template += "  " + standalone + ": {Type: AWS::EC2::SecurityGroupEgress, Properties: {GroupId: !GetAtt App.GroupId, " + rule + "}}\n"
	}
	return outboundForm{name, port, template}
}

var (
	onlyDefault    = groupWith("the default rule", anyPort, "", "")
	inlineAll      = groupWith("an inline rule for all", anyPort, "SecurityGroupEgress", "")
	inlineDB       = groupWith("an inline rule", "5432", "SecurityGroupEgress", "")
	standaloneDB   = groupWith("a standalone rule", "5432", "", "Out")
	outboundEdits  = [][2]outboundForm{{onlyDefault, inlineDB}, {onlyDefault, standaloneDB}, {inlineAll, standaloneDB}}
	laterTemplates = []outboundForm{
		inlineDB, standaloneDB, inlineAll,
		groupWith("another inline rule", "443", "SecurityGroupEgress", ""),
		groupWith("another standalone rule", "443", "", "Out"),
		groupWith("a renamed rule", "5432", "", "ToDb"),
	}
)

// rulesOf returns the inline and standalone rules that the described group has in the direction of a list.
func (w world) rulesOf(description, list string) (rules []members) {
	isDescribed := func(group *awssim.Resource) bool { return group.Model["GroupDescription"] == description }
	groups := w.objects("AWS::EC2::SecurityGroup")
	group := groups[slices.IndexFunc(groups, isDescribed)]
	w.Must(json.Unmarshal([]byte(w.json(group.Model[list])), &rules))
	for _, rule := range w.objects("AWS::EC2::" + list) {
		rules = append(rules, rule.Model)
	}
	return rules
}

// outboundPorts returns the ports that the group App allows.
func (w world) outboundPorts() (ports []string) {
	for _, rule := range w.rulesOf("app", "SecurityGroupEgress") {
		if rule["IpProtocol"] == "-1" {
			ports = append(ports, anyPort)
		} else {
			ports = append(ports, fmt.Sprint(rule["FromPort"]))
		}
	}
	return ports
}

func (w world) deployGroup(form outboundForm, killAt int32, flags ...string) (exit int, out string) {
	return w.try(killAt, slices.Concat([]string{"deploy", w.WriteFile("net.yaml", form.template)}, unattended, flags)...)
}

func (w world) wantDatabaseReachable() {
	w.Helper()
	if ports := w.outboundPorts(); !slices.Contains(ports, anyPort) && !slices.Contains(ports, "5432") {
		w.Fatalf("the app is cut off from its database: the group allows %v", ports)
	}
}

// wantOnly deploys a template with every approval, and checks that the group has no other rule.
func (w world) wantOnly(form outboundForm) {
	w.Helper()
	exit, out := w.deployGroup(form, 0, "--resume", "--move", "none", "--allow-delete", "*", "--allow-replace", "AWS::EC2::*")
	if ports := w.outboundPorts(); exit != deploy.ExitDone || !slices.Equal(ports, []string{form.port}) {
		w.Fatalf("exit %d, and the group allows %v, want %s:\n%s", exit, ports, form.port, out)
	}
}

// forEachOutboundEdit runs a test for each edit that narrows a group's outbound traffic, and each template that may follow.
func forEachOutboundEdit(t *testing.T, test func(t *testing.T, before, after, later outboundForm)) {
	testtool.Long(t)
	t.Parallel()
	for _, edit := range outboundEdits {
		for _, later := range laterTemplates {
			t.Run(edit[0].name+" to "+edit[1].name+", then "+later.name, func(t *testing.T) { test(t, edit[0], edit[1], later) })
		}
	}
}

func TestAKilledOutboundEditLeavesTheGroupNeitherCutOffNorOpen(t *testing.T) {
	forEachOutboundEdit(t, func(t *testing.T, before, after, later outboundForm) {
		t.Parallel()
		for killAt, wasKilled := int32(1), true; wasKilled; killAt++ {
			synctest.Test(t, func(t *testing.T) {
				w := world{library.New(t)}
				w.wantOnly(before)
				exit, _ := w.deployGroup(after, killAt)
				wasKilled = exit < 0
				w.Logf("killed at point %d", killAt)
				w.wantDatabaseReachable()
				w.wantOnly(later)
			})
		}
	})
}

func TestARefusedOutboundEditLeavesTheGroupNeitherCutOffNorOpen(t *testing.T) {
	forEachOutboundEdit(t, func(t *testing.T, before, after, later outboundForm) {
		inWorld(t, func(w world) {
			w.wantOnly(before)
			for _, operation := range []string{"AuthorizeSecurityGroupEgress", "RevokeSecurityGroupEgress"} {
				w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
				if exit, out := w.deployGroup(after, 0); exit == deploy.ExitDone {
					w.Fatalf("exit 0 although %s is denied:\n%s", operation, out)
				}
				w.Cloud.ClearFaults()
				w.wantDatabaseReachable()
			}
			w.wantOnly(later)
		})
	})
}

func TestTheDependentOfAnOutboundRuleWaitsUntilTheDefaultRuleIsRevoked(t *testing.T) {
	inWorld(t, func(w world) {
		withDependent := standaloneDB
		withDependent.template += "  Jobs: {Type: AWS::SQS::Queue, DependsOn: Out}\n"
		w.wantOnly(onlyDefault)
		w.Cloud.AddFault(awssim.Fault{Operation: "RevokeSecurityGroupEgress", Kind: awssim.Denied, Times: -1})
		exit, out := w.deployGroup(withDependent, 0, "--parallel", "2") // With 1, no dependent starts early.
		if queues := len(w.objects(queueType)); exit != deploy.ExitError || queues > 0 {
			w.Fatalf("exit %d with %d queues, although the group is still open:\n%s", exit, queues, out)
		}
		w.Cloud.ClearFaults()
		w.wantOnly(withDependent)
	})
}

// withCacheRule adds a second outbound rule, which has to wait for a queue that depends on the group.
func withCacheRule(form outboundForm, after string) outboundForm {
	form.template += `  Cache: {Type: AWS::SQS::Queue, DependsOn: ` + after + `}
  ToCache:
    Type: AWS::EC2::SecurityGroupEgress
    DependsOn: Cache
    Properties: {GroupId: !GetAtt App.GroupId, CidrIp: 10.0.0.0/16, IpProtocol: tcp, FromPort: 6379, ToPort: 6379}
`
	return form
}

func TestAnOldOutboundRuleStaysUntilTheGroupHasItsLastNewRule(t *testing.T) {
	for name, edit := range map[string][2]outboundForm{
		"the default rule, for standalone rules": {onlyDefault, withCacheRule(standaloneDB, "Out")},
		"the default rule, for both kinds":       {onlyDefault, withCacheRule(inlineDB, "App")},
		"an inline rule":                         {inlineAll, withCacheRule(standaloneDB, "App")},
	} {
		for _, failsFirst := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " ", failsFirst), func(t *testing.T) {
				inWorld(t, func(w world) {
					w.wantOnly(edit[0])
					if failsFirst {
						w.Cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied, Times: -1})
						exit, out := w.deployGroup(edit[1], 0)
						if ports := w.outboundPorts(); exit == deploy.ExitDone || !slices.Contains(ports, anyPort) {
							w.Fatalf("exit %d, and the group allows only %v:\n%s", exit, ports, out)
						}
						w.Cloud.ClearFaults()
					}
					exit, out := w.deployGroup(edit[1], 0)
					ports := slices.Sorted(slices.Values(w.outboundPorts()))
					if exit != deploy.ExitDone || !slices.Equal(ports, []string{"5432", "6379"}) {
						w.Fatalf("exit %d, and the group allows %v:\n%s", exit, ports, out)
					}
				})
			})
		}
	}
}

func TestAKilledRevertLeavesTheGroupNeitherCutOffNorOpen(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for _, narrow := range []outboundForm{inlineDB, standaloneDB} {
		for _, later := range []outboundForm{narrow, onlyDefault} {
			for killAt, wasKilled := int32(1), true; wasKilled; killAt++ {
				synctest.Test(t, func(t *testing.T) {
					w := world{library.New(t)}
					w.wantOnly(onlyDefault)
					w.wantOnly(narrow)
					exit, _ := w.deployGroup(onlyDefault, killAt, "--allow-delete", "*")
					wasKilled = exit < 0
					w.Logf("%s, killed at point %d, then %s", narrow.name, killAt, later.name)
					w.wantDatabaseReachable()
					w.wantOnly(later)
				})
			}
		}
	}
}
