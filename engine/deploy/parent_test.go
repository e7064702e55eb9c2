package deploy_test

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
)

const roleA = role + "      RoleName: a\n"

// loseRoleA lets a stranger replace the role a, and give theirs an equal policy.
func (w *world) loseRoleA() {
	for _, name := range []string{"table", "write"} {
		w.stranger("DeleteRolePolicy", map[string]any{"RoleName": "a", "PolicyName": name})
	}
	w.stranger("DeleteRole", map[string]any{"RoleName": "a"})
	w.stranger("CreateRole", map[string]any{"RoleName": "a", "AssumeRolePolicyDocument": trustPolicy("lambda")})
	w.stranger("PutRolePolicy", map[string]any{"RoleName": "a", "PolicyName": "write",
		"PolicyDocument": `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["s3:PutObject","s3:GetObject"],"Resource":"*"}]}`})
	w.elapse()
}

// wantStopped runs a request that must block id for this reason, and send nothing.
func (w *world) wantStopped(r deploy.Request, id string, why words.Code) {
	w.t.Helper()
	n := len(w.sim.Log())
	if o := w.run(r); o.Exit != deploy.ExitBlocked || len(w.changing(n)) > 0 || !r.Plan.Item(id, 0).Why.Has(why) {
		w.t.Errorf("exit %d, sent %v: %s", o.Exit, w.changing(n), problems(o))
	}
}

func (w *world) forgetRecord(id string) {
	r := w.records()[id]
	w.exits(0, w.forget(deploy.ForgetRequest{ID: id, Gen: r.Gen, Rev: r.Rev}))
}

// S20
func TestTheChildOfAStrangersParentIsLeftAlone(t *testing.T) {
	testtool.Long(t)
	text := stack(roleA, asCDK(policy))
	for name, request := range map[string]func(*world) deploy.Request{
		"destroy":  func(w *world) deploy.Request { return approved(w.planDestroy(), nil) },
		"rollback": func(w *world) deploy.Request { return approved(w.planRollback(w.runs()[0].ID), nil) },
		"remove":   func(w *world) deploy.Request { return w.request(stack(roleA)) },
		"update":   func(w *world) deploy.Request { return w.request(strings.Replace(text, "s3:PutObject", "s3:*", 1)) },
		"only": func(w *world) deploy.Request {
			r := w.records()["Policy"]
			p, err := planner.MakeRemoval(t.Context(), w.planEnv(), w.stack, r.Ref())
			must(w.t, err)
			return approved(p, nil)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(text))
			earlier := request(w)
			w.loseRoleA()
			n := len(w.sim.Log())
			w.run(earlier)
			w.run(request(w))
			if _, recorded := w.records()["Policy"]; len(w.changing(n)) > 0 || recorded != (name == "update") {
				t.Errorf("sent %v; still recorded: %v", w.changing(n), recorded)
			}
		})
	}
	t.Run("until the parent is taken over", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(text))
		w.loseRoleA()
		wantDone(t, w.adopting(strings.Replace(text, "s3:PutObject", "s3:*", 1), "Role"))
	})
	t.Run("also where another parent is ours", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(policyOn("!Ref A, !Ref B, !Ref C")))
		w.loseRoleA()
		w.wantStopped(w.request(policyOn("!Ref B")), "Policy", words.ParentLost)
		w.wantStopped(approved(w.planDestroy(), nil), "Policy", words.RemoveFromOthers)
	})
}

// S20
func TestAParentOfAnotherStackIsChecked(t *testing.T) {
	const child = `  Policy: {Type: AWS::IAM::RolePolicy, Properties: {RoleName: a, PolicyName: write, PolicyDocument:
    {Version: "2012-10-17", Statement: [{Effect: Allow, Action: ["s3:PutObject", "s3:GetObject"], Resource: "*"}]}}}
`
	w := newWorld(t)
	wantDone(t, w.deploy(stack(roleA)))
	w.stack.Name = "child"
	destroy := func(wantCalls int) {
		t.Helper()
		n := len(w.sim.Log())
		if wantDone(t, w.run(approved(w.planDestroy(), nil))); len(w.changing(n)) != wantCalls {
			t.Errorf("sent %v", w.changing(n))
		}
	}
	wantDone(t, w.deploy(stack(child)))
	w.elapse()
	w.loseRoleA()
	destroy(0)

	wantDone(t, w.deploy(stack(strings.Replace(child, "write", "later", 1)))) // ours, though on the stranger's role
	destroy(1)
}

