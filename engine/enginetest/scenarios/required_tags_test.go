package scenarios

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// taggedProject writes a project that needs a change set and Reclaim's bucket for code. It returns the template.
func taggedProject(w world) string {
	const resources = `Resources:
  Layer: {Type: AWS::Lambda::LayerVersion, Properties: {Content: src}}
`
	w.Must(os.Mkdir(filepath.Join(w.Dir, "src"), 0o700))
	w.WriteFile("src/index.js", "")
	w.WriteFile("reclaim.yaml", `transform: cloudformation
tags: {budget: retail}
stacks:
  shop: {template: shop.yaml, tags: {team: checkout}}
`)
	w.Cloud.AddMacro("Same", func(body string, _ map[string]string) (string, error) {
		var template struct{ Resources any }
		err := json.Unmarshal([]byte(body), &template)
		if err != nil {
			return "", err
		}
		expanded, err := json.Marshal(template)
		return string(expanded), err
	})
	return "Transform: Same\n" + resources
}

// wantTagsSent checks which of taggedProject's tags each request of an operation had.
func wantTagsSent(w world, operation string, want ...string) {
	w.Helper()
	got := lists.Map(w.sent(operation), func(r awssim.Request) string {
		isSent := func(text string) bool { return strings.Contains(fmt.Sprint(r.Params), text) }
		return strings.Join(lists.Filter([]string{"retail", "checkout"}, isSent), " ")
	})
	if !slices.Equal(got, want) {
		w.Errorf("%s was sent with the tags %q, want %q", operation, got, want)
	}
}

func TestTheChangeSetAndTheCodeBucketGetRequiredTags(t *testing.T) {
	inWorld(t, func(w world) {
		w.Cloud.RequireTag("budget")
		change := planTemplate(w, taggedProject(w))
		w.Apply(change, rig.Approved(change), deploy.ExitDone)
		wantTagsSent(w, "CreateChangeSet", "retail checkout")
		wantTagsSent(w, "CreateBucket", "retail")
	})
}

func TestARoleThatMayNotTagStillDeploys(t *testing.T) {
	inWorld(t, func(w world) {
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateChangeSet", Kind: awssim.Denied})
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateBucket", Kind: awssim.Denied})
		change := planTemplate(w, taggedProject(w))
		w.Apply(change, rig.Approved(change), deploy.ExitDone)
		wantTagsSent(w, "CreateChangeSet", "retail checkout", "")
		wantTagsSent(w, "CreateBucket", "retail", "")
	})
}

func TestAMissingPermissionForRequiredTagsIsReported(t *testing.T) {
	inWorld(t, func(w world) {
		w.Cloud.RequireTag("budget")
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateChangeSet", Kind: awssim.Denied})
		_, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("shop.yaml", taggedProject(w))})
		if !resource.LacksPermission(err) {
			w.Errorf("want the denial of the tagged call, got %v", err)
		}
		wantTagsSent(w, "CreateChangeSet", "retail checkout", "")
	})
}
