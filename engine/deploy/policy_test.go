package deploy_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// inline are the names of the policies on the only role.
func (w *world) inline() []string {
	w.t.Helper()
	if len(w.sim.State().Roles) != 1 {
		w.t.Fatal("there are", len(w.sim.State().Roles), "roles")
	}
	return slices.Sorted(maps.Keys(w.sim.State().Roles[0].Inline))
}

// denied is the statement of somebody else's policy.
const denied = `{"Effect":"Deny","Action":"*","Resource":"*"}`

// putPolicy lets somebody else put a policy on the only role.
func (w *world) putPolicy(name, statement string) {
	w.t.Helper()
	w.stranger("PutRolePolicy", map[string]any{"RoleName": w.sim.State().Roles[0].Name, "PolicyName": name,
		"PolicyDocument": `{"Version":"2012-10-17","Statement":` + statement + `}`})
}

// asCDK rewrites each AWS::IAM::RolePolicy as an AWS::IAM::Policy.
func asCDK(text string) string {
	return strings.NewReplacer("AWS::IAM::RolePolicy", "AWS::IAM::Policy", "RoleName: !Ref Role", "Roles: [!Ref Role]").Replace(text)
}

// S26: a role's own Policies and a separate policy resource do not remove each other.
func TestARoleAndAPolicyOnItLeaveEachOtherAlone(t *testing.T) {
	testtool.Long(t)
	w := newWorld(t)
	text := asCDK(stack(role, policy))
	wantDone(t, w.deploy(text))
	if got := w.inline(); !slices.Equal(got, []string{"table", "write"}) {
		t.Errorf("the role has %v", got)
	}
	w.wantNoop(text)
	for why, c := range map[string]struct {
		text string
		want []string
	}{
		"another document":                 {strings.Replace(text, "s3:GetObject", "s3:DeleteObject", 1), []string{"table", "write"}},
		"the role's own has another name":  {strings.Replace(text, "PolicyName: table", "PolicyName: rows", 1), []string{"rows", "write"}},
		"the role has none of its own":     {strings.Replace(text, role[strings.Index(role, "      Policies:"):], "", 1), []string{"write"}},
		"the policy has another name":      {strings.Replace(text, "PolicyName: write", "PolicyName: put", 1), []string{"put", "table"}},
		"the policy is no part any longer": {stack(role), []string{"table"}},
	} {
		t.Run(why, func(t *testing.T) {
			w.t = t
			for _, step := range []struct {
				text string
				want []string
			}{{c.text, c.want}, {text, []string{"table", "write"}}} {
				wantDone(t, w.deploy(step.text))
				if got := w.inline(); !slices.Equal(got, step.want) {
					t.Errorf("the role has %v, want %v", got, step.want)
				}
				w.wantNoop(step.text)
			}
		})
	}
	w.t = t
	wantDone(t, w.destroy())
	if n := len(w.sim.State().Roles); n != 0 || len(w.records()) != 0 {
		t.Errorf("%d roles and %d records are left", n, len(w.records()))
	}
}

