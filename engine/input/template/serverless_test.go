package template

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/input/serverless"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// smallState is a package's state file. A test adds members at "MORE_…", or replaces other parts.
const smallState = `{"package": {"artifactDirectoryName": "serverless/kiosk/dev/1800000000000-day"},
"service": {"service": "kiosk", "serviceFilename": "serverless.yml", "MORE_SERVICE": 0,
 "provider": {"region": "eu-west-1", "MORE_PROVIDER": 0, "compiledCloudFormationTemplate": {"Resources": {
  "Sell": {"Type": "AWS::Lambda::Function", "Properties": {"Description": "TEXT",
   "Code": {"S3Bucket": "b", "S3Key": "serverless/kiosk/dev/1800000000000-day/kiosk.zip"}}},
  "ApiGatewayDeployment1800000000000": {"Type": "AWS::ApiGateway::Deployment"}},
  "Outputs": {"FontsLambdaLayerS3Key": {"Value": "serverless/kiosk/dev/1800000000000-day/fonts.zip"}}}}}}`

// parseState edits smallState with pairs of old and new text, and parses it in a service that has some empty files.
func parseState(t *testing.T, files []string, edits ...string) (*Template, error) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "service")
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	for _, name := range files {
		name, target, isLink := strings.Cut(name, " -> ")
		if !isLink {
			write(name, "")
		} else if err := os.Symlink(write(target, ""), filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return ParseFile(write(".serverless/"+serverless.StateFile, strings.NewReplacer(edits...).Replace(smallState)))
}

// pointerTo returns a pointer to a member of the service.
func pointerTo(key string) string { return `{"$ref": "$[\"service\"][\"` + key + `\"]"}` }

// doublings returns members of the service, of which each has two copies of the one before. The last is named "last".
func doublings(first string, n int) string {
	members := `"0": ` + first
	for i := range n {
		before := pointerTo(fmt.Sprint(i))
		members += fmt.Sprintf(`, "%d": [%s, %s]`, i+1, before, before)
	}
	return members + `, "last": [` + pointerTo(fmt.Sprint(n)) + `]`
}

func TestABadPackageIsRefusedWithItsPlace(t *testing.T) {
	const service, provider, text = `"MORE_SERVICE": 0`, `"MORE_PROVIDER": 0`, `"TEXT"`
	artifact := func(path string) []string {
		return []string{service, `"functions": {"sell": {"package": {"artifact": "` + path + `"}}}`}
	}
	packed := []string{".serverless/kiosk.zip"}
	for name, c := range map[string]struct {
		files, edits []string
		want         words.Code
	}{
		"cut off":            {packed, []string{`}}}}}}`, ``}, words.NotJSON},
		"no template":        {packed, []string{"compiledCloud", "other"}, words.PackageSetting},
		"no stage":           {packed, []string{`Name": "serverless/kiosk/dev/`, `Name": "`}, words.PackageSetting},
		"a URL as Region":    {packed, []string{"eu-west-1", "example.com/"}, words.PackageSetting},
		"tags as a list":     {packed, []string{provider, `"stackTags": ["hunter2"]`}, words.PackageSetting},
		"unknown protection": {packed, []string{provider, `"deletionProtection": {"on": true}`}, words.PackageSetting},
		"an undeclared parameter": {packed, []string{provider, `"stackParameters": [{"ParameterKey": "A", "ParameterValue": "hunter2"}]`},
			words.PackageUndeclared},
		"a pointer to nothing": {packed, []string{text, pointerTo("absent")}, words.PackageBadPointer},
		"a pointer to itself":  {packed, []string{text, pointerTo("a"), service, `"a": ` + pointerTo("a")}, words.PackageBadPointer},
		"a cycle":              {packed, []string{text, pointerTo("provider")}, words.PackageEndless},
		"too many values":      {packed, []string{text, pointerTo("last"), service, doublings("1", 40)}, words.PackageEndless},
		"too many bytes": {packed, []string{text, pointerTo("last"), service, doublings(`["`+strings.Repeat("x", 1<<17)+`"]`, 10)},
			words.PackageEndless},
		"a split stack": {packed, []string{text, `"https://s3.amazonaws.com/b/serverless/kiosk/dev/1800000000000-day/part.json"`},
			words.PackageOtherFile},
		"no archive":                 {nil, nil, words.ArchiveMissing},
		"two archives":               {[]string{packed[0], "dist/kiosk.zip"}, artifact("dist/kiosk.zip"), words.ArchiveAmbiguous},
		"an absent absolute archive": {nil, artifact("/etc/kiosk.zip"), words.ArchiveMissing},
		"no zip":                     {[]string{".serverless/kiosk.tar"}, []string{"kiosk.zip", "kiosk.tar"}, words.ArchiveExtension},
	} {
		t.Run(name, func(t *testing.T) {
			parsed, err := parseState(t, c.files, c.edits...)
			if err == nil { // Bind reports the problems of a template with local code.
				err = parsed.broken
			}
			problems, _ := errors.AsType[Problems](err)
			if len(problems) != 1 || problems[0].Code != c.want || strings.Contains(err.Error(), "hunter2") {
				t.Errorf("got %v, want only %s", err, c.want)
			}
		})
	}
}

func TestAnArchiveIsFoundWhereTheFrameworkLeavesIt(t *testing.T) {
	elsewhere := filepath.Join(t.TempDir(), "kiosk.zip")
	if err := os.WriteFile(elsewhere, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	link := []string{".serverless/other", ".serverless/kiosk.zip -> ../cache/kiosk.zip"}
	for name, c := range map[string]struct {
		files          []string
		artifact, want string
	}{
		"above the service":    {[]string{"../kiosk.zip"}, "../kiosk.zip", "../../kiosk.zip"},
		"a link to a cache":    {link, ".serverless/kiosk.zip", "kiosk.zip"},
		"a link to its source": {link, "../cache/kiosk.zip", "kiosk.zip"},
		"a path from Windows":  {[]string{"dist/kiosk.zip"}, `dist\\kiosk.zip`, "../dist/kiosk.zip"},
		"version 4's bundle":   {[]string{".serverless/build/kiosk.zip"}, elsewhere, "build/kiosk.zip"},
		"an absolute path":     {nil, elsewhere, elsewhere},
	} {
		t.Run(name, func(t *testing.T) {
			parsed, err := parseState(t, c.files,
				`"MORE_SERVICE": 0`, `"functions": {"sell": {"package": {"artifact": "`+c.artifact+`"}}}`)
			if err != nil || parsed.broken != nil {
				t.Fatal(err, parsed.broken)
			}
			got := parsed.resources[0].node.get("Properties").get("Code").text
			if filepath.IsAbs(c.want) {
				got = filepath.Join(filepath.Dir(parsed.path), got)
			}
			if got != c.want {
				t.Errorf("the code is %s, want %s", got, c.want)
			}
		})
	}
}

func TestOnlyPluginsWithAStepOfADeployAreReported(t *testing.T) {
	lift := func(typ string) string {
		return `["serverless-lift"], "initialServerlessConfig": {"constructs": {"a": {"type": "queue"}, "b": {"type": "` + typ + `"}}}`
	}
	for plugins, want := range map[string]string{
		`["serverless-esbuild", "serverless-offline"]`:                                 "[] []",
		`["./local", "../node_modules/serverless-s3-sync"]`:                            "[serverless-s3-sync] [./local]",
		`{"modules": ["serverless-domain-manager"]}`:                                   "[serverless-domain-manager] []",
		`["serverless-prune-plugin"], "custom": {"prune": {"automatic": false}}`:       "[] []",
		`["serverless-plugin-warmup"], "custom": {"warmup": {"a": {"prewarm": true}}}`: "[serverless-plugin-warmup] []",
		lift("storage"):         "[] []",
		lift("single-page-app"): "[serverless-lift] []",
		`["serverless-lift"]`:   "[serverless-lift] []",
	} {
		parsed, err := parseState(t, []string{".serverless/kiosk.zip"}, `"MORE_SERVICE": 0`, `"plugins": `+plugins)
		if err != nil {
			t.Fatal(err)
		}
		p := parsed.Package()
		skipped := lists.Map(p.SkippedSteps, func(s serverless.SkippedStep) string { return s.Plugin })
		if got := fmt.Sprint(skipped, p.UnknownPlugins); got != want {
			t.Errorf("%s: the skipped and the unknown plugins are %s, want %s", plugins, got, want)
		}
	}
}

func TestOnlyAnEditRenamesAPackagesDeployment(t *testing.T) {
	deployment := func(edits ...string) string {
		parsed, err := parseState(t, []string{".serverless/kiosk.zip"}, edits...)
		if err != nil {
			t.Fatal(err)
		}
		return parsed.resources[1].node.key
	}
	withParameter := func(value string) []string {
		return []string{`"Resources"`, `"Parameters": {"A": {"Type": "String"}}, "Resources"`,
			`"MORE_PROVIDER": 0`, `"stackParameters": [{"ParameterKey": "A", "ParameterValue": ` + value + `}]`}
	}
	first := deployment()
	reordered := deployment(`"Type": "AWS::Lambda::Function", `, ``, `.zip"}}},`, `.zip"}}, "Type": "AWS::Lambda::Function"},`)
	if later := deployment("1800000000000", "1800000000001"); later != first || reordered != first {
		t.Errorf("%s became %s at another time, and %s in another order", first, later, reordered)
	}
	if deployment("TEXT", "edited") == first || deployment(withParameter("1")...) == deployment(withParameter("2")...) {
		t.Error("an edit keeps the deployment")
	}
}

func TestAPackagesProtectionsBecomeGuards(t *testing.T) {
	parsed, err := parseState(t, []string{"dist/kiosk.zip"},
		`"MORE_SERVICE": 0`, `"initialServerlessConfig": {"package": {"artifact": "dist/kiosk.zip"}}`,
		`"MORE_PROVIDER": 0`, `"deletionProtection": true,
		"rollbackConfiguration": {"MonitoringTimeInMinutes": 5, "RollbackTriggers": [{"Arn": "errors"}]},
		"stackPolicy": [{"Effect": "Allow", "Action": "Update:*", "Resource": "*"},
		 {"Effect": "Deny", "Action": "Update:Delete", "Resource": "LogicalResourceId/Data"}]`)
	if err != nil {
		t.Fatal(err)
	}
	got := parsed.Package().Guards(map[string]string{"Sell": "AWS::Lambda::Function", "Data/Sales": "AWS::SQS::Queue"})
	want := record.Guards{record.Protection}.And(record.Guard{Key: record.GuardAlarms, Value: "errors"},
		record.Guard{Key: record.GuardAlarmTime, Value: "5m0s"}, record.Guard{Key: record.NeverDelete, Value: "Data/Sales"})
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAStoredPackageHasNoPublicLiteralsEvenWithoutTheFrameworksOutput(t *testing.T) {
	parsed, err := parseState(t, []string{".serverless/kiosk.zip"})
	if err != nil {
		t.Fatal(err)
	}
	source := Source{Templates: map[string]sourceFile{"": {Text: string(parsed.file.text)}}, Tags: map[string]string{"a": "TAG"}}
	texts := source.Texts()
	for _, literal := range []string{"TEXT", "TAG"} {
		if slices.Contains(texts.Others, literal) || !slices.Contains(texts.Resolved, literal) {
			t.Errorf("%s is not among the resolved texts: %+v", literal, texts)
		}
	}
	if strings.Contains(source.Templates[""].Text, "MORE_SERVICE") {
		t.Error("the source has more of the state file than the template")
	}
}

// FuzzServerlessState checks that no state file panics, and that every problem has a position.
func FuzzServerlessState(f *testing.F) {
	f.Add([]byte(smallState))
	f.Add([]byte(strings.Replace(smallState, `"TEXT"`, pointerTo("provider"), 1)))
	fixture, err := os.ReadFile("../../../testdata/serverless/state.json")
	if err != nil {
		f.Fatal(err)
	}
	f.Add([]byte(strings.ReplaceAll(string(fixture), "%", "")))
	path := filepath.Join(f.TempDir(), serverless.StateFile)
	if err := os.WriteFile(filepath.Join(filepath.Dir(path), "kiosk.zip"), nil, 0o644); err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		parsed, err := (&parser{path: path, isState: true}).parseFirst(src)
		problems, _ := errors.AsType[Problems](err)
		if parsed == nil && len(problems) == 0 {
			t.Fatalf("refused without Problems: %v", err)
		}
		for _, p := range problems {
			if p.Line < 1 || p.Col < 1 || p.Text == "" {
				t.Fatalf("bad problem %+v", p)
			}
		}
		if parsed != nil {
			parsed.Texts()
			parsed.Package().Guards(map[string]string{"Sell": "AWS::Lambda::Function"})
		}
	})
}
