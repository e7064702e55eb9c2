package scenarios

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These tests are about a function's own settings, and about code that fails (S98).

const (
	inNetwork = "VpcConfig: {SubnetIds: [subnet-1], SecurityGroupIds: [sg-1, sg-2]}"
	withFiles = `FileSystemConfigs: [{Arn: "arn:aws:elasticfilesystem:eu-west-1:123456789012:access-point/fsap-01234567890123456", LocalMountPath: /mnt/data}]`
)

// withSettings returns an app without features, whose function has further properties.
func withSettings(code int, properties ...string) featureApp {
	return withFeatures(code).with(func(a *featureApp) { a.properties = flow(properties...) })
}

func layersProperty(names ...string) string {
	return `Layers: ["` + strings.Join(lists.Map(names, layerARN), `", "`) + `"]`
}

// lambdaWrites runs a command, and lists the updates that Lambda has executed: "code", or the members of a configuration.
func (w world) lambdaWrites(wantExit int, args ...string) (writes []string, out string) {
	w.Helper()
	before := len(w.Cloud.Log())
	_, out = w.writesOf(wantExit, args...)
	return w.lambdaWritesAfter(before), out
}

func (w world) lambdaWritesAfter(n int) (writes []string) {
	for _, r := range lists.Filter(w.Cloud.LogAfter(n), func(r awssim.Request) bool { return r.Executed }) {
		switch r.Operation {
		case putCode:
			writes = append(writes, "code")
		case putSettings:
			writes = append(writes, strings.Join(lists.Without(lists.SortedKeys(r.Params), "FunctionName"), "+"))
		}
	}
	return writes
}

func (w world) release(app featureApp, wantExit int, flags ...string) (writes []string, out string) {
	w.Helper()
	return w.lambdaWrites(wantExit, append([]string{"deploy", w.WriteFile("shop.yaml", app.template())}, flags...)...)
}

func (w world) wantNothingLeft(flags ...string) {
	w.Helper()
	exit, out := w.try(0, append([]string{"plan", w.Dir + "/shop.yaml", "--detailed-exitcode"}, flags...)...)
	if exit != 0 {
		w.Errorf("the next plan exits %d:\n%s", exit, out)
	}
}

// wantNotStored checks that no file of the store has any of some texts.
func (w world) wantNotStored(texts ...string) {
	w.Helper()
	w.Must(filepath.WalkDir(w.Dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		for _, text := range lists.Filter(texts, func(text string) bool { return bytes.Contains(content, []byte(text)) }) {
			w.Errorf("%s has %q", path, text)
		}
		return err
	}))
}

func refusal(operation, message string) awssim.Fault {
	return awssim.Fault{Operation: operation, Kind: awssim.Refused, Code: "InvalidParameterValueException", Message: message, Times: -1}
}

func TestASettingThatOnlyShrinksFollowsTheCode(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		from, to string
		want     string
	}{
		"less memory":           {"MemorySize: 512", "MemorySize: 256", "[code MemorySize]"},
		"the default timeout":   {"Timeout: 30", "", "[code Timeout]"},
		"less storage":          {"EphemeralStorage: {Size: 1024}", "", "[code EphemeralStorage]"},
		"more memory":           {"MemorySize: 256", "MemorySize: 512", "[MemorySize code]"},
		"less and more":         {"MemorySize: 512, Timeout: 5", "MemorySize: 256, Timeout: 9", "[Timeout code MemorySize]"},
		"a dropped layer":       {layersProperty("a", "b"), layersProperty("b"), "[code Layers]"},
		"two layers for one":    {layersProperty("a", "b"), layersProperty("c"), "[Layers code]"},
		"layers in a new order": {layersProperty("a", "b"), layersProperty("b", "a"), "[Layers code]"},
		"a dropped file system": {flow(inNetwork, withFiles), inNetwork, "[code FileSystemConfigs]"},
		"leaving the VPC":       {flow(inNetwork, withFiles), "", "[code FileSystemConfigs+VpcConfig]"},
		"a dropped group":       {inNetwork, strings.Replace(inNetwork, ", sg-2", "", 1), "[code VpcConfig]"},
		"and a new subnet":      {inNetwork, "VpcConfig: {SubnetIds: [subnet-2], SecurityGroupIds: [sg-1]}", "[VpcConfig code VpcConfig]"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.release(withSettings(1, c.from), deploy.ExitDone)
				writes, _ := w.release(withSettings(2, c.to), deploy.ExitDone)
				w.want("writes", writes, c.want)
				w.wantNothingLeft()
			})
		})
	}
}

