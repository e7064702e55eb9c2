package project

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func folderWithFiles(t *testing.T, content string, names ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestTheNearestLockFileOfTheAppsLanguageChoosesTheInstaller(t *testing.T) {
	for _, c := range []struct {
		command, files string // the files are relative to the app, which is in the repository's folder infra
		want           Installer
		folder         string
	}{
		{"npx ts-node bin/app.ts", "package.json requirements.txt ../pnpm-lock.yaml", PNPM, ".."},
		{"node app.js", "yarn.lock ../package-lock.json", Yarn, "."},
		{"node app.js", "package.json ../../yarn.lock", NPM, "."},
		{"bun app.ts", "package.json bun.lock ../package-lock.json", OtherInstaller, "."},
		{"python3 app.py", "package-lock.json requirements.txt ../uv.lock", Pip, "."},
		{"uv run app", "../uv.lock ../requirements.txt", UV, ".."},
		{"python3 app.py", "poetry.lock ../requirements.txt", OtherInstaller, "."},
		{"python3 app.py", "package.json package-lock.json", OtherInstaller, "."},
		{"mvn -q exec:java", "../package-lock.json", OtherInstaller, "."},
		{"make synth", "requirements.txt ../package-lock.json", Pip, "."},
		{"", "package.json ../yarn.lock", Yarn, ".."},
		{"", "package.json", OtherInstaller, "."},
	} {
		dir := filepath.Join(t.TempDir(), "repository", "infra")
		err := os.MkdirAll(dir, 0o700)
		for _, name := range append(strings.Fields(c.files), CDKFile) {
			err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), []byte(`{"app": "`+c.command+`"}`), 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
		got, folder := FindInstaller(filepath.Dir(dir), dir)
		if got != c.want || folder != filepath.Join(dir, c.folder) {
			t.Errorf("%s with %s: got the installer %d in %s", c.command, c.files, got, folder)
		}
	}
}

func TestOnlyALiteralRuntimeChoosesTheBuildImage(t *testing.T) {
	for source, want := range map[string]string{
		"# Runtime: go1.x\n  Runtime: python3.13\n": "python3.13",
		`{"Runtime": "nodejs22.x"}`:                 "nodejs22.x",
		"Runtime: !Ref Language":                    "",
	} {
		if got := SAMRuntime(folderWithFiles(t, source, "template.yaml")); got != want {
			t.Errorf("%q: got %q", source, got)
		}
	}
}

func TestABuildScriptThatCallsTheCDKIsRecognized(t *testing.T) {
	for scripts, want := range map[string]bool{
		`"build": "tsc", "cdk": "cdk", "//": ["a comment"]`:                      false,
		`"build": "rm -rf cdk.out dist/cdk * && node cdk/b.js", "cdk": "cdk"`:    false,
		`"build": "tsc -p cdk && cd cdk && npm run build", "cdk": "cdk"`:         false,
		`"build": "tsc&&cdk synth"`:                                              true,
		`"build": "npx aws-cdk@2 synth"`:                                         true,
		`"build": "./node_modules/.bin/cdk synth"`:                               true,
		`"build": "npx projen build"`:                                            true,
		`"build": "tsc", "postbuild": "npm run synth", "synth": "cdk synth"`:     true,
		`"build": "run-s 'build:*'", "build:ts": "tsc", "build:app": "cdk list"`: true,
	} {
		pkg, err := ReadNodePackage(folderWithFiles(t, `{"scripts": {`+scripts+`}}`, NodePackageFile))
		if err != nil || !pkg.HasBuild() || pkg.BuildCallsCDK() != want {
			t.Errorf("%s: calls the CDK: %t, error: %v", scripts, pkg.BuildCallsCDK(), err)
		}
	}
}
