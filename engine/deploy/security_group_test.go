package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

const (
	allOut  = "out -1 -1 0.0.0.0/0"
	webIn   = "{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16}"
	mailOut = "IpProtocol: tcp, FromPort: 25, ToPort: 25, CidrIp: 10.0.0.0/16"
)

// firewall is the group Firewall with further properties, each on a line.
func firewall(properties ...string) string {
	return "  Firewall:\n    Type: AWS::EC2::SecurityGroup\n    Properties:\n      " +
		strings.Join(append(properties, "GroupDescription: web"), "\n      ") + "\n"
}

func standalone(id, direction, properties string) string {
	return fmt.Sprintf("  %s: {Type: AWS::EC2::SecurityGroup%s, Properties: {GroupId: !GetAtt Firewall.GroupId, %s}}\n", id, direction, properties)
}

// wantRules compares all rules of Firewall, each written as direction, protocol, first port, range and description.
func (w *world) wantRules(want ...string) {
	w.t.Helper()
	group := w.records()["Firewall"]
	p, _ := w.cloud.Provider(group.Type)
	o, err := p.Read(w.t.Context(), group.Key)
	must(w.t, err)
	var got []string
	for direction, list := range map[string]string{"in": "SecurityGroupIngress", "out": "SecurityGroupEgress"} {
		for _, rule := range o.Params[list].Items() {
			line := direction
			for _, name := range []string{"IpProtocol", "FromPort", "CidrIp", "Description"} {
				line += " " + rule.Get(name).Reveal()
			}
			got = append(got, strings.Join(strings.Fields(line), " "))
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		w.t.Errorf("the group has %q, want %q", got, want)
	}
}

// deploysRules deploys resources, and wants these rules and nothing left to do.
func (w *world) deploysRules(resources string, want ...string) {
	w.t.Helper()
	w.exits(0, w.deploy(stack(resources)))
	w.wantRules(want...)
	w.wantNoop(stack(resources))
}

func (w *world) strangerAuthorizes(port string) {
	w.stranger("AuthorizeSecurityGroupIngress", map[string]any{"GroupId": w.records()["Firewall"].Physical, "IpPermissions": []any{
		map[string]any{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "IpRanges": []any{map[string]any{"CidrIp": "10.0.0.0/16"}}}}})
}

func TestTheDefaultOutboundRuleGoesWithTheFirstOwnOne(t *testing.T) {
	testtool.Long(t)
	const everything = `IpProtocol: "-1", CidrIp: 0.0.0.0/0`
	const nothing = "{IpProtocol: icmp, FromPort: 252, ToPort: 86, CidrIp: 255.255.255.255/32, Description: none}"
	const mail = "out tcp 25 10.0.0.0/16"
	t.Run("inline", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall(), allOut)
		w.deploysRules(firewall("SecurityGroupEgress: [{"+mailOut+"}]"), mail)
		w.deploysRules(firewall(), allOut)
	})
	t.Run("standalone", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall()+standalone("Mail", "Egress", mailOut), mail)
		w.deploysRules(firewall())
	})
	t.Run("the CDK's group that allows nothing, and then mail", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall("SecurityGroupEgress: ["+nothing+"]"), "out icmp 252 255.255.255.255/32 none")
		w.deploysRules(firewall()+standalone("Mail", "Egress", mailOut), mail)
	})
	t.Run("the CDK's group that allows everything", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall("SecurityGroupEgress: [{"+everything+", Description: all}]"), allOut+" all")
	})
	t.Run("an inline rule that equals it", func(t *testing.T) {
		w := newWorld(t)
		w.deploysRules(firewall("SecurityGroupEgress: [{"+everything+"}]"), allOut)
		w.deploysRules(firewall("SecurityGroupEgress: [{"+everything+", Description: all}]"), allOut+" all")
		if n := w.executed("RevokeSecurityGroupEgress"); n > 0 {
			t.Errorf("traffic was cut off %d times", n)
		}
	})
	t.Run("a standalone rule that equals it", func(t *testing.T) {
		w := newWorld(t)
		all := standalone("All", "Egress", everything)
		w.deploysRules(firewall()+all, allOut)
		w.deploysRules(firewall("SecurityGroupEgress: [{"+mailOut+"}]")+all, allOut, mail)
	})
	t.Run("two standalone rules that equal the two defaults", func(t *testing.T) {
		w := newWorld(t)
		both := firewall() + standalone("All", "Egress", everything) + standalone("Six", "Egress", `IpProtocol: "-1", CidrIpv6: "::/0"`)
		w.deploysRules(both, "out -1 -1", allOut)
	})
	for _, operation := range []string{"RevokeSecurityGroupEgress", "AuthorizeSecurityGroupEgress"} {
		for name, resources := range map[string]string{
			"inline":     firewall("SecurityGroupEgress: [{" + mailOut + "}]"),
			"standalone": firewall() + standalone("Mail", "Egress", mailOut),
		} {
			t.Run(name+" after a failed "+operation, func(t *testing.T) {
				w := newWorld(t)
				w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied})
				w.exits(1, w.deploy(stack(resources)))
				w.deploysRules(resources, mail)
			})
		}
	}
}

