package template

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// samProject has two source templates, and what SAM CLI 1.170.0 makes of such templates.
var samProject = map[string]string{
	"template.yaml": `Transform: AWS::Serverless-2016-10-31
Globals: {Function: {CodeUri: shared, Timeout: 010}}
Resources:
  # The build drops this comment.
  Orders:
    Type: AWS::Serverless::Function
    Properties:
      Role: !GetAtt Role.Arn
      Layers: [!Ref Fonts, !Ref Tools]
      Environment: {Variables: {RATE: 1.10, ON: yes, SINCE: 2020-01-01}}
  Remote: {Type: AWS::Serverless::Function, Properties: {CodeUri: "s3://code/app.zip"}}
  Fonts: {Type: AWS::Serverless::LayerVersion, Properties: {ContentUri: fonts}}
  Inner: {Type: AWS::Serverless::Application, Properties: {Location: inner/app.yaml}}`,
	"inner/app.yaml": `Resources:
  Circle: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: ../template.yaml}}
  Bare: {Type: AWS::Serverless::Function}`,
	"build/template.yaml": `Transform: AWS::Serverless-2016-10-31
Globals: {Function: {CodeUri: shared, Timeout: 8}}
Resources:
  Orders:
    Type: AWS::Serverless::Function
    Properties:
      Role:
        Fn::GetAtt:
        - Role
        - Arn
      Layers:
      - Ref: Fonts
      - Ref: Tools
      Environment: {Variables: {RATE: 1.1, ON: true, SINCE: '2020-01-01'}}
      CodeUri: Orders
    Metadata:
      SamResourceId: Orders
  Remote: {Type: AWS::Serverless::Function, Properties: {CodeUri: "s3://code/app.zip"}}
  Fonts: {Type: AWS::Serverless::LayerVersion, Properties: {ContentUri: ../fonts}}
  Inner: {Type: AWS::Serverless::Application, Properties: {Location: Inner/template.yaml}}`,
	"build/Inner/template.yaml": `Resources:
  Bare: {Type: AWS::Serverless::Function, Properties: {CodeUri: Bare}, Metadata: {SamResourceId: Bare}}
  Circle: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: ../../template.yaml}}`,
}