func TestNothingIsKeptWithoutNewCode(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.release(withSettings(1, "MemorySize: 1024, Timeout: 5"), deploy.ExitDone)
		writes, _ := w.release(withSettings(1, "MemorySize: 512, Timeout: 9"), deploy.ExitDone)
		w.want("writes", writes, "[MemorySize+Timeout]")
		writes, _ = w.release(withSettings(1, "MemorySize: 256, Timeout: 9, Architectures: [arm64]"), deploy.ExitDone)
		w.want("writes with a new architecture", writes, "[MemorySize code]")
	})
}

func TestARollbackKeepsTheLayerButNotItsWrapper(t *testing.T) {
	inWorld(t, func(w world) {
		w.release(withFeatures(1), deploy.ExitDone)
		traced := withSettings(2, layersProperty("tracing"))
		traced.variables = "AWS_LAMBDA_EXEC_WRAPPER: /opt/wrapper, SERVICE: shop"
		_, out := w.release(traced, deploy.ExitDone)

		writes, out := w.lambdaWrites(deploy.ExitDone, "rollback", startedRun.FindStringSubmatch(out)[1])
		w.want("writes", writes, "[Environment code Environment+Layers]")
		w.want("the variables of the first write", w.sent(putSettings)[1].Params["Environment"], "map[Variables:map[SERVICE:shop]]")
		w.wantText(out, "SERVICE, Layers changes after the code")
	})
}

func TestOutsideChangesOfAFunctionSurviveBothTurns(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.release(withFeatures(1, "Audit"), deploy.ExitDone)
		w.outside(putSettings, members{"FunctionName": w.liveApp().function("Api").Name, "MemorySize": 512,
			"Environment": members{"Variables": members{"Audit": "set-by-hand", "DEBUG": "added-by-hand"}}})
		writes, _ := w.release(withFeatures(2), deploy.ExitDone)
		api := w.liveApp().function("Api")
		w.want("writes", writes, "[code Environment]")
		w.want("variables", variablesOf(api), "map[DEBUG:added-by-hand]")
		w.want("memory", api.MemorySize, "512")
		w.wantNotStored("added-by-hand")
	})
}

func TestARollbackRestoresAManualValueAfterTheCode(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		app := func(code, memory int, level string, features ...string) featureApp {
			return withFeatures(code, features...).with(func(a *featureApp) { a.memory, a.variables = memory, "LEVEL: "+level })
		}
		w.release(app(1, 256, "info"), deploy.ExitDone)
		w.outside(putSettings, members{"FunctionName": w.liveApp().function("Api").Name, "MemorySize": 512,
			"Environment": members{"Variables": members{"LEVEL": "debug"}}})
		_, out := w.release(app(2, 1024, "warn", "Audit"), deploy.ExitDone)

		writes, _ := w.lambdaWrites(deploy.ExitDone, "rollback", startedRun.FindStringSubmatch(out)[1])
		api := w.liveApp().function("Api")
		w.want("writes", writes, "[code Environment+MemorySize]")
		w.want("settings", fmt.Sprint(api.MemorySize, variablesOf(api)), "512 map[LEVEL:debug]")
	})
}

