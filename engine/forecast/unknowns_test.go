package forecast_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/words"
)

const (
	lacksKey = `{"Fn::Equals": [{"Ref": "Key"}, ""]}`
	hasKey   = `{"Fn::Not": [` + lacksKey + `]}`
)

// keyed is a template with the NoEcho parameter Key and the condition Keyed.
func keyed(condition string, declarations ...string) string {
	template := with(resources(declarations...), "Conditions", `"Keyed": `+condition)
	return with(template, "Parameters", `"Key": {"Type": "String", "NoEcho": true, "Default": "k"}`)
}

func ifKeyed(then, otherwise string) string {
	return fmt.Sprintf(`{"Fn::If": ["Keyed", %q, %q]}`, then, otherwise)
}

func keptFor(days string) string {
	return declare("Logs", "AWS::Logs::LogGroup", `"RetentionInDays": `+days)
}

func openTo(cidr string) string {
	return declare("Group", "AWS::EC2::SecurityGroup", `"GroupDescription": "g",
		"SecurityGroupIngress": [{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": `+cidr+`}]`)
}

func TestAnEditUnderAHiddenConditionHasItsPropertysRisk(t *testing.T) {
	old := keyed(hasKey, keptFor(ifKeyed("30", "365")), openTo(ifKeyed("10.1.0.0/16", "10.0.0.0/8")),
		queue("Jobs", `"VisibilityTimeout": `+ifKeyed("30", "60")))
	inWorld(t, func(w *world) {
		w.build(old)
		w.rows(w.forecast(old))
		next := strings.NewReplacer(`"30"`, `"1"`, "10.1.0.0/16", "0.0.0.0/0").Replace(old)
		w.rows(w.forecast(next), "Group update [access]", "Jobs update", "Logs update [loss]")
	})
}

func TestAValueFromAnEditedParameterHasItsPropertysRisk(t *testing.T) {
	template := func(days, cidr string) string {
		return resources(parameter("Days", days), parameter("Range", cidr), keptFor(att("Days", "Value")), openTo(att("Range", "Value")))
	}
	inWorld(t, func(w *world) {
		w.build(template(`"30"`, `"10.0.0.0/8"`))
		w.rows(w.forecast(template(`"30"`, `"10.0.0.0/8"`)))
		w.rows(w.forecast(template(`"1"`, `"0.0.0.0/0"`)),
			"Days update", "Group update after Range [access]", "Logs update after Days [loss]", "Range update")
	})
}

func TestAnEditedHiddenConditionMayDelete(t *testing.T) {
	const conditional = `"Condition": "Keyed"`
	template := func(condition string, ofCarts ...string) string {
		return keyed(condition, table("Carts", "id", "", ofCarts...), table("Orders", "id", "", conditional),
			queue("Kept", "", conditional, retained), keptFor(ifKeyed("30", "1")))
	}
	inWorld(t, func(w *world) {
		w.build(template(hasKey))
		w.rows(w.forecast(template(hasKey)))
		w.rows(w.forecast(strings.ReplaceAll(template(hasKey), "Keyed", "Renamed")))
		w.rows(w.forecast(template(lacksKey)), "Kept update", "Logs update [loss]", "Orders update [loss delete]")
		p := w.forecast(template(hasKey, conditional))
		w.rows(p, "Carts update [loss delete]")
		w.says(p, "Carts", words.ForecastGiveHidden)
	})
	inWorld(t, func(w *world) {
		w.build(keyed(lacksKey, jobs(""), queue("Mail", "", conditional)))
		w.rows(w.forecast(keyed(lacksKey, jobs(""), queue("Mail", "", conditional))))
		w.rows(w.forecast(keyed(hasKey, jobs(""), queue("Mail", "", conditional))), "Mail create")
	})
}

func TestAnEditBesideAHiddenConditionIsOrdinary(t *testing.T) {
	cidr := ifKeyed("10.1.0.0/16", "10.0.0.0/8")
	inWorld(t, func(w *world) {
		w.build(keyed(hasKey, openTo(cidr)))
		w.rows(w.forecast(keyed(hasKey, openTo(cidr+`, "Description": "office"`))), "Group update")
	})
}

func TestAnEditOfAMappingWithAHiddenKeyIsSeen(t *testing.T) {
	find := func(name string) string { return `{"Fn::FindInMap": ["Stages", {"Ref": "Key"}, "` + name + `"]}` }
	template := keyed(`{"Fn::Equals": [`+find("Queued")+`, "yes"]}`,
		keptFor(find("Days")), openTo(find("Range")), queue("Jobs", "", `"Condition": "Keyed"`))
	old := with(template, "Mappings", `"Stages": {"k": {"Days": "90", "Range": "10.0.0.0/8", "Queued": "yes", "Unused": "before"}}`)
	inWorld(t, func(w *world) {
		w.build(old)
		w.rows(w.forecast(strings.Replace(old, "before", "after", 1)))
		w.rows(w.forecast(strings.Replace(old, `"90"`, `"1"`, 1)), "Logs update [loss]")
		w.rows(w.forecast(strings.Replace(old, "10.0.0.0/8", "0.0.0.0/0", 1)), "Group update [access]")
		w.rows(w.forecast(strings.Replace(old, `"Queued": "yes"`, `"Queued": "no"`, 1)), "Jobs update [loss delete]")
	})
}
