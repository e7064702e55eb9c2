package assembly

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheSourcesOfAnAppFollowItsWatchSettings(t *testing.T) {
	for _, c := range []struct{ settings, sources, others string }{
		{`{}`, "cdk.json app.ts lib/a/b.ts", "cdk.out/A.json .git/HEAD lib/.swp lib/node_modules/x/i.js cdk.context.json a/__pycache__/a.pyc"},
		{`{"watch": {"include": ["**"], "exclude": ["cdk*.json", "**/*.js", "test"]}}`, "cdk.json lib/a.ts lib/test.ts", "a.js lib/a.js test/a/b.ts"},
		{`{"watch": {"include": "./src/"}, "output": "build/out"}`, "src/a/b.py cdk.json", "README.md build/out/A.json"},
		{`{"watch": {"include": "**/*.{ts,json}"}, "output": "gen"}`, "a.ts lib/a.json", "a.js gen/A.json"},
		{`{"outputsFile": "web/out.json"}`, "web/app.js", "web/out.json"},
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "cdk.json"), []byte(c.settings), 0o600); err != nil {
			t.Fatal(err)
		}
		watched, err := settingsIn(t, dir).Watched(dir)
		if err != nil {
			t.Fatal(err)
		}
		for skipped, files := range map[bool]string{false: c.sources, true: c.others} {
			for file := range strings.FieldsSeq(files) {
				if watched.Skips(file, false) != skipped {
					t.Errorf("%s: %s is skipped: %t", c.settings, file, !skipped)
				}
			}
		}
	}
}
