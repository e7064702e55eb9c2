package forecast_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func TestPoliciesThatShareAHolderAreOneObject(t *testing.T) {
	queues := queue("A", "") + "," + queue("B", "")
	on := func(id string, holders ...string) string {
		return declare(id, "AWS::SQS::QueuePolicy", `"Queues": [`+strings.Join(holders, ",")+`], `+toEveryone)
	}
	a, b := ref("A"), ref("B")
	for name, c := range map[string]struct {
		old, next string
		fails     bool
	}{
		"split":      {resources(queues, on("Old", a, b)), resources(queues, on("New", a), on("Other", b)), true},
		"split off":  {resources(queues, on("Old", a, b)), resources(queues, on("Old", a), on("New", b)), true},
		"merged":     {resources(queues, on("Old", a), on("New", b)), resources(queues, on("New", a, b)), true},
		"not shared": {resources(queues, on("Old", a)), resources(queues, on("New", b)), false},
		"under another type": {
			resources(workerRole(""), workerPolicy("work", `"DependsOn": "Owner"`)),
			resources(workerRole(""), declare("New", "AWS::IAM::RolePolicy", `"RoleName": "worker", `+policyNamed("work"))), true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(c.old)
				if o := w.forecast(c.next).Item("New", 0).Outlook; o.WouldFail() != c.fails {
					w.Errorf("it fails for %q", o.Fails)
				}
			})
		})
	}
}

const (
	openPolicy = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "sqs:*", "Resource": "*"}]}`
	toEveryone = `"PolicyDocument": ` + openPolicy
)

func TestANewPropertyOverwritesWhatSomebodyHasSet(t *testing.T) {
	timeout := func(seconds int) string { return resources(jobs(fmt.Sprintf(`, "VisibilityTimeout": %d`, seconds))) }
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.rows(w.forecast(timeout(60)), "Jobs update")
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"VisibilityTimeout": "99"})
		w.rows(w.forecast(timeout(60)), "Jobs update [drift]")
		w.rows(w.forecast(timeout(99)), "Jobs update")
	})
}

func TestAnOpenPolicyThatNoResourceDeclaresIsDrift(t *testing.T) {
	inWorld(t, func(w *world) {
		template := resources(jobs(""), queue("Open", ""), declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Open"}], `+toEveryone))
		w.build(template)
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"Policy": openPolicy})
		w.request.RevertDrift = true // CloudFormation does not know of that policy.
		p := w.forecast(template)
		w.rows(p, "Jobs noop [drift]")
		if opened := p.Item("Jobs", 0).Outlook.Opened; len(opened) != 1 {
			w.Errorf("it opens %+v", opened)
		}
	})
}

func TestADenialThatIsGoneHasOpenedAccess(t *testing.T) {
	inWorld(t, func(w *world) {
		denial := strings.Replace(toEveryone, "Allow", "Deny", 1)
		template := resources(jobs(""), declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}], `+denial))
		w.build(template)
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"Policy": ""})
		if opened := w.forecast(template).Item("Policy", 0).Outlook.Opened; len(opened) != 1 {
			w.Errorf("it opens %+v", opened)
		}
	})
}

func TestANameIsTakenWhateverIdentifiesItsObject(t *testing.T) {
	for typ, properties := range map[string]string{
		"AWS::IAM::ManagedPolicy":                  `"ManagedPolicyName": %q, ` + sending,
		"AWS::ElasticLoadBalancingV2::TargetGroup": `"Name": %q, "TargetType": "lambda"`,
	} {
		t.Run(typ, func(t *testing.T) {
			named := func(name string) string { return declare("It", typ, fmt.Sprintf(properties, name)) }
			inWorld(t, func(w *world) {
				w.must(w.cloud.BuildStack("other", nil, resources(named("taken"))))
				w.build(resources(jobs("")))
				w.says(w.forecast(resources(jobs(""), named("taken"))), "It", words.FailsNameTaken)
				w.rows(w.forecast(resources(jobs(""), named("free"))), "It create")
			})
		})
	}
}

func TestADNSRecordCannotBeDeclaredAnew(t *testing.T) {
	template := func(id, name string) string {
		return resources(declare("Zone", "AWS::Route53::HostedZone", `"Name": "shop.test"`), declare(id, "AWS::Route53::RecordSet",
			fmt.Sprintf(`"HostedZoneId": {"Ref": "Zone"}, "Name": %q, "Type": "A", "TTL": "60", "ResourceRecords": ["10.0.0.1"]`, name)))
	}
	inWorld(t, func(w *world) {
		w.build(template("Old", "a.shop.test."))
		w.rows(w.forecast(template("New", "a.shop.test")), "New create [failure]", "Old delete [delete]")
		w.rows(w.forecast(template("New", "b.shop.test")), "New create", "Old delete [delete]")
	})
}

func TestWhatIsMadeAgainOpensWhatSomebodyHadClosed(t *testing.T) {
	firewall := func(description string) string {
		return resources(vpc("V"), declare("G", "AWS::EC2::SecurityGroup", fmt.Sprintf(`"GroupDescription": %q, "VpcId": {"Ref": "V"},
			"SecurityGroupIngress": [{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"}]`, description)))
	}
	inWorld(t, func(w *world) {
		w.build(firewall("old"))
		w.do("RevokeSecurityGroupIngress", "GroupId", w.forecast(firewall("old")).Item("G", 0).Physical,
			"IpPermissions", []any{map[string]any{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": []any{map[string]any{"CidrIp": "0.0.0.0/0"}}}})
		w.rows(w.forecast(firewall("new")), "G replace [delete access drift]")
	})
	inWorld(t, func(w *world) {
		template := resources(jobs(""), declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}], `+toEveryone))
		w.build(template)
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"Policy": ""})
		w.request.RevertDrift = true
		w.rows(w.forecast(template), "Policy create [access drift]")
	})
}

func TestOneHoldersCopyOfAPolicyIsComparedToo(t *testing.T) {
	for _, other := range []string{"alarms", "mail"} { // The first holder's copy stands for all in a read.
		inWorld(t, func(w *world) {
			narrow := strings.Replace(toEveryone, `"Principal": "*"`, `"Principal": {"Service": "sns.amazonaws.com"}`, 1)
			template := resources(jobs(""), queue("Other", fmt.Sprintf(`"QueueName": %q`, other)),
				declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}, {"Ref": "Other"}], `+narrow))
			w.build(template)
			w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"Policy": openPolicy})
			o := w.forecast(template).Item("Policy", 0).Outlook
			if len(o.Opened) != 1 || len(o.Drift) != 1 || o.Drift[0].Path.Top() != "PolicyDocument" {
				w.Errorf("beside %s, it has %+v and opens %+v", other, o.Drift, o.Opened)
			}
		})
	}
}

func TestANewPolicyMeetsOneThatWasMadeByHand(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.do("SetQueueAttributes", "QueueUrl", jobsURL, "Attributes", map[string]any{"Policy": strings.Replace(openPolicy, "Allow", "Deny", 1)})
		p := w.forecast(resources(jobs(""), declare("Policy", "AWS::SQS::QueuePolicy", `"Queues": [{"Ref": "Jobs"}], `+toEveryone)))
		w.rows(p, "Policy create [failure access]")
	})
}
