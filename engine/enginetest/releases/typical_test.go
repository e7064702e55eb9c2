//go:build long

package releases

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/providers/awssim"
)

// neverCreated are the resources of typical stacks that a release could not create.
var neverCreated = map[string][]string{"f0090e90": {"PublicRoutesOfA", "PublicRoutesOfB"}}

func eachTypical(t *testing.T, test func(p *pinned)) { eachArchive(t, "typical", "last.plan", test) }

func TestEveryTypicalStackIsQuietAndIsDestroyed(t *testing.T) {
	eachTypical(t, func(p *pinned) {
		stacks := p.typicalStacks()
		if len(stacks) < 2 {
			p.Fatalf("the archive has only %v", stacks)
		}
		for name := range stacks {
			unedited := p.planCompleted(name)
			before := len(p.changingCalls())
			p.wantSettled(unedited)
			p.deploy(unedited)
			if sent := p.changingCalls()[before:]; len(sent) > 0 {
				p.Errorf("a deploy of %s without an edit sent %v", name, sent)
			}
		}
		for name := range stacks {
			destroy, err := rig.PlanDestroy(p.Context(), p.app, p.stack(name))
			must(p.T, err)
			p.deploy(destroy)
		}
		if n := p.objects()["AWS::IAM::Role"]; n > 0 {
			p.Errorf("%d roles are left", n)
		}
	})
}

// S26
func TestAPolicyIsDroppedFromASecretListAtOnce(t *testing.T) {
	const policy = "arn:aws:iam::aws:policy/"
	eachTypical(t, func(p *pinned) {
		state, err := p.app.State(p.Context(), p.stack("secret-list"))
		must(p.T, err)
		role := state.Records[0].Physical
		theirs := map[string]any{"RoleName": role, "PolicyArn": policy + "TranslateReadOnly"}
		must(p.T, p.cloud.Do(awssim.Action{Service: "iam", Op: "AttachRolePolicy", Region: "eu-west-1", Params: theirs}))

		p.deploy(p.planTypical("secret-list", "Policies="+policy+"ReadOnlyAccess,"+policy+"SecurityAudit"))
		cloud, err := json.Marshal(p.cloud.State().Roles)
		must(p.T, err)
		for name, want := range map[string]bool{"PowerUserAccess": false, "SecurityAudit": true, "ReadOnlyAccess": true, "TranslateReadOnly": true} {
			if attached := strings.Contains(string(cloud), name); attached != want {
				p.Errorf("%s is attached: %v, want %v", name, attached, want)
			}
		}
	})
}

func TestEditsThatNeededNoApprovalStillNeedNone(t *testing.T) {
	eachTypical(t, func(p *pinned) {
		if _, has := p.typicalStacks()["spelled"]; !has {
			return
		}
		edits := []string{"Office=192.0.2.0/24", "Gateway=second", "Protocol=17"}
		edit := p.planTypical("spelled", edits...)
		for _, item := range edit.Plan.Items {
			want := action.Noop
			if item.ID == "Attachment" || item.ID == "Web" {
				want = action.Update
			}
			if item.Action != want || item.FlagsBeyond(nil) != nil {
				p.Errorf("the plan says %s %s, and needs %v: %s", item.Action, item.ID, item.Needs, item.Detail)
			}
		}
		p.deploy(edit)
		want := []string{"AttachInternetGateway", "AuthorizeSecurityGroupIngress", "DetachInternetGateway", "RevokeSecurityGroupIngress"}
		if sent := slices.Sorted(slices.Values(p.changingCalls())); !slices.Equal(sent, want) {
			p.Errorf("sent %v, want %v", sent, want)
		}
		p.wantSettled(p.planTypical("spelled", edits...))
	})
}

// typicalStacks returns each stack's template, followed by its parameters.
func (p *pinned) typicalStacks() map[string][]string {
	text, err := os.ReadFile(p.path("stacks.txt"))
	must(p.T, err)
	stacks := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		stacks[strings.TrimSuffix(words[0], filepath.Ext(words[0]))] = words
	}
	return stacks
}

// planTypical plans a stack with the parameters that the release has deployed, unless it is given others.
func (p *pinned) planTypical(name string, parameters ...string) *prepare.Change {
	p.Helper()
	deployed := p.typicalStacks()[name]
	if len(parameters) == 0 {
		parameters = deployed[1:]
	}
	change, err := rig.Plan(p.Context(), p.app, rig.Request{Target: p.path(deployed[0]), Stack: name, Parameters: parameters})
	must(p.T, err)
	return change
}

// planCompleted plans a stack. If the release could not create some of its resources, a deploy first does that, and nothing else.
func (p *pinned) planCompleted(name string) *prepare.Change {
	p.Helper()
	change := p.planTypical(name)
	if change.Plan.Counts()[action.Create] == 0 {
		return change
	}
	for _, item := range change.Plan.Items {
		missing := item.Action == action.Create && slices.Contains(neverCreated[p.release], item.ID)
		if item.Action != action.Noop && !missing {
			p.Errorf("the plan of %s says %s %s: %s", name, item.Action, item.ID, item.Detail)
		}
	}
	p.deploy(change)
	return p.planTypical(name)
}
