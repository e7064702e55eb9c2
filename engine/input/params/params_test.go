package params

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/input/template"
	"reclaim/engine/model/value"
)

func TestParameterFilesAreParsedOrExplained(t *testing.T) {
	for why, c := range map[string]struct {
		file string
		want map[string]string
		err  string
	}{
		"an object": {file: `{"A": "1", "N": 7, "B": true, "L": ["x", "y"]}`,
			want: map[string]string{"A": "1", "N": "7", "B": "true", "L": "x,y"}},
		"CloudFormation's list":              {file: `[{"ParameterKey": "A", "ParameterValue": "1"}]`, want: map[string]string{"A": "1"}},
		"a value keeps its = and its spaces": {file: `{"A": " a=b "}`, want: map[string]string{"A": " a=b "}},
		"a list of pairs":                    {file: `["A=1=2"]`, want: map[string]string{"A": "1=2"}},
		"a CodePipeline file":                {file: `{"Parameters": {"A": "1"}}`, want: map[string]string{"A": "1"}},
		"a name twice": {file: `[{"ParameterKey": "A", "ParameterValue": "1"}, {"ParameterKey": "A", "ParameterValue": "2"}]`,
			err: "specified twice"},
		"a nested object":  {file: `{"A": {"b": "swordfish"}}`, err: "found object"},
		"UsePreviousValue": {file: `[{"ParameterKey": "A", "UsePreviousValue": true}]`, want: map[string]string{}},
		"a string":         {file: `"A"`, err: "expected an object"},
		"broken":           {file: `{`, err: "line 1, column 2"},
		"empty":            {err: "the file is empty"},
		"a no-break space": {file: "{\n\u00a0\"A\": \"swordfish\"}", err: `line 2, column 1: not JSON: the character "\u00a0"`},
		"UTF-16":           {file: "\xff\xfe[\x00\"\x00A\x00=\x00\xe9\x00\"\x00]\x00", want: map[string]string{"A": "é"}},
		"a trailing comma": {file: "{\"A\": \"swordfish\",\n }", err: "line 2, column 2"},
	} {
		path := filepath.Join(t.TempDir(), "p.json")
		if err := os.WriteFile(path, []byte(c.file), 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := Parse([]string{"file://" + path})
		switch {
		case c.err != "" && (err == nil || !strings.Contains(err.Error(), c.err)):
			t.Errorf("%s: error %v, want %q", why, err, c.err)
		case c.err != "" && strings.Contains(err.Error(), "swordfish"):
			t.Errorf("%s: the value is in the error", why)
		case c.err == "":
			if d := cmp.Diff(c.want, got); d != "" || err != nil {
				t.Errorf("%s: %v %s", why, err, d)
			}
		}
	}
}

func TestAnErrorNeverRepeatsAParametersValue(t *testing.T) { // S32
	_, err := Parse([]string{"swordfish"})
	if err == nil || strings.Contains(err.Error(), "swordfish") {
		t.Errorf("got %v", err)
	}
}

func TestTheFirstSourceWithAValueWins(t *testing.T) {
	from := func(source, names string) map[string]string {
		values := map[string]string{}
		for _, name := range names {
			values[string(name)] = source
		}
		return values
	}
	var declared []template.Parameter
	last := value.Map{}
	for name := range from("", "ABCDER") {
		declared, last[name] = append(declared, template.Parameter{Name: name, Default: value.Of("default")}), value.Of("last")
	}
	s := Set{Values: from("typed", "A"), Inherited: from("plan", "ABRX"), Listed: from("file", "ABCD"), Reset: []string{"R"}, KeepLast: true}
	used, err := s.Merge(declared, func(name string) string { return from("env", "ABCR")[strings.TrimPrefix(name, envPrefix)] })
	s.Keep(declared, last)
	if d := cmp.Diff(map[string]string{"A": "typed", "B": "plan", "C": "env", "D": "file", "E": "last"}, s.Values); d != "" || err != nil {
		t.Error(d, err)
	}
	if d := cmp.Diff([]string{envPrefix + "C", "D=file", "E"}, slices.Concat(used, s.ListedArgs(nil), s.Kept)); d != "" {
		t.Error(d)
	}
}

func TestAnArgumentOverridesAFileInAnyOrder(t *testing.T) {
	path := filepath.Join(t.TempDir(), "p.json")
	if err := os.WriteFile(path, []byte(`{"A": "file", "B": "file", "C": "file"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	got, err := Parse([]string{"A=typed", FilePrefix + path, "B=typed"})
	if d := cmp.Diff(map[string]string{"A": "typed", "B": "typed", "C": "file"}, got); d != "" || err != nil {
		t.Error(d, err)
	}
	if _, err := Parse([]string{"A=1", FilePrefix + path, "A=2"}); err == nil {
		t.Error("two arguments set one parameter")
	}
}
