package template

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestValuesTakeTheSchemasType(t *testing.T) {
	const role = "AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: "
	tests := map[string]struct {
		resource, param string
		want            value.Value
	}{
		"a number in quotes":                  {`AWS::Logs::LogGroup, Properties: {RetentionInDays: "14"}`, "RetentionInDays", value.Of(14)},
		"a number between spaces":             {`AWS::Logs::LogGroup, Properties: {RetentionInDays: " 30 "}`, "RetentionInDays", value.Of(30)},
		"a number with a plus sign":           {`AWS::Logs::LogGroup, Properties: {RetentionInDays: "+014"}`, "RetentionInDays", value.Of(14)},
		"a leading zero that changes nothing": {`AWS::Logs::LogGroup, Properties: {RetentionInDays: 07}`, "RetentionInDays", value.Of(7)},
		"a boolean in any case": {`AWS::ApiGatewayV2::Api, Properties: {Name: a, ProtocolType: HTTP, DisableExecuteApiEndpoint: "True"}`,
			"DisableExecuteApiEndpoint", value.Of(true)},
		"a whole number with a fraction":    {`AWS::Logs::LogGroup, Properties: {RetentionInDays: 14.0}`, "RetentionInDays", value.Of(14)},
		"a number for a string":             {`Test::Any, Properties: {Text: 1.10}`, "Text", value.Of("1.10")},
		"an account ID with a leading zero": {`Test::Any, Properties: {Text: 012345678901}`, "Text", value.Of("012345678901")},
		"a mode stays text":                 {`Std::FS::File, Properties: {Path: a, Mode: 0644}`, "Mode", value.Of("0644")},
		"a boolean for a string":            {`Test::Any, Properties: {Text: true}`, "Text", value.Of("true")},
		"a date is text":                    {`Test::Any, Properties: {Text: 2012-10-17}`, "Text", value.Of("2012-10-17")},
		"yes is true, in YAML 1.1":          {`Test::Any, Properties: {Text: yes}`, "Text", value.Of("true")},
		"yes in quotes is text":             {`Test::Any, Properties: {Text: "yes"}`, "Text", value.Of("yes")},
		"a string tag makes text":           {`Test::Any, Properties: {Doc: {a: !!str 5}}`, "Doc", value.Of(map[string]any{"a": "5"})},
		"numbers stay as written": {`Test::Any, Properties: {Doc: {a: 1.50, b: 1e3}}`, "Doc",
			value.OfMap(value.Map{"a": value.Num("1.50"), "b": value.Num("1e3")})},
		"a boolean in quotes": {`AWS::ApiGatewayV2::Api, Properties: {Name: a, ProtocolType: HTTP, DisableExecuteApiEndpoint: "true"}`,
			"DisableExecuteApiEndpoint", value.Of(true)},
		"a nested number": {`AWS::ApiGatewayV2::Api, Properties: {Name: a, ProtocolType: HTTP, CorsConfiguration: {MaxAge: "60"}}`,
			"CorsConfiguration", value.Of(map[string]any{"MaxAge": 60})},
		"a schema's sensitive field is sensitive": {`AWS::ApiGatewayV2::Api, Properties: {Name: a, ProtocolType: HTTP, Version: v1}`, "Version",
			value.Of("v1").AsSensitive()},
		"a document as it is": {role + `{Version: 2012-10-17}}`, "AssumeRolePolicyDocument",
			value.Of(map[string]any{"Version": "2012-10-17"})},
		"a document as a string": {role + `'{"Version": "2012-10-17"}'}`, "AssumeRolePolicyDocument",
			value.Of(map[string]any{"Version": "2012-10-17"})},
		"a path from the template's folder": {`Std::FS::File, Properties: {Path: ./out/../a}`, "Path", value.Of("/base/a")},
		"an absolute path":                  {`Std::FS::File, Properties: {Path: /x//a}`, "Path", value.Of("/x/a")},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			g := bind(t, "Resources: {R: {Type: "+tt.resource+"}}\n")
			if d := cmp.Diff(plain(tt.want), plain(resolve(t, g, "R", nil)[tt.param])); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestASecretPathStaysSecret(t *testing.T) {
	g := bind(t, "Parameters: {K: {Type: String, Default: k, NoEcho: true}}\nResources: {F: {Type: Std::FS::File, Properties: {Path: !Ref K}}}\n")
	if got := resolve(t, g, "F", nil)["Path"]; !got.Sensitive() || got.Reveal() != "/base/k" { // S32
		t.Error(plain(got))
	}
}

func TestResolveValidatesLateValues(t *testing.T) {
	g := bind(t, "Resources: {A: {Type: Test::Any}, L: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: !GetAtt A.Arn}}}\n")
	if got := resolve(t, g, "L", nil)["RetentionInDays"]; got.Kind() != value.Unknown {
		t.Errorf("got %v", got)
	}
	_, err := g.Resource("L").Resolve(func(string, string) (value.Value, bool) { return value.Of("x"), true })
	if !says(err, words.WrongValue.With("RetentionInDays", "*number", `"x"`)) {
		t.Error(err)
	}
}
