package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

const keyParameter = "Parameters: {Key: {Type: String, NoEcho: true}}\nResources:"

func withKey(key string) []string { return []string{"--parameters", "Key=" + key} }

// S24, S32
func TestARollbackLeavesOnlyAChangedSecret(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, variable := range map[string]string{"alone": "!Ref Key", "in a text": `!Sub "Bearer ${Key}"`} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.deploysGood(keyParameter+api("good", variable+", LEVEL: a"), withKey("key-of-may")...)
				w.deploysBad(keyParameter+api("bad", variable+", LEVEL: b"), withKey("key-of-june")...)
				for range 2 {
					out := w.rollsBack(deploy.ExitBlocked)
					w.wantNamedOnce(out, "USES")
					w.wantMessage(out, words.RestoresSecrets.With("reclaim rollback "+w.release+"*--parameters*Key=*", "Api"))
					w.want("the output has the secret", strings.Contains(out, "key-of-june"), "false")
				}
				w.wantGoodCode()
				w.wantInCloud(`key-of-june"`, `"LEVEL":"a"`)
				w.rollsBack(deploy.ExitDone, withKey("key-of-may")...)
				w.wantInCloud(`key-of-may"`)
			})
		})
	}
}

// S24, S32
func TestARollbackLeavesTheSecretOfAReleaseThatWasKilled(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.deploysGood(keyParameter+api("good", "!Ref Key"), withKey("key-of-may")...)
		isReleased := func() bool {
			return !w.hasGoodCode() && strings.Contains(w.json(w.Cloud.State().Functions), "key-of-june")
		}
		_, out := w.tryUntil(isReleased, "deploy", w.WriteFile("shop.yaml", keyParameter+api("bad", "!Ref Key")), "--parameters", "Key=key-of-june",
			"--yes", "--scope", "123456789012/eu-west-1")
		w.release = startedRun.FindStringSubmatch(out)[1]
		w.wantNamedOnce(w.rollsBack(deploy.ExitBlocked, "--resume"), "USES")
		w.wantGoodCode()
	})
}

// S32
func TestARollbackNeedsNoSecretThatHasNotChanged(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, variable := range map[string]string{"alone": "!Ref Key", "in a text": `!Sub "Bearer ${Key}"`} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.deploysGood(keyParameter+api("good", variable+", LEVEL: a"), withKey("swordfish")...)
				w.deploysBad(keyParameter+api("bad", variable+", LEVEL: b"), withKey("swordfish")...)
				w.rollsBack(deploy.ExitDone)
				w.wantInCloud(`swordfish"`, `"LEVEL":"a"`)
			})
		})
	}
}

// S32: the variables of a container are a list, and the release has moved them.
func TestEachVariableOfAContainerKeepsItsOwnSecret(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const parameters = "Parameters: {Key: {Type: String, NoEcho: true}, Other: {Type: String, NoEcho: true}}\nResources:"
	app := func(image, variables string) string {
		return parameters + strings.Replace(webService(image, ""), "Memory: 128", "Memory: 128, Environment: ["+variables+"]", 1)
	}
	const key, other = "{Name: KEY, Value: !Ref Key}", "{Name: OTHER, Value: !Ref Other}"
	for newKey, exit := range map[string]int{"key-of-may": deploy.ExitDone, "key-of-june": deploy.ExitBlocked} {
		t.Run(newKey, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.deploysGood(app("web:1", key), "--parameters", "Key=key-of-may", "Other=another-secret")
				w.deploysBad(app("web:2", other+", "+key), "--parameters", "Key="+newKey, "Other=another-secret")
				w.rollsBack(exit)
				w.wantIn(w.servedTask(), "web:1", `"Environment":[{"Name":"KEY","Value":"`+newKey+`"}]`)
			})
		})
	}
}

// S32
func TestARollbackIsBlockedIfTheLiveSecretCannotServe(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const queue = "\n  %s: {Type: AWS::SQS::Queue}"
	url := func(name string) string {
		return fmt.Sprintf(queue, "Jobs") + api(name, fmt.Sprintf(`!Sub "${%s}?key=${Key}"`, name))
	}
	for name, c := range map[string]struct {
		good, bad string
		setByHand bool
	}{
		"the release has removed it": {good: api("good", "a, KEY: !Ref Key"), bad: api("bad", "a")},
		"it names a new resource":    {good: url("Jobs"), bad: url("Tasks") + fmt.Sprintf(queue, "Tasks")},
		"somebody else has set it":   {good: api("good", "!Ref Key"), bad: api("bad", "!Ref Key"), setByHand: true},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.deploysGood(keyParameter+c.good, withKey("key-of-may")...)
				w.deploysBad(keyParameter+c.bad, withKey("key-of-june")...)
				if c.setByHand {
					w.outside("UpdateFunctionConfiguration", members{"FunctionName": "api", "Environment": members{"Variables": members{"USES": "by-hand"}}})
				}
				sent := len(w.Cloud.Log())
				w.wantSays(w.rollsBack(deploy.ExitBlocked), words.SecretAgain)
				w.want("the writes", w.sentSince(sent), "[]")
			})
		})
	}
}

// S32: no read shows a database's password.
func TestARollbackGoesPastAChangedPassword(t *testing.T) {
	withBadRelease(t, func(w *badRelease) {
		app := func(code string) string {
			return keyParameter + api(code, "!GetAtt Db.Endpoint.Address") + `
  Db: {Type: AWS::RDS::DBInstance, Properties:
    {Engine: postgres, DBInstanceClass: db.t4g.micro, AllocatedStorage: "20", MasterUsername: shop, MasterUserPassword: !Ref Key}}`
		}
		w.deploysGood(app("good"), withKey("key-of-may")...)
		w.deploysBad(app("bad"), withKey("key-of-june")...)
		w.wantNamedOnce(w.rollsBack(deploy.ExitBlocked), "MasterUserPassword")
		w.wantGoodCode()
	})
}

// S32
func TestARollbackTakesASecretDefaultFromTheTemplate(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		const withDefault = "Parameters: {Key: {Type: String, NoEcho: true, Default: key-by-default}}\nResources:"
		w.releases(withDefault+api("good", "a, KEY: !Ref Key"), withDefault+api("bad", "a"))
		w.rollsBack(deploy.ExitDone)
		w.wantInCloud(`"KEY":"key-by-default"`)
		w.deploys(deploy.ExitDone, withDefault+api("good", "a, KEY: !Ref Key")) // The default has not become a value to pass.
	})
}
