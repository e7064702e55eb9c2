package lambda

import (
	"archive/zip"
	"bytes"
	"slices"
	"testing"

	"reclaim/engine/support/lists"
)

func TestInlineCodeGetsOnlyTheModuleThatItNames(t *testing.T) {
	python := []string{"cfnresponse.py"}
	node := []string{"cfn-response.js", "node_modules/cfn-response/index.js"}
	for _, c := range []struct {
		runtime, source string
		want            []string
	}{
		{"python3.13", "# Seeds the table.\nimport json, cfnresponse", python},
		{"python3.13", "from cfnresponse import send", python},
		{"python3.13", "import my_cfnresponse  # instead of cfnresponse", nil},
		{"nodejs22.x", `require("cfn-response")`, node},
		{"nodejs22.x", "require('./cfn-response.js')", node},
		{"nodejs22.x", "require('cfn-response-async') // instead of cfn-response", nil},
	} {
		content, err := inline("test", c.source, c.runtime)
		if err != nil {
			t.Fatal(err)
		}
		packed, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
		if err != nil {
			t.Fatal(err)
		}
		added := lists.Map(packed.File[1:], func(f *zip.File) string { return f.Name })
		if !slices.Equal(added, c.want) {
			t.Errorf("%q gets %v, want %v", c.source, added, c.want)
		}
	}
}

// A different hash plans a code update for every deployed function with such code.
func TestInlineArchivesKeepTheirHashes(t *testing.T) {
	for _, c := range []struct{ runtime, source, want string }{
		{"python3.13", "pass", "T1/fPEWxPlswRX9Q19azwrwPVnpxMoha9Qyc2H28xJU="},
		{"python3.13", "import cfnresponse", "pWpUmB6eKIZ3gc8pLzl3/v5SKkyMrh4LvVI8mR9KUpc="},
		{"nodejs22.x", "require('cfn-response')", "nz1GkDjdIIqm9QfiBxLTTh6wMpUe+SXgZS1lucklCZY="},
	} {
		content, err := inline("test", c.source, c.runtime)
		if err != nil || hash(content) != c.want {
			t.Errorf("%q has the hash %s, want %s (error: %v)", c.source, hash(content), c.want, err)
		}
	}
}