func TestARefusalThatAKeptSettingMayCauseIsTriedWithoutIt(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	dropsSetting := func(r awssim.Request) bool { return r.Params["Layers"] != nil || r.Params["VpcConfig"] != nil }
	const tooLarge = "Function code combined with layers exceeds the maximum allowed size of 262144000 bytes."
	for name, c := range map[string]struct {
		fault    awssim.Fault
		isBlamed bool
		want     string
	}{
		"the layers' size":   {refusal(putCode, tooLarge), true, "[Description Layers code Environment+MemorySize+VpcConfig]"},
		"the room they left": {refusal(putCode, "Unzipped size must be smaller than 90000000 bytes"), true, "[Description Layers code Environment+MemorySize+VpcConfig]"},
		"the VPC": {refusal(putCode, "The provided execution role does not have permissions to call CreateNetworkInterface on EC2"), true,
			"[Description VpcConfig code Environment+Layers+MemorySize]"},
		"the first write":   {refusal(putSettings, "These settings do not go together."), true, "[Description+Layers+MemorySize+VpcConfig code Environment]"},
		"code of any size":  {refusal(putCode, "Unzipped size must be smaller than 262144000 bytes"), false, "[Description Description]"},
		"code that is junk": {refusal(putCode, "Could not unzip uploaded file."), false, "[Description Description]"},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				old := withSettings(1, inNetwork, layersProperty("tools"), "MemorySize: 512")
				old.variables = "KIND: other"
				w.release(old, deploy.ExitDone)
				// The run masks this value in every message.
				w.outside(putSettings, members{"FunctionName": w.liveApp().function("Api").Name, "Environment": members{"Variables": members{"KIND": "combined"}}})
				w.Cloud.AddFault(c.fault)
				before := len(w.Cloud.Log())
				path := w.WriteFile("shop.yaml", withSettings(2, "Description: new").template())
				exit, out := w.tryUntil(func() bool {
					// Lambda accepts the release once a write has dropped a setting. A refused write counts, and is repeated.
					if slices.ContainsFunc(w.Cloud.LogAfter(before), dropsSetting) {
						w.Cloud.ClearFaults()
					}
					return false
				}, append([]string{"deploy", path}, unattended...)...)
				w.want("writes", w.lambdaWritesAfter(before), c.want)
				if c.isBlamed && c.fault.Operation == putCode {
					refused := lists.Filter(w.sent(putCode), func(r awssim.Request) bool { return r.Fault != "" })
					w.want("the refused code is retried", len(refused) > 2, "false") // The first try meets a busy function.
				}
				w.want("success", exit == deploy.ExitDone, fmt.Sprint(c.isBlamed))
				w.want("the warning", testtool.Says(out, words.NoRoomForSettings.With()), fmt.Sprint(c.isBlamed))
			})
		})
	}
}

func TestVariablesThatASecretCrowdsOutPrecedeTheCode(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.outside("CreateSecret", members{"Name": "key", "SecretString": strings.Repeat("k", 3000)})
		w.release(withFeatures(1).with(func(a *featureApp) { a.variables = "OLD: " + strings.Repeat("x", 3000) }), deploy.ExitDone)
		writes, out := w.release(withFeatures(2).with(func(a *featureApp) { a.variables = `KEY: "{{resolve:secretsmanager:key}}"` }), deploy.ExitDone)
		w.want("writes", writes, "[Environment code]")
		w.wantSays(out, words.NoRoomForSettings)
	})
}

func TestAKeptSecretIsNotStored(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.outside("CreateSecret", members{"Name": "key", "SecretString": "the-old-secret"})
		w.release(withFeatures(1).with(func(a *featureApp) { a.variables = `KEY: "{{resolve:secretsmanager:key}}"` }), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: putSettings, Kind: awssim.Denied, Skip: 1, Times: -1})
		w.release(withFeatures(2, "Audit"), deploy.ExitError)
		w.want("variables between the turns", variablesOf(w.liveApp().function("Api")), "map[Audit:Audit-0 KEY:the-old-secret]")
		w.wantNotStored("the-old-secret")

		w.Cloud.ClearFaults()
		writes, _ := w.release(withFeatures(2, "Audit"), deploy.ExitDone)
		w.want("writes of the retry", writes, "[Environment]")
	})
}

