package assembly

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func settingsIn(t *testing.T, dir string) *Settings {
	t.Helper()
	s, err := ReadSettings(dir, dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func readBoth(t *testing.T, project, user string) (*Settings, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{projectFile: project, "." + projectFile: user} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return ReadSettings(dir, dir)
}

func TestTheAppsSettingsWinOverTheUsers(t *testing.T) {
	s, err := readBoth(t, "\ufeff{\r\n\"profile\": \"shop\", \"region\": null, \"tags\": {\"a\": 1}, \"plugin\": []}\r\n",
		`{"profile": "own", "region": "eu-west-1", "hotswap": {"ecs": {}}, "notices": false}`)
	if err != nil {
		t.Fatal(err)
	}
	if s.Profile != "shop" || s.Region != "eu-west-1" || s.Tags["a"] != "1" || s.From("region") != userFile {
		t.Errorf("got %+v", s)
	}
	if len(s.Unused) != 1 || s.Unused[0].Args[1] != "hotswap" {
		t.Errorf("named %v", s.Unused)
	}
	if err := s.CheckConnection(func(string) string { return "" }, false); err != nil {
		t.Errorf("an empty list of plugins: %v", err)
	}
}

func TestMistakesInSettingsNameTheirPlace(t *testing.T) {
	for _, c := range []struct{ project, user, want string }{
		{`{"profile": 7}`, "", "profile: expected a quoted string"},
		{`{"lookups": "maybe"}`, "", "lookups: expected true or false"},
		{`{"context": []}`, "", "context: expected an object"},
		{`{"watch": {"include": {}}}`, "", "watch: expected"},
		{`{"tags": [{"Key": "aws:x", "Value": "1"}]}`, "", "reserved prefix"},
		{`[]`, "", "expected an object"},
		{"{\n\"app\": \"a\",\n}", "", "line 3, column 1"},
		{`{}`, `{"build": "make"}`, "~/.cdk.json sets build"},
	} {
		if _, err := readBoth(t, c.project, c.user); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.project, err, c.want)
		}
	}
}

func TestSwitchesReachTheApp(t *testing.T) {
	s, err := readBoth(t, `{"staging": false, "assetMetadata": false, "lookups": false, "context": {"a": 1}}`, `{"context": {"a": 2, "b": 3}}`)
	if err != nil {
		t.Fatal(err)
	}
	app := &App{Dir: t.TempDir(), Settings: s}
	got, err := app.context(nil)
	want := `{"@aws-cdk/core:failSynthOnValidationErrors":false,` +
		`"a":1,"aws:cdk:bundling-stacks":["**"],"aws:cdk:disable-asset-staging":true,"aws:cdk:enable-path-metadata":true,` +
		`"aws:cdk:version-reporting":true,"b":3}`
	if err != nil || string(got) != want {
		t.Errorf("got %s, %v", got, err)
	}
	app.Lookup = func(context.Context, Lookup) (any, error) { return "an answer", nil }
	if progress, err := app.answer(t.Context(), []Lookup{{Key: "zones"}}, lookupResults{}); progress || err != nil {
		t.Errorf("a lookup was answered: %v", err)
	}
}

func TestVersionReportingCanBeTurnedOff(t *testing.T) {
	s, err := readBoth(t, `{}`, `{"versionReporting": false}`)
	if err != nil {
		t.Fatal(err)
	}
	if got := s.switches(); got["aws:cdk:version-reporting"] != nil || got["aws:cdk:disable-version-reporting"] == nil {
		t.Errorf("got %s", got)
	}
}

func TestABundleOfCertificatesNeedsItsVariable(t *testing.T) {
	s, err := readBoth(t, `{"caBundlePath": "ca.pem"}`, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, bundle := range []string{"", "ca.pem"} {
		getenv := func(name string) string { return map[string]string{"AWS_CA_BUNDLE": bundle}[name] }
		if err := s.CheckConnection(getenv, true); (err == nil) == (bundle == "") {
			t.Errorf("with %q: %v", bundle, err)
		}
	}
}
