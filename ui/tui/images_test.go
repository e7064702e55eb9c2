package tui

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S51
func TestAFailedImageBuildShowsItsOutputAndChangesNoStack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("out/data.yaml", logs("Data", 7))
		w.write("out/web.yaml", logs("Web", 7))
		for name, content := range map[string]string{
			"docker": "#!/bin/sh\n[ $1 != build ] || { printf 'FROM scratch\n1\n2\n3\n4\n5\nno such file\n'; exit 1; }",
			"out/assets.json": `{"dockerImages": {"web": {"source": {"directory": "."},
				"destinations": {"d": {"repositoryName": "images", "imageTag": "v1"}}}}}`,
			"out/manifest.json": `{"artifacts": {
				"Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "data.yaml"}},
				"Web": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "web.yaml"}, "dependencies": ["Data", "assets"]},
				"assets": {"type": "cdk:asset-manifest", "properties": {"file": "assets.json"}}}}`,
		} {
			w.must(os.WriteFile(name, []byte(content), 0o700))
		}
		w.Setenv("CDK_DOCKER", filepath.Join(w.dir, "docker"))
		err := w.cloud.Do(awssim.Action{Service: "ecr", Op: "CreateRepository", Params: map[string]any{"repositoryName": "images"}})
		w.must(err)
		u := w.open("out").seesNo("upload").press("D").seesNo("upload")
		u.m.app.WatchApp = func(announcement words.Message) workspace.AppWatcher {
			return slowWatcher{u.m.watchApp(announcement)}
		}
		u.press("Y").wait(time.Second).sees("Building the image web", "FROM scratch")
		u.sent().sees("not started", "no such file", "b build output").seesNo("FROM scratch")
		u.press("b").sees("FROM scratch", "no such file")
	})
}