func TestOnlyCodeThatDoesNotArriveKeepsItsSettings(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for ignored, wantMemory := range map[string]string{putCode: "512", "PutFunctionConcurrency": "128"} {
		t.Run(ignored, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.release(withSettings(1, "MemorySize: 512, ReservedConcurrentExecutions: 5"), deploy.ExitDone)
				w.Cloud.AddFault(awssim.Fault{Operation: ignored, Kind: awssim.Refused, Status: http.StatusOK, Times: -1})
				_, out := w.release(withSettings(2, "ReservedConcurrentExecutions: 9"), deploy.ExitDone)
				w.want("memory", w.liveApp().function("Api").MemorySize, wantMemory)
				w.wantSays(out, words.NotApplied)
				w.want("the caveat", testtool.Says(out, words.SettingsStayed.With()), fmt.Sprint(ignored == putCode))
			})
		})
	}
}

// renamed returns an app whose new code has another handler, and needs a layer and a wrapper.
func renamed() featureApp {
	return withSettings(2, layersProperty("tracing"), "Timeout: 9").with(func(a *featureApp) {
		a.handler = "serve"
		a.variables = "AWS_LAMBDA_EXEC_WRAPPER: /opt/wrapper, LEVEL: debug"
	})
}

func (w world) configurationOfApi() string {
	api := w.liveApp().function("Api")
	return fmt.Sprint(api.Handler, api.Timeout, api.Layers, variablesOf(api), api.LiveCode())
}

func TestCodeThatFailsGetsItsConfigurationBack(t *testing.T) {
	t.Parallel()
	refused := refusal(putCode, "Could not unzip uploaded file.")
	for name, c := range map[string]struct {
		fault    awssim.Fault
		isKilled bool // an earlier run has written the configuration
		flags    []string
	}{
		"refused":                    {fault: refused},
		"denied":                     {fault: awssim.Fault{Operation: putCode, Kind: awssim.Denied, Times: -1}},
		"failed later":               {fault: awssim.Fault{Operation: putCode, Kind: awssim.NeverReady, Skip: 1}},
		"refused after a kill":       {fault: refused, isKilled: true},
		"failed later, after a kill": {fault: awssim.Fault{Operation: putCode, Kind: awssim.NeverReady}, isKilled: true},
		"refused under --no-wait":    {fault: refused, flags: []string{"--no-wait"}},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "refused" {
				testtool.Long(t)
			}
			inWorld(t, func(w world) {
				w.release(withFeatures(1).with(func(a *featureApp) { a.variables = "LEVEL: info" }), deploy.ExitDone)
				w.outside(putSettings, members{"FunctionName": w.liveApp().function("Api").Name,
					"Environment": members{"Variables": members{"LEVEL": "info", "DEBUG": "added-by-hand"}}})
				old := w.configurationOfApi()
				if c.isKilled {
					w.killOnce(renamed(), func(api *awssim.Function) bool { return api.Handler == "index.serve" })
				}
				w.Cloud.AddFault(c.fault)
				_, out := w.release(renamed(), deploy.ExitError, append(c.flags, "--resume")...)
				w.want("the function", w.configurationOfApi(), old)
				w.wantSays(out, words.ConfigurationIsBack)
				w.wantNotStored("added-by-hand")

				w.Cloud.ClearFaults()
				writes, _ := w.release(renamed(), deploy.ExitDone)
				w.want("writes of the retry", writes, "[Environment+Handler+Layers+Timeout code]")
				w.wantNothingLeft()
			})
		})
	}
}

// killOnce deploys an app, and kills the command as soon as the function Api is in some state.
func (w world) killOnce(app featureApp, isReached func(api *awssim.Function) bool, flags ...string) {
	w.Helper()
	args := slices.Concat([]string{"deploy", w.WriteFile("shop.yaml", app.template())}, flags, unattended)
	exit, out := w.tryUntil(func() bool { return isReached(w.liveApp().function("Api")) }, args...)
	if exit != -1 {
		w.Fatalf("the deploy was not killed:\n%s", out)
	}
}

