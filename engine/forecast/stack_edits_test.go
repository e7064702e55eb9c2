package forecast_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/forecast"
	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func (w *world) notes(p *plan.Plan, want words.Message) {
	w.Helper()
	if !slices.Contains(p.Notes, want.String()) {
		w.Errorf("the notes %q lack %q", p.Notes, want)
	}
}

func TestAMistypedStackPassesNoGate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(queue("Jobs", "")))
		w.request.Stack = "shpo"
		p := w.forecast(resources(queue("Jobs", "")))
		w.rows(p, "Jobs create", "shpo noop [failure loss delete access drift]")
		w.says(p, "shpo", words.ForecastOtherStack)

		w.request.Stack = "shop-preview"
		p = w.forecast(resources(queue("Jobs", "")))
		w.rows(p, "Jobs create")
		w.notes(p, words.ForecastNewStack.With("shop-preview", "123456789012", "eu-west-1"))
		w.notes(p, words.ForecastSimilarStacks.With("shop"))
	})
}

// tagged is a CloudFormation whose stacks have tags.
type tagged struct{ cfn.Reader }

func (t tagged) Find(ctx context.Context, name string) (*cfn.Stack, error) {
	s, err := t.Reader.Find(ctx, name)
	if s != nil {
		s.Tags = map[string]string{"team": "a", "cost": "1", "tier": "1"}
	}
	return s, err
}

func TestTagsAndOutputsAreNamed(t *testing.T) {
	inWorld(t, func(w *world) {
		one := resources(jobs(""))
		w.build(exporting(one, `"a"`))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		env, err := a.Inspector(w.Context())
		w.must(err)
		env.Stacks = tagged{env.Stacks}
		request := forecast.Request{Stack: "shop"}
		request.Given.Tags = map[string]string{"team": "b", "app": "shop", "tier": "1"}
		request.Template, err = inspect.Parse("shop", []byte(with(one, "Outputs", `"New": {"Value": "x"}`)))
		w.must(err)
		stack, err := forecast.Open(w.Context(), env, request)
		w.must(err)
		p, err := stack.Forecast(w.Context(), nil, nil)
		w.must(err)
		w.notes(p, words.ForecastRetags.With("+ app=shop, - cost=1, team a → b"))
		w.notes(p, words.ForecastOutputsGo.With("O"))
		w.notes(p, words.ForecastExportsGo.With("shared"))
		w.notes(p, words.ForecastOutputsChange.With("New"))
		if got := fmt.Sprint(p.Forecast.Tags, p.Forecast.RemovedOutputs); got != "[app cost team] [O]" {
			w.Errorf("the tags and removed outputs are %s", got)
		}
	})
}

func TestAnExportsRowHasItsStacksNameOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(strings.Replace(exporting(resources(jobs("")), `"a"`), "shared", "shop:Url", 1))
		w.must(w.cloud.BuildStack("user", nil, resources(parameter("P", `{"Fn::ImportValue": "shop:Url"}`))))
		p := w.forecast(resources(jobs("")))
		w.rows(p, "Url noop [failure]")
		for _, path := range []string{"shop", "Prod/Shop"} {
			if stopped, _ := (forecast.Gate{Risks: plan.Risks(), Allowed: []string{"shop:Url"}}).Check(path, p); len(stopped) > 0 {
				w.Errorf("its whole name does not excuse it in %s", path)
			}
		}
	})
}

func TestAnEditBesideASecretIsCertain(t *testing.T) {
	template := func(level string) string {
		tags := fmt.Sprintf(`"Tags": [{"Key": "key", "Value": {"Ref": "Key"}}, {"Key": "level", "Value": %q}]`, level)
		return with(resources(queue("Jobs", tags)), "Parameters", `"Key": {"Type": "String", "NoEcho": true}`)
	}
	inWorld(t, func(w *world) {
		w.must(w.cloud.BuildStack("shop", map[string]string{"Key": "secret"}, template("info")))
		w.request.Parameters = []string{"Key=secret"}
		for edited, isCertain := range map[string]bool{template("info"): false, template("warn"): true} {
			why := w.forecast(edited).Item("Jobs", 0).Why
			if why.Has(words.ForecastMayChange) == isCertain || why.Has(words.ForecastSecretMayStay) != isCertain {
				w.Errorf("%q of %s", why, edited)
			}
		}
	})
}

func TestADroppedProtectionIsARisk(t *testing.T) {
	const block = `"PublicAccessBlockConfiguration": {"BlockPublicAcls": true, "BlockPublicPolicy": true, "IgnorePublicAcls": true,
		"RestrictPublicBuckets": true}`
	secret := func(noEcho bool) string { return fmt.Sprintf(`"Key": {"Type": "String", "NoEcho": %t}`, noEcho) }
	inWorld(t, func(w *world) {
		before := with(resources(queue("Jobs", "", retained), queue("Mail", ""), declare("Files", "AWS::S3::Bucket", block)), "Parameters", secret(true))
		w.must(w.cloud.BuildStack("shop", map[string]string{"Key": "secret"}, before))
		w.rows(w.forecast(before))
		after := with(resources(queue("Jobs", ""), queue("Mail", "", retained), declare("Files", "AWS::S3::Bucket", "")), "Parameters", secret(false))
		w.rows(w.forecast(after), "Files update [access]", "Jobs update [access]", "Key update [access]", "Mail update")
	})
}

