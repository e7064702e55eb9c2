//go:build cdkhandlers

package cdkhandlers

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// useApp writes a cdk.json that runs a script.
func (w *world) useApp(script string) {
	settings := map[string]string{"app": command.Shell("node", must(filepath.Abs(script)))}
	check(w.t, os.WriteFile(filepath.Join(w.dir, "cdk.json"), must(json.Marshal(settings)), 0o600))
}

func TestANewAppGetsItsLookupAndIsStillValidated(t *testing.T) {
	const bucket = "shop-files"
	w := newBareWorld(t, app{})
	parameter := map[string]any{"Name": "/shop/bucket", "Type": "String", "Value": bucket}
	check(t, w.cloud.Do(awssim.Action{Op: "PutParameter", Region: homeRegion, Params: parameter}))
	w.useApp("testdata/new_app.js")

	refusal := w.reclaim("deploy . -c bucket=Not/Valid"+w.unattended(), deploy.ExitError)
	if !testtool.Says(refusal, words.AssemblyError.With()) {
		t.Errorf("the validation error is missing from:\n%s", refusal)
	}
	w.apply("deploy .")
	creates := lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == "CreateBucket" })
	if len(creates) != 1 || creates[0].Params["Bucket"] != bucket {
		t.Errorf("want one bucket named %s, got %+v", bucket, creates)
	}
}