func TestAConfigurationStaysIfItsCodeMayBeLive(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		fault awssim.Fault
		exit  int
	}{
		"the code got no response":  {awssim.Fault{Operation: putCode, Kind: awssim.ExecutedUnanswered, Skip: 1}, deploy.ExitDone},
		"a later call was rejected": {awssim.Fault{Operation: "PutFunctionConcurrency", Kind: awssim.Denied, Times: -1}, deploy.ExitError},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.release(withFeatures(1), deploy.ExitDone)
				w.Cloud.AddFault(c.fault)
				writes, _ := w.release(renamed().with(func(a *featureApp) { a.properties = "ReservedConcurrentExecutions: 5" }), c.exit)
				w.want("the first writes", writes[:2], "[Environment+Handler code]")
				w.want("the handler", w.liveApp().function("Api").Handler, "index.serve")
			})
		})
	}
}

func TestAfterAKillNewCodeKeepsItsOwnConfiguration(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.release(withFeatures(1), deploy.ExitDone)
		first := w.liveApp().function("Api").CodeSha256
		w.killOnce(renamed(), func(api *awssim.Function) bool { return api.CodeSha256 != first })
		second := w.configurationOfApi()
		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		w.release(renamed().with(func(a *featureApp) { a.code, a.handler = 3, "third" }), deploy.ExitError, "--resume")
		w.want("the function", w.configurationOfApi(), second)
	})
}

func TestTheRecordSuppliesTheConfigurationAfterSeveralStoppedRuns(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	hasLayer := func(name string) func(*awssim.Function) bool {
		return func(api *awssim.Function) bool { return slices.Contains(api.Layers, layerARN(name)) }
	}
	for name, stop := range map[string]func(world){
		"killed while its code was failing": func(w world) {
			w.Cloud.AddFault(awssim.Fault{Operation: putCode, Kind: awssim.NeverReady, Skip: 1})
			w.killOnce(renamed(), func(api *awssim.Function) bool { return api.Serving != nil })
		},
		"killed twice, with other layers": func(w world) {
			w.killOnce(withSettings(2, layersProperty("first")), hasLayer("first"))
			w.killOnce(renamed(), hasLayer("tracing"), "--resume")
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.release(withSettings(1, layersProperty("tools")), deploy.ExitDone)
				old := w.configurationOfApi()
				stop(w)
				w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
				w.release(renamed(), deploy.ExitError, "--resume")
				w.want("the function", w.configurationOfApi(), old)
			})
		})
	}
}

func TestAManualValueSurvivesRepeatedRefusals(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.release(withSettings(1, "Timeout: 5"), deploy.ExitDone)
		w.outside(putSettings, members{"FunctionName": w.liveApp().function("Api").Name, "Timeout": 7})
		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		for range 2 {
			w.release(renamed(), deploy.ExitError)
			w.want("the timeout", w.liveApp().function("Api").Timeout, "7")
		}
	})
}

func TestASecretKeepsItsNewValueBesideOldCode(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const (
		revoked = `KEY: "{{resolve:secretsmanager:revoked}}"`
		current = `KEY: "{{resolve:secretsmanager:current}}"`
		large   = `KEY: "{{resolve:secretsmanager:large}}"`
	)
	filler := strings.Repeat("x", 3000)
	for name, c := range map[string]struct {
		from, to string
		isKilled bool // an earlier run has written the configuration
		want     string
	}{
		"it is rotated":                  {from: revoked, to: current, want: "KEY:value-of-current"},
		"it is rotated by a killed run":  {from: revoked, to: current, isKilled: true, want: "KEY:value-of-current"},
		"it was plain text":              {from: "KEY: leaked", to: current, want: "KEY:value-of-current"},
		"it was plain text until a kill": {from: "KEY: leaked", to: current, isKilled: true, want: "KEY:value-of-current"},
		"it is new":                      {from: "OLD: x", to: current, want: "KEY:value-of-current OLD:x"},
		"it has no room":                 {from: "OLD: " + filler, to: large, want: "OLD:" + filler},
		"it has no room after a kill":    {from: "OLD: " + filler, to: large, isKilled: true, want: "OLD:" + filler},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				for secret, text := range map[string]string{"revoked": "revoked", "current": "current", "large": filler} {
					w.outside("CreateSecret", members{"Name": secret, "SecretString": "value-of-" + text})
				}
				w.release(withFeatures(1).with(func(a *featureApp) { a.variables = c.from }), deploy.ExitDone)
				next := renamed().with(func(a *featureApp) { a.variables = flow(a.variables, c.to) })
				if c.isKilled {
					w.killOnce(next, func(api *awssim.Function) bool { return api.Handler == "index.serve" })
				}
				w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
				w.release(next, deploy.ExitError, "--resume")
				api := w.liveApp().function("Api")
				w.want("the handler", api.Handler, "index.run")
				w.want("variables", variablesOf(api), "map["+c.want+"]")
				w.wantNotStored("value-of-")
			})
		})
	}
}

