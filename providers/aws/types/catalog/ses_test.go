package catalog_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestReceiptRuleSet(t *testing.T) {
	const typ = "AWS::SES::ReceiptRuleSet"
	b := providertest.Sim(t)
	c := fullCase(typ, "DescribeReceiptRuleSet", numbered("RuleSetName"))
	runFull(t, b, typ, c)
}

func TestReceiptRule(t *testing.T) {
	const typ = "AWS::SES::ReceiptRule"
	b := providertest.Sim(t)
	parent(t, b, "AWS::SES::ReceiptRuleSet", params("RuleSetName", "inbox"))
	for _, name := range []string{"first", "second"} {
		parent(t, b, typ, params("RuleSetName", "inbox", "RuleName", name, "Rule", object()))
	}
	c := fullCase(typ, "DescribeReceiptRule", func(n int) value.Map {
		return both(numbered("Rule.Name")(n), params("RuleSetName", "inbox", "After", "first"))
	})
	c.Changed = override(c.Changed, params("Rule.Name", value.Value{}, "After", "second"))
	c.Needs, c.Disagrees = map[string]string{"Rule.Name": "it is the key"}, map[string]string{"not visible yet": "a rule is seen with its set"}
	runFull(t, b, typ, c)
}
