package review_test

import (
	"fmt"
	"strings"
	"testing"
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
