package project

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAnAddedMoveKeepsTheRestOfTheFile(t *testing.T) {
	for before, want := range map[string]string{
		"build: make":                              "build: make\nmoved:\n  - \"B=C\"\n",
		"moved:\n- A=B # why\n\nbuild: make\n":     "moved:\n- A=B # why\n- \"B=C\"\n\nbuild: make\n",
		"moved:\n    - A=B":                        "moved:\n    - A=B\n    - \"B=C\"",
		"moved: [A=B]  # why\n":                    "moved: [A=B, \"B=C\"]  # why\n",
		"moved: []\n":                              "moved: [\"B=C\"]\n",
		"moved: [B=C]\n":                           "moved: [B=C]\n",
		"moved: [\n  A=B,\n]\n":                    "",
		"{build: make, transform: cloudformation}": "",
	} {
		path := filepath.Join(t.TempDir(), FileName)
		file, err := parse(path, []byte(before))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}
		isRefused := want == ""
		if isRefused {
			want = before
		}
		addErr := file.AddMoved([]string{"B=C"})
		got, err := os.ReadFile(path)
		if err != nil || string(got) != want || (addErr != nil) != isRefused {
			t.Errorf("%q became %q: %v", before, got, addErr)
		}
	}
}
