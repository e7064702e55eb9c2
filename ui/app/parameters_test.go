package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestParameterFiles(t *testing.T) {
	for why, c := range map[string]struct {
		file string
		want map[string]string
		err  string
	}{
		"an object":                          {file: `{"A": "1", "N": 7, "B": true, "L": ["x", "y"]}`, want: map[string]string{"A": "1", "N": "7", "B": "true", "L": "x,y"}},
		"CloudFormation's list":              {file: `[{"ParameterKey": "A", "ParameterValue": "1"}]`, want: map[string]string{"A": "1"}},
		"a value keeps its = and its spaces": {file: `{"A": " a=b "}`, want: map[string]string{"A": " a=b "}},
		"a list of pairs":                    {file: `["A=1=2"]`, want: map[string]string{"A": "1=2"}},
		"a CodePipeline file":                {file: `{"Parameters": {"A": "1"}}`, want: map[string]string{"A": "1"}},
		"a name twice":                       {file: `[{"ParameterKey": "A", "ParameterValue": "1"}, {"ParameterKey": "A", "ParameterValue": "2"}]`, err: "given twice"},
		"a nested object":                    {file: `{"A": {"b": "swordfish"}}`, err: "found object"},
		"UsePreviousValue":                   {file: `[{"ParameterKey": "A", "UsePreviousValue": true}]`, err: "leave the parameter out"},
		"no object and no list":              {file: `"A"`, err: "expected an object"},
		"broken":                             {file: `{`, err: "read JSON"},
	} {
		path := filepath.Join(t.TempDir(), "p.json")
		if err := os.WriteFile(path, []byte(c.file), 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := readParameters([]string{"file://" + path})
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
	_, err := readParameters([]string{"swordfish"})
	if err == nil || strings.Contains(err.Error(), "swordfish") {
		t.Errorf("got %v", err)
	}
}
