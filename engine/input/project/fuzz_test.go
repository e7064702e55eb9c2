package project

import (
	"errors"
	"testing"

	"reclaim/engine/input/template"
)

// FuzzProjectFile checks that no reclaim.yaml panics, and that every problem has a place.
func FuzzProjectFile(f *testing.F) {
	f.Add([]byte(`stacks:
  shop: {template: a.yaml, scope: 123456789012/eu-west-1, profile: p, parameters: {A: [1, b]}, ignore: {Web: "Tags[team]"}}
  Prod: {role: "arn:aws:iam::123456789012:role/deploy"}
store: {url: "s3://bucket/a", region: eu-west-1}
transform: cloudformation
`))
	f.Add([]byte("\xff\xfea\x00:\x00\n\x00\t\x00b\x00"))
	f.Fuzz(func(t *testing.T, src []byte) {
		_, err := parse("/"+FileName, src)
		if err == nil {
			return
		}
		problems, _ := errors.AsType[template.Problems](err)
		if len(problems) == 0 {
			t.Fatalf("refused without Problems: %v", err)
		}
		for _, p := range problems {
			if p.Line < 1 || p.Col < 1 || p.Text == "" {
				t.Fatalf("bad problem %q", p)
			}
		}
	})
}