// S5, S9, S20: a policy has no tags or identity. The evidence is its earlier absence and its document.
func TestAPolicyIsIdentifiedByItsDocument(t *testing.T) {
	testtool.Long(t)
	text := stack(role, policy)
	t.Run("one that was there before is foreign, the role's own too", func(t *testing.T) {
		for _, name := range []string{"write", "table"} {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(role)))
			if name == "write" {
				w.putPolicy(name, denied)
			}
			before := len(w.sim.Log())
			if o := w.deploy(strings.Replace(text, "PolicyName: write", "PolicyName: "+name, 1)); o.Exit != deploy.ExitBlocked ||
				len(w.changing(before)) != 0 {
				t.Errorf("%s: exit %d: %s", name, o.Exit, problems(o))
			}
		}
	})
	t.Run("killed in its create, it is presumed ours, and deleted only with an approval of its own", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(role)))
		w.killed(text, sending("Policy"))
		w.elapse()
		w.wantRow("Policy", "5")
		wantDone(t, w.deploy(text))
		if r := w.records()["Policy"]; r.Origin != record.Presumed || w.executed("PutRolePolicy") != 2 {
			t.Errorf("by %s after %d puts", r.Origin, w.executed("PutRolePolicy"))
		}
		w.wantNoop(text)
		if it := w.planDestroy().Item("Policy", 0); !slices.Contains(it.Needs, plan.ApprovalPresumed) {
			t.Errorf("its deletion needs %v", it.Needs)
		}
		wantDone(t, w.destroy())
	})
	t.Run("killed in its create, and a stranger's is there then", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(role)))
		w.killed(text, sending("Policy"))
		w.putPolicy("write", denied)
		w.elapse()
		w.wantRow("Policy", "7")
		before := len(w.sim.Log())
		w.deploy(text)
		w.destroy()
		if sent := w.changing(before); len(sent) != 0 {
			t.Errorf("sent %v", sent)
		}
	})
	t.Run("one that somebody spelled in another way is the same, and is deleted", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(text))
		w.putPolicy("write", `{"Effect":"Allow","Action":["s3:GetObject","s3:PutObject"],"Resource":["*"]}`)
		w.wantNoop(text)
		wantDone(t, w.destroy())
	})
	t.Run("one that somebody changed is not deleted, but put back by a deploy", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(text))
		w.putPolicy("write", denied)
		if o := w.destroy(); result(o, "Policy") != event.Blocked || !slices.Contains(w.inline(), "write") {
			t.Errorf("%s; the role has %v", problems(o), w.inline())
		}
		wantDone(t, w.deploy(text))
		w.wantNoop(text)
	})
}

// S3: both types put the same objects on a role.
func TestAPolicyOfTwoTypesIsOneObject(t *testing.T) {
	testtool.Long(t)
	again := asCDK(strings.Replace(policy, "Policy:", "Again:", 1))
	t.Run("named twice in one template, neither is put", func(t *testing.T) {
		w := newWorld(t)
		text := strings.Replace(stack(role, policy, again), "Properties:\n", "Properties:\n      RoleName: app\n", 1)
		if o := w.deploy(text); result(o, "Policy") != event.Blocked || result(o, "Again") != event.Blocked || w.executed("PutRolePolicy") != 1 {
			t.Errorf("%d puts: %s", w.executed("PutRolePolicy"), problems(o))
		}
	})
	t.Run("named a second time later, the first stays", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(role, policy)))
		if o := w.adopting(stack(role, policy, again), "Again"); result(o, "Again") != event.Blocked || result(o, "Policy") != event.Unchanged {
			t.Errorf("%s", problems(o))
		}
	})
	t.Run("named anew as the other type, approving its delete is not enough", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(role, policy)))
		o := w.run(w.allowing(stack(role, again), "Policy", plan.ApprovalDelete))
		if result(o, "Again") != event.Blocked || result(o, "Policy") != event.Skipped || w.executed("DeleteRolePolicy") != 0 {
			t.Errorf("%s", problems(o))
		}
	})
	t.Run("one name on two roles is two", func(t *testing.T) {
		w := newWorld(t)
		other := strings.NewReplacer("Role:\n", "Other:\n", "Policy:\n", "Again:\n", "!Ref Role", "!Ref Other")
		text := stack(role, asCDK(policy), other.Replace(role), other.Replace(asCDK(policy)))
		wantDone(t, w.deploy(text))
		w.wantNoop(text)
		wantDone(t, w.deploy(stack(role, asCDK(policy), other.Replace(role))))
		for _, r := range w.sim.State().Roles {
			if _, there := r.Inline["write"]; there != strings.Contains(r.Name, "-Role-") {
				t.Errorf("%s has %v", r.Name, slices.Collect(maps.Keys(r.Inline)))
			}
		}
	})
}

