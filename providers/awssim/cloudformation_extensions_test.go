package awssim

import (
	"testing"

	"reclaim/providers/awssim/models"
)

func TestLanguageExtensionsEvaluateWhatNeedsNoResource(t *testing.T) {
	s, _ := newCloud(t, Config{})
	for part, want := range map[string]string{
		`{"Fn::ForEach::L": ["N", {"Ref": "Names"}, {"Q&{N}": {"Ref": "N"}}]}`: `{"Qa1":"a-1","Qb":"b"}`,
		`[{"Fn::If": ["Two", {"Ref": "AWS::NoValue"}, 1]}, {"Ref": "Secret"}]`: `[{"Ref":"Secret"}]`,
		`{"Fn::Sub": ["${AWS::Region}${V}${Q.Arn}", {"V": 1}]}`:                `{"Fn::Sub":["here1${Q.Arn}",{"V":1}]}`,
		`{"Fn::FindInMap": ["M", "a", "b", {"DefaultValue": 3}]}`:              `3`,
		`{"Fn::ToJsonString": {"a": [1, true]}}`:                               `"{\"a\":[1,true]}"`,
		`{"Fn::ToJsonString": [{"Ref": "Q"}]}`:                                 `{"Fn::Join":["",["[","\"",{"Ref":"Q"},"\"","]"]]}`,
	} {
		body, err := s.transform(&call{region: "here"}, `{"Transform": "AWS::LanguageExtensions",
			"Parameters": {"Names": {"Type": "List<String>", "Default": "a-1,b"}, "Secret": {"NoEcho": true, "Default": "s"}},
			"Conditions": {"Two": {"Fn::Equals": [{"Fn::Length": {"Ref": "Names"}}, 2]}},
			"Outputs": {"Part": `+part+`}}`)
		if err != nil {
			t.Fatal(err)
		}
		template, err := models.Decode(body)
		if got := string(mustJSON(models.Get(template, "Outputs/Part"))); err != nil || got != want {
			t.Errorf("%s gives %s, %v; want %s", part, got, err, want)
		}
	}
}
