package samconfig

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func readFolder(t *testing.T, files map[string]string) (*Config, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return Read(In(dir), DefaultEnv)
}

func TestEveryFormGivesTheSameSettings(t *testing.T) {
	const inTOML = "[default.deploy.parameters]\nstack_name = 'shop'\nno_execute_changeset = false\nsigning_profiles = ''\n"
	const inYAML = "\ufeffbase: &base {stack_name: shop}\r\ndefault:\r\n  deploy:\r\n    parameters:\r\n      <<: *base\r\n      "
	for why, files := range map[string]map[string]string{
		"TOML comes first": {"samconfig.toml": inTOML + `parameter_overrides = "A=1 B=x,y"`, "samconfig.yaml": "{"},
		"a table":          {"samconfig.toml": inTOML + `parameter_overrides = {A = 1, B = ["x", "y"]}`},
		"a file in TOML":   {"samconfig.toml": inTOML + `parameter_overrides = "file://p.toml"`, "p.toml": "A = 1\nB = 'x,y'"},
		"a map":            {"samconfig.yaml": inYAML + "parameter_overrides: {A: 1, B: [x, y]}", "samconfig.yml": "{"},
		"a later one wins": {"samconfig.yml": inYAML + "parameter_overrides: [A=0, {B: 'x,y'}, 'file://p.yaml']", "p.yaml": "A: 1"},
	} {
		c, err := readFolder(t, files)
		if err != nil {
			t.Fatalf("%s: %v", why, err)
		}
		if d := cmp.Diff(map[string]string{"A": "1", "B": "x,y"}, c.Parameters); d != "" || c.Stack != "shop" || len(c.Unused) > 0 {
			t.Errorf("%s: %+v %s", why, c, d)
		}
	}
}

func TestMistakesNameTheirKeyAndNoValue(t *testing.T) { // S32
	within := func(line string) string { return "default: {deploy: {parameters: {" + line + "}}}" }
	for text, want := range map[string]string{
		"":                                                "has no environment default",
		"default: {deploy: [swordfish]}":                  "deploy.parameters",
		within("region: [swordfish]"):                     "region: expected a quoted string",
		within("no_execute_changeset: maybe"):             "true or false",
		within("parameter_overrides: swordfish"):          "parameter_overrides: expected",
		within("parameter_overrides: 'file://gone.yaml'"): "gone.yaml",
		within("parameter_overrides: {$include: a.yaml}"): "$include",
	} {
		_, err := readFolder(t, map[string]string{"samconfig.yaml": text})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "swordfish") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestThePackageTableGuardsCodeAndChoosesNoTarget(t *testing.T) {
	c, err := readFolder(t, map[string]string{"samconfig.yaml": `default:
  deploy: {parameters: {signing_profiles: Api=releases, kms_key_id: ""}}
  package: {parameters: {signing_profiles: Worker=releases, kms_key_id: alias/code, region: us-east-1, resolve_s3: true}}`})
	if err != nil {
		t.Fatal(err)
	}
	if !c.Code.Encrypts || !cmp.Equal(c.Code.Signed, []string{"Api", "Worker"}) || c.Region != "" {
		t.Errorf("got %+v", c)
	}
	if d := cmp.Diff([]string{"signing_profiles", "package.kms_key_id", "package.region", "package.signing_profiles"}, c.Unused); d != "" {
		t.Error(d)
	}
}

func TestATOMLErrorNamesItsCauseAndNoValue(t *testing.T) { // S32
	for text, want := range map[string]string{
		`a = "§`:             "unterminated",
		`a = §`:              "must be quoted",
		`a = fish`:           "must be quoted",
		`a = "b" §`:          "expected newline",
		`a = "\§"`:           "invalid escape character",
		`a = 7777e7777`:      "invalid number",
		"[default\na = 1":    "to close table name",
		"same = 1\nsame = 2": "same is already defined",
	} {
		_, err := readFolder(t, map[string]string{"samconfig.toml": text})
		if err == nil {
			t.Fatalf("%q is accepted", text)
		}
		_, message, _ := strings.Cut(err.Error(), "samconfig.toml")
		if !strings.Contains(message, want) || strings.ContainsAny(message, "§Â+") || strings.Contains(message, "7777") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