func TestARoutineEditOfADatabaseLosesNothing(t *testing.T) {
	database := func(engine string, days int) string {
		return resources(declare("Db", "AWS::RDS::DBInstance", fmt.Sprintf(`"Engine": %q, "DBInstanceClass": "db.t3.micro", "AllocatedStorage": "20",
			"MasterUsername": "adm", "ManageMasterUserPassword": true, "BackupRetentionPeriod": %d, "MultiAZ": %t`, engine, days, days > 7)))
	}
	inWorld(t, func(w *world) {
		w.build(database("postgres", 7))
		w.rows(w.forecast(database("postgres", 14)), "Db update")
		p := w.forecast(database("mysql", 7))
		w.rows(p, "Db update? [loss delete]")
		w.says(p, "Db", words.ForecastMayBeInPlace)

		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", database("postgres", 14))
		w.request.ChangeSet = "next"
		w.request.Targets = nil
		p = w.forecast("")
		w.rows(p, "Db update")
		w.says(p, "Db", words.ChangeSetInPlace)
	})
}

func TestASecretInAnOutputOpensAccess(t *testing.T) {
	showing := func(value string) string {
		outputs := `"Old": {"Value": {"Ref": "Key"}}, "Url": {"Value": ` + value + `}`
		return with(with(resources(queue("Jobs", "")), "Outputs", outputs), "Parameters", `"Key": {"Type": "String", "NoEcho": true}`)
	}
	inWorld(t, func(w *world) {
		w.must(w.cloud.BuildStack("shop", map[string]string{"Key": "secret"}, showing(`"db"`)))
		for _, given := range [][]string{nil, {"Key=another"}} {
			w.request.Parameters = given
			w.rows(w.forecast(showing(ref("Jobs"))))
			w.rows(w.forecast(showing(`{"Fn::Sub": "admin:${Key}@db"}`)), "Outputs.Url update [access]")
		}
	})
}

func TestAHalfUpdatedStackPassesNoGate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.must(w.cloud.Narrate("shop", awssim.StackEvent{Status: "UPDATE_FAILED"}))
		p := w.forecast(resources(jobs("")))
		w.rows(p, "shop noop [failure loss delete access drift]")
		w.says(p, "shop", words.ForecastHalfUpdated)
	})
}

func TestAnEditedDefaultWithoutEffectIsNamed(t *testing.T) {
	template := func(seconds int) string {
		declared := fmt.Sprintf(`"Delay": {"Type": "Number", "Default": %d}`, seconds)
		return with(resources(queue("Jobs", `"DelaySeconds": `+ref("Delay"))), "Parameters", declared)
	}
	inWorld(t, func(w *world) {
		w.must(w.cloud.BuildStack("shop", map[string]string{"Delay": "2"}, template(1)))
		w.notes(w.forecast(template(3)), words.ForecastDefaultUnused.With("Delay"))
		unedited := w.forecast(template(1))
		asDeployed := w.forecast(template(2))
		w.request.Parameters = []string{"Delay=2"}
		given := w.forecast(template(3))
		if notes := slices.Concat(unedited.Notes, asDeployed.Notes, given.Notes); len(notes) > 0 {
			w.Errorf("needless notes: %q", notes)
		}
	})
}

func TestACDKAppSetsTheTerminationProtection(t *testing.T) {
	inWorld(t, func(w *world) {
		one := resources(jobs(""))
		w.build(one)
		forecastCDK := func(more string) *plan.Plan {
			w.write("shop.json", one)
			w.write("manifest.json", `{"version": "36.0.0", "artifacts": {"shop": {"type": "aws:cloudformation:stack",
				"environment": "aws://123456789012/eu-west-1", "properties": {"templateFile": "shop.json"`+more+`}}}}`)
			w.request.Stack = ""
			w.request.Targets = []string{w.dir}
			return w.forecast("")
		}
		const protected = `, "terminationProtection": true`
		w.do("UpdateTerminationProtection", "StackName", "shop", "EnableTerminationProtection", "true")
		w.rows(w.forecast(one))
		w.rows(forecastCDK(protected))
		w.rows(forecastCDK(""), "shop update [access]")

		w.do("UpdateTerminationProtection", "StackName", "shop", "EnableTerminationProtection", "false")
		w.rows(forecastCDK(""))
		w.notes(forecastCDK(protected), words.ForecastProtects.With())
	})
}