// S22
func TestChildrenBlockADeleteFirstReplacement(t *testing.T) {
	testtool.Long(t)
	const moved = roleA + "      Path: /moved/\n"
	const image = `  Code: {Type: AWS::Lambda::Function, Properties: {FunctionName: orders, Role: !GetAtt Role.Arn, PackageType: Image,
    Code: {ImageUri: "123456789012.dkr.ecr.eu-west-1.amazonaws.com/x:1"}}}
`
	for name, c := range map[string]struct{ id, before, after, child string }{
		"policy":     {"Role", roleA, moved, asCDK(policy)},
		"permission": {"Code", role + code, role + image, permission},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			wantDone(t, w.deploy(stack(c.before, c.child)))
			w.wantStopped(w.request(stack(c.after, c.child)), c.id, words.HasChildren)
			unapproved := w.request(stack(c.after))
			unapproved.Approvals = slices.DeleteFunc(unapproved.Approvals, func(a plan.ApprovedItem) bool { return a.ID != c.id })
			if n := len(w.sim.Log()); w.run(unapproved).Exit != deploy.ExitBlocked || len(w.changing(n)) > 0 {
				t.Errorf("the child stays, but the run sent %v", w.changing(n))
			}
			wantDone(t, w.deploy(stack(c.after)))
			wantDone(t, w.deploy(stack(c.after, c.child)))
			w.wantNoop(stack(c.after, c.child))
		})
	}
}

// S26
func TestAMemberIsNotLostBetweenAListAndItsOwnResource(t *testing.T) {
	testtool.Long(t)
	const queue = "Protocol: sqs, Endpoint: !GetAtt Queue.Arn"
	const topic = "  Queue: {Type: AWS::SQS::Queue}\n  Owner:\n    Type: AWS::SNS::Topic\n    Properties:\n      TopicName: news\n"
	for name, c := range map[string]struct{ owner, list, member string }{
		"subscription": {topic, "      Subscription: [{" + queue + "}]\n",
			"  Member: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref Owner, " + queue + "}}\n"},
		"attachment": {role, "      ManagedPolicyArns: ['" + readOnly + "']\n", strings.Replace(attachment, "Attachment:", "Member:", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			w, inline, separate := newWorld(t, quickCloud), stack(c.owner, c.list), stack(c.owner, c.member)
			wantDone(t, w.deploy(separate))
			w.wantStopped(w.request(inline), "Member", words.NowInList)
			w.wantStopped(w.request(separate), "Member", words.LeavesList)
			w.forgetRecord("Member")
			w.wantNoop(inline)
			w.wantStopped(w.request(separate), "Member", words.LeavesList)
			w.exits(deploy.ExitBlocked, w.adopting(separate, "Member"))
			w.wantNoop(inline)
			wantDone(t, w.deploy(stack(c.owner)))
			wantDone(t, w.deploy(separate))
			w.wantNoop(separate)
		})
	}
}

func TestAPolicyChangesItsTypeWithoutAGap(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, asCDK(policy))))
	w.wantStopped(w.request(stack(role, policy)), "Policy", words.OnlyTypeChanged)
	w.forgetRecord("Policy")
	wantDone(t, w.adopting(stack(role, policy), "Policy"))
	w.wantNoop(stack(role, policy))
}

// S22
func TestOurInstanceProfileBlocksDeletingItsRoleFirst(t *testing.T) {
	const profile = "  Profile: {Type: AWS::IAM::InstanceProfile, Properties: {InstanceProfileName: a, Roles: [!Ref Role]}}\n"
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack(roleA, profile)))
	w.wantStopped(w.request(stack(roleA, "      Path: /moved/\n", profile)), "Role", words.HasChildren)
}
