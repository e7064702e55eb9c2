package awssim

import (
	"testing"
	"time"

	"reclaim/providers/awssim/models"
)

func TestAVersionNeedsAChangeAndOutlastsItsAliases(t *testing.T) {
	const role = "arn:aws:iam::123456789012:role/run"
	k := newControl(t, Config{Account: "123456789012", Region: region})
	do := func(operation string, params map[string]any) {
		t.Helper()
		if err := k.cloud.Do(Action{Op: operation, Params: params}); err != nil {
			t.Fatal(err)
		}
		k.wait(time.Minute)
	}
	do("CreateRole", map[string]any{"RoleName": "run", "AssumeRolePolicyDocument": `{"Version":"2012-10-17","Statement":[` +
		`{"Effect":"Allow","Principal":{"Service":"lambda.amazonaws.com"},"Action":"sts:AssumeRole"}]}`})
	do("CreateFunction", map[string]any{"FunctionName": "shop", "Role": role, "Runtime": "python3.13", "Handler": "index.main",
		"Code": map[string]any{"ZipFile": zipped("main = 1")}})

	const version = `{"FunctionName":"shop"}`
	first := k.made(versionType, version)
	k.want("of an unchanged function", k.createCode(versionType, version), "AlreadyExists")
	do("UpdateFunctionConfiguration", map[string]any{"FunctionName": "shop", "Timeout": 9})
	second := k.made(versionType, version)

	published := k.cloud.State().Functions[0].CodeSha256
	do("UpdateFunctionCode", map[string]any{"FunctionName": "shop", "ZipFile": zipped("main = 2")})
	k.want("the code of a version", models.Text(k.cloud.State().Resources[0].Model, "CodeSha256"), published)

	alias := k.made(aliasType, `{"FunctionName":"shop","Name":"live","FunctionVersion":"1",
		"RoutingConfig":{"AdditionalVersionWeights":[{"FunctionVersion":"2","FunctionWeight":0.1}]}}`)
	k.want("the configuration that the alias serves", k.serves(alias, "configuration/timeout"), "3")
	k.want("the alias's own", k.deleteCode(versionType, first), "InvalidRequest")
	k.want("one with a weight", k.deleteCode(versionType, second), "InvalidRequest")
	k.setCode(aliasType, alias, `{"FunctionVersion":"2","RoutingConfig":null}`)
	k.want("one that it has left", k.deleteCode(versionType, first), "")
}

func TestAURLIsIdentifiedByItsFunctionAndAlias(t *testing.T) {
	const functions = "arn:aws:lambda:" + region + ":123456789012:function:"
	k := newControl(t, Config{Account: "123456789012"})
	for target, want := range map[string]string{
		`"shop"`:                          "shop",
		`"shop","Qualifier":"live"`:       "shop:live",
		`"` + functions + `search:live"`:  "search:live",
		`"` + functions + `billing:live"`: "billing:live",
	} {
		k.want(target, k.made("AWS::Lambda::Url", `{"AuthType":"NONE","TargetFunctionArn":%s}`, target), functions+want)
	}
}
