package project

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v3"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
)

const (
	checkout   = "../../.."
	schemaFile = checkout + "/docs/reference/reclaim.schema.json"
)

var acceptedExamples = []string{
	`stacks: {api: {template: api.yaml}}`,
	`stacks: {a.b_c-1: {template: a.yaml, profile: prod, scope: 123456789012/eu-west-1}}`,
	`stacks: {api: {template: a.yaml, scope: local}}`,
	`stacks: {api: {template: a.yaml, parameters: }}`,
	`stacks: {api: {template: a.yaml, parameters: {Stage: prod, Count: 3, On: true, Zones: [a, b]}}}`,
	`stacks: {api: {template: a.yaml, ignore: {Web: DesiredCount}, allow: {delete: Api/*}, tags: {team: shop}}}`,
	`stacks: {Prod-Api: {role: "arn:aws:iam::123456789012:role/deploy"}}`,
	`stacks: {Prod-Api: {tags: {team: shop}}}`,
	`stacks: {Prod-Api: {allow: {revisions: true}}}`,
	`stacks: {Prod-Api: {ignore: {Web: DesiredCount}}}`,
	`stacks: {Prod-Api: {scope: 123456789012/eu-west-1}}`,
	`stacks: {Prod-Api: {profile: prod}}`,
	`store: state`,
	`store: s3://bucket/prefix?region=eu-west-1`,
	`store: {url: state}`,
	`store: {url: s3://bucket/prefix, region: eu-west-1, profile: tools, owner: 123456789012, endpoint: "http://127.0.0.1:9000"}`,
	`allow: {revisions: false, delete: [AWS::Lambda::Permission, Api/*], replace: "AWS::IAM::*=delete-first"}`,
	`all-or-nothing: true`,
	`ignore: {Prod/Api: [Environment.Variables.LOG], AWS::SQS::Queue: "Tags[Key=owner]"}`,
	`omit: {Db: [Iops, StorageThroughput]}`,
	`stacks: {Prod-Api: {omit: {Db: Iops}}}`,
	`tags: {team: shop, cost-centre: 42, empty: ""}`,
	`moved: [Jobs=Orders, "Api:Carts=Data:Carts"]`,
	`wait: {AWS::CloudFront::Distribution: false}`,
	`undo-updates: true`,
	`drift: keep`,
	`stacks: {a: {drift: undo}}`,
	`transform: cloudformation`,
	`build: sam build --config-env "$RECLAIM_CONFIG_ENV"`,
	`stacks: {api: {template: out/api.yaml, build: make api}}`,
	`verify: npm run smoke`,
	`verify: {run: ./smoke.sh}`,
	`verify: {run: ./smoke.sh, timeout: 1h30m}`,
	`{alarms: '*', alarm-time: 5m}`,
	`{alarms: [Api/*, '*Errors'], alarm-time: 0}`,
	`alarms: []`,
	`stacks: {api: {alarms: [Errors, 'Api/*'], alarm-time: 10m}}`,
}

var refusedExamples = []string{
	``,
	`{}`,
	`[stacks]`,
	`stack: {api: {template: a.yaml}}`,
	`stacks: [api]`,
	`stacks: {api: a.yaml}`,
	`stacks: {api: {}}`,
	`stacks: {api: {template: }}`,
	`stacks: {api: {template: ""}}`,
	`stacks: {api: {ignore: {}}}`,
	`stacks: {api: {profile: ""}}`,
	`stacks: {api: {tags: {}}}`,
	`stacks: {api: {tags: {team: shop}, parameters: {Stage: prod}}}`,
	`stacks: {"my api": {template: a.yaml}}`,
	`stacks: {` + strings.Repeat("a", 129) + `: {template: a.yaml}}`,
	`stacks: {api: {template: a.yaml, region: eu-west-1}}`,
	`stacks: {api: {template: a.yaml, scope: eu-west-1}}`,
	`stacks: {api: {template: a.yaml, role: deploy}}`,
	`stacks: {api: {template: a.yaml, parameters: [Stage=prod]}}`,
	`stacks: {api: {template: a.yaml, parameters: {Stage: {a: b}}}}`,
	`store: ""`,
	`store: [state]`,
	`store: {region: eu-west-1}`,
	`store: {url: state, region: eu-west-1}`,
	`store: {url: "s3://bucket?profile=a", region: eu-west-1}`,
	`store: {url: s3://bucket, key: state}`,
	`allow: true`,
	`allow: {revisions: "true"}`,
	`allow: {delete: [" "]}`,
	`allow: {replace: {Api: true}}`,
	`allow: {data-loss: Orders}`,
	`all-or-nothing: 1`,
	`ignore: [DesiredCount]`,
	`ignore: {Web: []}`,
	`ignore: {Web: "Desired Count"}`,
	`ignore: {/: DesiredCount}`,
	`omit: [Iops]`,
	`omit: {Db: []}`,
	`stacks: {api: {omit: {}}}`,
	`tags: [team]`,
	`tags: {team: }`,
	`tags: {"AWS:team": shop}`,
	`tags: {"reclaim:stack": shop}`,
	`tags: {team: ` + strings.Repeat("a", 257) + `}`,
	`moved: Jobs=Orders`,
	`moved: [Jobs]`,
	`moved: [A=B=C]`,
	`moved: ["Api:=Data:Carts"]`,
	`wait: false`,
	`wait: {AWS::CloudFront::Distribution: never}`,
	`undo-updates: always`,
	`drift: true`,
	`stacks: {a: {drift: [keep]}}`,
	`transform: true`,
	`build: true`,
	`build: " "`,
	`build: [sam, build]`,
	`stacks: {api: {build: make}}`,
	`verify:`,
	`verify: true`,
	`verify: " "`,
	`verify: [npm, test]`,
	`verify: {timeout: 20m}`,
	`verify: {run: ./smoke.sh, timeout: 20}`,
	`verify: {run: ./smoke.sh, timeout: 0}`,
	`verify: {run: ./smoke.sh, retries: 3}`,
	`stacks: {api: {template: a.yaml, verify: ./smoke.sh}}`,
	`alarms:`,
	`alarms: Errors`,
	`alarms: ['*', Errors]`,
	`alarm-time: 5`,
}

