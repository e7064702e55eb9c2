package project

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
)

func configuredStacks(t *testing.T, text string) (File, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), FileName)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return Find(filepath.Dir(path))
}

func TestValuesOfReclaimYAMLAreTakenAsWritten(t *testing.T) {
	f, err := configuredStacks(t,
		"stacks:\n  a:\n    template: /a/../t.yaml\n    parameters: {Mode: 0644, Big: 1e3, On: yes, List: [a, 2], Empty: ''}\n")
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"Mode": "0644", "Big": "1e3", "On": "yes", "List": "a,2", "Empty": ""}
	if d := cmp.Diff(want, f.Stacks["a"].Parameters); d != "" || f.Stacks["a"].Template != "/t.yaml" {
		t.Errorf("template %s, parameters (-want +got): %s", f.Stacks["a"].Template, d)
	}
}

func TestMessagesForAnInvalidReclaimYAML(t *testing.T) {
	for why, c := range map[string]struct{ text, want string }{
		"empty":              {"", "1:1: the file is empty"},
		"a list":             {"- a\n", "1:1: expected a map, found a list"},
		"another key":        {"stack: {}\n", `1:1: "stack" is not supported here. Did you mean stacks?`},
		"no stacks":          {"stacks: {}\n", "1:1: it lists no stacks"},
		"a duplicate stack":  {"stacks:\n  a: {template: x}\n  a: {template: y}\n", `3:3: stacks: "a" appears twice`},
		"no template":        {"stacks:\n  a: {parameters: {A: x}}\n", "2:3: stacks.a: the stack has no template"},
		"an empty stack":     {"stacks:\n  a:\n", `2:5: stacks.a: expected a map, found nothing`},
		"an alias":           {"stacks:\n  a: &a {template: x}\n  b: *a\n", "3:6: stacks.b: expected a map, found an alias"},
		"a region alone":     {"stacks:\n  a: {template: x, scope: eu-west-1}\n", `2:27: stacks.a.scope: invalid scope`},
		"a map as a value":   {"stacks:\n  a: {template: x, parameters: {K: {b: swordfish}}}\n", "2:36: stacks.a.parameters.K:"},
		"a YAML tag":         {"stacks:\n  a: {template: x, parameters: {K: !swordfish DB_PASSWORD}}\n", "2:36: YAML tags"},
		"a tag on a list":    {"moved: !Split [a=b]\n", "1:8: YAML tags"},
		"ignore as a list":   {"ignore: [DesiredCount]\n", "1:9: ignore: expected a map, found a list"},
		"tags as a list":     {"tags: [team=shop]\n", "1:7: tags: expected a map, found a list. Write lines of NAME: VALUE"},
		"allow as a word":    {"allow: true\n", `1:8: allow: expected a map, found "true". Write lines of NAME: VALUE, such as for revisions`},
		"nothing to ignore":  {"ignore:\n  Web:\n", "2:7: ignore.Web: expected the path of a property, found nothing"},
		"a broken path":      {"ignore:\n  Web: [A, 'Tags[team']\n", `2:12: ignore.Web: expected the path of a property, found "Tags[team"`},
		"an empty target":    {"ignore: {/: A}\n", `1:10: ignore: "/" does not identify a resource`},
		"a role's name":      {"stacks:\n  a: {template: x, role: deploy}\n", `2:26: stacks.a.role: expected a role, found "deploy"`},
		"a tab":              {"stacks:\n\ta: {template: x}\n", "2:1: not YAML: a tab indents this line"},
		"a no-break space":   {"stacks: {a: {template: x}}\n\u00a0store: s\n", `2:1: "\u00a0store" is not supported here. It starts with "\u00a0"`},
		"control characters": {"stacks:\n  \"a\\e\": {template: x}\n", `2:3: stacks: invalid stack name "a\x1b"`},
	} {
		_, err := configuredStacks(t, c.text)
		if err == nil {
			t.Errorf("%s: accepted", why)
			continue
		}
		_, at, _ := strings.Cut(err.Error(), FileName+":")
		if !strings.HasPrefix(at, c.want) || strings.Contains(at, "swordfish") {
			t.Errorf("%s: got %q, want %q", why, at, c.want)
		}
	}
}

