package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDeployingAPlanFileAsksOnlyForItsSecret(t *testing.T) {
	dir := t.TempDir()
	file, saved := write(t, dir, "site.yaml", needsParameters), filepath.Join(dir, "site.plan")
	if code, _, stderr := person(t, dir, nil, "plan", file, "--out", saved, "--parameters", "Stage=prod", "Key=swordfish"); code != 0 {
		t.Fatalf("plan: exit %d\n%s", code, stderr)
	}
	for _, c := range []struct {
		typed string
		exit  int
		page  string
	}{{"", 1, ""}, {"sardine", 4, ""}, {"swordfish", 0, "prod swordfish"}} {
		code, out, asked := person(t, dir, []string{c.typed, "yes"}, "deploy", saved)
		if got, _ := os.ReadFile(filepath.Join(dir, "page")); code != c.exit || string(got) != c.page {
			t.Errorf("typed %q: exit %d and page %q, want %d and %q\n%s", c.typed, code, got, c.exit, c.page, asked)
		}
		if !strings.Contains(asked, "Parameter Key") || strings.Contains(asked, "Parameter Stage") {
			t.Errorf("typed %q: want a question for Key only:\n%s", c.typed, asked)
		}
		if c.typed != "" && strings.Contains(out+asked, c.typed) {
			t.Errorf("the secret is printed:\n%s%s", out, asked)
		}
	}
}

func TestACDKAppAsksForEachStacksParametersBeforeAnyChange(t *testing.T) {
	w := newWorld(t).enter()
	w.file("manifest.json", `{"artifacts": {
		"Base": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "Base.json"}},
		"Front": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "Front.json"}, "dependencies": ["Base"]}}}`)
	names := map[string]string{"Base": "/first", "Front": "/second"}
	for stack := range names {
		w.file(stack+".json", `{"Parameters": {"Name": {"Type": "String", "AllowedValues": ["/first", "/second"]}},
			"Outputs": {"Name": {"Value": {"Ref": "Logs"}}},
			"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Ref": "Name"}}}}}`)
	}
	if code, _, asked := person(t, w.dir, []string{"/first", "", "yes"}, "deploy", w.dir); code != 1 || w.changes() > 0 {
		t.Fatalf("with the second question cancelled: exit %d, %d changes\n%s", code, w.changes(), asked)
	}
	code, _, asked := person(t, w.dir, []string{"/first", "/second", "yes", "yes"}, "deploy", w.dir)
	if code != 0 || strings.Count(asked, "Parameter Name") != 2 || !strings.Contains(asked, "/first, /second") {
		t.Fatalf("exit %d, want 0 and for each stack one question with the allowed values:\n%s", code, asked)
	}
	for stack, want := range names {
		if _, got, _ := person(t, w.dir, nil, "output", stack, "Name"); got != want+"\n" {
			t.Errorf("%s has the name %q, want %q", stack, got, want)
		}
	}
}
