package assembly

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func TestAnAssetOutsideItsAssemblyIsNamed(t *testing.T) {
	dir := folder(t, map[string]string{
		"out/" + manifestName: `{'artifacts': {'a': {'type': 'cdk:asset-manifest', 'properties': {'file': 'a.json'}},
			'Api': {STACK, 'dependencies': ['a']}}}`,
		"out/a.json": `{'files': {'1': {'source': {'path': 'code'}, 'destinations': {'d': {}}},
			'2': {'source': {'path': '../notes'}, 'destinations': {'d': {}, 'e': {}}},
			'3': {'source': {'path': 'link'}, 'destinations': {'d': {}}}}}`,
		"letters": "",
	})
	if err := os.Symlink("../letters", filepath.Join(dir, "out/link")); err != nil {
		t.Fatal(err)
	}
	a, err := Read(filepath.Join(dir, "out"))
	if err != nil {
		t.Fatal(err)
	}
	notes := a.Stacks[0].Notes
	if len(notes) != 2 {
		t.Fatalf("notes: %v", notes)
	}
	for i, name := range []string{"/notes", "/letters"} {
		if notes[i].Code != words.AssetOutside || !strings.Contains(notes[i].String(), name) {
			t.Errorf("%s: %v", name, notes[i])
		}
	}
}
