package scenarios

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// failsWithoutAChange deploys the edited template, checks that the run fails before any changing call, and returns the
// results as JSON.
func (w *driftWorld) failsWithoutAChange(edits ...string) string {
	w.Helper()
	deployed := w.resources
	before := len(w.Cloud.Log())
	w.edit(edits...)
	result := w.run(w.plan(), deploy.ExitError)
	w.want("changing calls", w.sentSince(before), "[]")
	w.resources = deployed
	w.want("the deployed template has no changes", w.plan().Plan.Unchanged(), "true")
	return w.json(result.Items)
}

// S22
func TestAReplacementReadsItsSecretsBeforeItDeletes(t *testing.T) {
	testtool.Long(t)
	const permission = `
  Invoke:
    Type: AWS::Lambda::Permission
    Properties: {FunctionName: !Ref Api, Action: "lambda:InvokeFunction", Principal: sns.amazonaws.com}`
	for name, resources := range map[string]string{"alone": apiFunction, "with a dependent": apiFunction + permission} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, noSetting, resources, func(w *driftWorld) {
				results := w.failsWithoutAChange(
					permission, "",
					"Runtime: python3.13", "PackageType: Image",
					"Handler: index.handler", "",
					"ZipFile: pass", "ImageUri: '123456789012.dkr.ecr.eu-west-1.amazonaws.com/api:1'",
					"MODE: live", "MODE: '{{resolve:secretsmanager:mistyped}}'")
				w.wantText(results, "mistyped")
			})
		})
	}
}

const hookURL = "https://example.com/hook"

// withHook deploys a subscription to an endpoint. The secret and the NoEcho parameter Url both have hookURL.
func withHook(t *testing.T, endpoint string, test func(*driftWorld)) {
	withStoredSecret(t, hookURL, "\n  Topic: {Type: AWS::SNS::Topic}", func(w *driftWorld) {
		w.resources += `
  Hook: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref Topic, Protocol: https, Endpoint: ` + endpoint + `}}
Parameters: {Url: {Type: String, NoEcho: true, Default: '` + hookURL + `'}}`
		w.deploy()
		test(w)
	})
}

func TestAReplacementFailsIfItsKeyResolvesToTheDeployedKey(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct{ from, to string }{
		"from a literal":       {`"` + hookURL + `"`, secretReference},
		"to a literal":         {secretReference, `"` + hookURL + `"`},
		"from NoEcho":          {"!Ref Url", secretReference},
		"to NoEcho":            {secretReference, "!Ref Url"},
		"to another reference": {secretReference, `"{{resolve:secretsmanager:config:SecretString}}"`},
	} {
		t.Run(name, func(t *testing.T) {
			withHook(t, c.from, func(w *driftWorld) {
				w.wantSays(w.failsWithoutAChange(c.from, c.to), words.RunSameResolvedKey)
			})
		})
	}
}

func TestAReplacementProceedsIfItsKeyResolvesToAnotherKey(t *testing.T) {
	const former = `"https://example.com/former"`
	withHook(t, former, func(w *driftWorld) {
		w.deploy(former, secretReference)
		w.wantIn(w.objects("AWS::SNS::Subscription"), hookURL)
	})
}
