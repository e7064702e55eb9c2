package describe

import (
	"fmt"
	"testing"
)

func TestDiffsShowChangesWithTheirContext(t *testing.T) {
	for want, c := range map[string][2]string{`
  … 2 equal lines
    3  c
    4  d
    5  e
-   6  tax = 0.‹19›
+   6  tax = 0.‹21›
+   7  new
    8  f`: {`"a\nb\nc\nd\ne\ntax = 0.19\nf"`, `"a\nb\nc\nd\ne\ntax = 0.21\nnew\nf"`}, `
  Statement
    Sid=T
      Action
+       s3:*  (all actions)
        … 1 equal item
      Effect: Allow
      Resource: pay
    … 1 equal statement`: {allow(`"s3:Get"`), allow(`"s3:Get","s3:*"`)}} {
		got := ""
		for _, l := range Diff(parse(t, c[0]), parse(t, c[1]), false) {
			got += "\n" + l.String()
		}
		if got != want {
			t.Errorf("got%s\nwant%s", got, want)
		}
	}
}

func TestAllUnfoldsEqualParts(t *testing.T) {
	if got := fmt.Sprint(Diff(parse(t, `{"A":1,"B":"x"}`), parse(t, `{"A":1,"B":"y"}`), true)); got != "[  A: 1 - B: x + B: y]" {
		t.Error(got)
	}
}
