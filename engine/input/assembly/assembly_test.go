package assembly

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// folder writes files. In them ' stands for ", and STACK for a stack's type.
func folder(t *testing.T, files map[string]string) string {
	t.Helper()
	dir, all := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer("'", `"`, "STACK", `"type": "`+stackArtifact+`"`).Replace(text))}
	}
	if err := os.CopyFS(dir, all); err != nil {
		t.Fatal(err)
	}
	return dir
}

func wantCode(t *testing.T, err error, code words.Code) {
	t.Helper()
	if f, _ := errors.AsType[words.Message](err); f.Code != code {
		t.Errorf("want %s, got %v", code, err)
	}
}

func TestStacksAreOrderedAndSelected(t *testing.T) {
	dir := folder(t, map[string]string{
		manifestName: `{'version': '99.0.0', 'artifacts': {'Api': {STACK, 'dependencies': ['Data'], 'new': 1}, 'Data': {STACK},
			'p': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'p'}}}}`,
		"p/" + manifestName: `{'artifacts': {'e': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'e'}}}}`,
		"p/e/" + manifestName: `{'artifacts': {'a': {'type': 'cdk:asset-manifest', 'properties': {'file': 'a.json'}},
			'X1': {STACK, 'displayName': 'Prod/EU/Api (live)', 'environment': 'aws://1/unknown-region', 'dependencies': ['a'],
			'properties': {'stackName': 'live', 'templateFile': 't.json'}}}}`,
		"p/e/a.json": `{'files': {'t': {'source': {'path': 't.json'}, 'destinations': {'d': {}}},
			'c': {'source': {'path': '../../code', 'packaging': 'zip'}, 'destinations': {'d': {'bucketName': 'b-${AWS::Region}', 'region': 'r2'}}}}}`,
	})
	a, s, err := Owning(filepath.Join(dir, "p/e/t.json"))
	if err != nil || a.Dir != dir || !a.VersionNotes.Has(words.AssemblyNewer) {
		t.Fatal(a, err)
	}
	if len(s.Assets) != 1 || s.Assets[0].Path != filepath.Join(dir, "code") || s.Assets[0].In(resource.Scope{Region: "r1"}).Store != "b-r2" {
		t.Errorf("assets %+v", s.Assets)
	}
	wantCode(t, s.CheckScope(resource.Scope{Account: "2"}), words.StackInOtherScope)
	for patterns, want := range map[string]string{
		"": "Data Api Prod/EU/Api", "*": "Data Api", "Api": "Data Api", "D*": "Data", "Prod/**": "Prod/EU/Api",
		"live Data": "Data Prod/EU/Api", "Prod/*/Api": "Prod/EU/Api", "Prod/*": "", "Data Nope": "",
		"li*": "Prod/EU/Api", "*i*": "Data Api Prod/EU/Api",
	} {
		stacks, err := a.Select(strings.Fields(patterns))
		if got := strings.Join(Paths(a.WithDependencies(stacks)), " "); got != want || (err != nil) != (want == "") {
			t.Errorf("%q selects %q, %v", patterns, got, err)
		}
	}
}

// S52
func TestAssembliesThatAreRefused(t *testing.T) {
	for code, artifacts := range map[words.Code]string{
		words.NotJSONFile:        `{`,
		words.AssemblyEmpty:      `{}`,
		words.AssemblyArtifact:   `{'A': {'type': 'none'}}`,
		words.AssemblyStage:      `{'A': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': '.'}}}`,
		words.AssemblyCycle:      `{'A': {STACK, 'dependencies': ['B']}, 'B': {STACK, 'dependencies': ['A']}}`,
		words.AssemblyDependency: `{'A': {STACK, 'dependencies': ['B']}}`,
		words.AssemblyMissing:    `{'A': {STACK}}, 'missing': [{'key': 'k'}]`,
		words.AssemblyError:      `{'A': {STACK, 'additionalMetadataFile': 'm.json'}}`,
		words.AssemblyLegacy:     `{'A': {STACK, 'metadata': {'/A': [{'type': 'aws:cdk:asset', 'data': {}}]}}}`,
	} {
		a, err := Read(folder(t, map[string]string{manifestName: `{'artifacts': ` + artifacts + `}`,
			"m.json": `{'/A/B': [{'type': 'aws:cdk:error', 'data': 'no'}]}`}))
		if err == nil {
			err = a.Check(a.Stacks...)
		}
		wantCode(t, err, code)
	}
}