var exampleInPage = regexp.MustCompile("(?s)<!-- file: reclaim.yaml -->\n```yaml\n(.*?)```")

func TestSchemaAndParserAcceptTheSameFiles(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	accepted := slices.Clone(acceptedExamples)
	for _, page := range testtool.Pages(t, checkout) {
		for _, match := range exampleInPage.FindAllStringSubmatch(readText(t, filepath.Join(checkout, page)), -1) {
			accepted = append(accepted, match[1])
		}
	}
	for _, example := range slices.Concat(accepted, refusedExamples) {
		var document any
		if err := yaml.Unmarshal([]byte(example), &document); err != nil {
			t.Fatalf("%s: %v", example, err)
		}
		want := slices.Contains(accepted, example)
		if _, err := parse(FileName, []byte(example)); (err == nil) != want {
			t.Errorf("the parser answers %v to %s", err, example)
		}
		if err := schema.Validate(document); (err == nil) != want {
			t.Errorf("the schema answers %v to %s", err, example)
		}
	}
}

// fixedMaps are the maps with fixed keys: their definition in the schema, and a file that has an unknown key in that place.
var fixedMaps = []struct{ definition, withUnknownKey string }{
	{"", `{"?": 1}`},
	{"stack", `stacks: {api: {template: a.yaml, "?": 1}}`},
	{"allow", `allow: {"?": 1}`},
	{"store", `store: {url: s3://bucket, "?": 1}`},
	{"verify", `verify: {run: ./smoke.sh, "?": 1}`},
}

// The parser answers an unknown key with the list of those that it takes.
func TestTheSchemaHasEveryKeyOfTheParser(t *testing.T) {
	for _, m := range fixedMaps {
		_, err := parse(FileName, []byte(m.withUnknownKey))
		problems, ok := errors.AsType[template.Problems](err)
		if !ok {
			t.Fatalf("%s: %v", m.withUnknownKey, err)
		}
		taken := strings.Split(strings.TrimPrefix(problems[0].Hint, "It takes "), ", ")
		described := definitionOf(t, m.definition).keys()
		slices.Sort(taken)
		slices.Sort(described)
		if !slices.Equal(taken, described) {
			t.Errorf("in place of ? in %s the parser takes %q, but %s has %q", m.withUnknownKey, taken, schemaFile, described)
		}
	}
}

const referenceKeys = "\n<!-- From here on, \"make golden\" writes the page from reclaim.schema.json. -->\n"

func TestTheReferenceHasEveryKeyOfTheSchema(t *testing.T) {
	const path = checkout + "/docs/reference/reclaim-yaml.md"
	head, _, _ := strings.Cut(readText(t, path), referenceKeys)
	var page strings.Builder
	page.WriteString(head + referenceKeys)
	for _, m := range fixedMaps {
		d := definitionOf(t, m.definition)
		if m.definition == "" {
			page.WriteString("\n## The top of the file\n")
		} else {
			fmt.Fprintf(&page, "\n## %s\n\n%s\n", d.Title, testtool.MarkdownText(d.Description))
		}
		page.WriteString("\n| Key | Meaning |\n|---|---|\n")
		for i, key := range d.keys() {
			var property struct {
				Description, Const string
				Type               any // a name, or a list of names
			}
			if err := d.Properties.Content[2*i+1].Decode(&property); err != nil || property.Description == "" {
				t.Errorf("%s needs a description in %s: %v", key, schemaFile, err)
			}
			if property.Type == "boolean" {
				key += ": true"
			} else if property.Const != "" {
				key += ": " + property.Const
			}
			fmt.Fprintf(&page, "| `%s` | %s |\n", key, testtool.MarkdownText(property.Description))
		}
	}
	testtool.Golden(t, path, page.String())
}

// definition is a part of the schema. It is read as YAML, because that keeps the order of the properties.
type definition struct {
	Title, Description string
	Properties         yaml.Node
	Definitions        map[string]definition
}

// definitionOf returns a definition of the schema, or for "" the whole.
func definitionOf(t *testing.T, name string) definition {
	t.Helper()
	var schema definition
	if err := yaml.Unmarshal([]byte(readText(t, schemaFile)), &schema); err != nil {
		t.Fatal(err)
	}
	if name == "" {
		return schema
	}
	return schema.Definitions[name]
}

func (d definition) keys() []string {
	var keys []string
	for pair := range slices.Chunk(d.Properties.Content, 2) {
		keys = append(keys, pair[0].Value)
	}
	return keys
}

func readText(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
