package deploy_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/types/iam"
	"reclaim/providers/awssim"
)

const profile = "  Profile: {Type: AWS::IAM::InstanceProfile, Properties: {Roles: [!Ref Role]}}\n"

// S14: EC2 refuses a profile for some seconds after IAM has made it.
func TestUsersOfANewInstanceProfileWaitForIt(t *testing.T) {
	const launchTemplate = `  Template:
    Type: AWS::EC2::LaunchTemplate
    Properties: {LaunchTemplateData: {ImageId: ami-1, IamInstanceProfile: {Arn: !GetAtt Profile.Arn}}}
`
	for typ, user := range map[string]string{
		"AWS::EC2::Instance":                    "    Properties: {ImageId: ami-1, IamInstanceProfile: !Ref Profile}\n",
		"AWS::AutoScaling::LaunchConfiguration": "    Properties: {ImageId: ami-1, InstanceType: t3.nano, IamInstanceProfile: !Ref Profile}\n",
		"AWS::AutoScaling::AutoScalingGroup": `    Properties: {MinSize: "1", MaxSize: "1",
      LaunchTemplate: {LaunchTemplateId: !Ref Template, Version: "1"}}` +
			"\n" + launchTemplate,
	} {
		t.Run(typ, func(t *testing.T) {
			w := newWorld(t)
			text := stack(role, profile, "  User:\n    Type: "+typ+"\n"+user)
			wantDone(t, w.deploy(text))
			var refused, made int
			for _, r := range w.sim.State().Requests {
				switch {
				case r.Type != typ:
				case r.Code != "":
					refused++
				default:
					made++
				}
			}
			if refused == 0 || made != 1 {
				t.Errorf("%d creates were refused and %d succeeded; want some, and then one", refused, made)
			}
			w.wantNoop(text)
			wantDone(t, w.destroy())
		})
	}
}

// earlierRelease creates instance profiles as releases did: through Cloud Control, without tags, and without learning their unique ID.
type earlierRelease struct {
	resource.Cloud
	session *session.Session
}

func (c earlierRelease) Provider(typ string) (resource.Provider, bool) {
	if schema, _ := cloudcontrol.Schema(typ); typ == iam.ProfileType {
		return cloudcontrol.Provider(c.session, schema), true
	}
	return c.Cloud.Provider(typ)
}

// S4, S20: only its role tells that such a profile is ours, and the delete takes the role out first.
func TestTheDeleteOfAnEarlierReleasesProfileCanBeResumed(t *testing.T) {
	w := newWorld(t, quickCloud)
	today := w.cloud
	roles, _ := today.Provider(iam.RoleType)
	w.cloud = earlierRelease{today, roles.(*native.Provider).Client.Session}
	wantDone(t, w.deploy(stack(role, profile)))
	if w.executed("CreateInstanceProfile") > 0 {
		t.Fatal("the profile was made natively")
	}
	w.cloud = today
	w.wantNoop(stack(role, profile))

	w.sim.AddFault(awssim.Fault{Operation: "DeleteInstanceProfile", Kind: awssim.Denied})
	w.exits(1, w.destroy())
	wantDone(t, w.destroy())
	if n := w.executed("DeleteInstanceProfile"); n != 1 {
		t.Errorf("the profile was deleted %d times", n)
	}
}
