package forecast_test

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func group(id, description, vpc string) string {
	return declare(id, "AWS::EC2::SecurityGroup", fmt.Sprintf(`"GroupName": "web", "GroupDescription": %q, "VpcId": %s`, description, ref(vpc)))
}

func vpc(id string) string { return declare(id, "AWS::EC2::VPC", `"CidrBlock": "10.0.0.0/16"`) }

// forecastApp forecasts the stacks shop and api, in that order.
func (w *world) forecastApp(shop, api string) (_, _ *plan.Plan) {
	w.Helper()
	w.write("shop.json", shop)
	w.write("api.json", api)
	w.write(project.FileName, "stacks: {shop: {template: shop.json}, api: {template: api.json}}")
	w.request.Stack = ""
	w.request.Targets = []string{"shop", "api"}
	w.Chdir(w.dir)
	_, whole := w.review()
	plans := map[string]*plan.Plan{}
	for _, step := range whole.Steps {
		w.must(step.Err)
		plans[step.Path] = step.Plan
	}
	return plans["shop"], plans["api"]
}

func TestTwoDeclarationsCannotHaveOneName(t *testing.T) {
	named := func(id, name string) string { return table(id, "id", fmt.Sprintf(`"TableName": %q,`, name)) }
	for name, c := range map[string]struct {
		added []string
		fails bool
	}{
		"two tables":              {[]string{named("A", "same"), named("B", "same")}, true},
		"not under two names":     {[]string{named("A", "one"), named("B", "other")}, false},
		"nor under generated one": {[]string{queue("A", ""), queue("B", "")}, false},
		"two queues":              {[]string{queue("A", `"QueueName": "q"`), queue("B", `"QueueName": "q"`)}, true},
		"two groups in a new VPC": {[]string{vpc("V"), group("A", "a", "V"), group("B", "b", "V")}, true},
		"but not in two":          {[]string{vpc("V"), vpc("W"), group("A", "a", "V"), group("B", "b", "W")}, false},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(jobs("")))
				p := w.forecast(resources(append(c.added, jobs(""))...))
				fails := slices.Concat(p.Item("A", 0).Outlook.Fails, p.Item("B", 0).Outlook.Fails)
				if fails.Has(words.FailsDuplicate) != c.fails || len(fails) > 1 {
					w.Errorf("it fails for %q", fails)
				}
			})
		})
	}
}

func TestAnAppsStacksShareTheirNames(t *testing.T) {
	mail := queue("Mail", `"QueueName": "mail"`)
	inWorld(t, func(w *world) {
		first, second := w.forecastApp(
			exporting(resources(mail, vpc("V"), group("G", "a", "V")), `"a"`), exporting(resources(mail, vpc("V"), group("G", "a", "V")), `"b"`))
		w.rows(first, "G create", "Mail create", "V create")
		w.rows(second, "G create", "Mail create [failure]", "V create", "shared noop [failure]")
		w.says(second, "Mail", words.FailsDuplicate)
		w.says(second, "shared", words.FailsExportTaken)
	})
}

func TestWhatAnEarlierStackGivesUpIsFree(t *testing.T) {
	inWorld(t, func(w *world) {
		moved := logs("Logs", "/shop", 7)
		w.build(exporting(resources(jobs(""), moved), `"a"`))
		_, second := w.forecastApp(resources(jobs("")), exporting(resources(moved), `"a"`))
		w.rows(second, "Logs create")
	})
}

func TestAReplacementCannotKeepWhatIsUnique(t *testing.T) {
	policy := func(description string) string {
		return declare("It", "AWS::IAM::ManagedPolicy", fmt.Sprintf(`"ManagedPolicyName": "mp", "Description": %q,
			"PolicyDocument": {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "*"}]}`, description))
	}
	for name, declared := range map[string]func(string) string{
		"a security group": func(description string) string { return group("It", description, "V") },
		"a managed policy": policy,
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(vpc("V"), declared("old")))
				w.says(w.forecast(resources(vpc("V"), declared("new"))), "It", words.FailsFixedValue)
			})
		})
	}
}

func TestANameMayBeMadeOfANewResourcesName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		carts := table("Carts", "id", `"TableName": "carts",`)
		derived := declare("Logs", "AWS::Logs::LogGroup", `"LogGroupName": {"Fn::Sub": "/of/${Carts}"}`, `"DependsOn": "First"`)
		w.says(w.forecast(resources(carts, logs("First", "/of/carts", 7), derived)), "Logs", words.FailsDuplicate)
		w.do("CreateLogGroup", "logGroupName", "/of/carts")
		w.says(w.forecast(resources(carts, logs("First", "/other", 7), derived)), "Logs", words.FailsNameTaken)
	})
}

func TestTwoIdenticalRemovedResourcesAreNotBothRenamedToOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(queue("Jobs", ""), queue("Mail", "")))
		for _, it := range w.forecast(resources(queue("Post", ""))).Items {
			if it.Why.Has(words.ForecastRenamedTo) || it.Why.Has(words.ForecastRenamedFrom) {
				w.Errorf("%s seems renamed", it.ID)
			}
		}
	})
}
