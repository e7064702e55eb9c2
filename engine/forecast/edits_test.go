package forecast_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/forecast"
	"reclaim/engine/input/cfn"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestTheTemplatesAreComparedAsCloudFormationDoes(t *testing.T) {
	custom := func(n int) string {
		return declare("Hook", "Custom::Hook", fmt.Sprintf(`"ServiceToken": "arn:aws:lambda:eu-west-1:123456789012:function:hook", "N": "%d"`, n))
	}
	for name, c := range map[string]struct {
		before, after []string
		want          []string
	}{
		"another spelling is no edit": {
			[]string{queue("Jobs", `"DelaySeconds": 5`), parameter("Url", `{"Fn::Sub": "a${Jobs.Arn}"}`)},
			[]string{queue("Jobs", `"DelaySeconds": "5"`), parameter("Url", `{"Fn::Join": ["", ["a", `+att("Jobs", "Arn")+`]]}`)},
			nil,
		},
		"an attribute of another resource is one": {
			[]string{queue("A", ""), queue("B", ""), queue("C", `"QueueName": {"Fn::Sub": "${A.QueueName}-c"}`)},
			[]string{queue("A", ""), queue("B", ""), queue("C", `"QueueName": {"Fn::Sub": "${B.QueueName}-c"}`)},
			[]string{"C replace [loss delete]"},
		},
		"a default that is written out is one": {
			[]string{queue("Jobs", "")}, []string{queue("Jobs", `"DelaySeconds": 0`)}, []string{"Jobs update"},
		},
		"and a policy, or metadata": {
			[]string{queue("A", ""), queue("B", ""), queue("C", "", `"Metadata": {"aws:cdk:path": "x"}`)},
			[]string{queue("A", "", retained), queue("B", "", `"Metadata": {"Owner": "me"}`), queue("C", "", `"Metadata": {"aws:cdk:path": "y"}`)},
			[]string{"A update", "B update"},
		},
		"a replacement reaches its users": {
			[]string{table("Carts", "id", ""), parameter("Name", ref("Carts"))},
			[]string{table("Carts", "pk", ""), parameter("Name", ref("Carts"))},
			[]string{"Carts replace [loss delete]", "Name update after Carts"},
		},
		"a key of another type may need a new table": {
			[]string{table("Carts", "id", "")}, []string{strings.Replace(table("Carts", "id", ""), `"S"`, `"N"`, 1)},
			[]string{"Carts update? [loss delete]"},
		},
		"an update reaches no user": {
			[]string{queue("Jobs", ""), parameter("Arn", att("Jobs", "Arn"))},
			[]string{queue("Jobs", `"DelaySeconds": 1`), parameter("Arn", att("Jobs", "Arn"))},
			[]string{"Jobs update"},
		},
		"unless they use what it edits": {
			[]string{parameter("A", `"1"`), parameter("B", att("A", "Value"))},
			[]string{parameter("A", `"2"`), parameter("B", att("A", "Value"))},
			[]string{"A update", "B update after A"},
		},
		"a retained table that is replaced starts empty": {
			[]string{table("Carts", "id", "", retained)}, []string{table("Carts", "pk", "", retained)}, []string{"Carts replace [loss delete]"},
		},
		"a removal goes by the deployed policy": {
			[]string{queue("Kept", `"DelaySeconds": 1`, retained), queue("Lost", ""), parameter("P", `"1"`)},
			[]string{parameter("P", `"1"`)},
			[]string{"Kept retain", "Lost delete [loss delete]"},
		},
		"a rename of what is retained starts empty": {
			[]string{table("Carts", "id", "", retained)}, []string{table("Baskets", "id", "", retained)},
			[]string{"Baskets create", "Carts retain [loss]"},
		},
		"a shorter retention loses data": {
			[]string{logs("Logs", "/shop", 30)}, []string{logs("Logs", "/shop", 7)}, []string{"Logs update [loss]"},
		},
		"what only Reclaim would replace may be replaced": {
			[]string{logs("Logs", "/shop", 7)},
			[]string{strings.Replace(logs("Logs", "/shop", 7), `"Retention`, `"LogGroupClass": "INFREQUENT_ACCESS", "Retention`, 1)},
			[]string{"Logs update? [failure loss delete]"},
		},
		"a handler decides, and its users may change": {
			[]string{custom(1), parameter("P", att("Hook", "N"))}, []string{custom(2), parameter("P", att("Hook", "N"))},
			[]string{"Hook update?", "P update after Hook"},
		},
		"what GetTemplate cannot show is no edit": {
			[]string{parameter("P", `"gr?n"`)}, []string{parameter("P", `"grün"`)}, nil,
		},
		"what Reclaim refuses costs only its row": {
			[]string{queue("Jobs", ""), queue("Mail", "")},
			[]string{queue("Jobs", `"Brand": "new"`), queue("Mail", `"DelaySeconds": 1`), declare("Own", "Acme::Shop::Till", `"A": 1`)},
			[]string{"Jobs update [failure loss delete access]", "Mail update", "Own create [failure access]"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(c.before...))
				w.rows(w.forecast(resources(c.before...)))
				w.rows(w.forecast(resources(c.after...)), c.want...)
			})
		})
	}
}

