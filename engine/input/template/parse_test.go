package template

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/words"
)

func TestJSONHasPositionsAndSupportsEveryEscape(t *testing.T) {
	src := "{\n\t\"Resources\": {\n\t\t\"R\": {\"Type\": \"Test::Any\", " +
		"\"Properties\": {\"Text\": \"\\ud83d\\ude00\\/\", \"Doc\": {\"é\": 1, \"Ref\": 2}}}}}"
	ps := problems(t, src)
	if len(ps) != 1 || ps[0].Line != 3 || ps[0].Col != 87 {
		t.Error(ps)
	}
	g := bind(t, strings.Replace(src, `, "Ref": 2`, "", 1))
	if d := cmp.Diff("😀/", resolve(t, g, "R", nil).Text("Text")); d != "" {
		t.Error(d)
	}
}

func TestMessagesForInvalidJSON(t *testing.T) {
	for src, want := range map[string]string{
		"{\"Resources\": {\n \"A\": ,}}":              "t.json:2:7: not JSON: ",
		"{\"Resources\": {\n \"A\": {}":               "t.json:2:9: not JSON: the file ends in the middle of a value",
		"{\"Resources\": {}}\n{}":                     "t.json:2:1: not JSON: something follows the end of the template",
		strings.Repeat("[", 200):                      "t.json:1:130: not JSON: nested more than 128 levels deep",
		"{\"Resources\": {\n \"A\": tru, \"B\": 1 }}": "t.json:2:10: not JSON: invalid character ',' in literal true",
		"{\"Resources\": {\n \"caf\xe9\": 1 }}":       "t.json:2:6: the file is not UTF-8. Save the file as UTF-8",
	} {
		if _, err := Parse("t.json", []byte(src)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", src, err, want)
		}
	}
}

// FuzzParse checks that no input panics and that every error has a position.
func FuzzParse(f *testing.F) {
	for _, file := range []string{"site.yaml", "orders.yaml"} {
		src, err := os.ReadFile(filepath.Join("..", "..", "..", "testdata", "stacks", file))
		if err != nil {
			f.Fatal(err)
		}
		f.Add(src)
	}
	f.Add([]byte(head + "!Sub '${A.Arn}${Name}'\n"))
	f.Add([]byte(head + "!If [Here, !Select [0, !Split [',', !Ref Key]], !FindInMap [Zones, !Ref AWS::Region, Long]]\n"))
	f.Add([]byte(`{"Resources": {"R": {"Type": "Test::Any", "Properties": {"Text": {"Fn::Join": ["", [{"Ref": "R"}]]}}}}}`))
	f.Add([]byte("a: &a [*a, {<<: *a}]\n? [b]\n: !x c\n---\n"))
	f.Fuzz(func(t *testing.T, src []byte) {
		tpl, err := Parse("t.yaml", src)
		if tpl != nil {
			in := binding()
			in.Scope.Region = ""
			var g *Graph
			if g, err = tpl.Bind(in); err == nil {
				for _, r := range g.Resources {
					if _, err := r.Resolve(nil); err != nil {
						t.Fatalf("bound, but cannot resolve: %v", err)
					}
				}
				return
			}
		}
		ps, ok := errors.AsType[Problems](err)
		if !ok || len(ps) == 0 {
			t.Fatalf("refused without Problems: %v", err)
		}
		for _, p := range ps {
			if p.Line < 1 || p.Col < 1 || p.Text == "" || bytes.ContainsFunc([]byte(p.String()), func(r rune) bool { return r < ' ' || r == 0x7f }) {
				t.Fatalf("bad problem %q", p)
			}
		}
	})
}

func TestTheLastDuplicateKeyWins(t *testing.T) {
	for name, src := range map[string]string{
		"t.yaml": "Resources:\n  R: {Type: Test::Any, Properties: {Text: a, Text: b, Text: c}}\n",
		"t.json": `{"Resources": {"R": {"Type": "Gone", "Type": "Test::Any", "Properties": {"Text": "a", "Text": "c"}}}}`,
	} {
		tpl, err := Parse(name, []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		g, err := tpl.Bind(binding())
		if err != nil {
			t.Fatal(err)
		}
		if got := resolve(t, g, "R", nil)["Text"].Reveal(); got != "c" || len(g.Notices) != 2 || g.Notices[0].Code != words.KeyTwice {
			t.Errorf("%s: %q, notices %v", name, got, g.Notices)
		}
	}
}

func TestAliasesAreBounded(t *testing.T) {
	src := "Metadata:\n  a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n"
	for i := 1; i < 12; i++ {
		src += format("  a%d: &a%[1]d [%s]\n", i, strings.Repeat(format("*a%d, ", i-1), 10))
	}
	ps := problems(t, src+"Resources: {A: {Type: Test::Any}}\n")
	if len(ps) != 1 || !says(ps, words.TooManyAliases.With(100_000)) {
		t.Error(ps)
	}
}

func TestAliasesAreCopied(t *testing.T) {
	g := bind(t, "Metadata: {T: &t [a, !Ref 'AWS::Region']}\nResources: {A: {Type: Test::Any, Properties: {List: *t, Doc: {L: *t}}}}\n")
	got := resolve(t, g, "A", nil)
	if s := format("%v %v", got["List"], got["Doc"]); s != `["a","eu-west-1"] {"L":["a","eu-west-1"]}` {
		t.Error(s)
	}
}

func TestParseFile(t *testing.T) {
	dir := t.TempDir()
	if _, err := ParseFile(filepath.Join(dir, "none.yaml")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
	big := filepath.Join(dir, "big.yaml")
	if err := os.WriteFile(big, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(big, MaxBytes+1); err != nil {
		t.Fatal(err)
	}
	if _, err := ParseFile(big); err == nil || !strings.Contains(err.Error(), "64 MiB") {
		t.Errorf("a large file: %v", err)
	}
}

func TestTooManyResourcesAreRefused(t *testing.T) {
	var b strings.Builder
	b.WriteString(`{"Resources":{`)
	for i := range maxResources + 1 {
		if i > 0 {
			b.WriteByte(',')
		}
		fmt.Fprintf(&b, `"R%d":{"Type":"Test::Any"}`, i)
	}
	b.WriteString("}}")
	ps := problems(t, b.String())
	if len(ps) != 1 || !says(ps, words.TooManyResources.With(100_001, 100_000)) {
		t.Error(ps[0])
	}
}