// S26: a policy that the role also declares is neither overwritten nor deleted.
func TestAPolicyThatItsRoleNamesTooIsRefused(t *testing.T) {
	testtool.Long(t)
	own := strings.Replace(role, "PolicyName: table", "PolicyName: write", 1)
	for name, c := range map[string]struct{ alone, both, only string }{
		"an inline policy":   {stack(role, policy), stack(own, policy), stack(own)},
		"one as the CDK's":   {stack(role, asCDK(policy)), stack(own, asCDK(policy)), stack(own)},
		"an attached policy": {stack(role, attachment), stack(attaches, attachment), stack(attaches)},
	} {
		t.Run(name+", named by both from the beginning", func(t *testing.T) {
			w := newWorld(t)
			if o := w.deploy(c.both); o.Exit != deploy.ExitBlocked || len(w.sim.State().Roles) != 0 {
				t.Errorf("exit %d: %s", o.Exit, problems(o))
			}
		})
		t.Run(name+", handed over to the role", func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.alone))
			before := len(w.sim.Log())
			if o := w.deploy(c.both); o.Exit != deploy.ExitBlocked || len(w.changing(before)) != 0 {
				t.Errorf("named by both: exit %d: %s", o.Exit, problems(o))
			}
			o := w.deploy(c.only)
			id := slices.DeleteFunc(slices.Collect(maps.Keys(w.records())), func(id string) bool { return id == "Role" })[0]
			if !strings.Contains(reason(o, id), "state forget") || w.executed("DetachRolePolicy") != 0 {
				t.Errorf("named by the role alone: %s", problems(o))
			}
			r := w.records()[id]
			wantDone(t, w.forget(deploy.ForgetRequest{ID: id, Gen: r.Gen, Rev: r.Rev}))
			w.wantNoop(c.only)
			wantDone(t, w.destroy())
		})
	}
}

// attaches is role with a managed policy of its own.
var attaches = strings.Replace(role, "      Policies:", `      ManagedPolicyArns: ["`+readOnly+`"]
      Policies:`, 1)

// cdk is what the CDK writes for a function that may write to a bucket.
const cdk = `  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {RetentionInDays: 14}
  HandlerServiceRole8E4B0B5A:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Action: sts:AssumeRole, Effect: Allow, Principal: {Service: lambda.amazonaws.com}}]
      ManagedPolicyArns:
        - {"Fn::Join": ["", ["arn:", {Ref: "AWS::Partition"}, ":iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]]}
  HandlerServiceRoleDefaultPolicyD1F6A9C2:
    Type: AWS::IAM::Policy
    Properties:
      PolicyDocument: {Version: "2012-10-17", Statement: [{Action: ["s3:PutObject*", "s3:Abort*"], Effect: Allow, Resource: "arn:aws:s3:::ledger/*"}]}
      PolicyName: HandlerServiceRoleDefaultPolicyD1F6A9C2
      Roles: [{Ref: HandlerServiceRole8E4B0B5A}]
  Handler886CB40B:
    Type: AWS::Lambda::Function
    DependsOn: [HandlerServiceRoleDefaultPolicyD1F6A9C2, HandlerServiceRole8E4B0B5A]
    Properties:
      Code: {ZipFile: "exports.handler = async () => null"}
      Handler: index.handler
      Role: {"Fn::GetAtt": [HandlerServiceRole8E4B0B5A, Arn]}
      Runtime: nodejs22.x
      LoggingConfig: {LogGroup: {Ref: Logs}}
`

func TestTheLifeCycleOfACDKStack(t *testing.T) {
	testtool.Long(t)
	const id = "HandlerServiceRoleDefaultPolicyD1F6A9C2"
	text := stack(cdk)
	for name, begin := range map[string]func(*world){
		"deployed":                       func(w *world) {},
		"killed while the policy is put": func(w *world) { w.killed(text, sending(id)) },
		"killed before the policy is put": func(w *world) {
			w.sim.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.NotExecutedUnanswered})
			w.killed(text, sending(id))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			begin(w)
			w.elapse()
			for _, text := range []string{
				text,
				strings.Replace(text, "s3:Abort*", "s3:GetObject*", 1),
				strings.Replace(text, "Properties:\n      Assume", "Properties:\n      RoleName: handler\n      Assume", 1),
			} {
				wantDone(t, w.deploy(text))
				if got := w.inline(); !slices.Equal(got, []string{id}) || w.executed("DeleteRole") > 1 {
					t.Errorf("the role has %v", got)
				}
				w.wantNoop(text)
			}
			wantDone(t, w.destroy())
			if s := w.sim.State(); len(s.Roles)+len(s.Functions)+len(s.LogGroups)+len(w.records()) != 0 {
				t.Errorf("left: %v %v %v %v", s.Roles, s.Functions, s.LogGroups, w.records())
			}
		})
	}
}

// The key of a policy has parts for users and groups, which most policies leave empty.
func TestAPolicyOnRolesAloneIsFoundAfterAKill(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role)))
	w.killed(asCDK(stack(role, policy)), sending("Policy"))
	w.elapse()
	w.wantRow("Policy", "5")
}