func TestAStackThatDoesNotExistIsCreated(t *testing.T) {
	inWorld(t, func(w *world) {
		p := w.forecast(with(resources(queue("Jobs", "")), "Outputs", `"Url": {"Value": {"Ref": "Jobs"}, "Export": {"Name": "jobs"}}`))
		w.rows(p, "Jobs create")
	})
}

func TestParametersAreGivenOrKeptAndSecretsStayHidden(t *testing.T) {
	inWorld(t, func(w *world) {
		template := with(resources(parameter("Size", ref("Size0")), parameter("Key", ref("Secret"))), "Parameters",
			`"Size0": {"Type": "String", "Default": "1"}, "Secret": {"Type": "String", "NoEcho": true}`)
		w.must(w.cloud.BuildStack("shop", map[string]string{"Size0": "2", "Secret": "old-secret"}, template))
		w.rows(w.forecast(template))

		w.request.Parameters = []string{"Size0=3", "Secret=new-secret"}
		p := w.forecast(template)
		w.rows(p, "Key update", "Size update")
		w.says(p, "Key", words.ForecastMayChange)
		printed, err := json.Marshal(p)
		w.must(err)
		if strings.Contains(string(printed), "-secret") {
			w.Errorf("a secret is shown: %s", printed)
		}
	})
}

func TestValuesGoThroughNestedStacks(t *testing.T) {
	parent := func(key string, child int) string {
		return resources(table("Carts", key, ""), declare("Api", "AWS::CloudFormation::Stack",
			fmt.Sprintf(`"TemplateURL": %q, "Parameters": {"Table": {"Ref": "Carts"}}`, awssim.NestedURL(child))))
	}
	child := with(resources(parameter("Name", ref("Table")), queue("Jobs", "")), "Parameters", `"Table": {"Type": "String"}`)
	inWorld(t, func(w *world) {
		w.build(parent("id", 1), child, strings.Replace(child, `"Properties": {}`, `"Properties": {"DelaySeconds": 1}`, 1))
		w.rows(w.forecast(parent("id", 1)))
		w.rows(w.forecast(parent("pk", 2)), "Api/Jobs update", "Api/Name update after Carts", "Carts replace [loss delete]")

		w.cloud.AddFault(awssim.Fault{Operation: "GetObject", Kind: awssim.Denied, Times: -1})
		w.rows(w.forecast(parent("id", 2)), "Api update [failure loss delete access]")
	})
}

func TestAChangeSetOverrulesTheForecast(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(table("Carts", "id", ""), queue("Jobs", `"QueueName": "a"`), parameter("Arn", att("Mail", "Arn")), queue("Mail", "")))
		edited := resources(table("Carts", "pk", ""), queue("Jobs", `"QueueName": "b"`), parameter("Arn", att("Mail", "Arn")), queue("Mail", `"DelaySeconds": 1`))
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", edited)
		w.request.ChangeSet = "next"
		p := w.forecast("")
		w.rows(p, "Carts update? [loss delete]", "Jobs replace [loss delete]", "Mail update")
		w.says(p, "Carts", words.ChangeSetOverrules)
	})
}

// overtaken is a CloudFormation whose stack was updated after each change set was made.
type overtaken struct{ cfn.Reader }

func (o overtaken) Proposal(ctx context.Context, stack, name string) (cfn.Proposal, error) {
	p, err := o.Reader.Proposal(ctx, stack, name)
	p.Obsolete = true
	return p, err
}

func TestAnExecutedChangeSetIsRefused(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(queue("Jobs", "")))
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", resources(queue("Jobs", ""), queue("Mail", "")))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		env, err := a.Inspector(w.Context())
		w.must(err)
		set, err := env.Stacks.Proposal(w.Context(), "shop", "next")
		w.must(err)
		request := forecast.Request{Stack: "shop", ChangeSet: set.ID} // An executed one is found only by its ID.
		_, err = forecast.Open(w.Context(), env, request)
		w.must(err)
		w.do("ExecuteChangeSet", "StackName", "shop", "ChangeSetName", "next")
		_, err = forecast.Open(w.Context(), env, request)
		if want := words.ChangeSetExecuted.With(set.ID, "shop"); err == nil || err.Error() != want.Error() {
			w.Errorf("got %v, want %v", err, want)
		}
	})
}

func TestAnObsoleteChangeSetIsRefused(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(queue("Jobs", "")))
		w.do("CreateChangeSet", "StackName", "shop", "ChangeSetName", "next", "TemplateBody", resources(queue("Mail", "")))
		a := rig.NewApp(w.dir, w.cloud)
		defer a.Close()
		env, err := a.Inspector(w.Context())
		w.must(err)
		env.Stacks = overtaken{env.Stacks}
		_, err = forecast.Open(w.Context(), env, forecast.Request{Stack: "shop", ChangeSet: "next"})
		if want := words.ChangeSetObsolete.With("next"); err == nil || err.Error() != want.Error() {
			w.Errorf("got %v, want %v", err, want)
		}
	})
}
