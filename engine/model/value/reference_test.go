package value

import (
	"strings"
	"testing"
)

const password = "{{resolve:secretsmanager:db:SecretString:password}}"

func TestWithSecretsReplacesOnlyTheReferences(t *testing.T) {
	v := Of(map[string]any{"Url": "pg://u:" + password + "@h", "Port": 5432, "Tags": []string{"a", "{{resolve:ssm:x}}"}})
	if refs := v.References(); len(refs) != 1 || refs[0] != password {
		t.Fatalf("references are %q", refs)
	}
	sent := v.WithSecrets(map[string]string{password: "s3cret"})
	if got := sent.Get("Url"); got.Reveal() != "pg://u:s3cret@h" || !got.Sensitive() || strings.Contains(sent.String(), "s3cret") {
		t.Errorf("sent is %q, shown as %s", got.Reveal(), sent)
	}
	if sent.Get("Port").Sensitive() || sent.Get("Tags").Sensitive() {
		t.Error("a value without a secret is sensitive")
	}
}

func TestAReadSecretIsComparedByItsReference(t *testing.T) {
	env := func(name, v string) map[string]any { return map[string]any{"Name": name, "Value": v} }
	sent := Of(map[string]any{"P": password, "Env": []any{env("A", "1"), env("P", password)}, "Doc": password})
	for why, tt := range map[string]struct {
		read  map[string]any
		equal bool
	}{
		"as it was sent":       {map[string]any{"P": "s3cret", "Env": []any{env("A", "1"), env("P", "s3cret")}, "Doc": "s3cret"}, true},
		"in another order":     {map[string]any{"P": "s3cret", "Env": []any{env("P", "s3cret"), env("A", "1")}, "Doc": "s3cret"}, false},
		"another item differs": {map[string]any{"P": "s3cret", "Env": []any{env("A", "2"), env("P", "s3cret")}, "Doc": "s3cret"}, false},
		"in another shape":     {map[string]any{"P": "s3cret", "Env": []any{}, "Doc": map[string]any{"x": "s3cret"}}, false},
		"an unexpected item":   {map[string]any{"P": "s3cret", "Env": []any{env("Q", "s3cret")}, "Doc": "s3cret"}, false},
		"missing members":      {map[string]any{"Env": []any{env("A", "1"), env("P", "s3cret")}}, false},
	} {
		got := Covered(Of(tt.read), sent)
		if Equal(got, sent) != tt.equal || strings.Contains(got.String(), "s3cret") {
			t.Errorf("%s: %s", why, got)
		}
	}
}

func TestAReferenceIsPutBackIntoAListItemThatTheServiceChanged(t *testing.T) {
	expand := strings.NewReplacer("REF", password, "OTHER", "{{resolve:ssm-secure:other}}").Replace
	parse := func(text string) Value { return mustSucceed(ParseJSON([]byte(expand(text)))) }
	for name, c := range map[string]struct{ sent, read, want string }{
		"added default": {`[{"N":"a","V":"REF"}]`, `[{"N":"a","T":"x","V":"s3cret"}]`, `[{"N":"a","T":(sensitive),"V":"REF"}]`},
		"reordered inner list": {
			`[{"E":[{"N":"a","V":"REF"},{"N":"b","V":"1"}]}]`,
			`[{"E":[{"N":"b","V":"1"},{"N":"a","V":"s3cret"}]}]`,
			`[{"E":[{"N":"b","V":"1"},{"N":"a","V":"REF"}]}]`,
		},
		"number as a string": {`[{"P":80,"V":"REF"}]`, `[{"P":"80","V":"s3cret"}]`, `[{"P":"80","V":"REF"}]`},
		"arguments":          {`["REF","-v","OTHER"]`, `["s3cret","-v","t0ken"]`, `["REF","-v","OTHER"]`},
		"another item":       {`[{"N":"a","T":"x","V":"REF"}]`, `[{"N":"b","T":"x","V":"s3cret"}]`, `[(sensitive)]`},
		"ambiguous pair":     {`[{"N":"a"},{"N":"a","V":"REF"}]`, `[{"N":"a","V":"s3cret"}]`, `[{"N":"a","V":(sensitive)}]`},
	} {
		if got := Covered(parse(c.read), parse(c.sent)).String(); got != expand(c.want) {
			t.Errorf("%s: got %s, want %s", name, got, expand(c.want))
		}
	}
}