// S12
func TestTheDefaultOutboundRuleGoesAlthoughAReadMissesIt(t *testing.T) {
	for _, resources := range []string{firewall("SecurityGroupEgress: [{" + mailOut + "}]"), firewall() + standalone("Mail", "Egress", mailOut)} {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "DescribeSecurityGroupRules", Kind: awssim.Lag, Delay: 5 * time.Second, Times: -1})
		wantDone(t, w.deploy(stack(resources)))
		w.wantRules("out tcp 25 10.0.0.0/16")
	}
}

// S12
func TestAnOwnRuleForAllTrafficStaysAlthoughAReadMissesIt(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "DescribeSecurityGroupRules", Kind: awssim.Lag, Delay: 5 * time.Second, Times: -1})
	group := firewall(`SecurityGroupEgress: [{IpProtocol: "-1", CidrIp: 0.0.0.0/0, Description: all}]`)
	wantDone(t, w.deploy(stack(group, standalone("Mail", "Egress", mailOut))))
	w.wantRules(allOut+" all", "out tcp 25 10.0.0.0/16")
}

// S26
func TestAGroupsUpdateKeepsTheRulesOfOthers(t *testing.T) {
	w := newWorld(t)
	ssh := standalone("Ssh", "Ingress", "IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.0/16")
	w.deploysRules(firewall("SecurityGroupIngress: ["+webIn+"]")+ssh, "in tcp 22 10.0.0.0/16", "in tcp 443 10.0.0.0/16", allOut)
	w.strangerAuthorizes("9000")
	w.deploysRules(firewall()+ssh, "in tcp 22 10.0.0.0/16", "in tcp 9000 10.0.0.0/16", allOut)
}

// S61, S81. The group also hands its inbound rule over to a standalone rule, which must not settle the owed revoke.
func TestTheDefaultOutboundRuleGoesOnceTheGroupHasAllItsOwn(t *testing.T) {
	const web, mail = "in tcp 443 10.0.0.0/16", "out tcp 25 10.0.0.0/16"
	w := newWorld(t)
	w.deploysRules(firewall("SecurityGroupIngress: ["+webIn+"]"), web, allOut)
	edited := firewall("SecurityGroupEgress: [{"+mailOut+"}]") + standalone("Web", "Ingress", strings.Trim(webIn, "{}")) +
		standalone("Dns", "Egress", "IpProtocol: udp, FromPort: 53, ToPort: 53, CidrIp: 10.0.0.0/16")
	o := w.run(w.withholding(stack(edited), "Dns"))
	w.exits(4, o)
	if got := result(o, "Firewall"); got != event.Skipped {
		t.Errorf("the group still allows all traffic, but its update is %s", got)
	}
	w.wantRules(web, allOut, mail)
	w.deploysRules(edited, web, mail, "out udp 53 10.0.0.0/16")
}

func TestARulesDescriptionChangesInPlace(t *testing.T) {
	w := newWorld(t)
	for _, description := range []string{"", "one", "two", ""} {
		property := ""
		if description != "" {
			property = ", Description: " + description
		}
		inline := firewall("SecurityGroupIngress: [" + strings.Replace(webIn, "}", property+"}", 1) + "]")
		w.deploysRules(inline+standalone("Mail", "Egress", mailOut+property),
			strings.TrimSpace("in tcp 443 10.0.0.0/16 "+description), strings.TrimSpace("out tcp 25 10.0.0.0/16 "+description))
	}
	if n := w.executed("AuthorizeSecurityGroupIngress") + w.executed("AuthorizeSecurityGroupEgress"); n != 2 {
		t.Errorf("rules were added %d times, want each of the two once", n)
	}
}