// editedProject writes samProject with an edit of its sources, and returns its folder.
func editedProject(t *testing.T, old, edited string) (dir string, source, built *Draft) {
	files := fstest.MapFS{}
	for name, text := range samProject {
		if !strings.HasPrefix(name, "build/") {
			text = strings.Replace(text, old, edited, 1)
		}
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir = t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir, ReadDraft(filepath.Join(dir, "template.yaml")), ReadDraft(filepath.Join(dir, "build/template.yaml"))
}

func TestLocalCodeIsFoundWithoutTheMacro(t *testing.T) {
	dir, source, _ := editedProject(t, "", "")
	got := lists.Map(source.Code(), func(c DraftCode) string { return c.ID + " " + strings.TrimPrefix(c.Path, dir) })
	if want := []string{"Orders /shared", "Fonts /fonts", "Inner/Bare /inner"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyAnEditMakesATemplateDifferFromItsBuild(t *testing.T) {
	for _, c := range []struct{ old, edited, want string }{
		{"drops this comment", "drops any comment", ""},
		{"!Ref Fonts", "{Ref: Fonts}", ""},
		{"1.10", "1.2", "/template.yaml"},
		{"!Ref Fonts, !Ref Tools", "!Ref Tools, !Ref Fonts", "/template.yaml"},
		{"ContentUri: fonts", "ContentUri: faces", "/template.yaml"},
		{"Bare: {", "Bare: {Condition: Never, ", "/inner/app.yaml"},
		{"Bare: {", "Bare: {{", "/inner/app.yaml"},
	} {
		dir, source, built := editedProject(t, c.old, c.edited)
		if got := strings.ReplaceAll(strings.Join(source.Differing(built), " "), dir, ""); got != c.want {
			t.Errorf("%s: got %q, want %q", c.edited, got, c.want)
		}
	}
}

func TestAPlaceInABuildIsFoundInItsSource(t *testing.T) {
	dir, source, built := editedProject(t, "", "")
	for at, want := range map[Place]Place{
		{"build/template.yaml", 10, 0}:      {"template.yaml", 8, 7},  // inside a function's long form
		{"build/template.yaml", 13, 9}:      {"template.yaml", 9, 28}, // an item of a list
		{"build/template.yaml", 15, 7}:      {"template.yaml", 7, 5},  // a property that the build has added
		{"build/Inner/template.yaml", 2, 0}: {"inner/app.yaml", 3, 3},
	} {
		at.File = filepath.Join(dir, at.File)
		want.File = filepath.Join(dir, want.File)
		if got, ok := source.PlaceOf(built, at); got != want || !ok {
			t.Errorf("%v: got %v, want %v", at, got, want)
		}
	}
}

const invalidForSAM = `Transform: AWS::Serverless-2016-10-31
Globals:
  Function:
    Timeot: 3
Resources:
  Orders:
    Type: AWS::Serverless::Function
    Properties:
      InlineCode: x
      MemorySze: 128
      Events:
        Get:
          Type: Api
`

func lineNumbers(all Problems) []int { return lists.Map(all, func(p Problem) int { return p.Line }) }

func TestWhatSAMRefusesIsAProblemAtItsLine(t *testing.T) {
	refusal := errors.New("Number of errors found: 3. 'Globals' section is invalid. 'Timeot' is not a supported property of 'Function'. " +
		"Resource with id [Orders] is invalid. property MemorySze not defined for resource of type AWS::Serverless::Function " +
		"Resource with id [OrdersGet] is invalid. Property 'Path' is required.")
	got := problems(t, invalidForSAM, func(in *Binding) { in.Expand = func(Expansion) ([]byte, error) { return nil, refusal } })
	if !slices.Equal(lineNumbers(got), []int{4, 10, 12}) {
		t.Errorf("got %v", got)
	}

	dir, _, _ := editedProject(t, samProject["inner/app.yaml"], strings.ReplaceAll(invalidForSAM, "Orders", "Mail"))
	const printed = `Error: [InvalidResourceException('Mail', "Event with id [Get] is invalid. Property 'Path' is required.")] ('Mail', "…")`
	got = ProblemsOfBuild(filepath.Join(dir, "template.yaml"), printed)
	if !slices.Equal(lineNumbers(got), []int{12}) || got[0].File != filepath.Join(dir, "inner/app.yaml") {
		t.Errorf("got %v", got)
	}
}

func TestAProblemOfAGlobalPropertyIsInGlobals(t *testing.T) {
	source := strings.NewReplacer("Timeot: 3", "Timeout: soon", "MemorySze", "MemorySize").Replace(invalidForSAM)
	const expanded = `{"Resources": {"Orders": {"Type": "AWS::Lambda::Function", "Properties": {"Timeout": {"Ref": "Nothing"}}}}}`
	got := problems(t, source, func(in *Binding) { in.Expand = func(Expansion) ([]byte, error) { return []byte(expanded), nil } })
	if !slices.Contains(lineNumbers(got), 4) {
		t.Errorf("got %v", got)
	}
}

func TestALaterBindingReadsNoFileAgain(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"src/app.py": {},
		"inner.yaml": {Data: []byte("Resources: {Fonts: {Type: AWS::Lambda::LayerVersion, Properties: {Content: src}}}")},
	})
	if err != nil {
		t.Fatal(err)
	}
	const outer = "Resources: {Inner: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: inner.yaml}}}"
	inFolder := func(in *Binding) {
		in.Base = dir
		in.Schemas = func(typ string) (*resource.Schema, bool) {
			return &resource.Schema{Type: typ, Params: []resource.Field{{Name: "Content"}}}, true
		}
	}
	first := bind(t, outer, inFolder)
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	second := bind(t, outer, inFolder, func(in *Binding) { in.Earlier = first })
	if len(first.Assets) != 1 || !slices.Equal(second.Assets, first.Assets) || second.Sources != first.Sources {
		t.Errorf("got %v, want %v", second.Assets, first.Assets)
	}
}
