package deploy_test

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
)

const allowReads = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}`

// S42
func TestARoleWithAStrangersPolicyIsNotStripped(t *testing.T) {
	for _, c := range []struct{ add, remove, member, name string }{
		{"PutRolePolicy", "DeleteRolePolicy", "PolicyName", "theirs"},
		{"AttachRolePolicy", "DetachRolePolicy", "PolicyArn", readOnly},
	} {
		t.Run(c.add, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(role)))
			earlier := w.planDestroy()
			params := map[string]any{"RoleName": w.records()["Role"].Physical, c.member: c.name, "PolicyDocument": allowReads}
			w.stranger(c.add, params)
			before := len(w.sim.Log())
			if it := w.plan(w.graph(stack(role + "      Path: /moved/\n"))).Items[0]; it.Action != plan.Blocked {
				t.Errorf("the replacement is planned as %s", it.Action)
			}
			for _, p := range []*plan.Plan{earlier, w.planDestroy()} {
				o := w.run(deploy.Request{Plan: p, Approvals: approveAll(p)})
				if o.Exit != deploy.ExitBlocked || !strings.Contains(told(o), c.name) || len(w.changing(before)) > 0 {
					t.Errorf("exit %d, sent %v: %s", o.Exit, w.changing(before), told(o))
				}
			}
			w.stranger(c.remove, params)
			wantDone(t, w.destroy())
		})
	}
}

// S42
func TestPoliciesOfOtherRecordsDoNotBlockTheirRole(t *testing.T) {
	const more = `  Spread:
    Type: AWS::IAM::Policy
    Properties: {Roles: [!Ref Role], PolicyName: spread, PolicyDocument: ` + allowReads + `}
  Managed:
    Type: AWS::IAM::ManagedPolicy
    Properties: {Roles: [!Ref Role], PolicyDocument: ` + allowReads + `}
`
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack(role, attachment, policy, more)))
	wantDone(t, w.destroy())
}