func TestAConfigurationThatCannotReturnIsReported(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.release(withFeatures(1), deploy.ExitDone)
		w.Cloud.AddFault(refusal(putCode, "Could not unzip uploaded file."))
		w.Cloud.AddFault(awssim.Fault{Operation: putSettings, Kind: awssim.Denied, Skip: 1, Times: -1})
		_, out := w.release(renamed(), deploy.ExitError)
		w.wantSays(out, words.ConfigurationStays)
	})
}

func TestAnImageThatHasFailedIsSentAgain(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		withImage := func(tag, properties string) string {
			image := fmt.Sprintf("PackageType: Image, Code: {ImageUri: 123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop:%s}", tag)
			return strings.Replace(withSettings(0, properties).template(), `Runtime: python3.13, Handler: index.run, Code: {ZipFile: "release = 0"}`, image, 1)
		}
		w.deployShop(withImage("one", "MemorySize: 512"), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: putCode, Kind: awssim.NeverReady})
		sent, _ := w.deployShop(withImage("two", ""), deploy.ExitError, "--no-wait")
		w.want("writes", sent, fmt.Sprint([]string{putCode}))

		sent, _ = w.deployShop(withImage("two", ""), deploy.ExitDone)
		w.want("writes of the retry", sent, fmt.Sprint([]string{putCode, putSettings}))
		w.wantText(w.liveApp().function("Api").LiveCode().ImageURI, "shop:two")
	})
}

// S24: a rollback that starts while Lambda is still busy with the release's configuration cannot tell yet which code runs.
func TestARollbackLeavesAHotfixThatTheReleaseNeverOverwrote(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	denied := awssim.Fault{Operation: putCode, Kind: awssim.Denied, Times: -1}
	for name, c := range map[string]struct {
		faults      []awssim.Fault
		wantBlocked bool
	}{
		"the configuration is back":   {faults: []awssim.Fault{denied}},
		"it is still on its way back": {[]awssim.Fault{denied, {Operation: putSettings, Kind: awssim.ExecutedUnanswered, Skip: 2}}, true},
		"it fails after a while":      {faults: []awssim.Fault{{Operation: putSettings, Kind: awssim.NeverReady}}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				w.release(withSettings(1, "Timeout: 5"), deploy.ExitDone)
				w.outside(putCode, members{"FunctionName": w.liveApp().function("Api").Name, "S3Bucket": "elsewhere", "S3Key": "hotfix.zip"})
				hotfix := w.liveApp().function("Api").CodeSha256
				for _, fault := range c.faults {
					w.Cloud.AddFault(fault)
				}
				before := len(w.Cloud.Log())
				_, out := w.try(0, slices.Concat([]string{"deploy", w.WriteFile("shop.yaml", withSettings(2, "Timeout: 9").template()),
					"--on-failure", "rollback", "--undo-updates"}, unattended)...)
				if api := w.liveApp().function("Api"); api.CodeSha256 != hotfix || api.Timeout != 5 {
					w.Errorf("the function has the timeout %d after %v:\n%s", api.Timeout, w.lambdaWritesAfter(before), out)
				}
				w.want("the rollback asks for an approval", strings.Contains(out, "--allow-overwrite Api"), fmt.Sprint(c.wantBlocked))
			})
		})
	}
}