func TestTheNearestReclaimYAMLCounts(t *testing.T) {
	dir := t.TempDir()
	deep := filepath.Join(dir, "a", "b")
	if err := os.MkdirAll(deep, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, at := range []string{dir, filepath.Join(dir, "a")} {
		if err := os.WriteFile(filepath.Join(at, FileName), []byte("stacks: {x: {template: t.yaml}}\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := Find(deep)
		if n := f.Stacks["x"]; err != nil || n.Template != filepath.Join(at, "t.yaml") {
			t.Errorf("got %+v, %v; want the template beside %s", n, err, at)
		}
	}
	if n, err := Find(t.TempDir()); n.Path != "" || err != nil {
		t.Errorf("a folder without one: %v, %v", n, err)
	}
}

func TestTheScopeOfReclaimYAMLIsChecked(t *testing.T) {
	sim := resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "sim-1"}
	local := resource.Scope{Partition: resource.LocalPartition, Account: "m1"}
	for why, c := range map[string]struct {
		scope string
		sc    resource.Scope
		ok    bool
	}{
		"none": {"", sim, true}, "in full": {"123456789012/eu-west-1+sim-1", sim, true},
		"without the endpoint": {"123456789012/eu-west-1", sim, true},
		"another endpoint":     {"123456789012/eu-west-1+sim-2", sim, false}, "another account": {"999999999999/eu-west-1", sim, false},
		"local": {"local", local, true}, "this machine": {"local/m1", local, true}, "another machine": {"local/m2", local, false},
		"local for a cloud stack": {"local", sim, false}, "an account for a local stack": {"123456789012/eu-west-1", local, false},
	} {
		if err := (Stack{scope: c.scope}).CheckScope(c.sc); (err == nil) != c.ok {
			t.Errorf("%s: %v", why, err)
		}
	}
	f, err := configuredStacks(t, "stacks: {a: {template: t, scope: 123456789012/eu-west-1+sim-1}, b: {template: t, scope: local/m1}}")
	if err != nil || f.Stacks["a"].Region != "eu-west-1" || f.Stacks["b"].Region != "" {
		t.Errorf("got %+v, %v", f.Stacks, err)
	}
}

// S57
func TestABrokenFileHidesNoStore(t *testing.T) {
	for text, refused := range map[string]bool{"stacks: [": false, "": false, "store: x\nstacks: [": true, "stor: s3://b/p": true} {
		f, err := configuredStacks(t, text)
		if err == nil || f.Store != "" || f.MayNameStore() != refused {
			t.Errorf("%q: got %q, %v, may name a store: %t", text, f.Store, err, f.MayNameStore())
		}
	}
}

func TestConsentIsAddedOnlyWhereTheFileStaysValid(t *testing.T) {
	for text, added := range map[string]bool{"store: x # ours": true, "{store: x}\n": false} {
		f, _ := configuredStacks(t, text)
		addErr := f.AllowTransform()
		f, err := Find(filepath.Dir(f.Path))
		if err != nil || f.Transform != added || (addErr == nil) != added || !strings.HasPrefix(string(f.source), text) {
			t.Errorf("%q became %q: %v, %v", text, f.source, addErr, err)
		}
	}
}

func TestAFileInUTF16IsReadAndHidesNoStore(t *testing.T) {
	inUTF16 := func(ascii string) string { return "\xff\xfe" + strings.Join(strings.Split(ascii, ""), "\x00") + "\x00" }
	f, err := configuredStacks(t, inUTF16("store: s3://bucket/a\r\n"))
	if err != nil || f.Store != "s3://bucket/a" {
		t.Errorf("got %q, %v", f.Store, err)
	}
	if err := f.AllowTransform(); err == nil {
		t.Error("a line of UTF-8 was added")
	}
	broken, _ := configuredStacks(t, inUTF16("store: [\r\n"))
	if !broken.MayNameStore() {
		t.Error("a broken file that names a store was passed over")
	}
}