func TestRulesAreComparedAsEC2SpellsThem(t *testing.T) {
	w := newWorld(t)
	w.deploysRules(firewall(`SecurityGroupIngress: [
        {IpProtocol: 6, FromPort: "80", ToPort: "80", CidrIp: 10.0.0.7/16}, {IpProtocol: TCP, FromPort: 80, ToPort: 80, CidrIp: 10.0.0.0/16},
        {IpProtocol: -1, FromPort: 0, ToPort: 65535, CidrIp: 10.1.0.0/16}, {IpProtocol: 50, CidrIp: 10.2.0.0/16}]`)+
		standalone("Dns", "Ingress", "IpProtocol: 17, FromPort: 53, ToPort: 53, CidrIp: 10.3.1.1/16"),
		"in -1 -1 10.1.0.0/16", "in 50 -1 10.2.0.0/16", "in tcp 80 10.0.0.0/16", "in udp 53 10.3.0.0/16", allOut)
	w.deploysRules(firewall(), allOut)
}

// S31: a read has more than the template said of these rules.
func TestADroppedRuleIsRevokedAlthoughEC2FilledPartsIn(t *testing.T) {
	const peer = "  Peer: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: peer}}\n"
	for rule, shown := range map[string]string{
		"{IpProtocol: -1, CidrIp: 0.0.0.0/0}":                                                      "in -1 -1 0.0.0.0/0",
		"{IpProtocol: tcp, FromPort: 22, ToPort: 22, SourceSecurityGroupId: !GetAtt Peer.GroupId}": "in tcp 22",
	} {
		w := newWorld(t)
		w.deploysRules(peer+firewall("SecurityGroupIngress: ["+rule+", "+webIn+"]"), shown, "in tcp 443 10.0.0.0/16", allOut)
		w.deploysRules(peer+firewall("SecurityGroupIngress: ["+webIn+"]"), "in tcp 443 10.0.0.0/16", allOut)
	}
}

func TestGroupsCanBeNamedInRules(t *testing.T) {
	const peer = "  Peer: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: peer}}\n"
	const ssh = `  Ssh:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupName: !Ref Firewall, SourceSecurityGroupName: !Ref Peer, IpProtocol: tcp, FromPort: 22, ToPort: 22}
`
	const web = "SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 80, ToPort: 80, SourceSecurityGroupName: !Ref Peer%s}]"
	w := newWorld(t)
	w.deploysRules(peer+firewall(fmt.Sprintf(web, ""))+ssh, "in tcp 22", "in tcp 80", allOut)
	w.deploysRules(peer+firewall(fmt.Sprintf(web, ", Description: web"))+ssh, "in tcp 22", "in tcp 80 web", allOut)
	w.deploysRules(peer+firewall(), allOut)
}

func TestARuleStaysIfItsSourceIsOnlyNamedInAnotherWay(t *testing.T) {
	const peer = "  Peer: {Type: AWS::EC2::SecurityGroup, Properties: {GroupName: peer, GroupDescription: peer}}\n"
	const byID = "SourceSecurityGroupId: !GetAtt Peer.GroupId"
	w := newWorld(t)
	for _, source := range []string{byID, "SourceSecurityGroupName: peer", byID} {
		w.deploysRules(peer+firewall("SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 80, ToPort: 80, "+source+"}]"), "in tcp 80", allOut)
	}
}

func TestAStrangersEqualRuleIsNotOurs(t *testing.T) {
	w := newWorld(t)
	w.deploysRules(firewall(), allOut)
	w.strangerAuthorizes("22")
	ssh := stack(firewall(), standalone("Ssh", "Ingress", "IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.0/16"))
	if o := w.deploy(ssh); result(o, "Ssh") == event.Done || len(w.records()["Ssh"].Key) > 0 {
		t.Errorf("the rule was taken for ours: %s", problems(o))
	}
	w.deploy(stack(firewall()))
	w.wantRules("in tcp 22 10.0.0.0/16", allOut)
}

func TestALostAnswerLeavesGroupsRulesAndProfilesProvablyOurs(t *testing.T) {
	testtool.Long(t)
	text := stack(role, profile, firewall("SecurityGroupIngress: ["+webIn+"]"), standalone("Mail", "Egress", mailOut))
	for _, operation := range []string{"CreateSecurityGroup", "AuthorizeSecurityGroupIngress", "AuthorizeSecurityGroupEgress", "CreateInstanceProfile"} {
		t.Run(operation, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.ExecutedUnanswered})
			wantDone(t, w.deploy(text))
			w.wantRules("in tcp 443 10.0.0.0/16", "out tcp 25 10.0.0.0/16")
			for id, r := range w.records() {
				if r.Origin == record.Presumed {
					t.Errorf("%s is only probably ours", id)
				}
			}
			if n := w.executed(operation); n != 1 {
				t.Errorf("it was carried out %d times", n)
			}
			w.wantNoop(text)
		})
	}
}
