package forecast_test

import (
	"testing"

	"reclaim/engine/words"
)

func TestAValueThatTheRegistryDoesNotListMayFail(t *testing.T) {
	inWorld(t, func(w *world) {
		typed := func(typ string) string { return declare("P", "AWS::SSM::Parameter", `"Value": "a", "Type": "`+typ+`"`) }
		bucket := declare("B", "AWS::S3::Bucket", `"LifecycleConfiguration": {"Rules": [{"Status": "On", "ExpirationInDays": 7}]}`)
		w.build(resources(typed("String")))
		w.rows(w.forecast(resources(typed("StringList"))), "P update")
		w.rows(w.forecast(resources(typed("SecureString"), bucket)), "B create [failure]", "P update [failure]")
		w.says(w.forecast(""), "B", words.ForecastUnlisted)
	})
}

func TestAChoiceFromOutsideIsNotJudgedByItsReference(t *testing.T) {
	inWorld(t, func(w *world) {
		w.do("PutParameter", "Name", "/type", "Type", "String", "Value", "String")
		for _, typ := range []string{`"{{resolve:ssm:/type}}"`, `"{{resolve:ssm:/type:1}}"`, att("A", "Type")} {
			p := declare("P", "AWS::SSM::Parameter", `"Value": "a", "Type": `+typ)
			w.rows(w.forecast(resources(parameter("A", `"a"`), p)), "A create", "P create")
		}
	})
}

func TestAnUnlistedValueThatIsDeployedPasses(t *testing.T) {
	inWorld(t, func(w *world) {
		holding := func(text string) string {
			return resources(declare("P", "AWS::SSM::Parameter", `"Type": "String", "DataType": "aws:ssm:integration", "Value": "`+text+`"`))
		}
		w.build(holding("a"))
		w.rows(w.forecast(holding("b")), "P update")
	})
}