func TestAnAppRunsAgainWithItsLookups(t *testing.T) {
	dir := folder(t, map[string]string{
		projectFile: `{'app': ['sh', 'app.sh'], 'build': 'cp app.src app.sh', 'output': 'out', 'context': {'a': 2, 'b': 2}}`,
		contextFile: `{'b': 3, 'c': 3}`,
		".cdk.json": `{'context': {'c': 4, 'd': 4}}`,
		"app.src":   `echo "$CDK_DEFAULT_ACCOUNT $CDK_CONTEXT_JSON"; cp made.json "$CDK_OUTDIR/manifest.json"`,
		"made.json": `{'artifacts': {'A': {STACK}}, 'missing': [{'key': 'ours', 'provider': 'ssm', 'props': {'account': '1'}},
			{'key': 'theirs', 'provider': 'ssm', 'props': {'account': '2'}}, {'key': 'vpc', 'props': {'account': '1'}}]}`,
	})
	var out strings.Builder
	app := App{Dir: dir, Settings: settingsIn(t, dir), Account: "1", Context: []string{"a=flag"}, Output: &out,
		Lookup: func(_ context.Context, l Lookup) (any, error) {
			if l.Provider != "ssm" {
				return nil, errors.ErrUnsupported
			}
			return "found", nil
		}}
	if _, err := app.Synthesize(t.Context()); err != nil {
		t.Fatal(err)
	}
	runs := strings.Split(strings.TrimSpace(out.String()), "\n")
	const start = `1 {"@aws-cdk/core:failSynthOnValidationErrors":false,"a":"flag"`
	if len(runs) != 2 || !strings.HasPrefix(runs[1], start) || !strings.HasSuffix(runs[1], `"b":2,"c":3,"d":4,"ours":"found"}`) {
		t.Errorf("runs: %s", runs)
	}
	var saved map[string]any
	if err := readJSON(filepath.Join(dir, contextFile), &saved); err != nil || len(saved) != 3 || saved["ours"] != "found" {
		t.Errorf("saved %v, %v", saved, err)
	}
}

func TestAFailedAppLeavesNoHalfWrittenAssembly(t *testing.T) {
	for command, code := range map[string]words.Code{
		"touch cdk.out/new.json": words.AppWroteNothing, "touch cdk.out/manifest.json; false": words.AppFailed,
		"echo more >>cdk.out/stage/t.json; false": words.AppFailed, "rm cdk.out/stage/t.json; false": words.AppFailed,
	} {
		dir := folder(t, map[string]string{projectFile: `{'app': '` + command + `'}`, "cdk.out/stage/t.json": "{}",
			"cdk.out/" + manifestName: `{'artifacts': {'A': {STACK}}}`})
		_, err := (&App{Dir: dir, Settings: settingsIn(t, dir), Account: "1"}).Synthesize(t.Context())
		wantCode(t, err, code)
		_, err = Read(filepath.Join(dir, "cdk.out"))
		wantCode(t, err, words.NoAssembly)
	}
}

// S52: the last assembly stays usable, but is not taken for the app's output.
func TestAnAppThatWritesNothingFailsAndKeepsTheLastAssembly(t *testing.T) {
	for command, code := range map[string]words.Code{"true": words.AppWroteNothing, "false": words.AppFailed} {
		dir := folder(t, map[string]string{projectFile: `{'app': '` + command + `'}`, "cdk.out/" + manifestName: `{'artifacts': {'A': {STACK}}}`})
		_, err := (&App{Dir: dir, Settings: settingsIn(t, dir), Account: "1"}).Synthesize(t.Context())
		wantCode(t, err, code)
		if _, err := Read(filepath.Join(dir, "cdk.out")); err != nil {
			t.Errorf("after %s: %v", command, err)
		}
	}
}
