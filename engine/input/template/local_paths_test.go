package template

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"reclaim/engine/support/lists"
)

func TestLocalPathsAreFoundWithoutTheMacro(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"template.yaml": {Data: []byte(`
Transform: AWS::Serverless-2016-10-31
Globals: {Function: {CodeUri: shared}}
Resources:
  Own: {Type: AWS::Serverless::Function, Properties: {CodeUri: src}}
  Remote: {Type: AWS::Serverless::Function, Properties: {CodeUri: "s3://code/app.zip"}}
  Chosen: {Type: AWS::Serverless::Function, Properties: {CodeUri: !Ref Folder}}
  Inner: {Type: AWS::Serverless::Application, Properties: {Location: inner/app.yaml}}`)},
		"inner/app.yaml": {Data: []byte(`
Resources:
  Bare: {Type: AWS::Serverless::Function}
  Circle: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: ../template.yaml}}`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	want := lists.Map([]string{"template.yaml", "shared", "src", "inner/app.yaml", "inner"}, func(p string) string { return filepath.Join(dir, p) })
	if got := LocalPaths(want[0]); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
