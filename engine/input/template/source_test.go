package template

import (
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

var sourceKey, _ = value.NewSealer([]byte(strings.Repeat("k", 32)))

// withPassword gives every type a sensitive property.
func withPassword(b *Binding) {
	plain := b.Schemas
	b.Schemas = func(typ string) (*resource.Schema, bool) {
		s, ok := plain(typ)
		s.Params = append(s.Params, resource.Field{Name: "Password", Type: resource.TString, Sensitive: true})
		return s, ok
	}
}

// storeAndBind binds files, deletes them, and binds their packed source. stored is that source as text.
func storeAndBind(t *testing.T, files fileSet, first, second func(*Binding)) (was, is *Graph, stored string, err error) {
	t.Helper()
	var in Binding
	was = graphOf(t, files, func(b *Binding) {
		withPassword(b)
		in = *b
		if first != nil {
			first(b)
		}
	})
	_, packed := was.Source(sourceKey).Pack(sourceKey)
	source, err := Unpack(packed, sourceKey)
	if err := errors.Join(err, os.RemoveAll(was.Base)); err != nil {
		t.Fatal(err)
	}
	text, _ := json.Marshal(source)
	parsed, err := source.Parse(was.Path)
	if err != nil {
		t.Fatal(err)
	}
	in.Source = source
	if second != nil {
		second(&in)
	}
	is, err = parsed.Bind(in)
	return was, is, string(text), err
}

func TestAStoredSourceBindsWithoutItsFilesAndMacros(t *testing.T) {
	files := fileSet{
		"main.yaml": `
Transform: AWS::LanguageExtensions
Conditions: {Yes: !Equals [a, a]}
Resources:
  Fn: {Type: AWS::Lambda::Function, Condition: Yes, Properties: {Code: src, V: [yes, 0644, 1.50, "é😀", !GetAtt Kid.Outputs.O]}}
  Kid: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: sub/kid.yaml}}
  Fn::ForEach::Each: [N, [a, b], {"R${N}": {Type: T, Properties: {V: !Sub "${N} ${!N} ${Fn.Arn}"}}}]
  Fn::Transform: {Name: AWS::Include, Parameters: {Location: part.yaml}}`,
		"part.yaml":    "Included: {Type: T, Properties: {V: !Ref Fn}}",
		"sub/kid.yaml": "Transform: Mine\nResources: {A: {Type: T}}",
		"src/index.js": "code",
	}
	was, is, _, err := storeAndBind(t, files, func(b *Binding) {
		b.Tags = map[string]string{"team": "shop"}
		b.Expand = func(Expansion) ([]byte, error) {
			return []byte(`{"Resources": {"Made": {"Type": "T"}}, "Outputs": {"O": {"Value": {"Ref": "Made"}}}}`), nil
		}
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if len(is.Resources) != 5 || len(was.Resources) != 5 {
		t.Fatalf("%d resources, were %d", len(is.Resources), len(was.Resources))
	}
	known := func(id, attr string) (value.Value, bool) { return value.Of(id + attr), true }
	for _, r := range was.Resources {
		want, got := value.OfMap(resolve(t, was, r.ID, known)), value.OfMap(resolve(t, is, r.ID, known))
		if !value.Equal(got, want) {
			t.Errorf("%s is %v, was %v", r.ID, got, want)
		}
	}
	if len(is.Assets) != 1 || is.Assets[0].Destination() != was.Assets[0].Destination() {
		t.Errorf("the assets are %+v, were %+v", is.Assets, was.Assets)
	}
}

func TestAStoredSourceHasNoSecret(t *testing.T) { // S32
	const uses = "Resources: {A: {Type: T}, R: {Type: T, Properties: {Password: %s}}}"
	const kid = "Resources: {R: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: kid.yaml, Parameters: {P: hunter2}}}}"
	for name, files := range map[string]fileSet{
		"a literal":        {"main.yaml": format(uses, "hunter2")},
		"a part of a Sub":  {"main.yaml": format(uses, `!Sub "db://me:hunter2@${A.Arn}/"`)},
		"a part of a Join": {"main.yaml": format(uses, `!Join ["", [hunter2, !Ref A]]`)},
		"a mapping":        {"main.yaml": "Mappings: {M: {prod: {pw: hunter2}}}\n" + format(uses, "!FindInMap [M, prod, pw]")},
		"a NoEcho default": {"main.yaml": "Parameters: {P: {Type: String, NoEcho: true, Default: hunter2, MaxLength: 9, " +
			"AllowedValues: [hunter2, hunter22]}}\nResources: {R: {Type: T, Properties: {V: !Ref P}}}"},
		"an implied default": {"main.yaml": "Parameters: {P: {Type: String, Default: hunter2}}\n" + format(uses, "!Ref P")},
		"a loop": {"main.yaml": "Transform: AWS::LanguageExtensions\n" +
			`Resources: {"Fn::ForEach::E": [N, [a], {"R${N}": {Type: T, Properties: {Password: hunter2}}}]}`},
		"an include": {"main.yaml": "Transform: {Name: AWS::Include, Parameters: {Location: part}}", "part": format(uses, "hunter2")},
		"a nested stack's parameter": {"main.yaml": kid,
			"kid.yaml": "Parameters: {P: {Type: String, NoEcho: true}}\nResources: {R: {Type: T, Properties: {V: !Ref P}}}"},
	} {
		t.Run(name, func(t *testing.T) {
			was, is, stored, err := storeAndBind(t, files, nil, nil)
			if err != nil || strings.Contains(stored, "hunter2") {
				t.Fatalf("%v: %s", err, stored)
			}
			last := is.Resources[len(is.Resources)-1]
			if params := value.OfMap(resolve(t, is, last.ID, nil)); len(WithheldIn(params)) == 0 {
				t.Errorf("nothing is withheld in %v", params)
			}
			if want := was.Resource(last.ID).DependsOn; len(last.DependsOn) != len(want) {
				t.Errorf("it depends on %v, want %v", last.DependsOn, want)
			}
		})
	}
}

func TestAStoredSourceKeepsOnlyTheBoilerplateAroundASecret(t *testing.T) { // S32
	const uses = "Resources: {A: {Type: T}, R: {Type: T, Properties: {Password: %s}}}"
	for password, isWithheld := range map[string]bool{
		`!Sub '{"key": "${A}"}'`:                        false,
		`!Sub '{ "a b" : ["${A}"],"c\"d":{"e":${A}} }'`: false,
		`!Sub "{\n\t\"key\": \"${A}\"\n}\n"`:            false,
		`!Join ["", ['{"a":"', !Ref A, '","b":""}']]`:   false,
		`!Sub 'Bearer ${A}'`:                            false,
		`!Sub 'Basic ${A}'`:                             false,
		`days`:                                          false,
		`!Sub '{"key": "${A}", "password": "hunter2"}'`: true,
		`!Sub '{"user": "hunter2", "key": "${A}"}'`:     true,
		`!Sub '["${A}", "hunter2"]'`:                    true,
		`!Sub '{"key": "${A}hunter2"}'`:                 true,
		`!Sub '{"pin": 1234, "key": "${A}"}'`:           true,
		`!Sub '"hunter2": ${A}'`:                        true,
		`!Join ["", ['{"password": "', hunter2, '"}']]`: true,
		`Bearer hunter2`:                                true,
		`"{}\nhunter2"`:                                 true,
		`holidays`:                                      true,
	} {
		_, _, stored, err := storeAndBind(t, fileSet{"main.yaml": format(uses, password)}, nil, nil)
		if err != nil || strings.Contains(stored, markStart) != isWithheld || strings.Contains(stored, "hunter2") {
			t.Errorf("%s: %v: %s", password, err, stored)
		}
	}
}

func TestAPortableTemplateSaysWhereItsSecretsAre(t *testing.T) {
	was, is, _, err := storeAndBind(t, fileSet{"main.yaml": `
Parameters: {P: {Type: String, NoEcho: true, Default: hunter1}}
Mappings: {M: {prod: {pw: hunter2}}}
Resources:
  A: {Type: T, Properties: {Password: !Join ["", [hunter3, !Ref P, hunter4]]}}
  B: {Type: T, Properties: {Password: !Sub 'hunter5${P}'}}
  C: {Type: T, Properties: {Password: !FindInMap [M, prod, pw]}}`}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	want := []SecretPlace{{"", "Parameters.P.Default"}, {"", "Mappings.M.prod.pw"}, {"A", "Password"}, {"B", "Password"}}
	for _, g := range []*Graph{was, is} {
		if got := g.Portable().Secrets; !slices.Equal(got, want) {
			t.Errorf("stored: %v: got %v, want %v", g.Stored(), got, want)
		}
	}
}

func TestAStoredSourceHasNoTextThatTheTemplateIgnores(t *testing.T) { // S32
	for name, text := range map[string]string{
		"a comment":           "Resources: {R: {Type: T, Properties: {V: plain}}} # it was hunter2",
		"a repeated key":      "Resources: {R: {Type: T, Properties: {V: hunter2, V: plain}}}",
		"a repeated JSON key": `{"Resources": {"R": {"Type": "T", "Properties": {"V": "hunter2", "V": "plain"}}}}`,
	} {
		t.Run(name, func(t *testing.T) {
			_, _, stored, err := storeAndBind(t, fileSet{"main.yaml": text}, nil, nil)
			if err != nil || strings.Contains(stored, "hunter2") || !strings.Contains(stored, "plain") {
				t.Errorf("%v: %s", err, stored)
			}
		})
	}
}

func TestASourceInUTF16IsStoredWhole(t *testing.T) {
	text := []byte{0xff, 0xfe}
	for _, letter := range "Resources: {R: {Type: T, Properties: {V: é}}}" {
		text = append(text, byte(letter), 0)
	}
	_, is, _, err := storeAndBind(t, fileSet{"main.yaml": string(text)}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got := resolve(t, is, "R", nil).Text("V"); got != "é" {
		t.Errorf("V is %q", got)
	}
}

func TestAStoredExpansionHasNoSecretThatAMacroCopied(t *testing.T) { // S32
	files := fileSet{"main.yaml": "Transform: Mine\nParameters: {P: {Type: String, NoEcho: true}}\nResources: {R: {Type: T}}"}
	_, _, stored, _ := storeAndBind(t, files, func(b *Binding) {
		b.Parameters = map[string]string{"P": "hunter2"}
		b.Expand = func(Expansion) ([]byte, error) {
			return []byte(`{"Parameters": {"P": {}}, "Resources": {"R": {"Type": "T", "Properties": {"V": "is hunter2"}}}}`), nil
		}
	}, nil)
	if strings.Contains(stored, "hunter2") || !strings.Contains(stored, markStart) {
		t.Error(stored)
	}
}

func TestAReferenceToASecretIsStoredAsItIs(t *testing.T) {
	files := fileSet{"main.yaml": `Resources: {A: {Type: T}, R: {Type: T, Properties: {Password:
  !Join ["", ["{{resolve:secretsmanager:", !Ref A, ":SecretString:password::}}"]]}}}`}
	if _, _, stored, err := storeAndBind(t, files, nil, nil); err != nil || strings.Contains(stored, markStart) {
		t.Errorf("%v: %s", err, stored)
	}
}

func TestAConditionCannotRestOnAWithheldSecret(t *testing.T) {
	files := fileSet{"main.yaml": `
Parameters: {P: {Type: String, NoEcho: true}}
Conditions: {None: !Equals [!Ref P, ""]}
Resources: {R: {Type: T}, A: {Type: T, Condition: None}}`}
	_, _, _, err := storeAndBind(t, files,
		func(b *Binding) { b.Parameters = map[string]string{"P": "hunter2"} },
		func(b *Binding) { b.Withheld = value.Map{"P": value.HashOf("1")} })
	if !says(err, words.SecretDecides.With("P", "None")) {
		t.Error(err)
	}
}
