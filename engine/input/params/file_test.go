package params

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func readText(t *testing.T, name, text string) (map[string]string, []File, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return Read([]string{FilePrefix + path})
}

func TestYAMLValuesKeepTheirSpelling(t *testing.T) {
	want := map[string]string{"A": "007", "B": "no", "C": "1.10", "D": "2026-01-02", "Tags": "x,y"}
	const flat = "A: 007\nB: no\nC: 1.10\nD: 2026-01-02\nTags: [x, y]\n"
	for _, text := range []string{
		flat,
		"\ufeff---\r\n# a comment\r\n" + strings.ReplaceAll(flat, "\n", "\r\n") + "---\r\n",
		"parameters: {<<: {A: 007, B: yes}, B: no, C: 1.10, D: 2026-01-02, Tags: 'x,y'}",
		"- {ParameterKey: A, ParameterValue: 007}\n- B=no\n- C=1.10\n- D=2026-01-02\n- Tags=x,y",
	} {
		got, _, err := readText(t, "p.yml", text)
		if d := cmp.Diff(want, got); d != "" || err != nil {
			t.Errorf("%q: %v %s", text, err, d)
		}
	}
}

func TestAFilesTagsArriveUnchanged(t *testing.T) {
	_, files, err := readText(t, "p.json", `{"Tags": {"cost centre": "a=b c", "empty": "", "q": "\"x\"", "n": 7}}`)
	if err != nil {
		t.Fatal(err)
	}
	got, err := ParseTags(files[0].Tags)
	if d := cmp.Diff(map[string]string{"cost centre": "a=b c", "empty": "", "q": `"x"`, "n": "7"}, got); d != "" || err != nil {
		t.Errorf("%v %s", err, d)
	}
}

func TestMistakesInAFileAreExplainedWithoutItsValues(t *testing.T) { // S32
	for text, want := range map[string]string{
		"":                             "the file is empty",
		"# A: swordfish":               "the file is empty",
		"A=swordfish":                  "expected an object",
		"A:":                           "A: expected a string",
		"A: *swordfish":                "in quotes",
		"A: !swordfish":                "in quotes",
		"A: {{swordfish}}":             "in quotes",
		"B: 1\nA: \"swordfish":         "p.yaml:2:",
		"A: swordfish\nA: 2":           "twice",
		"A: swordfish\n---\nB: 2":      "second YAML document",
		"A: &a [*a, swordfish]":        "aliases",
		"Parameters: {}\nStage: prod":  "Stage is not a valid key",
		"Parameters: {}\nTags: [a]":    "found list",
		"Tags: {'aws:a': b}":           "reserved prefix",
		"StackPolicy: {Statement: []}": "StackPolicy",
		"template-file-path: [a.yaml]": "expected a path",
	} {
		_, _, err := readText(t, "p.yaml", text)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "swordfish") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
